title: Rolling update and rollback
about: |
  A Deployment gets a new version, and then a broken one. What happens to the running Pods?
steps:
- say: Four replicas run nginx 1.28.
  do: kubectl create deployment web --image=nginx:1.28 --replicas=4
  wait: 20s
  expect:
    kubectl get deployment web: 4/4
- view: walkthrough
  say: A rolling update replaces the Pods gradually. At most one is extra, and at most one is unavailable.
  notes: Both `maxSurge` and `maxUnavailable` default to 25%, which is one Pod out of four.
  do: kubectl set image deployment/web nginx=nginx:1.29
  wait: 40s
  expect:
    kubectl rollout status deployment/web: successfully rolled out
    kubectl get pods -l app=web -o jsonpath='{.items[*].spec.containers[0].image}': nginx:1.29 nginx:1.29 nginx:1.29 nginx:1.29
- view: owners
  predict:
    question: The next update has a typo, `nginx:1.999`. How many replicas are available a minute later?
    choices:
    - text: None
      why: The rollout removes more old Pods only when new ones become ready, and none does.
    - text: Three
      right: true
      why: One Pod may be unavailable. The next one is removed only when a new Pod is ready.
    - text: Four
      why: One old Pod was removed at once, because `maxUnavailable` allows it.
  say: |
    The rollout is stuck, but three old replicas keep serving.

    The typo costs a quarter of the capacity.
  notes: After ten minutes the Deployment reports `ProgressDeadlineExceeded`. It never rolls back automatically.
  do: kubectl set image deployment/web nginx=nginx:1.999
  wait: 1m
  expect:
    kubectl get deployment web: {AVAILABLE: "3"}
    kubectl get pods -l app=web: {STATUS: ImagePullBackOff}
- view: walkthrough
  say: A rollback takes only seconds.
  do: kubectl rollout undo deployment/web
  wait: 20s
  expect:
    kubectl get deployment web: 4/4
    kubectl get replicasets: {DESIRED: "0"}
