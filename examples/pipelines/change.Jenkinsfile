// Releases one service under a change ticket: the ticket must be approved, hears by itself what happens, and is moved
// when the run begins, succeeds or fails.
def change = jiraChange(
    issue: 'CHG-12',
    require: ['Approved'],
    transition: [start: 'In Progress', success: 'Done', failure: 'Failed'])

canaryBatch(
    app: 'cart',
    namespace: 'shop',
    image: 'harbor.test.example/shop/cart:2.0',
    clusters: ['gd9-a'],
    batches: [1, 'rest'],
    failOnUnstable: true) {
  jiraChange issue: change.issue, require: ['In Progress'] // somebody may have stopped it in Jira
  node {
    sh './smoke-test.sh'
  }
}
