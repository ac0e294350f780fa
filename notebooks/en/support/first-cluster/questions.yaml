# The questions of lesson 0. A `why` is shown with the answer: for the choice that was made, and for the right one.
deleted-pod:
  question: One of three Pods is deleted. How many Pods are ready half a minute later?
  choices:
  - text: "2: what is gone is gone"
    why: That is how it would be if you had started the programs by hand.
  - text: "3: a new one, with a new name"
    right: true
    why: Something counts the copies and makes what is missing. It makes a new Pod; the old one never returns.
  - text: "3: the same one, restarted"
    why: Programs are restarted inside a Pod. A deleted Pod is gone, with its name and its address.

dead-node:
  question: A node loses its power. When does the cluster make new Pods in place of those on it?
  choices:
  - text: within seconds
    why: A node that is silent may be dead, or only out of reach. Its Pods may still be running.
  - text: after about a minute
    why: After a minute the cluster counts the node as `NotReady`, but it does not replace anything yet.
  - text: after about six minutes
    right: true
    why: 50 seconds until the node counts as lost, and 300 more that every Pod tolerates by default.
