{{- $isNew := ne .Values.version "v1" }}
apiVersion: v1
kind: ConfigMap
metadata: {name: settings-{{ .Values.version }}}
data: {version: {{ .Values.version }}}
---
apiVersion: v1
kind: Secret
metadata: {name: database}
data:
  password: {{ eq .Values.password "random" | ternary (randAlpha 16) .Values.password | b64enc }}
---
apiVersion: v1
kind: Service
metadata: {name: cart}
spec:
  selector:
    app: cart
    {{- if .Values.selectsVersion }}
    version: {{ .Values.version }}
    {{- end }}
  ports:
    - {name: http, port: 80, targetPort: {{ .Values.hasNumericPort | ternary ($isNew | ternary 9090 8080) "http" }}}
    {{- if $isNew }}
    - {name: added, port: 81, targetPort: http}
    {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader-{{ .Values.version }}}
rules:
  - {apiGroups: [""], resources: [pods], verbs: [{{ if not .Values.hasInvalidRole }}get{{ end }}]}
{{- if .Values.autoscaled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: cart}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: cart}
  minReplicas: 2
  maxReplicas: 6
{{- end }}
