// Makes the JVM of an app save a thread dump before a failed liveness probe restarts its container.
dumpOnFailure(app: 'cart', namespace: 'shop', clusters: ['gd9-a', 'gd9-b'], batches: [1, 'rest'], failOnUnstable: true) {
  node { sh './smoke-test.sh' }
}
