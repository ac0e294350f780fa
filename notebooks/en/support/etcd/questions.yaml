# The questions of lesson 16. A `why` is shown with the answer: for the choice that was made, and for the right one.
old-copy:
  question: "Your colleague has raised the price of apples. Now you save your copy, which is older, with a new price for pears. What happens?"
  choices:
  - text: "Yours wins: apples cost 4 again"
    why: Then your colleague's work would be lost, and nobody would notice.
  - text: "Both changes are merged"
    why: "`replace` sends the whole object, so nobody can tell which lines you meant. (`kubectl patch` and `apply` send only what you changed.)"
  - text: "Yours is refused"
    right: true
    why: Your copy says from which revision it is. There is a newer one, so you have to look again first.

back-in-time:
  question: "Six Pods run: five of `shop`, one of `blog`. The backup knows two of `shop`, and no `blog`. What runs two minutes after etcd has started from the backup?"
  choices:
  - text: "All six: a backup of etcd has no containers in it"
    why: It has none in it. But each kubelet compares what runs with what etcd says.
  - text: "Two of `shop`, the same as before, without a restart"
    right: true
    why: These two are in the backup, and they run, so there is nothing to do. For the other four no Pod is written down any more, and the kubelets stop them.
  - text: "Two of `shop`, both started anew"
    why: Two is right. But they never stopped; only the memory of the cluster was exchanged.
