shop:
  hint: A node port is the port that opens on every node. It is not the Service's own port, which `--tcp` sets.
  given: |
    kubectl create deployment shop --image=nginx:1.29 --replicas=2
  answer: |
    kubectl create service nodeport shop --tcp=80 --node-port=30080
    lab.run("30s")
  checks:
  - get: service/shop .spec.ports[0].nodePort
    is: 30080
    hint: The node port must be 30080.
    causes:
    - cell: source
      has: node-port=80\b
      hint: Port 80 is outside the allowed range, 30000 to 32767.
    wrong:
      =30080: =80
  - get: deployment/shop
    hint: Later cells need what the other lines of this cell create. Keep them as they were.

outage:
  hint: The board and `kubectl get nodes` show the names of the nodes.
  answer: |
    lab.fail_node("control-plane-1")
    lab.run("10m")
    kubectl get pods
  wait: 0s
  checks:
  - python: '[name for name, kubelet in lab.cluster.kubelets.items() if not kubelet.powered] == ["control-plane-1"]'
    hint: Only `control-plane-1` must lose power.
    wrong:
      control-plane-1: worker-1

still-serving:
  hint: The form is `curl -I HOST:PORT`. A node calls itself `localhost`, and the port is the shop's node port.
  answer: |
    %%node worker-1
    curl -sI localhost:30080 | head -1
  checks:
  - sent: http
    has: ^node/worker-1 (\S+:30080|10\.[\d.]+:80)/\S* 200$
    hint: No request from `worker-1` got a page from the shop.
    causes:
    - cell: source
      has: '[ /]shop\b'
      hint: On a node, use `localhost` and the node port, not the name of the Service.
    - cell: source
      lacks: :30080\b
      hint: The node port is 30080.
    wrong:
      localhost:30080: shop

leases:
  hint: List Leases like any other kind, with `kubectl get KIND -n NAMESPACE`. Then read the `HOLDER` column.
  answer: kubectl get leases -n kube-system kube-scheduler kube-controller-manager
  checks:
  - sent: api
    lacks: ^(create|update|patch|delete)
    hint: This command changes the cluster, but the task only asks you to read from it.
  - sent: api
    has: ^(get|list) leases\S* \S+ kube-scheduler\b
    hint: The cell did not read the scheduler's Lease.
    causes:
    - cell: source
      lacks: (?i)lease
      hint: Use `kubectl get leases`.
    - cell: source
      lacks: kube-system
      hint: Add `-n kube-system`.
    wrong: kubectl get leases
  review:
    ask: Find out which instance of the scheduler is the leader.
    setup: lab = Lab(workers=1, control_planes=3, seed=7)

lease-duration:
  find:
    seconds: true
    get: lease/kube-scheduler -n kube-system .spec.leaseDurationSeconds
    wrong: 40
  hint: '`kubectl get lease kube-scheduler -n kube-system -o yaml` shows the Lease''s `spec`.'
  answer: |
    kubectl get lease kube-scheduler -n kube-system -o yaml | grep leaseDuration
    # Answer: 15

first-failure:
  hint: The picture of etcd's members above shows which one is the leader. Write the name of its node.
  answer: |
    lab.fail_node("control-plane-1")
    kubectl scale deployment shop --replicas=3
    lab.run("1m")
    kubectl get pods
    lab.etcd
  wait: 0s
  checks:
  - python: '[name for name, kubelet in lab.cluster.kubelets.items() if not kubelet.powered] == ["control-plane-1"]'
    hint: Cut the power to the leader only. The picture of etcd's members above names its node.
    wrong:
      control-plane-1: control-plane-3

active-scheduler:
  find:
    python: lab.get("lease/kube-scheduler", namespace="kube-system").spec.holderIdentity.split("_")[0]
    wrong: control-plane-1
  hint: '`kubectl get leases -n kube-system` has a column `HOLDER`. The node''s name is before the `_`.'
  answer: |
    kubectl get lease kube-scheduler -n kube-system
    # Answer: control-plane-2
  review:
    ask: A control plane node has failed. On which node does the active scheduler run now?
    setup: |
      lab = Lab(workers=1, control_planes=3, seed=7)
      lab.fail_node("control-plane-1")
      lab.run("1m")

recover:
  hint: It was etcd's first leader.
  answer: |
    lab.recover_node("control-plane-1")
    lab.run("6m")
    kubectl get pods
    lab.etcd
  checks:
  - get: deployment/shop
    hint: etcd still has no quorum. Two of its three members must run.
    causes:
    - cell: source
      has: node\(\w
      hint: Put the name of a failed node in quotes.
    wrong:
      control-plane-1: worker-1
  - python: lab.cluster.kubelets["control-plane-1"].powered
    hint: '`control-plane-1` still has no power.'
    wrong:
      plane-1: plane-2

lost-write:
  find:
    python: '[value for value in "xyz" if f" {value}(" not in repr(ring)]'
    wrong: x
  hint: Compare the logs with the three values that were written, `x`, `y` and `z`.
  answer: |
    # Answer: y
heal:
  retired: true
  hint: Write the value, and deliver the pending messages, as the cell above did for `x`.
  answer: |
    ring.run(60)
    ring.write("z").settle()
    ring.heal().run(5)
  wait: 0s
  checks:
  - python: repr(ring).count(" z(")
    is: 3
    hint: '`z` is in {found} of the 3 logs.'
    wrong:
      .write("z"): ''

stored-by:
  find:
    python: '[member.name for member in sites.members if any(value == "x" for _term, value in member.log)]'
    wrong: c, d
  hint: Look for `x` in each log. A member can store a value that is not committed.
  answer: |
    # Answer: a, b
two-sites:
  retired: true
  hint: '`sites.cut` cuts the link between two members. Each member has a link to every other.'
  answer: |
    sites = lab.etcd.ring(4)
    sites.time_out("a").settle()
    sites.cut("a", "c").cut("a", "d").cut("b", "c").cut("b", "d")
    sites.write("x").run(60)
  wait: 0s
  checks:
  - python: sorted(line.removeprefix("no link between ") for line in repr(sites).splitlines() if line.startswith("no link")) == ["a and c", "a and d", "b and c", "b and d"]
    hint: 'Exactly four links must be cut: from each of `a` and `b` to each of `c` and `d`.'
    wrong:
      .cut("b", "d"): ''
