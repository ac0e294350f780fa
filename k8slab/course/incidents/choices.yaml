# The wrong choices in the question about an incident's cause (`question.py`). A choice is the title of a kind of fault.

# Kinds of fault with a similar symptom. The wrong choices for a kind come from its groups.
groups:
  containers-fail:
    [image-tag, missing-pull-secret, wrong-command, bad-release, readiness-path, liveness-port, memory-limit,
     waiting-init-container, run-as-non-root]
  pods-are-pending:
    [cpu-request, node-selector, scheduler-name, pod-affinity, cordoned-workers, no-execute-taint, preemption]
  pods-are-missing:
    [scaled-to-zero, missing-priority-class, pod-quota, limit-range, pod-security-level, orphaned-webhook, deleted-workload]
  fails-after-a-restart:
    [database-host, renamed-key, wrong-password, deleted-secret, proxy-syntax, proxy-port, deleted-config-volume]
  data-is-unavailable:
    [claim-name, released-volume, empty-dir, mount-path, volume-on-another-node, sub-path]
  connections-fail:
    [service-selector, target-port, service-protocol, service-type, stray-endpoints, kube-proxy-missing, default-deny,
     policy-label]
  database-is-not-found:
    [coredns-scaled-down, corefile-zone, dns-service-selector, dns-policy, host-alias, egress-without-dns, deleted-service]
  access-is-denied:
    [binding-subject, role-verb, default-service-account, deleted-service-account, token-not-mounted]
  node-fails:
    [kubelet-stopped, kubelet-ca-path, swap-enabled, containerd-stopped, disk-pressure, cni-config]
  control-plane-fails:
    [scheduler-flag, controller-manager-missing, controller-disabled, api-server-etcd-port, etcd-no-space,
     etcd-certificate-path]
  some-requests-fail:
    [liveness-cascade, cpu-limit-retries, late-autoscaler, stray-endpoints, memory-limit]

# The title of each key also describes these faults and distractions, at least loosely. It is never a wrong choice in an
# incident that has one of them.
also_describes:
  image-tag: [preview-without-image]
  scaled-to-zero: [coredns-scaled-down, released-volume, kube-proxy-missing]
  bad-release:
    [wrong-command, liveness-port, memory-limit, run-as-non-root, proxy-syntax, binding-subject, role-verb,
     default-service-account, token-not-mounted, crashing-test-pod]
  liveness-port: [liveness-cascade]
  liveness-cascade: [liveness-port]
  cpu-limit-retries: [liveness-cascade, late-autoscaler]
  memory-limit: [limit-range]
  node-selector: [kube-proxy-missing, volume-on-another-node, pending-gpu-pod]
  no-execute-taint: [kubelet-stopped, kubelet-ca-path, swap-enabled, containerd-stopped, disk-pressure, cni-config]
  database-host: [deleted-service, host-alias]
  deleted-secret: [missing-pull-secret, deleted-workload]
  proxy-port: [target-port]
  mount-path: [sub-path]
  service-selector:
    [dns-service-selector, coredns-scaled-down, scaled-to-zero, missing-priority-class, pod-quota, limit-range,
     pod-security-level, orphaned-webhook, deleted-service-account, deleted-workload, controller-manager-missing,
     controller-disabled, api-server-etcd-port, etcd-no-space, etcd-certificate-path, unused-service]
  target-port: [proxy-port, stray-endpoints]
  dns-service-selector: [coredns-scaled-down]
  default-deny: [policy-label, egress-without-dns, unrelated-policy]
  policy-label: [default-deny]
  binding-subject: [default-service-account]
  kubelet-stopped: [kubelet-ca-path, swap-enabled, containerd-stopped]
  disk-pressure: [etcd-no-space]
  controller-disabled: [controller-manager-missing]
