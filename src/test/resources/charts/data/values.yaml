version: v1
# The seconds until a new pod is ready.
startup: 0
# Whether the DaemonSet names its update strategy, which would lift the hold.
namesStrategy: false
