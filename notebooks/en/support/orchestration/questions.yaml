# The questions of lesson 1. A `why` is shown with the answer: for the choice that was made, and for the right one.
same-address:
  question: The database was deleted and started again, on the same machine. Do the shop's next orders arrive?
  choices:
  - text: Yes, it is the same database on the same machine
    why: The machine is the same, but each Pod gets an address of its own.
  - text: Yes, after a moment, when the shop has noticed
    why: Nobody tells the shop. It goes on asking the address that you wrote down.
  - text: No, the orders are lost
    right: true
    why: The new database has a new address. The old one is still written in the shop's settings.

night:
  question: "`worker-3` loses its power at night. Where does its shop run 15 minutes later?"
  choices:
  - text: On another machine
    why: Somebody would have to want it to run. You started a container, you did not write down a wish.
  - text: On `worker-3`, restarted
    why: The machine has no power, and when it returns the container is not started again, but deleted.
  - text: Nowhere
    right: true
    why: It is marked as `Terminating`, and nothing replaces it.
