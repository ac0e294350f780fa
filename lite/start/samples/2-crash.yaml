# A Pod that crashes
# The kubelet waits longer before each restart.
# Try in the terminal: kubectl logs crash
apiVersion: v1
kind: Pod
metadata:
  name: crash
spec:
  containers:
  - name: app
    image: busybox:1.37
    command:
    - sh
    - -c
    - echo no database; sleep 2; exit 1
