// Releases web, orders and stock with a traffic lane. lane.sh sets the variables.
def member(String app) {
  [app: app, image: "${app}:${env.TAG}"]
}

if (env.UNDO) {
  rollback(namespace: 'shop', release: env.UNDO)
} else {
  def stages = env.STAGES.tokenize(',').collect { stage -> stage.tokenize('+').collect { member(it) } }
  releaseGroup(name: 'checkout', namespace: 'shop', stages: stages, batches: [1, 1, 'rest'],
      traffic: [weights: [10, 30, 60]]) {
    node { sh env.CHECK }
  }
}
