# Needed in addition to daemonsets.yaml. Nodes have no namespace, so this role needs a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: grey-daemonset-nodes
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: grey-daemonset-nodes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: grey-daemonset-nodes
subjects:
  - kind: ServiceAccount
    name: grey
    namespace: grey-release
