apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- include "web.selectorLabels" . | nindent 4 }}
data:
  index.html: |
{{ print .Values.message | indent 4 }}
