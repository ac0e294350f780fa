{{- if .Values.auth.enabled -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- include "redis.selectorLabels" . | nindent 4 }}
data:
  password: {{ required "set auth.password, or turn auth.enabled off" .Values.auth.password | print | b64enc }}
{{- end }}
