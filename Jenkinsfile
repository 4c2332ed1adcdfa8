// Builds this project itself on an agent with a JDK and Maven 3.9.6 or newer.
pipeline {
  agent any
  options {
    timeout(time: 90, unit: 'MINUTES')
  }
  stages {
    stage('Rehearse') {
      steps {
        sh './grey rehearse examples/pipelines/grey-release.Jenkinsfile'
      }
    }
    stage('Verify') {
      steps {
        sh 'mvn -B verify'
      }
    }
    stage('Jenkins test harness') {
      steps {
        sh 'mvn -B -f jenkins-pom.xml verify'
      }
    }
  }
  post {
    always {
      junit 'target/*-reports/TEST-*.xml, target/jenkins/surefire-reports/TEST-*.xml'
      archiveArtifacts artifacts: 'grey-report.html', allowEmptyArchive: true
    }
  }
}
