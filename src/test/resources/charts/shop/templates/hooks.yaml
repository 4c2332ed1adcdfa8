{{- /* Each execution of these hooks leaves one ConfigMap behind. */}}
{{- range list "pre-upgrade" "post-upgrade" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: hook-{{ . }}-{{ $.Release.Revision }}
  annotations: {helm.sh/hook: {{ . }}}
{{- end }}
{{- with .Values.waitsIn }}
---
apiVersion: v1
kind: Pod
metadata:
  name: hook
  annotations: {helm.sh/hook: {{ . }}, helm.sh/hook-weight: "1"}
spec:
  restartPolicy: Never
  containers:
    - {name: hook, image: hook}
{{- end }}
