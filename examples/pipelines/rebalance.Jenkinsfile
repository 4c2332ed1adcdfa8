// Moves up to three pods off the overloaded nodes of one cluster. Alertmanager starts this job with a webhook; see
// docs/rebalance.md. The job has no parameters and ignores the alert's content. The step measures the nodes
// itself, so a false or repeated alert moves nothing.
stage('Rebalance') {
  def result = rebalance(cluster: 'gd9-a', cpuThreshold: 80, memoryThreshold: 85, maxMoves: 3)
  currentBuild.description = "pods moved: ${result.moves.size()}"
}
