// After each batch the new version's errors in logs are compared with the old one's
canaryBatch(app: 'cart', namespace: 'shop', image: 'harbor.test.example/shop/cart:2.0', clusters: ['gd9-a'],
    batches: [1, 4, 'rest'], failOnUnstable: true) {
  logGate('ERROR|FATAL')
}
