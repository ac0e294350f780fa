# The questions of lesson 10. A `why` is shown with the answer: for the choice that was made, and for the right one.
readiness-fails:
  question: A readiness probe asks a port where nobody listens. What does its Pod look like after 3 minutes?
  choices:
  - text: It is restarted again and again
    why: That is what a liveness probe would do.
  - text: "`Running`, `0/1` ready, never restarted"
    right: true
    why: It only gets no requests. Nobody thinks that it is broken.
  - text: "`1/1` ready, since the server works"
    why: The server works, but the kubelet judges by the probe.

over-the-limit:
  question: The container needs more memory than its limit, and the machine has plenty. What happens?
  choices:
  - text: It gets more, as long as there is some
    why: With memory a limit is a wall. With processors it only makes a program slower.
  - text: It is killed and started again, over and over
    right: true
    why: "`OOMKilled`, exit code 137: killed at its own limit, not at the machine's."
  - text: It becomes slow
    why: That is how a limit on processors works. Memory cannot be given a little later.
