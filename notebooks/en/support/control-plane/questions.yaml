# The questions of lesson 6. A `why` is shown with the answer: for the choice that was made, and for the right one.
delete-the-scheduler:
  question: "You delete the Pod `kube-scheduler-control-plane-1`. What then?"
  choices:
  - text: No Pod finds a node until you bring it back
    why: For that its process would have to stop, and it did not.
  - text: It is listed again at once; its process never stopped
    right: true
    why: You deleted the mirror that the kubelet shows to the cluster. What counts is the file on the machine.
  - text: A new one starts, with another name
    why: That is how it is with Pods of a Deployment. This one has a file, not a controller.

no-api-server:
  question: The API server is gone. What do the customers of your web server notice?
  choices:
  - text: The web server is down
    why: Its containers run on the workers, and need no API server for it.
  - text: Nothing
    right: true
    why: Requests go from node to container, by the last rules that were known. But nothing would be mended now.
  - text: It becomes slow
    why: Requests do not pass through the API server.
