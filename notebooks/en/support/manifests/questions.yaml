# The questions of lesson 2. A `why` is shown with the answer: for the choice that was made, and for the right one.
who-wins:
  question: "5 copies run. The file says 3, and a new image. How many copies are there after `kubectl apply`?"
  choices:
  - text: "5: only the image changed in the file"
    why: "`apply` does not ask what you changed, but what the file says."
  - text: "3: the file says so"
    right: true
    why: Whoever applies last wins, for every field that stands in the file.
  - text: "5: the change is refused as a conflict"
    why: "Only `kubectl apply --server-side` refuses to overwrite what somebody else has set."

line-removed:
  question: "3 copies run. The line `replicas: 3` is gone from the file. How many copies are there after `kubectl apply`?"
  choices:
  - text: "3: the file no longer says anything about it"
    why: "`apply` remembers that the line was there."
  - text: "1: the default"
    right: true
    why: The line was yours; you took it out, so the field is removed, and its default is 1.
  - text: "0: nobody wants any"
    why: "0 is a wish of its own: you would have to write it."
