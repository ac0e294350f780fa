"""The table of simulated flags and configuration fields of etcd, the kubelet and the control plane components.

A component logs one `k8slab:` line for each other setting that differs from kubeadm's default.
`make reference` writes `docs/reference/flags.md` from this table.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from typing import NamedTuple

from k8slab.engine.kubelet.config.configuration import FIELDS, KIND

INERT_PLUGINS = (
    "AlwaysAdmit AlwaysDeny DenyServiceExternalIPs EventRateLimit ExtendedResourceToleration "
    "LimitPodHardAntiAffinityTopology NamespaceExists OwnerReferencesPermissionEnforcement PodNodeSelector "
    "PodTolerationRestriction"
).split()
"""Admission plugins of a real API server that may be enabled, but change nothing in a lab."""
EXTRA_SCHEDULER = "kube-scheduler in a Pod of your own"


class Support(NamedTuple):
    """What is simulated of one command line or configuration file.

    Attributes:
        simulated: the settings that take effect with any value, separated by spaces.
        partly: the settings that take effect with some values: a regular expression for these, and a description.
    """

    simulated: str
    partly: Mapping[str, tuple[str, str]] = {}


_ELECTION = "leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period"
_MANAGER = (
    f"{_ELECTION} controllers kubeconfig profiling secure-port cluster-cidr node-monitor-period kube-api-qps "
    "kube-api-burst"
)
_READ_ONLY_PORT = ("0|10255", "0 and 10255")
SUPPORT = {
    "etcd": Support("data-dir force-new-cluster"),
    "kube-apiserver": Support(
        "admission-control-config-file anonymous-auth audit-policy-file authentication-config bind-address "
        "disable-admission-plugins encryption-provider-config etcd-servers profiling secure-port tls-min-version "
        "token-auth-file",
        {
            "audit-log-path": ("/.*", "an absolute path"),
            "authorization-mode": (
                "Node,RBAC|RBAC,Node|Node|AlwaysDeny|((Node|RBAC),)*AlwaysAllow",
                "Node with RBAC, Node alone, AlwaysAllow and AlwaysDeny",
            ),
            "enable-admission-plugins": (
                rf"(?!.*\b({'|'.join(INERT_PLUGINS)})\b).*",
                f"all plugins except {', '.join(INERT_PLUGINS)}",
            ),
            "service-node-port-range": (r"\d+-\d+", "the form FIRST-LAST"),
        },
    ),
    "kube-controller-manager": Support(
        f"{_MANAGER} allocate-node-cidrs cluster-signing-duration horizontal-pod-autoscaler-cpu-initialization-period "
        "horizontal-pod-autoscaler-downscale-stabilization horizontal-pod-autoscaler-initial-readiness-delay "
        "horizontal-pod-autoscaler-sync-period horizontal-pod-autoscaler-tolerance large-cluster-size-threshold "
        "legacy-service-account-token-clean-up-period node-cidr-mask-size node-eviction-rate node-monitor-grace-period "
        "node-startup-grace-period pvclaimbinder-sync-period resource-quota-sync-period secondary-node-eviction-rate "
        "terminated-pod-gc-threshold unhealthy-zone-threshold"
    ),
    "cloud-controller-manager": Support(_MANAGER),
    "kube-scheduler": Support(f"{_ELECTION} config kubeconfig profiling secure-port"),
    EXTRA_SCHEDULER: Support(
        "config kubeconfig leader-elect leader-elect-resource-name leader-elect-resource-namespace secure-port"
    ),
    "kubelet": Support(
        "cluster-dns cluster-domain config container-runtime-endpoint eviction-hard fail-swap-on "
        "image-gc-high-threshold image-gc-low-threshold kube-reserved max-pods pod-manifest-path system-reserved",
        {"read-only-port": _READ_ONLY_PORT},
    ),
    KIND: Support(
        f"{' '.join(FIELDS)} allowedUnsafeSysctls authentication.anonymous.enabled authorization.mode clusterDNS "
        "clusterDomain containerRuntimeEndpoint failSwapOn staticPodPath",
        {"readOnlyPort": _READ_ONLY_PORT},
    ),
    "KubeSchedulerConfiguration": Support(
        "clientConnection.kubeconfig percentageOfNodesToScore podInitialBackoffSeconds podMaxBackoffSeconds profiles",
        {"leaderElection.leaderElect": ("true", "true; in a Pod of your own also false and the name of the Lease")},
    ),
    "AuthenticationConfiguration": Support("anonymous.conditions anonymous.enabled"),
    "AdmissionConfiguration": Support("ImagePolicyWebhook"),
    "EncryptionConfiguration": Support("aescbc aesgcm identity secretbox"),
}
"""Simulated settings, keyed by program for flags and by kind for configuration files.

The last two kinds list plugins and providers.
"""


def unsimulated(section: str, given: Mapping[str, object], usual: Mapping[str, object]) -> list[str]:
    """Return one log line for each setting that has no effect in a lab.

    Args:
        section: a key of `SUPPORT`.
        given: values by flag name, or by the dotted path of a field. None means that a default flag was removed.
        usual: kubeadm's defaults, which describe how the lab behaves anyway.

    >>> unsimulated("etcd", {"data-dir": "/data", "name": "a", "snapshot-count": "5"}, {"name": "a"})
    ['k8slab: the flag --snapshot-count of etcd is not simulated']
    """
    support, lines = SUPPORT[section], []
    for name, value in given.items():
        if name in ("apiVersion", "kind", *support.simulated.split()) or usual.get(name) == value:
            continue
        values, description = support.partly.get(name, ("", ""))
        text = value if isinstance(value, str) else json.dumps(value, default=str, skipkeys=True)
        if values and (value is None or re.fullmatch(values, text)):
            continue
        what = f"the field {name}" if section.endswith("Configuration") else f"the flag --{name}"
        change = "removing " if value is None else f"the value {text} of " if values else ""
        hint = f" (simulated: {description})" if values else ""
        lines.append(f"k8slab: {change}{what} of {section.split()[0]} is not simulated{hint}")
    return lines
