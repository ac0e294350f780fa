# Wrong solutions, with the points and a part of the feedback that each must get.
smaller-press:
  thought: press requests too much.
  cells:
    room: |
      kubectl set resources deployment press --requests=cpu=5
  points: 0
  told: must stay 6500m

smaller-checkout:
  thought: The checkout does not need a whole CPU.
  cells:
    room: |
      kubectl set resources deployment till --requests=cpu=500m
  points: 2
  told: must stay 1000m

fewer-pods:
  thought: Two Pods are enough for the checkout today.
  cells:
    room: |
      kubectl scale deployment till --replicas=2
  points: 2
  told: is 2, not 4

control-plane:
  thought: There is a third node, and it is idle.
  cells:
    room: |
      kubectl taint node control-plane-1 node-role.kubernetes.io/control-plane-
      oven = lab.list("pods", selector="app=oven")[0].spec.nodeName
      other = "worker-1" if oven == "worker-2" else "worker-2"
      small = next(pod.metadata.name for pod in lab.list("pods", selector="app=till") if pod.spec.nodeName == other)
      kubectl cordon worker-1 worker-2
      kubectl delete pod {small}
      lab.run("10s")
      kubectl uncordon worker-1 worker-2
  points: 2
  told: runs on control-plane-1

taint-removed:
  thought: No Pod runs on the control plane node, so its taint does not matter.
  cells:
    room: |
      oven = lab.list("pods", selector="app=oven")[0].spec.nodeName
      other = "worker-1" if oven == "worker-2" else "worker-2"
      small = next(pod.metadata.name for pod in lab.list("pods", selector="app=till") if pod.spec.nodeName == other)
      kubectl cordon {other}
      kubectl delete pod {small}
      lab.run("10s")
      kubectl uncordon {other}
      lab.run("20s")
      kubectl taint node control-plane-1 node-role.kubernetes.io/control-plane-
  points: 2
  told: no longer has its taint

seventh-pod:
  thought: Six Pods run, so a Pending one does not matter.
  cells:
    room: {replace: ["replicas=4", "replicas=5"]}
  points: 2
  told: must keep 4 replicas
