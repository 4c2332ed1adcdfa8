// After each batch the new version's errors and slow answers are compared with the old one's
canaryBatch(app: 'cart', namespace: 'shop', image: 'harbor.test.example/shop/cart:2.0', clusters: ['gd9-a'],
    batches: [1, 4, 'rest'], failOnUnstable: true) {
  metricGate('errors')
  metricGate(metric: 'latency', slowerThan: '500ms', measure: '2m')
}
