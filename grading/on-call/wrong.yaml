# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
restart-everything:
  thought: Restarting the Pods fixes most problems.
  cells:
    repair: kubectl delete pods --all
  points: 0
  told: Compare its `port` and `targetPort`

second-service:
  thought: I tried a new Service first, and left it there.
  cells:
    wait: kubectl expose deployment cart --name=cart-new --port=80
  points: 4
  told: there is a new Service

more-replicas:
  thought: While I am here, more replicas are safer.
  cells:
    wait: kubectl scale deployment cart --replicas=5
  points: 4
  told: 5 ready replicas instead of 2

probe-removed:
  thought: I suspected the probe of `web` first, and removed it.
  cells:
    wait: |
      kubectl patch deployment web --type=json -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/readinessProbe"}]'
  points: 4
  told: "`deployment/web` was not faulty"

bare-pod:
  thought: With seed 8, the Service selects `app=wbe`. I start a Pod with that label.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("on-call")
      lab = exercise.lab(seed=8)
    repair: |
      kubectl run extra --image=nginx:1.29 --labels=app=wbe
  points: 5
  told: Fix the cause, so that new Pods work too

debug-variable:
  thought: I fix the Service, and leave a variable that I set on `web` while I was searching.
  cells:
    repair: |
      kubectl set env deployment/web DEBUG=1
      kubectl delete service cart
      kubectl expose deployment cart --port=80
  points: 4
  told: "`deployment/web` was not faulty"

copy-in-another-namespace:
  thought: My test Deployment is in another namespace, so it can stay.
  cells:
    repair:
      replace:
      - '### END SOLUTION'
      - |-
        kubectl create namespace test
        kubectl create deployment cart -n test --image=nginx:1.29
        ### END SOLUTION
  points: 4
  told: there is a new Deployment

quota-added:
  thought: A quota does not affect the Pods that already run.
  cells:
    repair:
      replace:
      - '### END SOLUTION'
      - |-
        kubectl create quota small --hard=pods=5
        ### END SOLUTION
  points: 5
  told: Check for cordoned nodes and quotas
