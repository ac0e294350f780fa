# Right solutions that differ from the reference. Each must get all points.
move-one-pod:
  thought: A cordon sends one small Pod to the other node.
  cells:
    room: |
      oven = lab.list("pods", selector="app=oven")[0].spec.nodeName
      other = "worker-1" if oven == "worker-2" else "worker-2"
      small = next(pod.metadata.name for pod in lab.list("pods", selector="app=till") if pod.spec.nodeName == other)
      kubectl cordon {other}
      kubectl delete pod {small}
      lab.run("10s")
      kubectl uncordon {other}
    look: ''

preemption:
  thought: A higher priority makes the scheduler evict a small Pod.
  cells:
    room: |
      kubectl create priorityclass urgent --value=1000
      kubectl patch deployment press -p '{"spec": {"template": {"spec": {"priorityClassName": "urgent"}}}}'

largest-first:
  thought: Stop everything, then start the largest Pods first.
  cells:
    room: |
      kubectl scale deployment till oven --replicas=0
      lab.run("30s")
      kubectl scale deployment oven --replicas=1
      lab.run("10s")
      kubectl scale deployment till --replicas=4
