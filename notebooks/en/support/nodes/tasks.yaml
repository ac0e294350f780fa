requests:
  hint: The form is `--requests=RESOURCE=AMOUNT`. A number of whole CPUs needs no unit.
  answer: |
    kubectl set resources deployment web --requests=cpu=2
    lab.run("1m")
    kubectl describe node worker-1 | grep -A 5 "Allocated resources"
    kubectl top nodes
  checks:
  - get: deployment/web .spec.template.spec.containers[0].resources.requests.cpu
    is: 2
    hint: The CPU request is {found}, but must be 2.
    causes:
    - cell: source
      lacks: cpu=[\d.]+\s
      hint: The resource is named `cpu`, and its amount needs no unit.
    wrong:
      cpu=2: cpu=2m

no-execute:
  hint: The form is `kubectl taint node NODE KEY=VALUE:EFFECT`. Keep the key and the value, and use the effect that evicts running Pods.
  given: |
    kubectl taint node worker-3 team=reports:NoSchedule-
  answer: |
    kubectl taint node worker-3 team=reports:NoExecute --overwrite
    lab.run("1m")
    kubectl get pods -o wide
  checks:
  - get: node/worker-3 .spec.taints[*].effect
    is: NoExecute
    hint: '`worker-3` needs one taint, with the effect `NoExecute`.'
    causes:
    - cell: source
      has: NoExecute-
      hint: A `-` at the end would remove a taint instead of adding it.
    wrong:
      NoExecute --overwrite: NoExecute-
  - get: node/worker-3 {.spec.taints[0].key}={.spec.taints[0].value}
    is: team=reports
    hint: The taint is `{found}`, but must be `team=reports`.
    wrong:
      reports:NoExecute: report:NoExecute
  - get: nodes .items[*].spec.taints[*].key
    lacks: team.*team
    hint: Taint only `worker-3`.
  review:
    ask: Taint `worker-3` with `team=reports`, so that its running Pods are evicted.
    setup: kubectl create deployment web --image=nginx:1.29 --replicas=3
    answer: kubectl taint node worker-3 team=reports:NoExecute
    vary:
      reports: name
      worker-3:
      - worker-1
      - worker-2
      - worker-3

reports:
  hint: The key and the value already match. Which effect does the taint have since the previous task?
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: reports
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: reports
      template:
        metadata:
          labels:
            app: reports
        spec:
          tolerations:
          - key: team
            operator: Equal
            value: reports
            effect: NoExecute
          nodeSelector:
            kubernetes.io/hostname: worker-3
          containers:
          - name: reports
            image: nginx:1.29
  checks:
  - get: deployment/reports
    hint: '`deployment/reports` does not exist.'
  - get: deployment/reports ..tolerationSeconds
    is: ''
    hint: '`tolerationSeconds` ends the toleration after that time. Leave it out.'
  - python: len(observe.deployed(lab, "reports"))
    is: 2
    hint: '{found} of 2 replicas are ready.'
    causes:
    - get: deployment/reports ..tolerations[*]
      lacks: NoExecute.*"team".*"reports"
      hint: The toleration must match the taint `team=reports:NoExecute`, including its effect.
    wrong:
      NoExecute: NoSchedule
  - get: pods -l app=reports .items[*].spec.nodeName
    is: worker-3 worker-3
    hint: The Pods run on {found}. Keep the `nodeSelector` for `worker-3`.
    wrong:
      worker-3: worker-1
  - get: deployment/reports {..nodeSelector}{..affinity}
    has: worker-3
    hint: Keep the `nodeSelector` for `worker-3`.

no-new-pods:
  hint: You need no taint. The paragraph above names a command for maintenance, which takes only the node's name.
  answer: |
    kubectl cordon worker-2
    kubectl get nodes
  checks:
  - python: any(pod.spec.nodeName == "worker-2" for pod in observe.deployed(lab, "web"))
    hint: The Pods on `worker-2` must keep running. A drain or a `NoExecute` taint evicts them.
    wrong:
      cordon: drain --ignore-daemonsets
  - run: |
      for node in worker-1 worker-2; do
        kubectl run test-$node --image=nginx:1.29 --overrides='{"spec": {"nodeSelector": {"kubernetes.io/hostname": "'$node'"}}}'
      done > /dev/null
      sleep 2
      kubectl get pods test-worker-1 test-worker-2 -o jsonpath='{.items[*].spec.nodeName}'
    is: worker-1
    hint: 'Only `worker-1` should still accept ordinary new Pods. These workers do: {found}.'
    wrong:
      worker-2: worker-1

system-pods:
  hint: '`kubectl get pods -n kube-system -o wide` has a column `NODE`.'
  answer: |
    kubectl get pods -n kube-system -o wide
    # Answer: 8
  find:
    get: pods -n kube-system --field-selector spec.nodeName=control-plane-1
    count: true
    wrong: 4

web:
  hint: '`kubectl create deployment` takes a name, `--image` and `--replicas`.'
  answer: |
    kubectl create deployment web --image=nginx:1.29 --replicas=8
    lab.run("15s")
    kubectl get pods -o wide
  wait: 0s
  checks:
  - get: deployment/web .spec.template.spec.containers[*].image
    image: nginx:1.29
    hint: There is no Deployment `web` with the image `nginx:1.29`.
  - get: deployment/web .spec.replicas
    is: 8
    hint: '`web` needs 8 replicas, but has {found}.'
    wrong: {' --replicas=8': ''}

taint-key:
  hint: Run `kubectl describe node control-plane-1`, and look for `Taints`.
  answer: |
    kubectl describe node control-plane-1 | grep Taints
    # Answer: node-role.kubernetes.io/control-plane
  find:
    get: node/control-plane-1 .spec.taints[*].key
    wrong: NoSchedule
  review:
    ask: What is the key of the taint on the node `control-plane-1`?

why-pending:
  hint: Read the events in `kubectl describe pod extra`, and compare them with `kubectl describe node worker-1`.
  answer: |
    kubectl describe pod extra | grep FailedScheduling
    # Answer: cpu
  find:
    python: '[line for line in str(lab.explain("pod/extra")).splitlines() if line.startswith("worker-1")]'
    choices: {taint: TaintToleration, cordon: NodeUnschedulable, cpu: Insufficient cpu, memory: Insufficient memory}
    wrong: taint

no-requests:
  hint: '`kubectl run` creates a single Pod, and sets no requests.'
  answer: |
    kubectl run tiny --image=nginx:1.29
    lab.run("10s")
    kubectl get pods extra tiny -o wide
  wait: 0s
  checks:
  - get: pod/tiny .spec.containers[*].image
    image: nginx:1.29
    hint: There is no Pod `tiny` with the image `nginx:1.29`.
    wrong: {kubectl run: kubectl create deployment}
  - get: pod/tiny .status.qosClass
    is: BestEffort
    hint: Leave out `resources`.
