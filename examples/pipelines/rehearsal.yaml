# Simulated results for the commands in the example pipelines. The report lists any other result as an assumption.
answers:
  - step: checkout
    match: '.*'
    duration: 5s
  - match: '\./build\.sh'
    duration: 2m
  - match: '\./smoke-test\.sh'
    output: 200 requests, no errors
    duration: 20s
  - match: '\./integration-test\.sh .*'
    duration: 3m
  - match: '\./reboot\.sh .*'
    duration: 4m
  - match: '\./switch-dns\.sh .*'
    duration: 10s
# The variables that a multibranch project would set.
environment: {BRANCH_NAME: main, GIT_COMMIT: 4f1d2c9a0b7e6583d1c2f4a59e8b7c6d5a4f3e21}
