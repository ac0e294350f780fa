"""`kubeadm init phase`: individual steps of the control plane's installation, which can restore missing files."""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING

from k8slab.base.kubernetes_version import minor_of, retagged
from k8slab.kube.api import yaml_reader
from k8slab.kube.api.documents import map_at
from k8slab.programs.machine.pki_paths import NAMES, parted
from k8slab.programs.plugins.nodetools.kubeadm.upgrade import MANIFESTS, kubectl
from k8slab.programs.plugins.nodetools.system.kubernetes_packages import installed
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.plugin import Argv

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

PKI = "/etc/kubernetes/pki"
COMPONENTS = {"apiserver": "kube-apiserver", "controller-manager": "kube-controller-manager",
              "scheduler": "kube-scheduler"}  # fmt: skip
KUBECONFIGS = ("admin", "super-admin", "kubelet", "controller-manager", "scheduler")
CERTIFICATES = {
    "ca": "ca", "apiserver": "apiserver", "apiserver-kubelet-client": "apiserver-kubelet-client",
    "front-proxy-ca": "front-proxy-ca", "front-proxy-client": "front-proxy-client", "etcd-ca": "etcd/ca",
    "etcd-server": "etcd/server", "etcd-peer": "etcd/peer", "etcd-healthcheck-client": "etcd/healthcheck-client",
    "apiserver-etcd-client": "apiserver-etcd-client", "sa": "sa",
}  # fmt: skip
ABOUT = {
    "preflight": "Check the machine", "certs": "Make certificates",
    "kubeconfig": "Write the kubeconfigs of the control plane and of its administrator",
    "etcd": "Write the manifest of this machine's etcd",
    "control-plane": "Write the manifests of the other static Pods",
    "kubelet-start": "Write the kubelet's settings and start it",
    "upload-config": "Keep the configuration in ConfigMaps",
    "upload-certs": "Keep certificates in the Secret kubeadm-certs",
    "mark-control-plane": "Give the node its labels and taints",
    "bootstrap-token": "Make a token with which nodes join",
    "addon": "Install CoreDNS and kube-proxy",
}  # fmt: skip


def phase(shell: JobContext, words: Argv) -> int:
    """Run one phase, such as `control-plane apiserver`."""
    name, rest = (words[0], words[1:]) if words else ("", [])
    if name not in PHASES:
        listed = "".join(f"  {each:<18} {about}\n" for each, about in ABOUT.items())
        usage = "Usage:\n  kubeadm init phase [command]\n\nAvailable Commands:\n"
        shell.write(f"Runs one step of kubeadm init.\n\n{usage}{listed}")
        return 0
    return PHASES[name](shell, rest)


def _chosen(shell: Context, name: str, known: Argv, words: Argv) -> Argv:
    """Return the selected sub-phases. For an unknown one, print an error and return an empty list."""
    if words[:1] == ["all"]:
        return known
    if words and words[0] in known:
        return words[:1]
    unknown = f'unknown command "{words[0]}"' if words else "missing subcommand"
    shell.complain(f'{unknown}; "{name}" is not meant to be run on its own: all, {", ".join(known)}')
    return []


def version_to_install(shell: Context) -> str:
    """Return the version of a new control plane: the lab's first one, unless kubeadm has another minor version."""
    first, own = json.loads(shell.ask(node_queries.NodeFacts()))["installed"], installed(shell.files, "kubeadm")
    return str(first) if minor_of(first) == minor_of(own) else f"v{own}"


def _manifest(shell: Context, name: str) -> None:
    path = f"{MANIFESTS}/{name}.yaml"
    shell.store(path, retagged(shell.ask(node_queries.OriginalFile(path)), version_to_install(shell)))


def _control_plane(shell: Context, words: Argv) -> int:
    chosen = _chosen(shell, "control-plane", list(COMPONENTS), words)
    for each in chosen:
        shell.write(f'[control-plane] Creating static Pod manifest for "{COMPONENTS[each]}"\n')
        _manifest(shell, COMPONENTS[each])
    return int(not chosen)


def _etcd(shell: Context, words: Argv) -> int:
    shell.write(f'[etcd] Creating static Pod manifest for local etcd in "{MANIFESTS}"\n')
    _manifest(shell, "etcd")
    return 0


def _certs(shell: JobContext, words: Argv) -> int:
    chosen = _chosen(shell, "certs", list(CERTIFICATES), words)
    for each in chosen:
        parts = ("key", "pub") if each == "sa" else ("crt", "key")
        paths = [f"{PKI}/{CERTIFICATES[each]}.{part}" for part in parts]
        if not any(path in shell.files for path in paths):
            shell.write(_generated(shell, each))
            _make(shell, *paths)
            continue
        what = 'the existing "sa" key' if each == "sa" else f"existing {CERTIFICATES[each]} certificate"
        more = " authority" if each.endswith("ca") else "" if each == "sa" else " and key on disk"
        shell.write(f"[certs] Using {what}{more}\n")
    return int(not chosen)


