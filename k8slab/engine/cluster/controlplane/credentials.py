"""The certificates and kubeconfigs on nodes: kubeadm's files under `/etc/kubernetes`, and the kubelets' own.

They are generated when read, and signed by a copy of the cluster CA, so reading them has no side effects.
"""

from __future__ import annotations

import base64
import ipaddress
import json
from copy import copy
from functools import lru_cache, partial
from typing import Any, NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.base.pki import der, ecdsa, keys
from k8slab.base.pki.x509 import EARLIER, TEN_YEARS, Authority, Template, pem, subject
from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.controlplane import etcd_endpoint
from k8slab.programs.machine.pki_paths import NAMES, PKI, RENEWALS, parted

with lazy_imports(globals()):
    from k8slab.base.pki import request
    from k8slab.base.pki.serving import private

YEAR = 365 * 24 * 3600
SERVICE = "10.96.0.1"
CLIENT, SERVER = ("digital signature", "key encipherment", "client auth"), (
    "digital signature", "key encipherment", "server auth",
)  # fmt: skip


class Holder(NamedTuple):
    """The subject of a certificate, and its file.

    Attributes:
        path: the path of the file.
        name, group: the common name (empty: the node's name) and organization.
        serves: true for a server certificate.
        alone: true if the node's name is the server's only name.
        further: additional names and IP addresses that the user requested.
    """

    path: str
    name: str
    group: str = ""
    serves: bool = False
    alone: bool = False
    further: tuple[str, ...] = ()


HOLDERS = {
    "admin.conf": Holder("/etc/kubernetes/admin.conf", "kubernetes-admin", "kubeadm:cluster-admins"),
    "apiserver": Holder(f"{PKI}/apiserver.crt", "kube-apiserver", serves=True),
    "apiserver-kubelet-client": Holder(
        f"{PKI}/apiserver-kubelet-client.crt", "kube-apiserver-kubelet-client", "kubeadm:cluster-admins"
    ),
    "apiserver-etcd-client": Holder(f"{PKI}/apiserver-etcd-client.crt", "kube-apiserver-etcd-client"),
    "controller-manager.conf": Holder("/etc/kubernetes/controller-manager.conf", "system:kube-controller-manager"),
    "etcd-healthcheck-client": Holder(f"{PKI}/etcd/healthcheck-client.crt", "kube-etcd-healthcheck-client"),
    "etcd-peer": Holder(f"{PKI}/etcd/peer.crt", "", serves=True, alone=True),
    "etcd-server": Holder(f"{PKI}/etcd/server.crt", "", serves=True, alone=True),
    "front-proxy-client": Holder(f"{PKI}/front-proxy-client.crt", "front-proxy-client"),
    "scheduler.conf": Holder("/etc/kubernetes/scheduler.conf", "system:kube-scheduler"),
    "super-admin.conf": Holder("/etc/kubernetes/super-admin.conf", "kubernetes-super-admin", "system:masters"),
}  # fmt: skip
"""The certificate subjects, by their names in `kubeadm certs`."""
SIGNERS = {name: "etcd-ca" for name in HOLDERS if "etcd" in name} | {"front-proxy-client": "front-proxy-ca"}
"""The CA of each certificate that is not signed by the cluster CA."""


