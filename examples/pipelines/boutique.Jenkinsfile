// Releases two of the services of a shop, one after the other, in three clusters. Its services may have a single pod
// each: batches are counted over the clusters together, first cluster first.
def clusters = ['gd9-a', 'gd9-b', 'nh-a']

for (service in ['cartservice', 'frontend']) {
  stage(service) {
    canaryBatch(
        app: service,
        namespace: 'default',
        container: 'server',
        image: "harbor.test.example/boutique/${service}:2.0",
        clusters: clusters,
        batches: [1, 'rest'],
        spread: 'fill',
        failOnUnstable: true) {
      node {
        sh './smoke-test.sh'
      }
    }
  }
}
