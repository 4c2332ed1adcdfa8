# Creates the namespace that stores freezes, and lets every account read them. Apply it once in each cluster.
# An account that cannot read the freezes logs a warning, and then releases without obeying them. The binding therefore
# covers all authenticated accounts, including users who run grey with their own kubeconfig.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: grey-freezes
rules:
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [list]
---
apiVersion: v1
kind: Namespace
metadata:
  name: grey-freezes
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: grey-freezes
  namespace: grey-freezes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: grey-freezes
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:authenticated
