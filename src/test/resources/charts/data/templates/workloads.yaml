{{- define "pods" }}
  selector:
    matchLabels: {app: {{ .name }}}
  template:
    metadata:
      labels: {app: {{ .name }}}
    spec:
      containers:
        - name: server
          image: {{ .name }}:{{ .values.version }}
          readinessProbe:
            tcpSocket: {port: 8080}
            initialDelaySeconds: {{ .values.startup }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  replicas: 3
  serviceName: db
  updateStrategy: {type: RollingUpdate}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
  {{- include "pods" (dict "name" "db" "values" .Values) }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: db
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: db}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: agent
spec:
  updateStrategy:
    {{- if .Values.namesStrategy }}
    type: RollingUpdate
    {{- end }}
    rollingUpdate: {maxUnavailable: 3}
  {{- include "pods" (dict "name" "agent" "values" .Values) }}
