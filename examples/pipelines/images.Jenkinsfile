// Built once, and the same digest everywhere: from the registry of the tests to those of the data centres and into their
// clusters. harborSync proves that each registry has the digest, and each cluster pulls it from the one of its own data
// centre. Rehearse it with examples/fleet/registries.yaml, which has the registries.
def image
def there
node {
  stage('Build') {
    sh 'mvn -B package'
    image = buildImage(
        app: 'cart',
        type: 'java',
        artifact: 'target/cart.jar',
        tag: '2.0',
        registry: 'test/shop')
  }
}
stage('Promote') {
  there = harborSync(image: image, to: ['gd9', 'nh'])
}
stage('Release') {
  canaryBatch(
      app: 'cart',
      namespace: 'shop',
      image: there.gd9,
      clusters: ['stage:prod'],
      batches: [1, '50%', 'rest'],
      failOnUnstable: true) {
    node {
      sh './smoke-test.sh'
    }
    manualApproval(message: "Go on with ${env.GREY_IMAGE}?", approvers: ['group:shop-team'])
  }
}