class Credential:
    """The contents of a certificate, key or kubeconfig file, generated when read.

    Args:
        authority: the signing CA.
        holder: the certificate's subject.
        machine, address: the node's name and IP address.
        start: the start of validity, in Unix seconds.
        part: `crt`, `key`, `pub`, `pem` (both the certificate and its key) or `conf`.
    """

    def __init__(self, authority: Authority, holder: Holder, machine: str, address: str, start: int, part: str) -> None:
        self.authority, self.holder, self.machine, self.address = authority, holder, machine, address
        self.start, self.part = start, part

    def __str__(self) -> str:
        return _text(self)

    def _key(self) -> tuple[Any, ...]:
        return self.authority.key.secret, self.holder, self.machine, self.address, self.start, self.part

    def __eq__(self, other: object) -> bool:
        return type(other) is type(self) and self._key() == other._key()

    def __hash__(self) -> int:
        return hash(self._key())

    def text(self) -> str:
        """Generate the file's contents."""
        seed = int.from_bytes(f"{self.holder.path}{self.machine}{self.authority.key.secret:x}".encode()[:64], "big")
        key = ecdsa.generate(seed)
        if self.part == "key":
            return private(key)
        if self.part == "pub":
            return pem("PUBLIC KEY", keys.encode(key.public))
        certificate = self._certificate(key)
        if self.part in ("crt", "pem"):
            return certificate + (private(key) if self.part == "pem" else "")
        return self._configuration(certificate, private(key))

    def _certificate(self, key: ecdsa.PrivateKey) -> str:
        signer, holder = copy(self.authority), self.holder
        signer.issued = {}
        ends = () if holder.alone else ("", ".default", ".default.svc", ".default.svc.cluster.local")
        names, further = parted(holder.further)
        addresses = further if holder.alone else [SERVICE, self.address, *further]
        usages = (*SERVER, "client auth") if not holder.name else SERVER if holder.serves else CLIENT
        names = sorted({self.machine, *("kubernetes" + end for end in ends), *names})
        content = [der.tlv(request.DNS, name.encode()) for name in names]
        content += [der.tlv(request.IP, ipaddress.ip_address(each).packed) for each in addresses]
        template = Template(
            subject=subject(holder.name or self.machine, (holder.group,) if holder.group else ()), usages=usages,
            spki=keys.encode(key.public), not_before=self.start - EARLIER, not_after=self.start + YEAR,
            names=der.sequence(*content) if holder.serves else b"",
        )  # fmt: skip
        return pem("CERTIFICATE", signer.issue(template, key.secret >> 193))

    def _configuration(self, certificate: str, key: str) -> str:
        def encoded(text: str) -> str:
            return base64.b64encode(text.encode()).decode()

        name = self.holder.name
        return (
            f"apiVersion: v1\nclusters:\n- cluster:\n    certificate-authority-data: "
            f"{encoded(self.authority.certificate)}\n    server: https://{self.address}:6443\n  name: kubernetes\n"
            f"contexts:\n- context:\n    cluster: kubernetes\n    user: {name}\n  name: {name}@kubernetes\n"
            f"current-context: {name}@kubernetes\nkind: Config\nusers:\n- name: {name}\n  user:\n"
            f"    client-certificate-data: {encoded(certificate)}\n    client-key-data: {encoded(key)}\n"
        )


@lru_cache(maxsize=64)
def _text(credential: Credential) -> str:
    """Return a file's contents. They are cached because keys and signatures are slow and deterministic."""
    return credential.text()


class KubeletServing(Credential):
    """A kubelet's default serving certificate, signed by a CA that the kubelet generates itself."""

    def text(self) -> str:
        """Generate the file's contents."""
        seed = int.from_bytes(f"{self.machine}{self.authority.key.secret:x}".encode()[:64], "big")
        name = f"{self.machine}-ca@{self.start}"
        own = Authority(ecdsa.generate(seed), name, self.start - EARLIER, self.start + YEAR)
        return Credential(own, self.holder, self.machine, self.address, self.start, self.part).text()


class Foreign(Credential):
    """A certificate from the etcd or front proxy CA; the parts `ca.crt` and `ca.key` give that CA itself."""

    def __init__(self, signer: str, begun: int, *own: Any) -> None:
        super().__init__(*own)
        self.signer, self.begun = signer, begun

    def text(self) -> str:
        """Generate the file's contents."""
        seed = etcd_endpoint.seed_of(self.machine, self.begun) + 2 * (self.signer != "etcd-ca")
        own = Authority(ecdsa.generate(seed), self.signer, self.begun - EARLIER, self.begun + TEN_YEARS)
        if self.part.startswith("ca."):
            return own.certificate if self.part == "ca.crt" else private(own.key)
        return Credential(own, self.holder, self.machine, self.address, self.start, self.part).text()


