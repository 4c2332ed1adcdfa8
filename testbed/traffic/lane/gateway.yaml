# A second Traefik for the calls between the apps. It applies route changes independently of the first one.
apiVersion: apps/v1
kind: Deployment
metadata: {name: internal-gateway, namespace: shop}
spec:
  replicas: 1
  selector: {matchLabels: {app: internal-gateway}}
  template:
    metadata: {labels: {app: internal-gateway}}
    spec:
      containers:
        - name: traefik
          image: traefik
          command: [internal-gateway]
          ports: [{containerPort: 8100}]
---
apiVersion: v1
kind: Service
metadata: {name: internal-gateway, namespace: shop, labels: {gateway.networking.k8s.io/gateway-name: internal}}
spec:
  selector: {app: internal-gateway}
  ports: [{port: 8100}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: internal, labels: {gateway: internal}}
spec: {controllerName: traefik.io/gateway-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: internal, namespace: shop}
spec:
  gatewayClassName: internal
  listeners: [{name: web, protocol: HTTP, port: 8100}]
