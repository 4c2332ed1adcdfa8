# The permissions for testEnvironment and `grey env`. Apply this file only to test clusters.
# A new namespace has no RoleBindings, and RBAC cannot select namespaces by prefix. The role therefore lets the account
# read every Secret, run pods in every namespace, and delete any namespace. That amounts to cluster administration.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: grey-test-environments
rules:
  - apiGroups: [""]
    resources: [namespaces, configmaps]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [""]
    resources: [resourcequotas, limitranges]
    verbs: [list, create, patch]
  - apiGroups: [""]
    resources: [secrets, serviceaccounts, persistentvolumeclaims, services]
    verbs: [list, create, patch, delete]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
  - apiGroups: [apps]
    resources: [deployments, statefulsets]
    verbs: [list, create, patch, delete]
  - apiGroups: [apps]
    resources: [daemonsets]
    verbs: [list]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [list, create, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [list, create, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: grey-test-environments
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: grey-test-environments
subjects:
  - kind: ServiceAccount
    name: grey
    namespace: grey-release
