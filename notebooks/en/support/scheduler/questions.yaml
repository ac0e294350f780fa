# The questions of lesson 8. A `why` is shown with the answer: for the choice that was made, and for the right one.
how-many-fit:
  question: Two idle workers with 8 processors each, 6 Pods that request 3 each. How many start?
  choices:
  - text: "6: the machines are idle"
    why: Whether a machine is busy does not matter to the scheduler.
  - text: "5: there are 16 processors together"
    why: A Pod cannot be cut in two. On each machine 2 processors are left over.
  - text: "4: two on each"
    right: true
    why: "3 + 3 fit into 8, a third one does not."

back-again:
  question: "`worker-2` is back, and empty. How many of your Pods run there ten minutes later?"
  choices:
  - text: "3: the load is balanced again"
    why: Nobody moves Pods. The scheduler only looks at Pods that have no node yet.
  - text: "0"
    right: true
    why: All Pods have a node, so there is nothing to schedule. New Pods will come here.
  - text: "6: it is the emptier one"
    why: Nobody moves Pods. The scheduler only looks at Pods that have no node yet.
