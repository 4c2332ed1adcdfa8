# Allows `grey freeze override` and the step freezeOverride. Needed in addition to freezes.yaml.
# Kubernetes itself does not use the verb `override`. Grey Release checks that verb before it writes.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: grey-override-freezes
rules:
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [override, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: grey-override-freezes
  namespace: grey-freezes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: grey-override-freezes
subjects:
  # Replace this group with your own.
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: on-call
  # The account of Jenkins, which also requires the permission Grey Release/OverrideFreeze from its users. Remove this
  # subject if users also run grey with this account.
  - kind: ServiceAccount
    name: grey
    namespace: grey-release
