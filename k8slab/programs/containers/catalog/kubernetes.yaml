# The components of a cluster, as kubeadm runs them, and what every node has.

docker.io/rancher/mirrored-pause:
  size: 300000
  tags: ["3.6", "3.9"]
  entrypoint: [/pause]
  binaries: [pause]
  shell: false
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

registry.k8s.io/pause:
  size: 320368
  versions: {1-2: 0, 3: 0-10}
  entrypoint: [/pause]
  binaries: [pause]
  user: "65535:65535"
  shell: false
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

registry.k8s.io/kube-apiserver:
  size: 28500000
  tags: []
  versions: {1: 24-KUBERNETES_MINOR}
  prefix: v
  entrypoint: [kube-apiserver]
  binaries: [kube-apiserver]
  shell: false
  simulates: {}
  program:
    ready_after: 2s
    ports: [6443]
    tls: true
    memory: 280Mi
    cpu: 15
    paths: {/livez: 200, /readyz: 200, /healthz: 200}
    logs:
    - [100ms, '"Starting kube-apiserver" version="v{version}"']

registry.k8s.io/kube-controller-manager:
  size: 24200000
  tags: []
  versions: {1: 24-KUBERNETES_MINOR}
  prefix: v
  entrypoint: [kube-controller-manager]
  binaries: [kube-controller-manager]
  shell: false
  simulates: {}
  program:
    ready_after: 1s
    ports: [10257]
    tls: true
    memory: 55Mi
    cpu: 15
    body: ok
    paths: {/livez: 200, /readyz: 200, /healthz: 200}
    logs:
    - [100ms, '"Starting" version="v{version}"']

registry.k8s.io/cloud-controller-manager:
  size: 21700000
  tags: []
  versions: {1: 24-KUBERNETES_MINOR}
  prefix: v
  entrypoint: [cloud-controller-manager]
  binaries: [cloud-controller-manager]
  shell: false
  simulates: {}
  program:
    ready_after: 1s
    ports: [10258]
    tls: true
    memory: 30Mi
    cpu: 15
    body: ok
    paths: {/livez: 200, /readyz: 200, /healthz: 200}
    logs:
    - [100ms, '"Starting" version="v{version}"']

registry.k8s.io/kube-scheduler:
  size: 19200000
  tags: []
  versions: {1: 24-KUBERNETES_MINOR}
  prefix: v
  entrypoint: [kube-scheduler]
  binaries: [kube-scheduler]
  shell: false
  simulates: {}
  program:
    ready_after: 1s
    ports: [10259]
    tls: true
    memory: 22Mi
    cpu: 15
    body: ok
    paths: {/livez: 200, /readyz: 200, /healthz: 200}
    logs:
    - [100ms, '"Starting Kubernetes Scheduler" version="v{version}"']

registry.k8s.io/etcd:
  size: 23600000
  tags: ["3.5.24-0", "3.6.4-0", "3.6.5-0", "3.6.6-0", "3.6.8-0", "3.7.0-0"]
  versions: {3: 4-7}
  variants: {"0": same}
  entrypoint: [etcd]
  binaries: [etcd]
  simulates: {}
  state: database
  program:
    ready_after: 1s
    ports: [2379, 2380, 2381]
    memory: 45Mi
    cpu: 20
    grpc: true
    paths: {/health: 200, /readyz: 200, /livez: 200}
    logs:
    - [100ms, '{"level":"info","msg":"starting an etcd server","etcd-version":"{version}"}']
