// Updates the pods of a StatefulSet in place, starting with the highest ordinal. A failed check pauses the release,
// because the old version might be unable to read the data that the new version has written.
node {
  stage('Release') {
    canaryBatch(
        app: 'statefulset/ledger',
        namespace: 'shop',
        manifests: 'examples/pipelines/statefulset',
        image: 'harbor.test.example/shop/ledger:2.0',
        clusters: ['gd9-a', 'gd9-b'],
        batches: [1, 'rest'],
        failOnUnstable: true) {
      sh './smoke-test.sh'
    }
  }
}
