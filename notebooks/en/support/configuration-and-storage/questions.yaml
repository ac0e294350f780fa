# The questions of lesson 18. A `why` is shown with the answer: for the choice that was made, and for the right one.
changed-settings:
  question: Two minutes later, what do the page and the variable say?
  choices:
  - text: Both say 5
    why: The page does. A running program's variables never change.
  - text: Both say 4, until the Pod is replaced
    why: The variable does. The mounted file was exchanged in the meantime.
  - text: The page says 5, the variable 4
    right: true
    why: Files follow the ConfigMap; variables were given to the program when it started.

what-stays:
  question: Where is the guest's entry still there after both?
  choices:
  - text: In all three folders
    why: A new container begins with the files of its image.
  - text: "In `/shared` and `/disk`"
    why: "`emptyDir` outlives a crash of the container, but it belongs to the Pod and goes with it."
  - text: "Only in `/disk`"
    right: true
    why: The claim belongs to no Pod.
