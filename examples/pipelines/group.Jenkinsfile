// Releases three apps as one. cart needs the new versions of inventory and pricing, so it has a later stage. If cart
// fails, all three apps are rolled back.
def registry = 'harbor.test.example/shop'

stage('Release') {
  releaseGroup(
      name: 'checkout',
      namespace: 'shop',
      clusters: ['gd9-a', 'gd9-b'],
      batches: [1, '50%', 'rest'],
      stages: [
          [[app: 'inventory', image: "${registry}/inventory:2.0"], [app: 'pricing', image: "${registry}/pricing:2.0"]],
          [[app: 'cart', image: "${registry}/cart:2.0"]]]) {
    metricGate('errors')
  }
}
