"""Files that installing a node leaves on its disk, besides the kubelet's configuration."""

from __future__ import annotations

from functools import lru_cache
from typing import Any

from k8slab.base.kubernetes_version import GIT_VERSION, minor_of
from k8slab.programs.machine import apparmor, units
from k8slab.programs.machine.cni_config import BINARIES
from k8slab.programs.machine.containerd_config import CONFIGURATION as RUNTIME
from k8slab.programs.machine.containerd_config import USUAL
from k8slab.programs.machine.package_index import INDEX, SOURCE_LIST
from k8slab.programs.machine.units import SERVICES, UNITS, WANTED
from k8slab.programs.runtime.filesystem import INSTALLED, LINK, MARK, Attributes
from k8slab.programs.runtime.system_files import KERNEL

UNIT = "/usr/lib/systemd/system/kubelet.service"
DROP_IN = f"{UNIT}.d/10-kubeadm.conf"
CERTIFICATE = "/var/lib/kubelet/pki/kubelet-client-current.pem"
SERVER = "control-plane-1"
PLUGINS = (
    "bandwidth bridge dhcp dummy firewall flannel host-device host-local ipvlan loopback macvlan portmap ptp sbr "
    "static tap tuning vlan vrf"
).split()
SOURCE = (
    "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] "
    "file:/var/lib/packages/core:/stable:/v1.{minor}/deb/ /\n"
)
SOCKET = "unix:///run/containerd/containerd.sock"
_SERVICE = """[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
"""
_KUBEADM = """[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \
--kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
"""


_CONTAINERD = units.Known("containerd container runtime", "/usr/bin/containerd")
_RUNTIME = "ExecStartPre=-/sbin/modprobe overlay\nType=notify\nDelegate=yes\nKillMode=process\nRestart=always\n"
_STARTED = {
    f"{UNITS}/containerd.service": units.text(_CONTAINERD).replace("[Service]\n", f"[Service]\n{_RUNTIME}"),
    **{f"{UNITS}/{name}.service": units.text(known) for name, known in units.SYSTEM.items()},
    **{
        f"{WANTED}/{name}.service{mark}": text
        for name in (*SERVICES, *units.SYSTEM)
        if name not in units.STATIC
        for mark, text in (("", f"{UNITS}/{name}.service"), (MARK, str(Attributes(LINK | 0o777))))
    },
}
"""The unit files of a node's services, and the links that enable them at boot."""


@lru_cache(maxsize=16)
def cni_binaries(*plugins: str) -> dict[str, str]:
    """Return the files in `/opt/cni/bin`: the reference plugins, and those that these network plugins install."""
    names = (*PLUGINS, *(name for plugin in plugins for name in BINARIES[plugin]))
    parts = {"": "\x7fELF\x02\x01\x01", MARK: str(Attributes(0o755))}
    return {f"/opt/cni/bin/{name}{mark}": text for mark, text in parts.items() for name in names}


def lost_plugin(plugin: str, files: Any) -> str:
    """Return the name of a required CNI binary that has been removed, or "" if all are present."""
    gone, names = files.gone, ("loopback", *BINARIES[plugin])
    return next((name for name in names if f"/opt/cni/bin/{name}" in gone), "") if gone else ""


