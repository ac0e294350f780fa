"""The `kubeadm` command on a node: tokens, certificates, versions, upgrades and configuration."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from datetime import UTC, datetime
from typing import TYPE_CHECKING

from k8slab.base.kubernetes_version import images_of, minor_of
from k8slab.base.pki.certificate_checks import expires_at
from k8slab.base.sim.clock import SECOND
from k8slab.programs.machine.pki_paths import PKI, RENEWALS
from k8slab.programs.plugins.nodetools.kubeadm import help_text, init, join, kubeconfig, tokens, upgrade
from k8slab.programs.plugins.nodetools.kubeadm.phases import CERTIFICATES
from k8slab.programs.plugins.nodetools.system.kubernetes_packages import installed
from k8slab.programs.runtime import node_queries, pflag
from k8slab.programs.runtime.tabwriter import table

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
AUTHORITIES = ("ca", "etcd-ca", "front-proxy-ca")
SIGNERS = {
    "admin.conf": "ca", "apiserver": "ca", "apiserver-etcd-client": "etcd-ca", "apiserver-kubelet-client": "ca",
    "controller-manager.conf": "ca", "etcd-healthcheck-client": "etcd-ca", "etcd-peer": "etcd-ca",
    "etcd-server": "etcd-ca", "front-proxy-client": "front-proxy-ca", "scheduler.conf": "ca", "super-admin.conf": "ca",
}  # fmt: skip
"""The certificates that kubeadm manages, each with the CA that signs it."""
SAID = {
    "admin.conf": "certificate embedded in the kubeconfig file for the admin to use and for kubeadm itself",
    "apiserver": "certificate for serving the Kubernetes API",
    "apiserver-etcd-client": "certificate the apiserver uses to access etcd",
    "apiserver-kubelet-client": "certificate for the API server to connect to kubelet",
    "controller-manager.conf": "certificate embedded in the kubeconfig file for the controller manager to use",
    "etcd-healthcheck-client": "certificate for liveness probes to healthcheck etcd",
    "etcd-peer": "certificate for etcd nodes to communicate with each other",
    "etcd-server": "certificate for serving etcd",
    "front-proxy-client": "certificate for the front proxy client",
    "scheduler.conf": "certificate embedded in the kubeconfig file for the scheduler manager to use",
    "super-admin.conf": "certificate embedded in the kubeconfig file for the super-admin",
}
YEAR = 365 * 24 * 3600
VALUED = frozenset(
    "-o --output --ttl --kubeconfig --config --description --token --discovery-token-ca-cert-hash --node-name "
    "--cri-socket --pod-network-cidr --service-cidr "
    "--apiserver-advertise-address --control-plane-endpoint --kubernetes-version "
    "--ignore-preflight-errors --certificate-key --v -v --client-name --org --validity-period --cert-dir "
    "--kubeconfig-dir --apiserver-cert-extra-sans".split()
)
"""Flags that take a value."""


def kubeadm(shell: JobContext, argv: Argv) -> int:
    """Run `kubeadm version|token|certs|upgrade|config|init|join|reset`."""
    flags, words = pflag.split(argv[1:], VALUED)
    action, first = " ".join(words[:2]), words[0] if words else ""
    if flags.keys() & {"-h", "--help"} or not words or action in help_text.GROUPS:
        shell.write(help_text.help_of(action if action in help_text.COMMANDS else first))
        return 0 if flags.keys() & {"-h", "--help"} or not words else 1
    for name in (action, first):
        if name in ACTIONS:
            return ACTIONS[name](shell, words[len(name.split()) :], flags)
    if first in help_text.GROUPS:
        shell.complain(help_text.refusal(first, words[1:]))
        return 1
    shell.complain(
        f'unknown command "{first}" for "kubeadm"\nTo see the stack trace of this error execute with --v=5 or higher'
    )
    return 1


def _completion(shell: Context, words: Argv, flags: dict[str, str]) -> int:
    shell.write(help_text.COMPLETION)
    return 0


def _validate(shell: Context, words: Argv, flags: dict[str, str]) -> int:
    """Run `config validate --config FILE`."""
    path = flags.get("--config", "")
    if shell.path(path) not in shell.files:
        shell.complain(f'unable to read config from "{path}": open {path}: no such file or directory')
        return 1
    shell.write("ok\n")
    return 0


def _version(shell: Context, words: Argv, flags: dict[str, str]) -> int:
    form = flags.get("-o") or flags.get("--output")
    version = "v" + installed(shell.files, "kubeadm")
    major, minor = version[1:].split(".")[:2]
    facts = {
        "major": major, "minor": minor, "gitVersion": version, "gitTreeState": "clean", "goVersion": "go1.26.1",
        "compiler": "gc", "platform": "linux/amd64",
    }  # fmt: skip
    if form == "short":
        shell.write(version + "\n")
    elif form == "json":
        shell.write(json.dumps({"clientVersion": facts}, indent=2) + "\n")
    elif form == "yaml":
        shell.write("clientVersion:\n" + "".join(f"  {name}: {value}\n" for name, value in sorted(facts.items())))
    else:
        inner = ", ".join(f'{name[0].upper()}{name[1:]}:"{value}"' for name, value in facts.items())
        shell.write(f"kubeadm version: &version.Info{{{inner}}}\n")
    return 0


# -- certificates -----------------------------------------------------------------------------------------------------


def _path(name: str) -> str:
    """Return the file of one of kubeadm's certificates."""
    return f"/etc/kubernetes/{name}" if name.endswith(".conf") else f"{PKI}/{CERTIFICATES[name]}.crt"


