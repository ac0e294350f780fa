# The course: its parts, lessons and exercises, in order. Lesson numbers and "next" links are generated from this file.
# A lesson is en/NAME.ipynb, with its other files in en/support/NAME/. An exercise is ../exercises/NAME/.
# docs/plans.md is generated from `demos` (presenter scenarios), `workshop` (on lessons) and `elective` (on parts).
title: How Kubernetes really works
parts:
- title: Foundations
  lessons:
  - name: first-cluster
    exercises: [keep-three]
    demos: [self-healing]
    workshop: true
  - name: orchestration
    exercises: [find-the-lost-pod]
  - name: manifests
    exercises: [repair-a-manifest]
    workshop: true
  - name: pods
    exercises: [one-time-task, sidecar]
    workshop: true
  - name: nodes
    exercises: [reserve-a-worker]
  - name: labels-and-namespaces
    exercises: [isolate-a-pod, stocktaking]
    demos: [labels-and-selectors]
    workshop: true
- title: How the cluster works
  lessons:
  - name: control-plane
    exercises: [dead-scheduler]
    workshop: true
  - name: api-server
    exercises: [read-only-user]
  - name: scheduler
    exercises: [fit-six-pods, spread-over-zones, two-licences]
    demos: [scheduling-pressure]
  - name: controllers
    exercises: [quota, open-doors]
    workshop: true
  - name: kubelet
    exercises: [memory, slow-starter]
    demos: [full-disk]
  - name: more-controllers
    exercises: [missing-endpoints, load-balancer]
- title: Workloads
  lessons:
  - name: configuration-and-storage
    exercises: [settings-that-follow]
    workshop: true
  - name: scaling-and-updates
    exercises: [maintenance, sale-day]
    demos: [rolling-update, autoscaling]
    workshop: true
  - name: workload-resources
    exercises: [log-agent, scheduled-report]
- title: Networking
  lessons:
  - name: services
    exercises: [old-rules]
    demos: [services-and-dns]
    workshop: true
  - name: dns
    exercises: [no-names, each-by-name]
    workshop: true
  - name: pod-network
    exercises: [some-requests-hang]
  - name: network-policies
    exercises: [allow-the-front-end, restrict-egress]
    demos: [network-policies]
  - name: ingress-and-gateway
    exercises: [route-by-path, migrate-to-gateway]
- title: Security
  lessons:
  - name: authentication
  - name: rbac-and-admission
    exercises: [service-account-access]
    demos: [least-privilege]
    workshop: true
  - name: admission-control
    exercises: [allowed-registries]
  - name: pod-security
    exercises: [restricted-web-server, consume-a-secret]
- title: Operations
  lessons:
  - name: node-failure
    exercises: [self-healing, stateful-on-a-dead-node, on-call]
    demos: [worker-dies]
    workshop: true
  - name: etcd
    exercises: [restore-a-backup, full-database]
  - name: high-availability
    exercises: [find-the-leader, how-many-masters, no-majority]
    demos: [control-plane-dies]
  - name: kubeadm
    exercises: [join-a-worker, patch-upgrade]
- title: Packaging and extending
  lessons:
  - name: kustomize-and-helm
    exercises: [production-overlay, helm-rollback, removed-api-versions]
  - name: crds-and-operators
    exercises: [define-a-resource, issue-a-certificate]
    demos: [custom-resources]
- title: Applications in production
  lessons:
  - name: storage
    exercises: [reuse-a-volume, default-storage-class]
  - name: rollouts
    exercises: [canary-release, blue-green]
    demos: [canary-release]
  - name: placement-and-limits
    exercises: [ssd-nodes, namespace-defaults]
  - name: debugging
    exercises: [busiest-pod, crash-without-a-shell]
    workshop: true
