{{- $isNew := ne .Values.version "v1" }}
{{- range $name := list "cart" "worker" }}
{{- with $.Values }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    version: {{ .version }}
    {{- if $isNew }}
    added: "true"
    {{- end }}
spec:
  {{- if .replicas }}
  replicas: {{ eq $name "cart" | ternary .replicas 1 }}
  {{- end }}
  {{- if .setsPaused }}
  paused: false
  {{- end }}
  revisionHistoryLimit: {{ .revisionHistoryLimit }}
  {{- if .isExclusive }}
  strategy:
    type: {{ eq $name "cart" | ternary "RollingUpdate" "Recreate" }}
  {{- end }}
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      labels: {app: {{ $name }}, version: {{ .version }}}
    spec:
      {{- if and .isExclusive (eq $name "cart") }}
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: data}}
      {{- end }}
      containers:
        - name: server
          image: {{ $name }}:{{ .version }}
          ports:
            - {name: http, containerPort: {{ $isNew | ternary 9090 8080 }}}
          envFrom:
            - configMapRef: {name: settings-{{ .version }}}
            - secretRef: {name: database}
          env:
            - {name: {{ $isNew | ternary "ADDED" "DROPPED" }}, value: "true"}
{{- end }}
{{- end }}
