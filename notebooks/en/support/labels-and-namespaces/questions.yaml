label-changed:
  question: Four replicas are running. You change the `app` label of one Pod. How many Pods are there 20 seconds later?
  choices:
  - text: Four, because a label is only a description
    why: Controllers use labels to decide which Pods are theirs.
  - text: Three, because the relabeled Pod is deleted
    why: The ReplicaSet releases the Pod, but nothing deletes it.
  - text: Five
    right: true
    why: The ReplicaSet is one Pod short and creates another. The relabeled Pod keeps running.
  review:
    setup: kubectl create deployment web --image=nginx:1.29 --replicas=4
    run: |
      kubectl label $(kubectl get pods -o name | head -n 1) app=debug --overwrite
      lab.run("20s")
      kubectl get pods --show-labels
    shows: (?s)(1/1 +Running.*){5}
    vary:
      web: name

other-namespace:
  question: Can a Pod in the namespace `default` connect to the Service `db` in the namespace `shop`?
  choices:
  - text: No, namespaces are isolated from each other
    why: Namespaces separate names and permissions, but not the network.
  - text: Yes, as `db.shop`
    right: true
    why: Pods in other namespaces can use the name `SERVICE.NAMESPACE`, and by default nothing blocks the connection.
  - text: Yes, as `db`
    why: The short name `db` is looked up in the Pod's own namespace, which has no such Service.

stray-pod:
  question: '`web` has four replicas. A colleague starts a standalone test Pod in the same namespace, whose only label is `app=web`. What happens?'
  choices:
  - text: The Service uses it, and all five Pods keep running
    right: true
    why: The Service selects by `app=web` alone, so users now reach the test Pod. The ReplicaSet also requires `pod-template-hash`, so it still counts four Pods.
  - text: The Service ignores it, because it is not in the Deployment
    why: A Service knows nothing about Deployments. It selects Pods by their labels, whoever created them.
  - text: The ReplicaSet counts five Pods, and deletes one of them
    why: The ReplicaSet's selector also requires `pod-template-hash`, which the test Pod does not have.

debug-selector:
  question: What if the Service's selector had been `app=debug` from the start? Which Pods get its requests now?
  choices:
  - text: None, because no Pod matched at first
    why: The endpoints are updated whenever labels change.
  - text: None, because Kubernetes rejects such a Service
    why: A selector may match nothing, because Pods can come later.
  - text: Only the relabeled Pod
    right: true
    why: It becomes an endpoint as soon as its label matches.
  what_if:
    object: service/web
    field: spec.selector
    value: {app: debug}
    shows: (?s)releases Pod (\S+) .*adds Pod \1 to the endpoints
