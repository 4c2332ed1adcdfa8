// Which apps would one rack take? Then one of them gets the constraint that spreads it, in batches.
node {
  def found = rackSpread(label: 'topology.kubernetes.io/zone', share: 40)
  echo "${found.apps.size()} apps stand too close"
  rackSpread(apply: 'shop/cart', label: 'topology.kubernetes.io/zone', batches: [1, 'rest'], failOnUnstable: true) {
    sh './smoke-test.sh'
  }
}