def _renewed(shell: Context) -> dict[str, int]:
    return dict(json.loads(shell.files.get(RENEWALS, "{}")))


def _expiration(shell: Context, words: Argv, flags: dict[str, str]) -> int:
    if not any(_path(name) in shell.files for name in SIGNERS):
        shell.complain("the control plane is not on this machine: run it on a control plane's")
        return 1
    head = (
        '[check-expiration] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n'
    )
    head += "[check-expiration] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to "
    head += "re-upload it.\n\n"
    rows = [_expiry_row(shell, name, signer) for name, signer in SIGNERS.items()]
    text = head + table(
        ["CERTIFICATE", "EXPIRES", "RESIDUAL TIME", "CERTIFICATE AUTHORITY", "EXTERNALLY MANAGED"], rows, True
    )
    rows = [_expiry_row(shell, name) for name in AUTHORITIES]
    shell.write(
        text + "\n" + table(["CERTIFICATE AUTHORITY", "EXPIRES", "RESIDUAL TIME", "EXTERNALLY MANAGED"], rows, True)
    )
    return 0


def _expiry_row(shell: Context, name: str, *signer: str) -> Argv:
    end = expires_at(str(shell.files.get(_path(name), "")))
    if end is None:
        return [f"!MISSING! {name}", *[""] * (3 + len(signer))]
    seconds = (end * SECOND - shell.wall - shell.now - 1) // SECOND
    left = "<invalid>" if seconds < 0 else f"{seconds // YEAR}y" if seconds >= YEAR else tokens.time_left(seconds)
    return [name, f"{datetime.fromtimestamp(end, UTC):%b %d, %Y %H:%M} UTC", left, *signer, "no"]


