cgroup-driver:
  hint: Use `sed -i 's/OLD/NEW/' FILE`. Include the setting's name in both texts, with a space on each side of `=`.
  given: |
    %%node control-plane-1
    containerd config default > /etc/containerd/config.toml
  answer: |
    %%node control-plane-1
    sed -i 's/SystemdCgroup = false/SystemdCgroup = true/' /etc/containerd/config.toml
    grep SystemdCgroup /etc/containerd/config.toml
    systemctl restart containerd
    crictl version
  wait: 0s
  checks:
  - run: cat /etc/containerd/config.toml
    has: ^\s*SystemdCgroup *= *true
    hint: '`/etc/containerd/config.toml` does not have `SystemdCgroup = true`.'
    wrong:
      sed -i: sed
  - run: '[ "$(containerd config default | grep -v SystemdCgroup)" = "$(grep -v SystemdCgroup /etc/containerd/config.toml)" ] && echo same'
    hint: Other settings differ from the defaults too. Replace only the line with `SystemdCgroup`.
  - run: crictl version
    has: containerd
    hint: Later cells need what the other lines of this cell create. Keep them as they were.

init:
  hint: The blank is only a file name, because the directory is already there. Unlike `admin.conf`, that name has no extension.
  given: |
    %%node control-plane-1
    kubeadm init --pod-network-cidr=10.244.0.0/16
  answer: |
    %%node control-plane-1
    mkdir -p ~/.kube && cp /etc/kubernetes/admin.conf ~/.kube/config
    sleep 30
  wait: 0s
  checks:
  - run: cat ~/.kube/config
    has: kubernetes-admin
    hint: kubectl finds no credentials. It reads the file `~/.kube/config`, whose name has no extension.
    wrong:
      .kube/config: .kube/admin.conf

