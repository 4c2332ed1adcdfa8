// Undoes the release if a test after it fails. If the build fails first, there is no release, and nothing changes.
node {
  def released = null
  try {
    stage('Build') {
      sh './build.sh'
    }
    stage('Release') {
      released = canaryBatch(
          app: 'cart',
          namespace: 'shop',
          image: 'harbor.test.example/shop/cart:2.0',
          clusters: ['gd9-a', 'gd9-b'],
          batches: [2, 'rest'],
          failOnUnstable: true) {
        sh './smoke-test.sh'
      }
    }
    stage('Test all clusters') {
      sh './smoke-test.sh --all'
    }
  } catch (e) {
    rollback app: 'cart', namespace: 'shop', release: released?.release
    throw e
  }
}
