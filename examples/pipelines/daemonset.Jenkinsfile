// Updates a DaemonSet on one node of the canary pool first, and then on the other nodes, one rack at a time.
node {
  stage('Release') {
    canaryBatch(
        app: 'daemonset/log-agent',
        namespace: 'shop',
        manifests: 'examples/pipelines/daemonset',
        image: 'harbor.test.example/shop/log-agent:2.0',
        clusters: ['gd9-a', 'gd9-b'],
        batches: [1, '50%', 'rest'],
        firstNodes: ['pool=canary'],
        topologyKey: 'topology.example/rack',
        failOnUnstable: true) {
      sh './smoke-test.sh'
    }
  }
}
