# The questions of lesson 17. A `why` is shown with the answer: for the choice that was made, and for the right one.
one-of-three:
  question: "What works with one master of three?"
  choices:
  - text: "Everything: the last one takes over"
    why: With one of two left it did. Alone it cannot know what the others are doing.
  - text: "`kubectl get` works, `kubectl create` does not"
    why: Even for reading it would have to know whether its data are still the newest.
  - text: "`kubectl` fails, the shop sells"
    right: true
    why: One of three is no majority, so nothing is decided. What runs needs no decision.
