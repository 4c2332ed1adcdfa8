# The app of the tutorials: four nginx pods behind a Service.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: hello
  namespace: grey-tutorial
spec:
  replicas: 4
  selector:
    matchLabels:
      app: hello
  template:
    metadata:
      labels:
        app: hello
    spec:
      containers:
        - name: hello
          image: nginx:1.27-alpine
          ports:
            - name: http
              containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: http
            periodSeconds: 2
          lifecycle:
            # Keeps serving until the Service has stopped sending requests to the pod
            preStop:
              exec:
                command: [sleep, "5"]
---
apiVersion: v1
kind: Service
metadata:
  name: hello
  namespace: grey-tutorial
spec:
  selector:
    app: hello
  ports:
    - port: 80
      targetPort: http
