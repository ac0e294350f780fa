# The questions of lesson 4. A `why` is shown with the answer: for the choice that was made, and for the right one.
copies-on-the-master:
  question: "8 copies, three workers, one control plane: how many copies run on `control-plane-1`?"
  choices:
  - text: "2: each machine takes its share"
    why: They are spread over the machines that they may use, and this one they may not.
  - text: "0"
    right: true
    why: It carries a taint that these Pods do not tolerate.
  - text: "8: it is the main machine"
    why: It decides, but it leaves the work to the others.

no-worker:
  question: There is only the control plane. What is the smallest change that lets the Pods run there?
  choices:
  - text: Restart the scheduler
    why: It did its work, and said what is in the way.
  - text: Take the taint off the node
    right: true
    why: Without the taint the control plane is a node like any other. The Pods that wait are tried again at once.
  - text: Ask for fewer copies
    why: Not even one may run there as things are.
