// Releases an autoscaled app: the canary is extra and the autoscaler goes on working until the last batch; then it is
// frozen for as long as the old pods go, and is exactly as before afterwards. Try it with a load that triples:
//   ./grey rehearse examples/pipelines/autoscaled.Jenkinsfile --manifests examples/fleet/manifests/search.yaml \
//       --fault load=x3@batch:2+4m
node {
  stage('Release') {
    canaryBatch(
        app: 'search',
        namespace: 'shop',
        image: 'harbor.test.example/shop/search:2.0',
        clusters: ['gd9-a', 'nh-a'],
        batches: [1, '50%', 'rest'],
        failOnUnstable: true) {
      sleep time: 3, unit: 'MINUTES'
      sh './smoke-test.sh'
    }
  }
}
