apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: log-agent
spec:
  selector:
    matchLabels: {app: log-agent}
  updateStrategy:
    rollingUpdate:
      maxUnavailable: 25%
  template:
    metadata:
      labels: {app: log-agent}
    spec:
      containers:
        - name: log-agent
          image: harbor.test.example/shop/log-agent:1.0
          readinessProbe:
            httpGet: {path: /ready, port: 2020}
          resources:
            requests: {cpu: 50m, memory: 64Mi}
