same-address:
  question: The database Pod is deleted and created again. Can the shop still save its orders?
  choices:
  - text: Yes, because the Pod has the same name
    why: The name is the same, but the shop connects to an IP address.
  - text: Yes, once the shop notices the change
    why: Nothing updates the shop's `DB` variable. It keeps trying the old IP address.
  - text: No, the orders are lost
    right: true
    why: The new Pod has a new IP address, and the shop still uses the old one.

night:
  question: "`worker-3` loses power. Where are its Pods running seven minutes later?"
  choices:
  - text: On another node
    why: Only a controller creates replacement Pods, and these Pods do not have one.
  - text: On `worker-3`, after a restart
    why: The node has no power. By the time it comes back, its Pods have been marked for deletion.
  - text: Nowhere
    right: true
    why: They are marked `Terminating`, and nothing replaces them.
