apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 6
  selector:
    matchLabels: {app: orders}
  template:
    metadata:
      labels: {app: orders}
    spec:
      containers:
        - name: orders
          # The pipeline sets the tag.
          image: harbor.test.example/shop/orders
          ports: [{name: http, containerPort: 8080}]
          envFrom: [{configMapRef: {name: orders-settings}}]
          readinessProbe:
            httpGet: {path: /health, port: http}
---
apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  selector: {app: orders}
  ports: [{port: 80, targetPort: http}]