SERVICES_FILE = "".join(
    f"{name:<15} {port}/{kind}\n"
    for name, port, kinds in (
        ("ftp", 21, "tcp"), ("ssh", 22, "tcp"), ("telnet", 23, "tcp"), ("smtp", 25, "tcp"), ("domain", 53, "tcp udp"),
        ("bootps", 67, "udp"), ("tftp", 69, "udp"), ("http", 80, "tcp"), ("kerberos", 88, "tcp udp"),
        ("pop3", 110, "tcp"), ("sunrpc", 111, "tcp udp"), ("ntp", 123, "udp"), ("imap2", 143, "tcp"),
        ("snmp", 161, "tcp udp"), ("ldap", 389, "tcp udp"), ("https", 443, "tcp udp"), ("syslog", 514, "udp"),
        ("ldaps", 636, "tcp udp"), ("nfs", 2049, "tcp udp"), ("mysql", 3306, "tcp"), ("postgresql", 5432, "tcp"),
        ("redis", 6379, "tcp"), ("http-alt", 8080, "tcp udp"),
    )
    for kind in kinds.split()
)  # fmt: skip
"""The content of `/etc/services`, which maps service names to ports."""
KERNEL_CONFIGURATION = "".join(
    f"CONFIG_{name}={value}\n"
    for value, names in {
        "y": "64BIT BPF BPF_SYSCALL CGROUPS CGROUP_BPF HAVE_ARCH_SECCOMP HAVE_ARCH_SECCOMP_FILTER NAMESPACES NET_NS "
             "PID_NS SECCOMP SECCOMP_FILTER SECURITY SECURITY_APPARMOR USER_NS",
        "m": "BRIDGE BRIDGE_NETFILTER IP_VS NF_CONNTRACK NF_NAT OVERLAY_FS VETH VXLAN WIREGUARD",
    }.items()
    for name in names.split()
)  # fmt: skip
"""The kernel build options that are relevant to containers."""
SSHD = """Include /etc/ssh/sshd_config.d/*.conf
#Port 22
PermitRootLogin yes
#PubkeyAuthentication yes
#PasswordAuthentication yes
KbdInteractiveAuthentication no
UsePAM yes
X11Forwarding yes
Subsystem sftp /usr/lib/openssh/sftp-server
"""
SUDOERS = """Defaults env_reset
Defaults mail_badpass
Defaults secure_path="/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

root ALL=(ALL:ALL) ALL
%sudo ALL=(ALL:ALL) ALL
"""


def package_files(version: str) -> dict[str, str]:
    """Return apt's files on a node that was set up with a version. Without a record, a package has the lab's."""
    source = {SOURCE_LIST: SOURCE.format(minor=minor_of(version))}
    if version == GIT_VERSION:
        return source
    packages = {f"{INSTALLED}/{name}": version.removeprefix("v") for name in ("kubeadm", "kubectl", "kubelet")}
    return {**source, **packages, INDEX: str(minor_of(version))}


def files(address: str, server: str = SERVER) -> dict[str, str]:
    """Return a node's installed files, by path. `server` is the first control plane node."""
    return {
        UNIT: _SERVICE,
        DROP_IN: _KUBEADM,
        "/var/lib/kubelet/kubeadm-flags.env": f'KUBELET_KUBEADM_ARGS="--node-ip={address}"\n',
        "/etc/fstab": "# <file system> <mount point> <type> <options> <dump>\n/dev/sda1 / ext4 errors=remount-ro 0 1\n",
        "/etc/default/kubelet": "KUBELET_EXTRA_ARGS=\n",
        "/etc/sysctl.conf": "# Settings of the kernel: see also /etc/sysctl.d.\n#net.ipv4.ip_forward=1\n",
        "/etc/sysctl.d/k8s.conf": "net.ipv4.ip_forward = 1\n",
        "/etc/modules-load.d/k8s.conf": "overlay\nbr_netfilter\n",
        "/etc/ssl/openssl.cnf": "[req]\ndistinguished_name = req_distinguished_name\n\n[req_distinguished_name]\n",
        "/etc/apt/sources.list": "# See /etc/apt/sources.list.d.\n",
        "/root/.bashrc": "# Read by bash for those who type.\n",
        "/root/.profile": '[ -n "$BASH" ] && [ -f ~/.bashrc ] && . ~/.bashrc\n',
        **_STARTED,
        "/etc/crictl.yaml": f"runtime-endpoint: {SOCKET}\nimage-endpoint: {SOCKET}\ntimeout: 2\n",
        RUNTIME: USUAL.replace("SystemdCgroup = false", "SystemdCgroup = true"),
        "/etc/ssh/sshd_config": SSHD,
        "/etc/sudoers": SUDOERS,
        "/etc/services": SERVICES_FILE,
        f"/boot/config-{KERNEL}": KERNEL_CONFIGURATION,
        apparmor.PROFILES: apparmor.profiles(apparmor.INSTALLED),
        "/sys/module/apparmor/parameters/enabled": "Y\n",
        "/etc/kubernetes/kubelet.conf": (
            "apiVersion: v1\nclusters:\n- cluster:\n    certificate-authority: /etc/kubernetes/pki/ca.crt\n"
            f"    server: https://{server}:6443\n  name: default-cluster\ncontexts:\n- context:\n"
            "    cluster: default-cluster\n    namespace: default\n    user: default-auth\n  name: default-context\n"
            "current-context: default-context\nkind: Config\nusers:\n- name: default-auth\n  user:\n"
            f"    client-certificate: {CERTIFICATE}\n    client-key: {CERTIFICATE}\n"
        ),
    }
