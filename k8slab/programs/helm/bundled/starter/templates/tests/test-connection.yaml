# Only `helm test` creates this Pod. That command needs real Helm.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "<CHARTNAME>.fullname" . }}-test
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
    - name: request
      image: busybox:1.37
      command: [wget, -qO-, "http://{{ include "<CHARTNAME>.fullname" . }}:{{ .Values.service.port }}"]
