# Allows `grey freeze set` and `grey freeze lift`. Needed in addition to freezes.yaml. A cluster administrator already
# has these permissions.
# Kubernetes itself does not use the verb `freeze`. Grey Release checks that verb before it writes.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: grey-set-freezes
rules:
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [freeze, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: grey-set-freezes
  namespace: grey-freezes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: grey-set-freezes
subjects:
  # Replace this group with your own.
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: release-managers
