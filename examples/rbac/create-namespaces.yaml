# Lets `install: true` create the app's namespace. It does not allow changing or deleting a namespace.
# A new namespace has no RoleBindings, so release.yaml and manifests.yaml need ClusterRoleBindings too. Those bindings
# give the account access to the Secrets and workloads of every namespace, and are therefore not included here.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: grey-create-namespaces
rules:
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: grey-create-namespaces
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: grey-create-namespaces
subjects:
  - kind: ServiceAccount
    name: grey
    namespace: grey-release
