"""Network tools of a node: `iptables`, `nft`, `ip`, `conntrack` and `ufw`."""
