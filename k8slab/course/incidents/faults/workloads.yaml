- name: image-tag
  title: A release names an image tag that does not exist
  area: workloads
  lesson: pods
  components: [api]
  symptom: It began during a release.
  cause: kubectl set image deployment/{api} {api}={repository}:v{version}
  hints:
  - Look at the STATUS column of `kubectl get pods`, then at the events of a Pod that is not ready.
  - The image of `{api}` cannot be pulled. `kubectl get replicasets -o wide` shows which image worked before.
  diagnosis:
  - kubectl get pods -l app={api}
  - kubectl get replicasets -l app={api} -o wide
  evidence: "{repository}:v{version}"
  repair: kubectl set image deployment/{api} {api}={repository}:{version}
  explanation: >-
    The registry has the tag `{version}`, but the Deployment asked for `v{version}`. The Recreate strategy deleted the old
    Pods before the new ones failed to pull their image.

- name: scaled-to-zero
  title: A workload was scaled to zero
  area: workloads
  lesson: first-cluster
  components: [front, api, db]
  symptom: It began after someone cleaned up test environments.
  cause: kubectl scale {target_kind} {target} --replicas=0
  hints:
  - Compare `kubectl get deployments,statefulsets` with the table in the alert.
  - The desired number of replicas of `{target}` is zero.
  diagnosis: ["kubectl get deployments,statefulsets"]
  evidence: 0/0
  repair: kubectl scale {target_kind} {target} --replicas={target_replicas}
  explanation: >-
    The desired state of `{target}` was zero replicas, so its controller deleted the Pods and its Service had no endpoints.
    Kubernetes reported no error, because the cluster matched the desired state.

- name: wrong-command
  title: The Pod template overrides the image's command with one that does not exist
  area: workloads
  lesson: pods
  components: [api]
  symptom: It began during a release.
  cause: |
    kubectl patch deployment {api} --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/command","value":["/app/start.sh"]}]'
  hints:
  - The Pods of `{api}` restart but have no logs. `kubectl describe pod` shows why the container terminated.
  - The Pod template has a `command` that the previous revision did not have. See `kubectl rollout history deployment {api} --revision=1`.
  diagnosis:
  - kubectl get pods -l app={api}
  - kubectl describe pods -l app={api} | grep start.sh | head -2
  evidence: no such file
  repair: |
    kubectl patch deployment {api} --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/command"}]'
  explanation: >-
    `command` replaces the entrypoint of the image. The image has no file `/app/start.sh`, so the container runtime could not
    start the container, and the application never wrote a log.

- name: bad-release
  title: A new version crashes when it starts
  area: workloads
  lesson: scaling-and-updates
  components: [api]
  symptom: It began during a release.
  cause: kubectl set image deployment/{api} {api}={repository}:{bad_version}
  hints:
  - Find the Pods that restart, and read their logs. `kubectl logs POD --previous` shows the run that has ended.
  - The bug is in the new image, so you cannot fix it in the cluster. Go back to the previous version.
  diagnosis:
  - kubectl get pods -l app={api}
  - kubectl logs deployment/{api}
  - kubectl get replicasets -l app={api} -o wide
  evidence: FATAL
  repair: kubectl set image deployment/{api} {api}={repository}:{version}
  explanation: >-
    Version {bad_version} exits when it starts. The Recreate strategy had already deleted the Pods of version {version}. A rolling
    update would have kept them until a new Pod was ready.

- name: readiness-path
  title: The readiness probe requests a path that does not exist
  area: workloads
  lesson: kubelet
  components: [api]
  symptom: It began during a release.
  cause: |
    kubectl patch deployment {api} --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/path","value":"/ready"}]'
  hints:
  - Some Pods are Running but not ready. Read their events.
  - The readiness probe gets status 404. Compare it with `kubectl rollout history deployment {api} --revision=1`.
  diagnosis:
  - kubectl get pods -l app={api}
  - kubectl events | grep 'statuscode' | tail -1
  - kubectl rollout history deployment {api} --revision=1 | grep Readiness
  evidence: "statuscode: 404"
  repair: |
    kubectl patch deployment {api} --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/path","value":"/healthz"}]'
  explanation: >-
    The application serves `/healthz`, but the probe requested `/ready`. The Pods ran normally but never became ready, and a Service
    sends requests only to ready Pods.

