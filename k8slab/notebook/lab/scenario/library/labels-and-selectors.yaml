title: Labels and selectors
about: |
  Services and ReplicaSets find their Pods by labels. What happens when a label changes?
steps:
- view: {mode: map, selector: app=web}
  say: |
    Two Pods have the label `app=web`.

    The Service and the Deployment's ReplicaSet both select this label.
  notes: The map highlights the objects that match `app=web`.
  do:
  - kubectl create deployment web --image=nginx:1.29 --replicas=2
  - kubectl expose deployment web --port=80
  wait: 20s
  expect:
    kubectl get deployment web: 2/2
- view: walkthrough
  predict:
    question: You change the label of one Pod to `app=debug`. How many Pods run ten seconds later?
    choices:
    - text: Two, the same as before
      why: The ReplicaSet counts only the Pods that match its selector, so one is missing.
    - text: Two, because that Pod is deleted and replaced
      why: The ReplicaSet releases a Pod that no longer matches. It does not delete it.
    - text: Three
      right: true
      why: The ReplicaSet releases the Pod and creates a replacement.
  say: The Pod keeps running, but gets no more requests.
  notes: This is how you take a faulty Pod out of service to debug it.
  do: kubectl label $(kubectl get pods -o name | head -n 1) app=debug --overwrite
  wait: 10s
  expect:
    kubectl get pods -L app: debug
- predict:
    question: You change the label back to `app=web`. What does the ReplicaSet do?
    choices:
    - text: Nothing, because it no longer owns the Pod
      why: A ReplicaSet adopts every matching Pod that has no controller.
    - text: It adopts the Pod, and then deletes one
      right: true
      why: Three Pods now match, and the desired state is two.
  say: |
    The ReplicaSet has two Pods again.

    Of three matching Pods, it gives up the newest.
  do:
  - kubectl label pods -l app=debug app=web --overwrite
  - wait 10s
  - kubectl get pods -L app
  expect:
    kubectl get pods --no-headers | wc -l: "2"
- view: map
  say: |
    A Service selects Pods only in its own namespace.

    This Pod in `test` has the same label, but it is not an endpoint.
  do:
  - kubectl create namespace test
  - kubectl run other -n test --image=nginx:1.29 --labels=app=web
  wait: 10s
  expect:
    kubectl get pods -A -l app=web: other
