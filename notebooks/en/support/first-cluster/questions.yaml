deleted-pod:
  question: You delete one of three Pods. How many Pods are running 30 seconds later?
  choices:
  - text: Two
    why: That would be true for Pods that you created by hand. These Pods belong to a Deployment.
  - text: Three, and one has a new name
    right: true
    why: The desired state is still three replicas, so Kubernetes creates a new Pod.
  - text: Three, with the same names as before
    why: A deleted Pod never comes back. Its replacement is a different Pod.

dead-node:
  question: A node loses power. When does Kubernetes replace the Pods that ran on it?
  choices:
  - text: Within seconds
    why: The node might be unreachable for only a moment, so Kubernetes waits.
  - text: After about a minute
    why: By then the node is `NotReady`, but its Pods have not been replaced yet.
  - text: After about six minutes
    right: true
    why: The node becomes `NotReady` after about 50 seconds. Its Pods are evicted 300 seconds later.