- name: liveness-port
  title: A liveness probe checks the wrong port
  area: workloads
  lesson: kubelet
  components: [api]
  symptom: It began during a release.
  cause: |
    kubectl patch deployment {api} --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/livenessProbe","value":{"httpGet":{"path":"/healthz","port":9090},"periodSeconds":2}}]'
  hints:
  - The Pods of `{api}` restart, but their logs show no error. Their events say which component stops them.
  - Compare the port of the liveness probe with the port of the container.
  diagnosis:
  - kubectl get pods -l app={api}
  - kubectl events | grep 'Liveness probe failed' | tail -1
  - kubectl describe deployment {api} | grep -E ' Port:|Liveness'
  evidence: "9090"
  repair: |
    kubectl patch deployment {api} --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe/httpGet/port","value":{api_port}}]'
  explanation: >-
    The application listens on port {api_port}, but the liveness probe connected to port 9090. The kubelet therefore killed healthy
    containers, and waited longer before each restart.

- name: memory-limit
  title: The memory limit is lower than the application needs
  area: workloads
  lesson: kubelet
  components: [api]
  symptom: It began after a change that was meant to reduce costs.
  cause: kubectl set resources deployment {api} --requests=memory=8Mi --limits=memory=8Mi
  hints:
  - Find the Pods that restart. `kubectl describe pod` shows why their last container terminated.
  - The containers are OOMKilled. `kubectl rollout history deployment {api} --revision=1` shows the limit that worked.
  diagnosis:
  - kubectl get pods -l app={api}
  - kubectl describe pods -l app={api} | grep -E 'OOMKilled|Limits|memory' | head -3
  evidence: OOMKilled
  repair: kubectl set resources deployment {api} --requests=memory=128Mi --limits=memory=256Mi
  explanation: The kernel kills a container that exceeds its memory limit. With 8Mi, the application was killed each time it started.

- name: waiting-init-container
  title: An init container waits for a Service that does not exist
  area: workloads
  lesson: pods
  components: [api]
  symptom: It began during a release.
  cause: |
    kubectl patch deployment {api} -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"wait-for-db","image":"busybox:1.37","command":["sh","-c","until nc -z -w 2 {db}-primary {db_port}; do echo waiting for {db}-primary; sleep 10; done"]}]}}}}'
  hints:
  - The status `Init:0/1` means that an init container has not finished. Read its log with `kubectl logs POD -c NAME`.
  - Compare the host that the init container waits for with `kubectl get services`.
  diagnosis:
  - kubectl get pods -l app={api}
  - kubectl logs deployment/{api} -c wait-for-db --tail=2
  - kubectl get services -o name
  evidence: "{db}-primary"
  repair: kubectl get deployment {api} -o yaml | sed 's/{db}-primary/{db}/g' | kubectl replace -f -
  explanation: >-
    A Pod's containers start only after its init containers have succeeded. This one waited for `{db}-primary`, but the
    database's Service is named `{db}`.

- name: missing-pull-secret
  title: The Pod template lost its image pull Secret
  area: workloads
  lesson: pod-security
  components: [api]
  symptom: It began during a release.
  cause: |
    kubectl patch deployment {api} --type=json -p '[{"op":"remove","path":"/spec/template/spec/imagePullSecrets"}]'
  hints:
  - The image of `{api}` cannot be pulled. Read the whole message in the Pod's events.
  - The registry requires credentials. `kubectl get secrets` shows a Secret of the right type.
  diagnosis:
  - kubectl get pods -l app={api}
  - kubectl events | grep 'Failed to pull.*{api}:' | tail -1
  - kubectl get secrets
  evidence: authoriz
  repair: |
    kubectl patch deployment {api} -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"registry-credentials"}]}}}}'
  explanation: >-
    The image is in a private registry. The kubelet sends credentials only if the Pod or its ServiceAccount names them in
    `imagePullSecrets`.

- name: run-as-non-root
  title: The security context forbids the image's user
  area: workloads
  lesson: pod-security
  components: [api]
  symptom: It began after a security review.
  cause: |
    kubectl patch deployment {api} -p '{"spec":{"template":{"spec":{"securityContext":{"runAsNonRoot":true}}}}}'
  hints:
  - The containers of `{api}` are never created. The Pod's events say why.
  - The image runs as root unless the Pod names another user with `runAsUser`. Any user ID other than 0 works.
  diagnosis:
  - kubectl get pods -l app={api}
  - kubectl events | grep runAsNonRoot | tail -1
  evidence: will run as root
  repair: |
    kubectl patch deployment {api} -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":1000}}}}}'
  explanation: "`runAsNonRoot` does not change the user. It makes the kubelet refuse a container that would run as root."
