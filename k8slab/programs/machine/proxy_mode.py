"""The modes of kube-proxy, and how its command line and configuration select one."""

from __future__ import annotations

import re
from collections.abc import Sequence

IPTABLES, NFTABLES, IPVS = "iptables", "nftables", "ipvs"


def mode_of(argv: Sequence[str], config: str) -> str:
    """Return kube-proxy's mode from its command line, or else from its configuration.

    >>> mode_of(["kube-proxy", "--config=/config.conf"], 'kind: KubeProxyConfiguration\\nmode: "nftables"')
    'nftables'
    """
    chosen = re.search(r"--proxy-mode[= ](\w+)", " ".join(argv)) or re.search(r"^mode:\s*[\"']?(\w+)", config, re.M)
    return chosen[1] if chosen is not None and chosen[1] in (NFTABLES, IPVS) else IPTABLES
