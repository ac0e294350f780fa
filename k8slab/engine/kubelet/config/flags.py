"""The kubelet's command line (cmd/kubelet/app/options)."""

from __future__ import annotations

from k8slab.engine.kubelet.config.configuration import ConfigurationError

SWITCHES = frozenset(
    """
    anonymous-auth authentication-token-webhook cgroups-per-qos contention-profiling cpu-cfs-quota
    enable-controller-attach-detach enable-debugging-handlers enable-server exit-on-lock-contention
    experimental-allocatable-ignore-eviction fail-cgroupv1 fail-swap-on kernel-memcg-notification
    local-storage-capacity-isolation log-json-split-stream log-text-split-stream make-iptables-util-chains
    protect-kernel-defaults register-node rotate-certificates rotate-server-certificates runonce seccomp-default
    serialize-image-pulls
    """.split()
)
VALUED = frozenset(
    """
    address allowed-unsafe-sysctls authentication-token-webhook-cache-ttl authorization-mode
    authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl bootstrap-kubeconfig
    cert-dir cgroup-driver cgroup-root client-ca-file cloud-provider cluster-dns cluster-domain config config-dir
    container-log-max-files container-log-max-size container-runtime-endpoint cpu-cfs-quota-period cpu-manager-policy
    cpu-manager-policy-options cpu-manager-reconcile-period enforce-node-allocatable event-burst event-qps
    eviction-hard eviction-max-pod-grace-period eviction-minimum-reclaim eviction-pressure-transition-period
    eviction-soft eviction-soft-grace-period experimental-mounter-path feature-gates file-check-frequency hairpin-mode
    healthz-bind-address healthz-port hostname-override http-check-frequency image-credential-provider-bin-dir
    image-credential-provider-config image-gc-high-threshold image-gc-low-threshold image-service-endpoint
    kube-api-burst kube-api-content-type kube-api-qps kube-reserved kube-reserved-cgroup kubeconfig kubelet-cgroups
    lock-file log-flush-frequency log-json-info-buffer-size log-text-info-buffer-size logging-format manifest-url
    manifest-url-header max-open-files max-pods maximum-dead-containers maximum-dead-containers-per-container
    memory-manager-policy minimum-container-ttl-duration minimum-image-ttl-duration node-ip node-labels
    node-status-max-images node-status-update-frequency oom-score-adj pod-cidr pod-manifest-path pod-max-pids
    pods-per-core port provider-id qos-reserved read-only-port register-with-taints registry-burst registry-qps
    reserved-cpus reserved-memory resolv-conf root-dir runtime-cgroups runtime-request-timeout
    streaming-connection-idle-timeout sync-frequency system-cgroups system-reserved system-reserved-cgroup
    tls-cert-file tls-cipher-suites tls-min-version tls-private-key-file topology-manager-policy
    topology-manager-policy-options topology-manager-scope v vmodule volume-plugin-dir volume-stats-agg-period
    """.split()
)
NUMBERS = {
    "max-pods": "maxPods", "image-gc-high-threshold": "imageGCHighThresholdPercent",
    "image-gc-low-threshold": "imageGCLowThresholdPercent", "read-only-port": "readOnlyPort",
}  # fmt: skip
TEXTS = {
    "pod-manifest-path": "staticPodPath", "container-runtime-endpoint": "containerRuntimeEndpoint",
    "cgroup-driver": "cgroupDriver", "cluster-domain": "clusterDomain",
}  # fmt: skip
TABLES = {"system-reserved": "systemReserved", "kube-reserved": "kubeReserved", "eviction-hard": "evictionHard"}


def read(words: list[str]) -> dict[str, str]:
    """Parse a command line into values by flag name. Raise ConfigurationError if it is invalid.

    >>> read(["--max-pods", "20", "-v=2", "--fail-swap-on"])
    {'max-pods': '20', 'v': '2', 'fail-swap-on': 'true'}
    """
    found, left = {}, list(words)
    while left:
        word = left.pop(0)
        name, equals, value = word.lstrip("-").partition("=")
        name = name.replace("_", "-")
        if not word.startswith("-"):
            raise ConfigurationError(f"unknown command {word}")
        if name not in SWITCHES and name not in VALUED:
            raise ConfigurationError(f"failed to parse kubelet flag: unknown flag: --{name}")
        if not equals and name in VALUED and not left:
            raise ConfigurationError(f"failed to parse kubelet flag: flag needs an argument: --{name}")
        found[name] = value if equals else left.pop(0) if name in VALUED else "true"
    return found


def settings(flags: dict[str, str]) -> dict[str, object]:
    """Return the configuration fields that the flags override. Raise ConfigurationError for an invalid value."""
    found: dict[str, object] = {field: flags[name] for name, field in TEXTS.items() if name in flags}
    for name, value in flags.items():
        if name in NUMBERS and not value.removeprefix("-").isdecimal():
            why = f'invalid argument "{value}" for "--{name}" flag: strconv.ParseInt: parsing "{value}": invalid syntax'
            raise ConfigurationError(f"failed to parse kubelet flag: {why}")
        if name in NUMBERS:
            found[NUMBERS[name]] = int(value)
        elif name in TABLES:
            pairs = (pair.replace("<", "=").partition("=") for pair in value.split(",") if pair)
            found[TABLES[name]] = {key: amount for key, _, amount in pairs}
        elif name == "node-labels":
            _check_labels(value)
        elif name == "cluster-dns":
            found["clusterDNS"] = value.split(",")
        elif name == "fail-swap-on":
            found["failSwapOn"] = value != "false"
    return found


def _check_labels(value: str) -> None:
    """Reject node-role labels, which a kubelet may not set on its own node."""
    names = sorted(pair.partition("=")[0] for pair in value.split(",") if pair.startswith("node-role.kubernetes.io/"))
    if names:
        raise ConfigurationError(
            "failed to validate kubelet flags: unknown 'kubernetes.io' or 'k8s.io' labels specified with "
            f"--node-labels: [{' '.join(names)}]"
        )
