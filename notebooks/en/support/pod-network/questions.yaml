# The questions of lesson 14. A `why` is shown with the answer: for the choice that was made, and for the right one.
no-service:
  question: "`client` asks for the page of `far` by its address. There is no Service, no port was published, and the two run on different machines. What happens?"
  choices:
  - text: It fails, since Pods reach only those on their own machine
    why: So it is with plain containers. Kubernetes asks more of a network.
  - text: It fails until a port is published
    why: Publishing is for visitors from outside the cluster.
  - text: The page comes
    right: true
    why: Every Pod reaches every other by its address, on whichever machine. Kubernetes demands this of each network.

route-gone:
  question: "`worker-1` and `worker-2` each run one copy of `web`. `client`, on one of them, sends 1,000 requests to the Service `web`. How many are answered?"
  choices:
  - text: All, since the Service leaves out the copy that cannot be reached
    why: A Service leaves out Pods that are not ready. This one is ready, and its own machine says so.
  - text: About half
    right: true
    why: The rules still choose between both copies. Who is sent to the far one gets no answer.
  - text: None
    why: The copy on the same machine needs no route.
