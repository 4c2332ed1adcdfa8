// The smallest release that is worth having: one cluster, one pod first, then the rest, a check after each.
canaryBatch(
    app: 'cart',
    namespace: 'shop',
    image: 'harbor.test.example/shop/cart:2.0',
    clusters: ['gd9-a'],
    batches: [1, 'rest'],
    soak: '2m',
    failOnUnstable: true) {
  node {
    sh './smoke-test.sh'
  }
}
