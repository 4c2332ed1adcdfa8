apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [base]
replicas: [{name: orders, count: 4}]
# The generated name contains a hash of the content, so old pods keep their old settings during a release.
configMapGenerator:
  - name: orders-settings
    literals: [CURRENCY=EUR]
