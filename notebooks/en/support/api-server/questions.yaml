# The questions of lesson 7. A `why` is shown with the answer: for the choice that was made, and for the right one.
nobody-behind-the-door:
  question: "The controller manager is off. What does `kubectl create deployment shop` lead to?"
  choices:
  - text: An error message
    why: The API server is there, checks your wish and writes it down. That is all it promises.
  - text: "`created`, and then nothing"
    right: true
    why: Nobody reads the wish. When the controller manager returns, it finds it and begins.
  - text: Two Pods, as usual
    why: Pods are made by a controller, and all of these are in the program that is off.

which-repair:
  question: How should the monitoring program get its right?
  choices:
  - text: "Bind it to `cluster-admin`: then nothing is forbidden any more"
    why: Then whoever breaks into it owns the cluster. It only has to look at Pods.
  - text: "A Role with `get`, `list` and `watch` for Pods, and a RoleBinding"
    right: true
    why: Exactly what the message names, in this namespace only.
  - text: Run it in another namespace
    why: Rights are not given by a place, but by a binding.
