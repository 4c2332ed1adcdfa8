// Releases new configuration in batches; the image stays. If the check fails, the earlier configuration comes back.
node {
  stage('Configuration') {
    canaryBatch(
        app: 'cart',
        namespace: 'shop',
        config: [from: 'examples/pipelines/conf', mountPath: '/etc/cart'],
        clusters: ['gd9-a', 'gd9-b'],
        batches: [1, 'rest'],
        failOnUnstable: true) {
      sh './smoke-test.sh'
    }
  }
}
