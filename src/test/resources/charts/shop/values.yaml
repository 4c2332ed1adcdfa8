# Every version has its own images and ConfigMap. Versions after v1 also have additional fields and objects.
version: v1
# 0 omits the field
replicas: 2
revisionHistoryLimit: 10
autoscaled: false
# "random" generates a password in each rendering
password: correct-horse
# The hook event that waits until the test ends the pod "hook"
waitsIn: ""
setsPaused: false
hasNumericPort: false
selectsVersion: false
# Adds an object that the API server rejects, and that preflight cannot check
hasInvalidRole: false
# Gives the worker the Recreate strategy, and cart a rolling update and the volume claim "data"
isExclusive: false
