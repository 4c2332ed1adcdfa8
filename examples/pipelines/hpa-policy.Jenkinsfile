// Gives cart the same autoscaler in every cluster, and releases it under that. Every cluster is asked for a dry run before
// anything is changed in one; what would change is in the log. What is as wanted is not written again.
node {
  stage('Autoscaler') {
    hpaPolicy(
        app: 'cart',
        namespace: 'shop',
        clusters: ['gd9-a', 'nh-a'],
        min: 5,
        max: 30,
        cpu: '150m',
        metrics: ['external:queue_messages{queue=orders}=30'])
  }
  stage('Release') {
    canaryBatch(
        app: 'cart',
        namespace: 'shop',
        image: 'harbor.test.example/shop/cart:2.0',
        clusters: ['gd9-a', 'nh-a'],
        batches: [1, 'rest'],
        failOnUnstable: true) {
      sh './smoke-test.sh'
    }
  }
}
