orders:
  hint: The manifest's `mountPath` says where the disk is. With `kubectl exec POD -- sh -c 'COMMAND'`, a `>` takes effect inside the container.
  answer: kubectl exec db-0 -- sh -c 'echo "42 orders" > /data/orders'
  wait: 0s
  checks:
  - run: kubectl exec db-0 -- cat /data/orders
    has: 42 orders
    hint: The file `/data/orders` in `db-0` does not hold `42 orders`.
    wrong:
      /data/orders: /orders

fail:
  hint: The column `NODE` of `kubectl get pods -o wide` shows where `db-0` runs.
  answer: |
    lab.fail_node("worker-1")
    lab.run("30s")
    kubectl get nodes
    lab.run("40s")
    kubectl get nodes
    kubectl describe node -l test=failure | grep -A 2 Taints
  wait: 0s
  checks:
  - python: '[name for name, kubelet in lab.cluster.kubelets.items() if not kubelet.powered] == [node]'
    hint: Only the database's node must lose power.
    causes:
    - cell: source
      has: '["'']node["'']'
      hint: Write the name of the node on which `db-0` runs.
    wrong:
      worker-1: worker-2

ready-condition:
  find:
    get: nodes -l test=failure {.items[0].status.conditions[?(@.type=="Ready")].status}
    wrong: 'False'
  hint: '`kubectl describe node NAME` has a table `Conditions`. Read its column `Status`.'
  answer: |
    kubectl describe node -l test=failure | grep '^  Ready'
    # Answer: Unknown
  done: '`False` would mean that the kubelet has reported a problem. Here, the control plane has no report at all.'
  review:
    ask: One node is `NotReady`. What is the status of its condition `Ready`?
    setup: |
      kubectl label node worker-2 test=failure
      lab.fail_node("worker-2")
      lab.run("70s")
    vary:
      worker-2:
      - worker-1
      - worker-2
      - worker-3

tolerations:
  hint: Use `kubectl describe KIND NAME` on the Pod, not on the StatefulSet. `Tolerations` is near the end of the output.
  answer: kubectl describe pod db-0 | grep -A 1 Tolerations
  checks:
  - sent: api
    lacks: ^(create|update|patch|delete)
    hint: This command changes the cluster, but the task only asks you to read from it.
  - sent: api
    has: ^(get|list) pods \S+ db-0\b
    hint: The cell did not read the Pod `db-0`.
  - cell: output
    has: tolerationSeconds|for 300s|\b300 300\b
    hint: The output shows no tolerations.
    causes:
    - cell: source
      lacks: describe
      hint: 'They belong to the Pod: use `kubectl describe pod`.'
    wrong: kubectl get pod db-0

why-waiting:
  find:
    python: what_if.fork().kubectl("get events --field-selector involvedObject.name=db-0,type=Warning --sort-by=.lastTimestamp -o jsonpath={.items[-1].reason}", echo=False).stdout
    choices:
      node: FailedScheduling
      image: ^Failed$
      volume: FailedAttachVolume|FailedMount
    wrong: image
  hint: The output of `kubectl describe` above ends with the Pod's events. Read the warning.
  answer: |
    # Answer: volume

out-of-service:
  hint: The form is `kubectl taint node NAME KEY=VALUE:EFFECT`. The `Taints` output above shows two effects, and one of them only keeps new Pods away.
  answer: |
    kubectl taint node -l test=failure node.kubernetes.io/out-of-service=nodeshutdown:NoExecute --overwrite
    lab.run("2m")
    kubectl get pod db-0 -o wide
    kubectl exec db-0 -- cat /data/orders
  checks:
  - get: nodes -l test=failure {.items[0].spec.taints[?(@.key=="node.kubernetes.io/out-of-service")].effect}
    has: NoExecute
    hint: The failed node has no taint `node.kubernetes.io/out-of-service` with the effect `NoExecute`.
    causes:
    - cell: source
      has: NoSchedule
      hint: '`NoSchedule` is valid for this taint too, but does not evict running Pods.'
    wrong:
      NoExecute: NoSchedule
  - get: nodes -l test!=failure .items[*].spec.taints[*].key
    lacks: out-of-service
    hint: A healthy node has the taint too. Taint only the node that is off.

recover:
  hint: Copy the `kubectl taint` command from the previous task, up to the end of the taint's key. A `-` directly after a key removes the taint.
  given: |
    lab.recover_node(node)
  answer: |
    kubectl taint node -l test=failure node.kubernetes.io/out-of-service-
    lab.run("1m")
    kubectl get nodes
  checks:
  - get: nodes .items[*].spec.taints[*].key
    lacks: out-of-service
    hint: The taint is still there.
    causes:
    - cell: source
      lacks: out-of-service\S*-(\s|$)
      hint: Repeat `kubectl taint` with a minus sign after the key.
    - cell: source
      has: :\w+-(\s|$)
      hint: With an effect, the command removes only the taint with that effect. Leave it out to remove all with this key.
    wrong:
      service-: service
  - run: kubectl get nodes | grep -cE "^worker\S+ +Ready "
    is: 3
    hint: All three workers must be `Ready` again.
  review:
    ask: '`worker-2` has been repaired. Remove its taint `node.kubernetes.io/out-of-service`.'
    setup: kubectl taint node worker-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
    answer: kubectl taint node worker-2 node.kubernetes.io/out-of-service-
    vary:
      worker-2:
      - worker-1
      - worker-2
      - worker-3

long-partition:
  hint: Add the two waiting periods, and round up to whole minutes.
  answer: |
    what_if = lab.fork()
    what_if.faults.cut_link("worker-3", "control-plane-1")
    what_if.run("10m")
    what_if.kubectl("get pods -l app=web -o wide")
    what_if.node("worker-3").sh("crictl ps --name nginx")
  wait: 0s
  checks:
  - python: any(pod.spec.nodeName == "worker-3" and pod.metadata.deletionTimestamp for pod in what_if.list("pods"))
    hint: On the fork, the `web` Pod on `worker-3` is not `Terminating`. The link must stay cut for longer than both waiting periods together.
    causes:
    - cell: source
      has: '"(35\d(\.\d+)?s?|5m5\ds)"'
      hint: Your sum is right, but the node lifecycle controller looks at the nodes only every 5 seconds. Wait a little longer.
    wrong:
      '"10m"': '"10s"'
  - python: what_if.cluster.kubelets["worker-3"].powered
    hint: '`worker-3` must keep its power. Cut only its link.'
