# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
restart-the-pods:
  thought: New Pods will fix it.
  cells:
    repair: kubectl rollout restart deployment prices
  points: 0
  told: The Service rules on that node are out of date

label-for-a-minute:
  thought: I set the label until the requests work, and then undo my change.
  cells:
    look: |
      lab.run("1m")
      kubectl label node worker-2 kubernetes.io/os-
  points: 2
  told: after the next update

headless-service:
  thought: A headless Service needs no rules on the node.
  cells:
    repair: |
      kubectl delete service prices
      kubectl expose deployment prices --port=80 --cluster-ip=None
  points: 4
  told: after a new Service is created

avoid-the-node:
  thought: That node is broken, so no checkout should run there.
  cells:
    repair: |
      kubectl patch daemonset till -p '{"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/os": "linux"}}}}}'
  points: 0
  told: Repair the node instead of avoiding it
