"""A subset of kube-proxy's Prometheus metrics (pkg/proxy/metrics)."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.engine.network import inspection

if TYPE_CHECKING:
    from k8slab.engine.network.stack import Stack


def exposition(stack: Stack) -> str:
    """Return the `/metrics` page of a node's kube-proxy."""
    node = stack.node
    version = (node.status and node.status.nodeInfo and node.status.nodeInfo.kubeletVersion) if node else ""
    families = [
        ("kubernetes_build_info", "The version that runs.", {f'{{git_version="{version}",platform="linux/amd64"}}': 1}),
        ("kubeproxy_sync_proxy_rules_no_local_endpoints_total", "Services that want endpoints here and have none.", {
            f'{{traffic_policy="{policy}"}}': 0 for policy in ("external", "internal")}),
        ("kubeproxy_sync_proxy_rules_endpoint_changes_pending", "Changes of endpoints that wait.", {"": 0}),
        ("kubeproxy_sync_proxy_rules_service_changes_pending", "Changes of Services that wait.", {"": 0}),
    ]  # fmt: skip
    if stack.proxy.mode == "iptables":
        about = "Rules of iptables that kube-proxy keeps."
        families.append(("kubeproxy_sync_proxy_rules_iptables_total", about, _rules(stack)))
    lines = []
    for name, about, samples in sorted(families):
        lines += [f"# HELP {name} {about}", f"# TYPE {name} gauge"]
        lines += [f"{name}{labels} {value}" for labels, value in samples.items()]
    return "\n".join(lines) + "\n"


def _rules(stack: Stack) -> dict[str, int]:
    """Return the number of iptables rules in each table."""
    text = str(inspection.SHOWN["iptables"](stack))
    return {
        f'{{ip_family="IPv4",table="{table}"}}': len(re.findall(r"^-A ", part, re.MULTILINE))
        for table, part in re.findall(r"^\*(\w+)\n(.*?)^COMMIT", text, re.MULTILINE | re.DOTALL)
    }
