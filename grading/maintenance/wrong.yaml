# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
no-probe:
  thought: The preStop hook is what keeps requests from failing.
  cells:
    repair: |
      kubectl patch deployment shop -p '{"spec": {"template": {"spec": {"containers": [{"name": "shop", "lifecycle": {"preStop": {"sleep": {"seconds": 5}}}}]}}}}'
  points: 0
  told: Add a `readinessProbe`

no-hook:
  thought: A readiness probe is enough.
  cells:
    repair: |
      kubectl patch deployment shop -p '{"spec": {"template": {"spec": {"containers": [{"name": "shop", "readinessProbe": {"httpGet": {"port": 80}}}]}}}}'
  points: 0
  told: Add a `preStop` hook

recreate:
  thought: The budget protects the shop, so the update strategy does not matter.
  cells:
    check2: |
      kubectl patch deployment shop -p '{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}}'
  points: 3
  told: failed during a rolling update

no-budget:
  thought: The probe and the hook were enough in the lesson.
  cells:
    budget: ""
  points: 2
  told: A PodDisruptionBudget that selects the Pods

no-eviction-allowed:
  thought: All four replicas must always be available.
  cells:
    budget: kubectl create poddisruptionbudget shop --selector=app=shop --min-available=4
  points: 2
  told: is not drained after five minutes

another-application:
  thought: nginx starts at once, so I use that.
  cells:
    check2: kubectl set image deployment shop shop=nginx:1.29
  points: 0
  told: no longer runs the original application

two-replicas:
  thought: Two replicas move faster than four.
  cells:
    check2: kubectl scale deployment shop --replicas=2
  points: 0
  told: at least 4

other-arguments:
  thought: An argument might make the application start faster.
  cells:
    check2: |
      kubectl patch deployment shop -p '{"spec": {"template": {"spec": {"containers": [{"name": "shop", "args": ["--fast"]}]}}}}'
  points: 0
  told: no longer runs the original application
