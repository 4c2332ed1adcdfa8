// Batches counted over the whole fleet: each one a slice of every cluster, with one check for all of them.
node {
  stage('Release') {
    canaryBatch(
        app: 'cart',
        namespace: 'shop',
        image: 'harbor.test.example/shop/cart:2.0',
        clusters: ['gd9-a', 'gd9-b', 'nh-a'],
        batches: ['10%', '40%', 'rest'],
        spread: 'even',
        failOnUnstable: true) {
      sh './smoke-test.sh'
    }
  }
}