- title: Outages
  elective: true
  lessons:
  - name: outage-liveness
    exercises: [survive-busy-hour]
    demos: [outage-liveness]
  - name: outage-cpu-limit
    exercises: [survive-throttling]
    demos: [outage-cpu-limit]
  - name: outage-autoscaler
    exercises: [survive-spike]
    demos: [outage-autoscaler]
  - name: outage-webhook
    exercises: [survive-webhook-loss]
    demos: [outage-webhook]
  - name: outage-priority
    exercises: [survive-batch-job]
    demos: [outage-priority]
  - name: outage-zone
    exercises: [survive-zone-failure]
    demos: [outage-zone]
- title: Next steps
  lessons:
  - name: real-cluster
    demos: [careful-changes]
    workshop: true
- title: Build your own Kubernetes
  elective: true
  lessons:
  - name: build-watch
    exercises: [count-ready-pods]
    demos: [self-healing]
  - name: build-scheduler
    exercises: [extend-the-scheduler]
  - name: build-replicaset
    exercises: [release-and-replace]
  - name: build-expectations
    exercises: [expect-deletions]
  - name: build-deployment
    exercises: [rollout-strategies]
  - name: build-endpointslices
    exercises: [split-endpointslices]
  - name: build-node-controller
    exercises: [safe-eviction]
  - name: build-operator
    exercises: [unique-host-names]
  - name: build-control-plane

# Names from earlier releases. Learners' notebooks, links and progress files still use them.
renamed:
  00-whole-game: first-cluster
  01-one-server-to-orchestration: orchestration
  02-wishes-in-writing: manifests
  03-pod: pods
  04-node-and-cluster: nodes
  05-namespaces-labels-selectors: labels-and-namespaces
  06-machine-room: control-plane
  07-only-door: api-server
  08-scheduler: scheduler
  09-controllers: controllers
  10-kubelet: kubelet
  11-a-worker-dies: node-failure
  12-services: services
  13-discovery: dns
  14-pods-across-hosts: pod-network
  15-scaling-and-updates: scaling-and-updates
  16-etcd: etcd
  17-several-masters: high-availability
  18-configuration-and-storage: configuration-and-storage

