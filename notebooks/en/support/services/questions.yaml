# The questions of lesson 12. A `why` is shown with the answer: for the choice that was made, and for the right one.
proxy-gone:
  question: "No machine runs `kube-proxy` any more. A Pod asks `http://web`. What happens?"
  choices:
  - text: It fails, since nobody passes the request on
    why: Nobody ever did. No request goes through kube-proxy.
  - text: It works, as before
    right: true
    why: The rules that kube-proxy has written are still there, and the machine follows them by itself.
  - text: It works only if a copy of `web` runs on the same machine
    why: The rules name the Pods of all machines, as before.

wrong-target-port:
  question: "`web` now says `port: 80, targetPort: 8080`. The web servers listen on port 80, and all three are listed as endpoints. A Pod asks `http://web`."
  choices:
  - text: "The page comes: Kubernetes finds the right port"
    why: Nobody looks where the programs listen. The rules say 8080.
  - text: "`Connection refused`"
    right: true
    why: The request reaches the Pod, at a port where nobody listens.
  - text: "`bad address`: the name is not found"
    why: The name belongs to the Service, and that is there.
