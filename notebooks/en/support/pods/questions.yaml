# The questions of lesson 3. A `why` is shown with the answer: for the choice that was made, and for the right one.
done-or-not:
  question: It prints `hi` and ends without an error. What does `kubectl get pods` say about it a minute later?
  choices:
  - text: "`Running`"
    why: There is nothing left that could run.
  - text: "`Completed`"
    why: It says so for a moment, after each time.
  - text: "`CrashLoopBackOff`"
    right: true
    why: It is started again, ends again, and the kubelet waits longer each time.

two-on-one-port:
  question: Two nginx containers in one Pod, both on port 80. What happens?
  choices:
  - text: Both run, each in its own container
    why: Their files are apart, their network is not.
  - text: One runs, the other fails again and again
    right: true
    why: "`Address already in use`: the Pod has one port 80, and the other one was first."
  - text: The Pod is refused
    why: Nobody knows beforehand which ports a program will open; `ports` in a manifest only informs.