# Where the course covers each competency of the CNCF's exams. docs/curriculum.md is generated from this list.
# The domains and competencies follow the CNCF curricula (cncf/curriculum, CC BY 4.0), in shortened wording.
# The mapping is model-labelled. List a lesson only if it explains the subject, and an exercise only if it needs it.
curricula:
- exam: CKA
  version: v1.35
  domains:
    Storage:
    - competency: StorageClasses and dynamic provisioning
      lessons: [configuration-and-storage, storage]
      exercises: [default-storage-class]
    - competency: Volume types, access modes and reclaim policies
      lessons: [configuration-and-storage, storage]
      exercises: [reuse-a-volume, default-storage-class]
    - competency: PersistentVolumes and claims
      lessons: [configuration-and-storage, storage]
      exercises: [reuse-a-volume]
    Troubleshooting:
    - competency: Clusters and nodes
      lessons: [control-plane, node-failure]
      exercises: [stateful-on-a-dead-node, on-call]
    - competency: Cluster components
      lessons: [control-plane, controllers, etcd, high-availability]
      exercises: [dead-scheduler, missing-endpoints, full-database, no-majority]
    - competency: Resource usage of the cluster and its applications
      lessons: [nodes, debugging]
      exercises: [busiest-pod]
    - competency: Container output streams
      lessons: [pods, debugging]
      exercises: [sidecar, crash-without-a-shell]
    - competency: Services and networking
      lessons: [services, dns, pod-network]
      exercises: [old-rules, no-names, some-requests-hang, on-call]
    Workloads and scheduling:
    - competency: Rolling updates and rollbacks
      lessons: [scaling-and-updates, rollouts]
      exercises: [maintenance, helm-rollback]
      note: The exercise rolls back with Helm. You use `kubectl rollout undo` in the lessons.
    - competency: ConfigMaps and Secrets
      lessons: [configuration-and-storage, pod-security]
      exercises: [settings-that-follow, consume-a-secret]
    - competency: Workload autoscaling
      lessons: [scaling-and-updates]
      exercises: [sale-day]
      note: Only horizontal autoscaling is taught.
    - competency: Self-healing applications
      lessons: [first-cluster, controllers, kubelet, node-failure, outage-zone]
      exercises: [keep-three, slow-starter, self-healing, survive-zone-failure]
    - competency: Pod admission and scheduling
      lessons: [nodes, scheduler, placement-and-limits, outage-priority]
      exercises: [reserve-a-worker, spread-over-zones, ssd-nodes, namespace-defaults, survive-batch-job]
    Cluster architecture, installation and configuration:
    - competency: RBAC
      lessons: [api-server, rbac-and-admission]
      exercises: [read-only-user, service-account-access]
    - competency: Preparing machines for a cluster
      lessons: [kubeadm]
      exercises: [join-a-worker]
      note: containerd is already installed, and only needs to be configured.
    - competency: Creating and managing clusters with kubeadm
      lessons: [kubeadm]
      exercises: [join-a-worker, patch-upgrade]
      note: You run `kubeadm init` only in the lesson.
    - competency: Cluster lifecycle
      lessons: [etcd, kubeadm]
      exercises: [restore-a-backup, patch-upgrade]
      note: Upgrades across minor versions are explained, but not simulated.
    - competency: A highly available control plane
      lessons: [high-availability, kubeadm]
      exercises: [find-the-leader, how-many-masters, no-majority]
      note: You join a control plane node only in the lesson. The load balancer and the `kubeadm init` that uses it are only explained. The exercises cover planning and recovery.
    - competency: Installing components with Helm and Kustomize
      lessons: [kustomize-and-helm]
      exercises: [production-overlay, helm-rollback]
      note: The lesson installs a cluster component. The exercises use the same commands on an application.
    - competency: Extension interfaces (CRI, CNI and CSI)
      lessons: [pod-network, kubeadm, storage]
      exercises: [join-a-worker, default-storage-class]
      note: You install a CNI plugin only in the lessons. The lab's CSI drivers need no installation.
    - competency: CRDs and operators
      lessons: [crds-and-operators]
      exercises: [define-a-resource, issue-a-certificate]
    Services and networking:
    - competency: Connectivity between Pods
      lessons: [pod-network]
      exercises: [some-requests-hang]
    - competency: NetworkPolicies
      lessons: [network-policies]
      exercises: [allow-the-front-end, restrict-egress]
    - competency: Service types and endpoints
      lessons: [more-controllers, services]
      exercises: [stocktaking, missing-endpoints, load-balancer, old-rules]
      note: You create a NodePort Service only in the lesson.
    - competency: Gateway API
      lessons: [ingress-and-gateway]
      exercises: [migrate-to-gateway]
    - competency: Ingress controllers and resources
      lessons: [ingress-and-gateway]
      exercises: [route-by-path]
    - competency: CoreDNS
      lessons: [dns]
      exercises: [no-names, each-by-name]
      note: The Corefile is explained, but no exercise changes it.