not-ready:
  find:
    get: node/control-plane-1 {.status.conditions[?(@.type=="Ready")].message}
    choices:
      disk: disk
      memory: memory
      network: NetworkReady=false
      swap: swap
    wrong: swap
  hint: '`kubectl describe node control-plane-1` has a table `Conditions`. Read the message in the row `Ready`.'
  answer: |
    kubectl get nodes
    kubectl describe node control-plane-1 | grep '^  Ready'
    kubectl get pods -n kube-system -l k8s-app=kube-dns
    # Answer: network
  review:
    ask: '`control-plane-1` is `NotReady`. What does its kubelet report as the cause: `disk`, `memory`, `network` or `swap`?'
    setup: |
      %%node control-plane-1
      rm /etc/cni/net.d/*
      sleep 30

network:
  hint: '`kubectl apply -f FILE` applies a manifest that is in a file. Give the file''s full path.'
  answer: |
    %%node control-plane-1
    kubectl apply -f /etc/kubernetes/network.yaml
    sleep 30
    ls /etc/cni/net.d
    kubectl get nodes
  checks:
  - run: ls /etc/cni/net.d
    hint: The node has no network configuration yet. Use `kubectl apply -f` with the full path.
    wrong:
      /etc/kubernetes/: ''

join:
  hint: '`ssh NODE COMMAND` runs a command on another machine. Change the line that starts with `$JOIN`. Which machine must join?'
  answer: |
    %%node control-plane-1
    JOIN=$(kubeadm token create --print-join-command)
    echo $JOIN
    ssh worker-1 $JOIN | tail -6
    sleep 30
    kubectl get nodes
  checks:
  - get: node/worker-1
    hint: '`worker-1` has not joined.'
    causes:
    - cell: source
      lacks: ssh.*worker-1.*\$\{?JOIN
      hint: 'The command in `$JOIN` must run on the worker: use `ssh NODE COMMAND`.'
    wrong:
      $JOIN | tail: JOIN | tail

certificates:
  hint: This cell already runs on the control plane node, so the command needs no `ssh` and no flags. Then read the `EXPIRES` column.
  answer: |
    %%node control-plane-1
    kubeadm certs check-expiration
  checks:
  - cell: output
    has: apiserver +\w+ \d+, \d+|expirationDate
    hint: The output does not list the API server's certificate.
    causes:
    - cell: source
      lacks: ^%%node +control-plane
      hint: Run the command on the control plane node.
    - cell: source
      lacks: certs +check-expiration
      hint: The command is `kubeadm certs check-expiration`.
    wrong:
      certs check: check
  review:
    ask: Find out when the control plane's certificates expire.
    start: |
      %%node control-plane-1
      ___

repository:
  hint: Use `sed -i 's/OLD/NEW/' FILE`. The address in the file has only the first two numbers of the version.
  given: |
    %%node control-plane-1
    apt-cache madison kubeadm
    cat /etc/apt/sources.list.d/kubernetes.list
  answer: |
    %%node control-plane-1
    sed -i 's/v1.36/v1.37/' /etc/apt/sources.list.d/kubernetes.list
    apt-get update
    apt-cache madison kubeadm
  wait: 0s
  checks:
  - run: cat /etc/apt/sources.list.d/*
    has: /v1\.37/deb
    hint: The address in `kubernetes.list` must contain `/v1.37/deb`, without a patch number. `sed` changes the file only with `-i`.
    wrong:
      sed -i: sed
  - run: apt-cache madison kubeadm
    has: 1\.37\.2
    hint: apt still has the old list of packages. Run `apt-get update` after you change the file.
    wrong:
      apt-get update: ''

minor-upgrade:
  hint: You need three commands. The one in the middle is `apt-get install -y PACKAGE='VERSION-*'`.
  answer: |
    %%node control-plane-1
    apt-mark unhold kubeadm
    apt-get install -y kubeadm='1.37.2-*' > /dev/null
    apt-mark hold kubeadm
    kubeadm upgrade plan v1.37.2 | grep -A8 'Upgrade to'
    kubeadm upgrade apply v1.37.2 --yes | grep -E 'Component|SUCCESS'
  wait: 0s
  checks:
  - run: kubeadm version -o short
    is: v1.37.2
    hint: kubeadm has the version {found}, but needs v1.37.2.
    wrong:
      apt-mark unhold kubeadm: ''
  - run: apt-mark showhold
    has: kubeadm
    hint: The package `kubeadm` is not held.
  - run: kubelet --version
    has: v1\.36\.2
    hint: Leave the package `kubelet` as it is for now.
  - run: cat /etc/kubernetes/manifests/kube-apiserver.yaml
    has: kube-apiserver:v1\.37\.2
    hint: The control plane has not been upgraded. Run the cell's last command too.

versions:
  find:
    python: '[version := lab.get("node/control-plane-1").status.nodeInfo.kubeletVersion, version.removeprefix("v")]'
    any: true
    wrong: v1.37.2
  hint: '`kubectl get nodes` has a column `VERSION`.'
  answer: |
    kubectl get nodes
    kubectl describe pod kube-apiserver-control-plane-1 -n kube-system | grep Image:
    # Answer: v1.36.2

first-node:
  hint: 'A drain leaves the node `SchedulingDisabled`. The text lists the steps in order: add the last one as `kubectl VERB NODE`, before `sleep`.'
  given: |
    %%node control-plane-1
    kubectl drain control-plane-1 --ignore-daemonsets 2>&1 | grep drained
    apt-mark unhold kubelet kubectl
    apt-get install -y kubelet='1.37.2-*' kubectl='1.37.2-*' > /dev/null
    apt-mark hold kubelet kubectl
    systemctl daemon-reload && systemctl restart kubelet
  answer: |
    %%node control-plane-1
    kubectl uncordon control-plane-1
    sleep 15
    kubectl get nodes
  checks:
  - get: node/control-plane-1 .spec.unschedulable
    lacks: 'true'
    hint: The node is still cordoned from the drain. Add `kubectl uncordon` after the restart.
    wrong:
      uncordon: cordon
  - get: node/control-plane-1 .status.nodeInfo.kubeletVersion
    is: v1.37.2
    hint: The kubelet still runs {found}. Keep the lines that install and restart it.

worker-node:
  hint: Combine the previous upgrade cells. The worker has its own `kubernetes.list`, and needs its own `apt-get update`.
  answer: |
    %%node control-plane-1
    kubectl drain worker-1 --ignore-daemonsets 2>&1 | grep drained
    ssh worker-1
    sed -i 's/v1.36/v1.37/' /etc/apt/sources.list.d/kubernetes.list
    apt-get update > /dev/null
    apt-mark unhold kubeadm kubelet kubectl > /dev/null
    apt-get install -y kubeadm='1.37.2-*' > /dev/null
    kubeadm upgrade node > /dev/null
    apt-get install -y kubelet='1.37.2-*' kubectl='1.37.2-*' > /dev/null
    apt-mark hold kubeadm kubelet kubectl > /dev/null
    systemctl daemon-reload && systemctl restart kubelet
    exit
    kubectl uncordon worker-1
    sleep 30
    kubectl get nodes
  wait: 15s
  checks:
  - run: ssh worker-1 apt-cache madison kubeadm
    has: 1\.37\.2
    hint: The worker's apt does not know v1.37. Change its `kubernetes.list`, and run `apt-get update` there.
    wrong:
      apt-get update > /dev/null: ''
  - run: ssh worker-1 kubeadm version -o short
    is: v1.37.2
    hint: On the worker, kubeadm has the version {found}, but needs v1.37.2.
  - get: node/worker-1 .status.nodeInfo.kubeletVersion
    is: v1.37.2
    hint: The worker's kubelet still runs {found}. Install the new package, and restart the kubelet.
    wrong:
      ' && systemctl restart kubelet': ''
  - run: ssh worker-1 kubectl version --client
    has: v1\.37\.2
    hint: The worker still has the old kubectl.
  - get: pods -n kube-system -l k8s-app=kube-dns .items[*].spec.nodeName
    lacks: worker-1
    hint: CoreDNS still runs on the worker. Drain the node before you upgrade it.
  - get: node/worker-1 .spec.unschedulable
    lacks: 'true'
    hint: The worker is still cordoned.
  - run: ssh worker-1 apt-mark showhold | grep -c kube
    is: 3
    hint: Hold `kubeadm`, `kubelet` and `kubectl` on the worker again.

fix-kubelet:
  hint: Look for `unknown flag` in the log, and copy the name with its two leading hyphens. The second blank is the opposite of `disable`.
  answer: |
    %%node worker-1
    sed -i 's/ --network-plugin=cni//g' /var/lib/kubelet/kubeadm-flags.env
    systemctl restart kubelet
    systemctl enable kubelet 2>&1
    sleep 15
    systemctl is-active kubelet
    systemctl is-enabled kubelet
  checks:
  - run: ssh worker-1 systemctl is-active kubelet
    is: active
    hint: The kubelet is not running. Remove `--network-plugin=cni` from the file, and restart the kubelet.
    wrong:
      --network-plugin: network-plugin
  - run: ssh worker-1 systemctl is-enabled kubelet
    is: enabled
    hint: The kubelet runs now, but would not start after a reboot. Use `systemctl enable`.
    wrong:
      systemctl enable: systemctl start

# Released versions of the lesson have a patch upgrade.
upgrade:
  retired: true
  hint: You need three commands. The one in the middle is `apt-get install -y PACKAGE='VERSION-*'`.
  given: |
    %%node control-plane-1
    apt-get update > /dev/null
  answer: |
    %%node control-plane-1
    apt-mark unhold kubeadm
    apt-get install -y kubeadm='1.36.5-*' > /dev/null
    apt-mark hold kubeadm
    kubeadm upgrade apply v1.36.5 --yes | grep -E 'Component|SUCCESS'
  wait: 0s
  checks:
  - run: kubeadm version -o short
    is: v1.36.5
    hint: kubeadm has the version {found}, but needs v1.36.5.
    wrong:
      apt-mark unhold kubeadm: ''
  - run: apt-mark showhold
    has: kubeadm
    hint: The package `kubeadm` is not held.
  - run: kubelet --version
    has: v1\.36\.2
    hint: Leave the package `kubelet` as it is for now.
  - run: cat /etc/kubernetes/manifests/kube-apiserver.yaml
    has: kube-apiserver:v1\.36\.5
    hint: The control plane has not been upgraded. Run the cell's last command too.

control-plane-kubelet:
  retired: true
  hint: 'A drain leaves the node `SchedulingDisabled`. The text lists the steps in order: add the last one as `kubectl VERB NODE`, before `sleep`.'
  given: |
    %%node control-plane-1
    kubectl drain control-plane-1 --ignore-daemonsets 2>&1 | grep drained
    apt-mark unhold kubelet kubectl
    apt-get install -y kubelet='1.36.5-*' kubectl='1.36.5-*' > /dev/null
    apt-mark hold kubelet kubectl
    systemctl daemon-reload && systemctl restart kubelet
  answer: |
    %%node control-plane-1
    kubectl uncordon control-plane-1
    sleep 15
    kubectl get nodes
  checks:
  - get: node/control-plane-1 .spec.unschedulable
    lacks: 'true'
    hint: The node is still cordoned from the drain. Add `kubectl uncordon` after the restart.
    wrong:
      uncordon: cordon
  - get: node/control-plane-1 .status.nodeInfo.kubeletVersion
    is: v1.36.5
    hint: The kubelet still runs {found}. Keep the lines that install and restart it.

worker-kubelet:
  retired: true
  hint: Combine the two previous upgrade cells. The worker needs its own `apt-get update`.
  answer: |
    %%node control-plane-1
    kubectl drain worker-1 --ignore-daemonsets 2>&1 | grep drained
    ssh worker-1
    apt-get update > /dev/null
    apt-mark unhold kubeadm kubelet kubectl > /dev/null
    apt-get install -y kubeadm='1.36.5-*' > /dev/null
    kubeadm upgrade node > /dev/null
    apt-get install -y kubelet='1.36.5-*' kubectl='1.36.5-*' > /dev/null
    apt-mark hold kubeadm kubelet kubectl > /dev/null
    systemctl daemon-reload && systemctl restart kubelet
    exit
    kubectl uncordon worker-1
    sleep 30
    kubectl get nodes
  wait: 15s
  checks:
  - run: ssh worker-1 kubeadm version -o short
    is: v1.36.5
    hint: On the worker, kubeadm has the version {found}, but needs v1.36.5.
  - get: node/worker-1 .status.nodeInfo.kubeletVersion
    is: v1.36.5
    hint: The worker's kubelet still runs {found}. Install the new package, and restart the kubelet.
    wrong:
      ' && systemctl restart kubelet': ''
  - run: ssh worker-1 kubectl version --client
    has: v1\.36\.5
    hint: The worker still has the old kubectl.
  - get: pods -n kube-system -l k8s-app=kube-dns .items[*].spec.nodeName
    lacks: worker-1
    hint: CoreDNS still runs on the worker. Drain the node before you upgrade it.
  - get: node/worker-1 .spec.unschedulable
    lacks: 'true'
    hint: The worker is still cordoned.
  - run: ssh worker-1 apt-mark showhold | grep -c kube
    is: 3
    hint: Hold `kubeadm`, `kubelet` and `kubectl` on the worker again.
