"""The files that the kubelet puts into every container: /etc/hosts, /etc/hostname and /etc/resolv.conf.

Follows kubelet_pods.go (managedHostsFileContent) and pkg/kubelet/network/dns.
"""

from __future__ import annotations

from typing import TYPE_CHECKING
from zlib import crc32

from k8slab.programs.runtime.system_files import SETTINGS

if TYPE_CHECKING:
    from k8slab.kube.api import core_v1 as core

DOMAIN, DNS = "cluster.local", "10.96.0.10"
Names = tuple[tuple[str, ...], str]
"""The clusterDNS and clusterDomain of a kubelet's configuration."""
USUAL: Names = ((DNS,), DOMAIN)
NODE_SERVER = "192.168.0.1"
MAX_SERVERS = 3
USERS = 65_536
HOSTS = """# Kubernetes-managed hosts file{host}.
127.0.0.1\tlocalhost
::1\tlocalhost ip6-localhost ip6-loopback
fe00::0\tip6-localnet
fe00::0\tip6-mcastprefix
fe00::1\tip6-allnodes
fe00::2\tip6-allrouters
"""


def etc_files(pod: core.Pod, ip: str, names: Names = USUAL) -> dict[str, str]:
    """Return the kubelet-managed files of a Pod, by path. `ip` is the Pod's IP address."""
    settings = {name: value for name, value in asked(pod).items() if name not in SETTINGS}
    return {
        "/etc/hosts": hosts(pod, ip),
        "/etc/hostname": host_name(pod) + "\n",
        "/etc/resolv.conf": resolv_conf(pod, names),
        **_user_maps(pod),
        **{f"/proc/sys/{name.replace('.', '/')}": f"{value}\n" for name, value in settings.items()},
    }


def _user_maps(pod: core.Pod) -> dict[str, str]:
    """Return the UID and GID maps of a Pod with `hostUsers: false`."""
    if pod.spec.hostUsers is not False:
        return {}
    first = USERS * (1 + crc32(str(pod.metadata.uid).encode()) % 60_000)
    return dict.fromkeys(("/proc/self/uid_map", "/proc/self/gid_map"), f"{0:>10} {first:>10} {USERS:>10}\n")


def asked(pod: core.Pod) -> dict[str, str]:
    """Return the sysctls that a Pod requests, by name."""
    context = pod.spec.securityContext
    return {each.name.replace("/", "."): each.value for each in (context.sysctls or () if context is not None else ())}


def host_name(pod: core.Pod) -> str:
    """Return a Pod's hostname. A Pod with hostNetwork uses its node's name."""
    if pod.spec.hostNetwork and pod.spec.nodeName:
        return pod.spec.nodeName
    return pod.spec.hostnameOverride or (pod.spec.hostname or pod.metadata.name)[:63].rstrip("-.")


def hosts(pod: core.Pod, ip: str) -> str:
    """Return a Pod's /etc/hosts, with its own entry and its hostAliases."""
    spec, name = pod.spec, host_name(pod)
    text = HOSTS.format(host=" (host network)" if spec.hostNetwork else "")
    if not spec.hostNetwork and ip:
        has_domain = spec.subdomain and not spec.hostnameOverride
        full = f"{name}.{spec.subdomain}.{pod.metadata.namespace}.svc.{DOMAIN}\t" if has_domain else ""
        text += f"{ip}\t{full}{name}\n"
    if spec.hostAliases:
        text += "\n# Entries added by HostAliases.\n"
        text += "".join("\t".join((each.ip, *(each.hostnames or ()))) + "\n" for each in spec.hostAliases)
    return text


def resolv_conf(pod: core.Pod, names: Names = USUAL) -> str:
    """Return a Pod's /etc/resolv.conf according to dnsPolicy and dnsConfig."""
    spec, config = pod.spec, pod.spec.dnsConfig
    policy = spec.dnsPolicy or "ClusterFirst"
    inside = policy == "ClusterFirstWithHostNet" or (policy == "ClusterFirst" and not spec.hostNetwork)
    servers, search, options = [], [], {}
    if inside and names[0]:
        servers, domain = list(names[0]), names[1]
        search = [f"{pod.metadata.namespace}.svc.{domain}", f"svc.{domain}", domain] if domain else []
        options = {"ndots": "5"}
    elif policy != "None":
        servers = [NODE_SERVER]
    if config is not None:
        servers = list(dict.fromkeys((*servers, *(config.nameservers or ()))))[:MAX_SERVERS]
        search = list(dict.fromkeys((*search, *(config.searches or ()))))
        options |= {each.name: each.value or "" for each in config.options or ()}
    lines = [f"search {' '.join(search)}"] if search else []
    lines += [f"nameserver {server}" for server in servers]
    if options:
        lines.append("options " + " ".join(f"{name}:{value}" if value else name for name, value in options.items()))
    return "\n".join(lines) + "\n"