def note_names(shell: Context, flags: dict[str, str]) -> None:
    """Store the extra SANs for a missing API server certificate.

    They come from `--apiserver-cert-extra-sans`, and from `apiServer.certSANs` in `--config`.
    """
    found = flags.get("--apiserver-cert-extra-sans", "").split(",")
    with suppress(yaml_reader.YamlError):
        for each in yaml_reader.load_all(shell.files.get(shell.path(flags.get("--config", "")), "")):
            listed = map_at(each, "apiServer").get("certSANs")
            found += map(str, listed) if isinstance(listed, list) else []
    if f"{PKI}/apiserver.crt" not in shell.files:
        shell.store(NAMES, " ".join(found))


def _make(shell: JobContext, *paths: str) -> None:
    """Write generated files. As with kubeadm, keys and kubeconfigs are readable only by root."""
    for path in paths:
        shell.store(path, shell.ask(node_queries.OriginalFile(path)))
        if path.endswith((".key", ".conf")):
            shell.execute(shell.parsed(f"chmod 600 {path}"))


def _generated(shell: Context, name: str) -> str:
    """Return kubeadm's output for a new certificate, including the SANs of a serving certificate."""
    if name == "sa":
        return '[certs] Generating "sa" key and public key\n'
    title = CERTIFICATES[name]
    said = f'[certs] Generating "{title}" certificate and key\n'
    address, host = json.loads(shell.ask(node_queries.NodeFacts()))["address"], shell.hostname
    service = [f"kubernetes{end}" for end in ("", ".default", ".default.svc", ".default.svc.cluster.local")]
    named, numbered = parted(shell.files.get(NAMES, "").split())
    served = {
        "apiserver": (" ".join(sorted({host, *service, *named})), " ".join(["10.96.0.1", address, *numbered])),
        "etcd-server": (f"{host} localhost", f"{address} 127.0.0.1 ::1"),
        "etcd-peer": (f"{host} localhost", f"{address} 127.0.0.1 ::1"),
    }
    if name not in served:
        return said
    names, addresses = served[name]
    return f"{said}[certs] {title} serving cert is signed for DNS names [{names}] and IPs [{addresses}]\n"


def _kubeconfig(shell: JobContext, words: Argv) -> int:
    chosen = _chosen(shell, "kubeconfig", list(KUBECONFIGS), words)
    for each in chosen:
        path = f"/etc/kubernetes/{each}.conf"
        if path in shell.files:
            shell.write(f'[kubeconfig] Using existing kubeconfig file: "{path}"\n')
            continue
        shell.write(f'[kubeconfig] Writing "{each}.conf" kubeconfig file\n')
        _make(shell, path)
    return int(not chosen)


def _upload(shell: Context, words: Argv) -> int:
    chosen = _chosen(shell, "upload-config", ["kubeadm", "kubelet"], words)
    place = 'in the "kube-system" Namespace'
    said = {
        "kubeadm": f'[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" {place}\n',
        "kubelet": '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system '
        "with the configuration for the kubelets in the cluster\n",
    }
    shell.write("".join(said[each] for each in chosen))
    return int(not chosen)


def _mark(shell: Context, words: Argv) -> int:
    role = "node-role.kubernetes.io/control-plane"
    unbalanced = "node.kubernetes.io/exclude-from-external-load-balancers"
    head = f"[mark-control-plane] Marking the node {shell.hostname} as control-plane by adding the"
    shell.write(f"{head} labels: [{role} {unbalanced}]\n{head} taints [{role}:NoSchedule]\n")
    for change in (["label", "node", shell.hostname, f"{role}=", f"{unbalanced}=", "--overwrite"],
                   ["taint", "node", shell.hostname, f"{role}:NoSchedule", "--overwrite"]):  # fmt: skip
        code, _, complaint = kubectl(shell, change)
        if code:
            shell.complain(complaint.strip())
            return 1
    return 0


def _start(shell: Context, words: Argv) -> int:
    for name in ("kubeadm-flags.env", "config.yaml"):
        what = "environment file with flags" if name.endswith("env") else "configuration"
        shell.write(f'[kubelet-start] Writing kubelet {what} to file "/var/lib/kubelet/{name}"\n')
        path = f"/var/lib/kubelet/{name}"
        shell.store(path, shell.ask(node_queries.OriginalFile(path)))
    shell.write("[kubelet-start] Starting the kubelet\n")
    return shell.command(["systemctl", "restart", "kubelet"])


def _token(shell: Context, words: Argv) -> int:
    shell.write("[bootstrap-token] Configured RBAC rules to allow Node Bootstrap tokens to get nodes\n")
    return 0


def _addon(shell: Context, words: Argv) -> int:
    chosen = _chosen(shell, "addon", ["coredns", "kube-proxy"], words)
    shell.write("".join(f"[addons] Applied essential addon: {_TITLES[each]}\n" for each in chosen))
    return int(not chosen)


_TITLES = {"coredns": "CoreDNS", "kube-proxy": "kube-proxy"}
PHASES: dict[str, Callable[[JobContext, Argv], int]] = {
    "control-plane": _control_plane, "etcd": _etcd, "certs": _certs, "kubeconfig": _kubeconfig,
    "upload-config": _upload, "mark-control-plane": _mark, "kubelet-start": _start,
    "bootstrap-token": _token, "addon": _addon,
}  # fmt: skip
