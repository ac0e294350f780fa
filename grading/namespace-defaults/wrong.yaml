# Wrong solutions, with the points and a part of the feedback that each must get.
default-as-request:
  thought: The field default sets the default request.
  cells:
    containers: |
      apiVersion: v1
      kind: LimitRange
      metadata: {name: containers, namespace: research}
      spec:
        limits:
        - type: Container
          default: {cpu: 250m, memory: 128Mi}
          max: {cpu: 1}
  points: 4
  told: "`limits.cpu` is 250m, but should be 500m"

no-default-request:
  thought: The request follows from the limit.
  cells:
    containers: |
      apiVersion: v1
      kind: LimitRange
      metadata: {name: containers, namespace: research}
      spec:
        limits:
        - type: Container
          default: {cpu: 500m, memory: 256Mi}
          max: {cpu: 1}
  points: 4
  told: "`requests.cpu` is 500m, but should be 250m"

no-maximum:
  thought: The default limit is also the maximum.
  cells:
    containers: |
      apiVersion: v1
      kind: LimitRange
      metadata: {name: containers, namespace: research}
      spec:
        limits:
        - type: Container
          defaultRequest: {cpu: 250m, memory: 128Mi}
          default: {cpu: 500m, memory: 256Mi}
  points: 5
  told: a CPU limit of 1001m is accepted

quota-on-limits:
  thought: A budget is a limit.
  cells:
    budget: kubectl create quota budget -n research --hard=limits.cpu=2,pods=12
  points: 4
  told: not `limits.cpu`

no-pod-count:
  thought: The CPU budget already limits the number of Pods.
  cells:
    budget: kubectl create quota budget -n research --hard=requests.cpu=2
  points: 5
  told: 14 of 14 small Pods were accepted

wrong-namespace:
  thought: A quota applies to the whole cluster.
  cells:
    budget: kubectl create quota budget --hard=requests.cpu=2,pods=12
  points: 3
  told: although 2 CPUs are already requested

twice-the-limits:
  thought: The default limit is twice the request, so limits of 4 CPUs mean requests of 2.
  cells:
    budget: kubectl create quota budget -n research --hard=limits.cpu=4,pods=12
  points: 4
  told: not `limits.cpu`

only-lasting-pods:
  thought: Short experiments need no budget.
  cells:
    budget: kubectl create quota budget -n research --hard=requests.cpu=2,pods=12 --scopes=NotTerminating
  points: 3
  told: activeDeadlineSeconds

only-pods-with-requests:
  thought: Every Pod gets the default requests.
  cells:
    budget: kubectl create quota budget -n research --hard=requests.cpu=2,pods=12 --scopes=NotBestEffort
  points: 5
  told: if it requests nothing

a-little-more:
  thought: A few millicores make no difference.
  cells:
    budget: kubectl create quota budget -n research --hard=requests.cpu=2005m,pods=12
  points: 4
  told: although 2 CPUs

with-a-minimum:
  thought: A LimitRange with a maximum needs a minimum too.
  cells:
    containers:
      replace:
      - '    max:'
      - |2-
            min:
              cpu: 100m
            max:
  points: 5
  told: small Pod

limits-capped-too:
  thought: The default limit is twice the request, so I also cap the limits at 4 CPUs.
  cells:
    budget:
      replace:
      - 'pods: "12"'
      - |-
        pods: "12"
            limits.cpu: "4"
  points: 4
  told: is rejected when only
