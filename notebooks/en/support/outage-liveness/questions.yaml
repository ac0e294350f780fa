one-pod:
  question: You delete one of the four Pods. What do you find 90 seconds later?
  choices:
  - text: Four healthy Pods, and a few slow responses in between
    why: That would happen without the liveness probe. With it, slow responses cause restarts.
  - text: Three healthy Pods, and a new one that keeps restarting
    why: The Service spreads requests evenly, so the three old Pods are overloaded first.
  - text: Every Pod has restarted, and requests are lost again and again
    right: true
    why: Busy Pods fail their liveness probes, and each restart overloads the others. The chart turns green when Pods come back, but only until their probes fail again.
  review:
    ask: Four replicas run at 85% of their capacity. Their liveness probe requests the home page, with a timeout of 1 second. You delete one Pod. What do you find 90 seconds later?
    setup: lab = lesson.lab()
    run: |
      kubectl delete $(kubectl get pods -o name | head -n 1)
      lab.run("90s")
      kubectl get pods
    shows: (?s)( [1-9] \(.*){4}
