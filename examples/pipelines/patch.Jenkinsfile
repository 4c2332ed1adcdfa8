// Gives the pods more memory, in batches; the image stays. If the check fails, they get the earlier template back.
node {
  stage('Memory') {
    canaryBatch(
        app: 'cart',
        namespace: 'shop',
        patch: 'examples/pipelines/patch/memory.yaml',
        clusters: ['gd9-a', 'gd9-b'],
        batches: [1, 'rest'],
        failOnUnstable: true) {
      sh './smoke-test.sh'
    }
  }
}
