# Needed in addition to status.yaml for `grey status`, `grey history` and `grey versions` to show StatefulSets and
# DaemonSets. With config.yaml, it lets a release see every use of a ConfigMap by these kinds before it deletes the
# ConfigMap. Bind this role as shown in binding.yaml.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: grey-read-workloads
rules:
  - apiGroups: [apps]
    resources: [statefulsets, daemonsets]
    verbs: [get, list]
  # Distinguish new pods from old pods
  - apiGroups: [apps]
    resources: [controllerrevisions]
    verbs: [list]
