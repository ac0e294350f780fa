# Wrong solutions, with the points and a part of the feedback that each must get.
quota-raised:
  thought: The quota is too small.
  cells:
    repair: |
      kubectl patch quota kitchen -p '{"spec": {"hard": {"requests.cpu": "4"}}}'
      kubectl rollout restart deployment shop
      kubectl scale deployment shop --replicas=0
      lab.run('20s')
      kubectl scale deployment shop --replicas=4
  points: 4
  told: was changed

raised-for-a-moment:
  thought: A quota only applies when a Pod is created.
  cells:
    repair: |
      kubectl patch quota kitchen -p '{"spec": {"hard": {"requests.cpu": "4"}}}'
      kubectl scale deployment shop --replicas=3
      kubectl scale deployment shop --replicas=4
      lab.run('20s')
      kubectl patch quota kitchen -p '{"spec": {"hard": {"requests.cpu": "3500m"}}}'
  points: 1
  told: its replacement could not start

tiny-request:
  thought: The smaller the request, the better it fits.
  cells:
    repair: |
      kubectl set resources deployment shop --requests=cpu=100m
  points: 5
  told: needs at least 200m

three-replicas:
  thought: If 3 of 3 are ready, all is well.
  cells:
    repair: |
      kubectl scale deployment shop --replicas=3
  points: 0
  told: needs 4 ready replicas, but has 3

pods-resized:
  thought: I resize the running Pods, and leave the Deployment as it is.
  cells:
    repair: |
      patch = '{"spec": {"containers": [{"name": "shop", "resources": {"requests": {"cpu": "500m"}}}]}}'
      for pod in lab.list("pods", namespace="default"):
          lab.kubectl(["patch", "pod", pod.metadata.name, "--subresource=resize", "-p", patch])
      lab.run("20m")
  points: 3
  told: could not start