class AuthorityKey:
    """The cluster CA's private key as text, generated when read."""

    def __init__(self, authority: Authority) -> None:
        self.authority = authority

    def __str__(self) -> str:
        return private(self.authority.key)


def credentials(cluster: Any, kubelet: Any) -> dict[str, Any]:
    """Return a node's credential files by path, except those that were removed."""
    gone, made = kubelet.files.gone, originals(cluster, kubelet)
    return {path: text for path, text in made.items() if path not in gone} if gone else made


def originals(cluster: Any, kubelet: Any) -> dict[str, Any]:
    """Return the files that kubeadm created: the kubelet's and, on a control plane node, the components'."""
    own = _of_kubelet(cluster, kubelet)
    if kubelet.node.role != "control-plane":
        return own
    renewed = json.loads(kubelet.files.get(RENEWALS, "{}"))
    begun = cluster.clock.epoch // SECOND
    found: dict[str, Any] = {f"{PKI}/ca.key": AuthorityKey(cluster.authority)}
    further = {"apiserver": tuple(kubelet.files.get(NAMES, "").split())}
    further |= dict.fromkeys(("etcd-peer", "etcd-server"), ("localhost", kubelet.address, "127.0.0.1", "::1"))
    machine = (kubelet.node.name, kubelet.address)
    for name, holder in HOLDERS.items():
        make = partial(Foreign, SIGNERS[name], begun) if name in SIGNERS else Credential
        about = (cluster.authority, holder._replace(further=further.get(name, ())), *machine, renewed.get(name, begun))
        for part in ("conf",) if holder.path.endswith(".conf") else ("crt", "key"):
            found[f"{holder.path.rpartition('.')[0]}.{part}"] = make(*about, part)
    for part in ("ca.crt", "ca.key"):
        about = (cluster.authority, HOLDERS["front-proxy-client"], *machine, begun)
        found[f"{PKI}/front-proxy-{part}"] = Foreign("front-proxy-ca", begun, *about, part)
    for part in ("key", "pub"):
        found[f"{PKI}/sa.{part}"] = Credential(cluster.authority, Holder(f"{PKI}/sa", "sa"), *machine, begun, part)
    store = etcd_endpoint.credentials(kubelet.node.name, begun)
    return {**own, **store, **found, "/root/.kube/config": found["/etc/kubernetes/admin.conf"]}


def valid_until(kubelet: Any, name: str) -> int:
    """Return when one of kubeadm's own certificates on a node expires, in Unix seconds, without signing it."""
    renewed = json.loads(kubelet.files.stored(RENEWALS) or "{}")
    return int(renewed.get(name, kubelet.clock.epoch // SECOND)) + YEAR


def _of_kubelet(cluster: Any, kubelet: Any) -> dict[str, Any]:
    """Return a kubelet's client certificate and its serving certificate and key, by path."""
    name, start = kubelet.node.name, cluster.clock.epoch // SECOND
    folder = "/var/lib/kubelet/pki/kubelet"
    client = Holder(f"{folder}-client-current.pem", f"system:node:{name}", "system:nodes")
    server = Holder(f"{folder}.crt", f"{name}@{start}", serves=True, alone=True)
    about = (name, kubelet.address, start)
    return {
        client.path: Credential(cluster.authority, client, *about, "pem"),
        f"{folder}.crt": KubeletServing(cluster.authority, server, *about, "crt"),
        f"{folder}.key": KubeletServing(cluster.authority, server, *about, "key"),
    }


def administrator(cluster: Any) -> dict[str, str]:
    """Return the `*-data` fields of admin.conf on the first control plane node."""
    masters = (each for each in cluster.kubelets.values() if each.node.role == "control-plane")
    kubelet = next(masters, None)
    machine, address = (kubelet.node.name, kubelet.address) if kubelet is not None else ("control-plane-1", SERVICE)
    start = cluster.clock.epoch // SECOND
    text = str(Credential(cluster.authority, HOLDERS["admin.conf"], machine, address, start, "conf"))
    lines = (line.strip().partition(": ") for line in text.splitlines())
    return {name: value for name, _, value in lines if name.endswith("-data")}
