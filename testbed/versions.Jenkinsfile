// Runs each step that accesses a cluster, and prints one line with its result. testbed/versions reads these lines.
def attempt(String step, Closure body) {
  try {
    body()
    echo "RESULT ${step} ok"
  } catch (e) {
    echo "RESULT ${step} failed: ${e.message.replace('\n', ' ')}"
  }
}

def one = ['real-1']

parallel(
  release: {
    attempt('canaryBatch') {
      canaryBatch(app: 'cart', namespace: 'shop', clusters: one, image: 'cart:2', batches: [1, 'rest']) {
        if (env.GREY_BATCH == '1') {
          attempt('logGate') { logGate(pattern: 'ERROR', measure: '70s', every: '10s') }
        }
      }
    }
  },
  traffic: {
    attempt('blueGreen') {
      blueGreen(app: 'pay', namespace: 'shop', clusters: one, image: 'pay:2') {
        attempt('metricGate') { metricGate(measure: '10s', every: '5s', onTooFew: 'continue') }
      }
    }
  },
  shift: {
    attempt('trafficShift') {
      canaryBatch(app: 'search', namespace: 'shop', clusters: one, image: 'search:2', batches: [1, 'rest'],
          traffic: [weights: [10, 100]]) {
        trafficShift(30)
      }
    }
    attempt('rollback') { rollback(app: 'search', namespace: 'shop', clusters: one) }
  },
  group: {
    attempt('releaseGroup') {
      releaseGroup(name: 'checkout', namespace: 'shop', clusters: one, batches: [1, 'rest'],
          stages: [[[app: 'stock', image: 'stock:2']], [[app: 'price', image: 'price:2']]]) {
        echo 'checked'
      }
    }
  },
  policies: {
    attempt('rackSpread') {
      rackSpread(apply: 'shop/mail', clusters: one, label: 'topology.kubernetes.io/zone', batches: ['rest'])
    }
    attempt('hpaPolicy') {
      hpaPolicy(app: 'mail', namespace: 'shop', clusters: one, min: 2, max: 4, cpu: 60)
      hpaPolicy(app: 'mail', namespace: 'shop', clusters: one, min: 2, max: 5, cpu: 60)
    }
    attempt('pdbGuard') {
      pdbGuard(app: 'mail', namespace: 'shop', clusters: one, fix: true, maxUnavailable: '1')
      pdbGuard(app: 'mail', namespace: 'shop', clusters: one, fix: true)
    }
  },
  pods: {
    attempt('podExec') { podExec(app: 'feed', namespace: 'shop', clusters: one, command: 'true') }
    attempt('dumpOnFailure') {
      dumpOnFailure(app: 'feed', namespace: 'shop', clusters: one, healthCheck: 'true', command: 'true', batches: ['rest'])
    }
    attempt('isolatePod') { isolatePod(app: 'feed', namespace: 'shop', clusters: one, pod: 'worst') }
    attempt('capacityAdvice') { capacityAdvice(namespace: 'shop', clusters: one) }
    attempt('rebalance') { rebalance(cluster: 'real-1', restore: true) }
    attempt('nodeLabels') {
      node {
        writeFile(file: 'nodes.csv', text: 'node,row\nnode-1,a\n')
        nodeLabels(file: 'nodes.csv', clusters: one, apply: true)
      }
    }
  },
  environment: {
    attempt('testEnvironment') {
      testEnvironment(cluster: 'real-1', base: 'shop', images: [feed: 'feed:2']) { echo 'tested' }
    }
  },
  failover: {
    attempt('clusterFailover') {
      clusterFailover(from: ['real-1'], to: ['real-2'], namespaces: ['moved'], hold: '10s')
    }
    attempt('nodeMaintenance') {
      nodeMaintenance(cluster: 'real-2', nodes: ['topology.kubernetes.io/zone=rack-1'], maxParallel: 4,
          reboots: false) {
        echo 'drained'
      }
    }
  })
