# Needed in addition to release.yaml for canaryBatch(manifests: …) and canaryBatch(kustomize: …). The release applies
# the app's objects, and saves their previous state in a Secret. Remove the kinds that your manifests do not contain,
# except secrets. Bind this role as shown in binding.yaml.
#
# With helm, deploy or the commands of gitops, the job applies the objects with its own credentials. The release still
# needs this role to save its state, and to validate the objects of a chart.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: grey-manifests
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [""]
    resources: [configmaps, services, serviceaccounts]
    verbs: [get, create, patch, delete]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, create, patch]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, create, patch]
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [get, create, patch, delete]
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [get, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, create, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies, ingresses]
    verbs: [get, create, patch, delete]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [httproutes, grpcroutes]
    verbs: [get, create, patch]
  - apiGroups: [networking.istio.io]
    resources: [virtualservices, destinationrules]
    verbs: [get, create, patch]
  - apiGroups: [traefik.io]
    resources: [ingressroutes]
    verbs: [get, create, patch]
  - apiGroups: [traefik.containo.us]
    resources: [ingressroutes]
    verbs: [get, create, patch]
  - apiGroups: [keda.sh]
    resources: [scaledobjects]
    verbs: [get, create, patch]
  - apiGroups: [apps]
    resources: [statefulsets, daemonsets]
    verbs: [list]
