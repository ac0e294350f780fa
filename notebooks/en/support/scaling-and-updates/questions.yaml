# The questions of lesson 15. A `why` is shown with the answer: for the choice that was made, and for the right one.
new-version:
  question: "Three copies run. Version 1.1 replaces them one by one, and an old Pod goes only when a new one is there. Meanwhile customers send 100 requests a second. How many of 6,000 get lost?"
  choices:
  - text: None, since three copies run all the time
    why: Three run all the time. Not all of them can answer yet.
  - text: A handful, at the moments when a Pod is replaced
    why: Those get lost, too. But there is a bigger hole.
  - text: About one in six
    right: true
    why: A new Pod counts as ready as soon as its program was started. This one needs 10 seconds before it answers, and gets requests all the same.

typing-error:
  question: "You deploy `shop:2.1`, which does not exist. What do you find 12 minutes later?"
  choices:
  - text: No shop, since all Pods wait for the new image
    why: An old Pod goes only when a new one is ready. None ever is.
  - text: Three old Pods, since the Deployment went back by itself
    why: Three old Pods, right. But a Deployment never goes back by itself.
  - text: Three old Pods, and a new one that does not start
    right: true
    why: Nothing gets lost, nothing moves on, and nobody goes back unless you say so.
