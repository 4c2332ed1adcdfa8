// For a multibranch project: every branch is built, only 'main' is released, after somebody said yes. No agent is held
// while it waits for that; once a newer build has been approved, older ones that still wait are ended (milestone).
pipeline {
  agent none
  environment {
    IMAGE = "harbor.test.example/shop/cart:${env.BRANCH_NAME}-${env.BUILD_NUMBER}"
  }
  stages {
    stage('Build') {
      agent any
      steps {
        sh "./build.sh --image ${env.IMAGE}"
      }
    }
    stage('Release') {
      when {
        beforeAgent true
        branch 'main'
      }
      steps {
        milestone 1
        manualApproval message: "Release ${env.IMAGE}?", approvers: ['group:shop-leads'], timeout: '24h'
        milestone 2
        canaryBatch(
            app: 'cart',
            namespace: 'shop',
            image: env.IMAGE,
            clusters: ['gd9-a', 'gd9-b', 'nh-a'],
            batches: [1, '50%', 'rest'],
            failOnUnstable: true) {
          node('') { // any agent; Declarative requires a label
            sh "./smoke-test.sh --cluster ${env.GREY_CLUSTER}"
          }
        }
      }
    }
  }
}