def _renew(shell: Context, words: Argv, flags: dict[str, str]) -> int:
    names = list(SIGNERS) if words[:1] == ["all"] else words
    wrong = [name for name in names if name not in SIGNERS]
    if wrong or not names:
        shell.complain(f'unknown command "{" ".join(wrong)}" for "kubeadm certs renew"')
        return 1
    shell.write('[renew] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n\n')
    now = (shell.wall + shell.now) // SECOND
    shell.store(RENEWALS, json.dumps({**_renewed(shell), **dict.fromkeys(names, now)}))
    shell.sleep(SECOND // 4)  # The renewed files become visible to the script only after time has passed.
    for path in filter(shell.files.__contains__, map(_path, names)):
        renewed = shell.ask(node_queries.OriginalFile(path))
        if renewed != str(shell.files[path]):  # A file that was written by hand hides the one that the lab generates.
            shell.store(path, renewed)
    shell.write("".join(f"{SAID[name]} renewed\n" for name in names))
    if len(names) > 1:
        shell.write(
            "\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, "
            "kube-scheduler and etcd, so that they can use the new certificates.\n"
        )
    return 0


# -- the cluster ------------------------------------------------------------------------------------------------------


def _images(shell: Context, words: Argv, flags: dict[str, str]) -> int:
    """Run `config images list|pull`, which name the images for kubeadm's version or for `--kubernetes-version`."""
    asked = flags.get("--kubernetes-version", "").removeprefix("v")
    version = asked if re.fullmatch(r"1\.[0-9]+\.[0-9]+", asked) else installed(shell.files, "kubeadm")
    tags = images_of(version)
    names = [f"{name}:v{version}" for name in (*upgrade.COMPONENTS, "kube-proxy")]
    names += [f"coredns/coredns:{tags.coredns}", f"pause:{tags.pause}", f"etcd:{tags.etcd}"]
    prefix = "[config/images] Pulled " if words[:1] == ["pull"] else ""
    shell.write("".join(f"{prefix}registry.k8s.io/{name}\n" for name in names))
    return 0


def _print(shell: Context, words: Argv, flags: dict[str, str]) -> int:
    """Run `config print init-defaults|join-defaults`."""
    if words[:1] not in (["init-defaults"], ["join-defaults"]):
        shell.complain('missing subcommand; "print" is not meant to be run on its own: init-defaults, join-defaults')
        return 1
    template = INIT_DEFAULTS if words[0] == "init-defaults" else JOIN_DEFAULTS
    shell.write(template % {"node": NODE_DEFAULTS, "release": f"1.{minor_of(installed(shell.files, 'kubeadm'))}"})
    return 0


NODE_DEFAULTS = """nodeRegistration:
  criSocket: unix:///var/run/containerd/containerd.sock
  imagePullPolicy: IfNotPresent
  imagePullSerial: true
  name: node
  taints: null
timeouts:
  controlPlaneComponentHealthCheck: 4m0s
  discovery: 5m0s
  etcdAPICall: 2m0s
  kubeletHealthCheck: 4m0s
  kubernetesAPICall: 1m0s
  tlsBootstrap: 5m0s
  upgradeManifests: 5m0s
"""
INIT_DEFAULTS = """apiVersion: kubeadm.k8s.io/v1beta4
bootstrapTokens:
- groups:
  - system:bootstrappers:kubeadm:default-node-token
  token: abcdef.0123456789abcdef
  ttl: 24h0m0s
  usages:
  - signing
  - authentication
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: 1.2.3.4
  bindPort: 6443
%(node)s---
apiServer: {}
apiVersion: kubeadm.k8s.io/v1beta4
caCertificateValidityPeriod: 87600h0m0s
certificateValidityPeriod: 8760h0m0s
certificatesDir: /etc/kubernetes/pki
clusterName: kubernetes
controllerManager: {}
dns: {}
encryptionAlgorithm: RSA-2048
etcd:
  local:
    dataDir: /var/lib/etcd
imageRepository: registry.k8s.io
kind: ClusterConfiguration
kubernetesVersion: %(release)s.0
networking:
  dnsDomain: cluster.local
  serviceSubnet: 10.96.0.0/12
proxy: {}
scheduler: {}
"""
JOIN_DEFAULTS = """apiVersion: kubeadm.k8s.io/v1beta4
caCertPath: /etc/kubernetes/pki/ca.crt
discovery:
  bootstrapToken:
    apiServerEndpoint: kube-apiserver:6443
    token: abcdef.0123456789abcdef
    unsafeSkipCAVerification: true
  tlsBootstrapToken: abcdef.0123456789abcdef
kind: JoinConfiguration
%(node)s"""


def _certificate_key(shell: JobContext, words: Argv, flags: dict[str, str]) -> int:
    shell.write(shell.chance(f"key{shell.steps}").hex() + "\n")
    return 0


ACTIONS: dict[str, Callable[[JobContext, Argv, dict[str, str]], int]] = {
    "version": _version, "token create": tokens.create, "token generate": tokens.generate,
    "token list": tokens.listed,
    "token delete": tokens.delete, "certs check-expiration": _expiration, "certs renew": _renew,
    "certs certificate-key": _certificate_key, "upgrade plan": upgrade.plan,
    "upgrade apply": upgrade.apply, "upgrade node": upgrade.node, "upgrade diff": upgrade.diff,
    "completion": _completion,
    "config validate": _validate, "config images": _images, "config print": _print,
    "kubeconfig user": kubeconfig.user, "init": init.init, "join": join.join, "reset": join.reset,
}  # fmt: skip