- exam: CKAD
  version: v1.35
  domains:
    Application design and build:
    - competency: Defining, building and changing images
      note: The lab cannot build images.
    - competency: Choosing a workload resource
      lessons: [pods, workload-resources]
      exercises: [one-time-task, log-agent, scheduled-report]
    - competency: Multi-container Pods
      lessons: [pods]
      exercises: [sidecar]
    - competency: Persistent and ephemeral volumes
      lessons: [pods, configuration-and-storage, storage]
      exercises: [sidecar, reuse-a-volume]
    Application deployment:
    - competency: Blue-green and canary releases
      lessons: [rollouts]
      exercises: [canary-release, blue-green]
    - competency: Deployments and rolling updates
      lessons: [manifests, scaling-and-updates, rollouts]
      exercises: [maintenance]
    - competency: Helm
      lessons: [kustomize-and-helm]
      exercises: [helm-rollback]
    - competency: Kustomize
      lessons: [kustomize-and-helm]
      exercises: [production-overlay]
    Application observability and maintenance:
    - competency: API deprecations
      lessons: [kustomize-and-helm]
      exercises: [removed-api-versions]
    - competency: Probes and health checks
      lessons: [kubelet, scaling-and-updates]
      exercises: [slow-starter, maintenance]
    - competency: Monitoring from the command line
      lessons: [debugging]
      exercises: [memory, busiest-pod]
    - competency: Container logs
      lessons: [pods, debugging]
      exercises: [sidecar, crash-without-a-shell]
    - competency: Debugging
      lessons: [kubelet, debugging]
      exercises: [isolate-a-pod, on-call, crash-without-a-shell]
    Application environment, configuration and security:
    - competency: CRDs and operators
      lessons: [crds-and-operators]
      exercises: [define-a-resource, issue-a-certificate]
    - competency: Authentication, authorization and admission control
      lessons: [api-server, authentication, rbac-and-admission, admission-control, outage-webhook]
      exercises: [read-only-user, service-account-access, allowed-registries, survive-webhook-loss]
      note: You issue a user's certificate only in the lesson.
    - competency: Requests, limits and quotas
      lessons: [scheduler, controllers, kubelet, placement-and-limits]
      exercises: [quota, memory, namespace-defaults]
    - competency: Defining resource requirements
      lessons: [nodes, scheduler, kubelet]
      exercises: [quota, sale-day]
    - competency: ConfigMaps
      lessons: [configuration-and-storage]
      exercises: [settings-that-follow]
    - competency: Creating and consuming Secrets
      lessons: [configuration-and-storage, pod-security]
      exercises: [consume-a-secret]
    - competency: ServiceAccounts
      lessons: [more-controllers, authentication, rbac-and-admission]
      exercises: [service-account-access]
    - competency: Security contexts and capabilities
      lessons: [pod-security]
      exercises: [restricted-web-server]
    Services and networking:
    - competency: NetworkPolicies
      lessons: [network-policies]
      exercises: [allow-the-front-end, restrict-egress]
    - competency: Access to applications through Services
      lessons: [labels-and-namespaces, services, dns]
      exercises: [stocktaking, old-rules, on-call]
    - competency: Ingress rules
      lessons: [ingress-and-gateway]
      exercises: [route-by-path]
- exam: KCNA
  version: November 2025
  domains:
    Kubernetes fundamentals:
    - competency: Core concepts
      lessons: [first-cluster, manifests, pods, labels-and-namespaces, controllers]
      exercises: [keep-three, repair-a-manifest]
    - competency: Administration
      lessons: [control-plane, api-server, etcd, kubeadm]
      exercises: [dead-scheduler, restore-a-backup]
    - competency: Scheduling
      lessons: [nodes, scheduler, placement-and-limits]
      exercises: [fit-six-pods, spread-over-zones]
    - competency: Containerization
      lessons: [orchestration, pods, kubeadm]
      exercises: [join-a-worker]
      note: Images and runtimes are explained briefly, and the exercise only configures a runtime. The lab cannot build images.
    Container orchestration:
    - competency: Networking
      lessons: [services, dns, pod-network, network-policies]
      exercises: [old-rules, no-names]
      note: Service meshes are not taught.
    - competency: Security
      lessons: [authentication, rbac-and-admission, admission-control, pod-security]
      exercises: [read-only-user, restricted-web-server]
    - competency: Troubleshooting
      lessons: [control-plane, node-failure, debugging]
      exercises: [on-call]
    - competency: Storage
      lessons: [configuration-and-storage, storage]
      exercises: [reuse-a-volume]
    Cloud native application delivery:
    - competency: Application delivery
      lessons: [kustomize-and-helm, rollouts]
      exercises: [helm-rollback, canary-release]
      note: GitOps and CI/CD are explained briefly.
    - competency: Debugging
      lessons: [kubelet, debugging]
      exercises: [memory, crash-without-a-shell]
    Cloud native architecture:
    - competency: Observability
      lessons: [debugging]
      exercises: [busiest-pod]
      note: Prometheus and tracing are explained briefly.
    - competency: Ecosystem and principles
      lessons: [orchestration]
      note: This is a short introduction.
    - competency: Community and collaboration
      lessons: [orchestration]
      note: This is a short introduction.
