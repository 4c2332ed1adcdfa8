# Use this role in addition to node-maintenance.yaml. It lets nodeMaintenance take turns with releases of StatefulSets.
# Without this role, the step logs a warning, or waits for the release of a StatefulSet to end.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: grey-node-maintenance-releases
rules:
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: grey-node-maintenance-releases
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: grey-node-maintenance-releases
subjects:
  - kind: ServiceAccount
    name: grey
    namespace: grey-release
