# The questions of lesson 5. A `why` is shown with the answer: for the choice that was made, and for the right one.
label-changed:
  question: "4 copies run. You change the label `app` of one of them. How many Pods are there 20 seconds later?"
  choices:
  - text: "4: a label is only a note"
    why: It is a note that others read.
  - text: "3: it no longer belongs there, so it is removed"
    why: Nobody owns it any more, so nobody removes it either.
  - text: "5: one more than before"
    right: true
    why: The ReplicaSet misses one and makes another; the old one goes on running on its own.

other-namespace:
  question: "A Pod in `default` calls the database in the namespace `shop`. Does it get through?"
  choices:
  - text: No, namespaces are closed to each other
    why: They divide names and rights, not the network.
  - text: "Yes, as `db.shop`"
    right: true
    why: "The name `db` alone is looked up in the Pod's own namespace; `db.shop` says which one is meant."
  - text: "Yes, as `db`"
    why: "`db` alone is looked up in the Pod's own namespace, where there is none."
