create:
  hint: Write the number in digits, directly after the `=`, with no space. Then press Run.
  answer: kubectl create deployment hello --image=nginx:1.29 --replicas=3
  wait: 0s
  checks:
  - get: deployment/hello
    hint: There is no Deployment named `hello`. The command is `kubectl create deployment NAME --image=IMAGE --replicas=NUMBER`, with the number in digits.
    wrong: {"=3": "=three"}
  - get: deployment/hello .spec.replicas
    is: 3
    hint: You asked for `--replicas={found}`, but the task needs 3.
    wrong: {"=3": "=1"}
  - get: deployment/hello .spec.template.spec.containers[0].image
    image: nginx:1.29
    hint: The image is `{found}`, but must be `nginx:1.29`.
  review:
    ask: Create a Deployment named `hello` with 3 replicas of the image `nginx:1.29`.
    vary: {hello: name, 3: [2, 4, 5]}

nodes:
  hint: The form is `kubectl get KIND`. You have seen it with the kind `pods`. Which word names the machines?
  answer: kubectl get nodes
  done: Besides the three workers, there is the control plane node, which manages the cluster.
  checks:
  - sent: api
    lacks: ^(create|update|patch|delete)
    hint: This command changes the cluster, but the task only asks you to read from it.
  - sent: api
    has: ^(get|list) nodes \* control-plane-1.*(\n.* nodes \* worker-.*){3}
    hint: The cell did not list all nodes.
    causes:
    - sent: api
      has: ' nodes '
      hint: Leave out names and selectors.
    - cell: source
      lacks: kubectl +get +(no|nodes?)\b
      hint: Put `nodes` after `kubectl get`.
    wrong: kubectl get pods

delete:
  hint: Copy a name from the list of Pods above, and write it after `kubectl delete pod`.
  answer: |
    kubectl delete pod --all
    lab.run("30s")
    kubectl get pods
  checks:
  - get: deployment/hello .spec.replicas
    is: 3
    hint: Delete only Pods. The Deployment `hello` must keep its three replicas.
    wrong: {pod --all: deployment hello}
  - sent: api
    has: '^delete pods default hello-'
    hint: The cell did not delete a Pod of `hello`. Use a whole name from the list of Pods, or `--all`.
    wrong: {--all: hello}
  - python: len(observe.deployed(lab, "hello"))
    is: 3
    hint: Only {found} replicas of `hello` are ready. Delete Pods, and change nothing else.

drain:
  hint: Write the node's name after `kubectl drain`, and then the flag for DaemonSets.
  answer: |
    kubectl drain worker-1 --ignore-daemonsets
    lab.run("15s")
    kubectl get pods -o wide
  done: The Pods were replaced within seconds, because nothing had to wait for a heartbeat.
  checks:
  - get: node/worker-1 .spec.unschedulable
    is: 'true'
    hint: '`worker-1` still accepts new Pods. Write its name after `kubectl drain`.'
    wrong: {worker-1: worker-3}
  - python: all(pod.spec.nodeName != "worker-1" for pod in observe.deployed(lab, "hello", ready=False))
    hint: '`worker-1` still runs a Pod of `hello`. `kubectl drain` evicts it only with the flag `--ignore-daemonsets`.'
    wrong: {" --ignore-daemonsets": ""}
  - python: len(observe.deployed(lab, "hello"))
    is: 3
    hint: '`hello` needs 3 ready replicas on the other workers, but has {found}.'
  - get: nodes --field-selector spec.unschedulable=true .items[*].metadata.name
    is: worker-1
    hint: Drain only `worker-1`.
    wrong: {worker-1: worker-1 worker-2}

fork:
  retired: true
  hint: The Pod is replaced after about 50 + 300 seconds. Choose a positive number well below that, without a unit.
  answer: |
    what_if = lab.fork(at=failed_at + 120)
    what_if.recover_node("worker-2")
    what_if.run("10m")
    what_if.kubectl("get pods -o wide")
  wait: 0s
  checks:
  - python: not attempt.has_error and what_if.now > 0
    hint: The lab could not create the fork.
    causes:
    - cell: source
      has: failed_at \+ (?! *\d+ *\))
      hint: Write a number of seconds, without a unit.
    - cell: source
      has: \+ *\d+ *\)
      hint: The time must not be in the future.
    wrong:
      120: 2m
  - python: sum(entry.kind == "fault" for entry in what_if.cluster.journal) > sum(entry.kind == "fault" for entry in lab.cluster.journal)
    hint: That is too early. `worker-2` had not failed yet. Use a positive number.
    wrong:
      failed_at + 120: 20
  - python: any(pod.spec.nodeName == "worker-2" for pod in observe.pods(what_if))
    hint: That is too late. The Pod had already been replaced, so nothing runs on `worker-2`. How long does Kubernetes wait?
    wrong: {"120": "400"}

cache:
  retired: true
  hint: 'Adapt the command that created `hello`: `kubectl create deployment NAME --image=IMAGE --replicas=NUMBER`.'
  answer: |
    kubectl create deployment cache --image=redis:8.2 --replicas=2
    lab.run("15s")
    kubectl get deployments
  checks:
  - get: deployment/cache
    hint: There is no Deployment named `cache`. Look at how you created `hello`.
    wrong: kubectl run cache --image=redis:8.2
  - get: deployment/cache .spec.template.spec.containers[0].image
    image: redis:8.2
    hint: The image is `{found}`, but must be `redis:8.2`.
    wrong: {"redis:8.2": "nginx:1.29"}
  - python: len(observe.deployed(lab, "cache"))
    is: 2
    hint: '`cache` needs 2 ready replicas, but has {found}.'
    wrong: {" --replicas=2": ""}
  - python: observe.deployed(lab, "hello")
    hint: Keep `hello` running too.
