# The questions of lesson 9. A `why` is shown with the answer: for the choice that was made, and for the right one.
scale-the-replicaset:
  question: The Deployment wants 4 copies. You scale its ReplicaSet to 1. How many copies are there half a minute later?
  choices:
  - text: "1"
    why: For a moment, yes. Then somebody compared the ReplicaSet with its Deployment.
  - text: "4"
    right: true
    why: The deployment controller sets its ReplicaSet back to what the Deployment wants.
  - text: "4: the change is refused"
    why: It is accepted, and undone a moment later. Nothing forbids you to change what has an owner.

who-notices:
  question: "All Pods are gone, and the replicaset controller rests. What does `kubectl get deployment` say after 5 minutes?"
  choices:
  - text: "`0/4` ready"
    why: That would take somebody who counts, and the one who does is resting.
  - text: "`4/4` ready"
    right: true
    why: The number was written when somebody last counted.
  - text: An error
    why: "`kubectl` only shows what is stored. It does not look for itself."
