// Releases what a merge request has brought. GitLab shows there in which clusters it runs.
pipeline {
  agent any
  stages {
    stage('Release') {
      steps {
        gitlabReport(project: 'shop/cart', commit: env.GIT_COMMIT) // without arguments: what is checked out here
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
  }
}
