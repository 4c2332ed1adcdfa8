// What apps should request, by what they used in a week. One of them gets it: first one pod, then the others
node {
  capacityAdvice(namespace: 'shop', report: ['capacity.html', 'capacity.csv'])
  archiveArtifacts('capacity.*')
}
capacityAdvice(apply: 'shop/cart', failOnUnstable: true) {
  metricGate('errors')
}
