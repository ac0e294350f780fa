"""The phases of `kubeadm join --control-plane` and `kubeadm reset` for shared certificates and etcd members."""

from __future__ import annotations

import hashlib
import json
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.kube.api.timestamps import parse
from k8slab.programs.plugins.nodetools.etcd.client import Client
from k8slab.programs.plugins.nodetools.kubeadm.phases import PKI
from k8slab.programs.plugins.nodetools.kubeadm.upgrade import kubectl

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

SECRET = ["secret", "kubeadm-certs", "-n", "kube-system"]
LIFETIME = 2 * 3600 * SECOND
"""Uploaded certificates can be downloaded for this long."""
PATIENCE = 120
"""The timeout in seconds for a new etcd member to start."""


def upload_certs(shell: JobContext, flags: dict[str, str]) -> int:
    """Run `init phase upload-certs`. The lab generates all certificates, so the Secret only checks the key."""
    if "--upload-certs" not in flags:
        shell.write("[upload-certs] Skipping phase. Please see --upload-certs\n")
        return 0
    key = flags.get("--certificate-key") or shell.chance(f"certificates{shell.steps}").hex()
    kubectl(shell, ["delete", *SECRET, "--ignore-not-found"])
    code, _, error = kubectl(shell, ["create", "secret", "generic", *SECRET[1:], f"--from-literal={_digest(key)}="])
    if code:
        shell.complain(f"error execution phase upload-certs: error uploading certs: {error.strip()}")
        return 1
    place = 'Secret "kubeadm-certs" in the "kube-system" Namespace'
    shell.write(f"[upload-certs] Storing the certificates in {place}\n[upload-certs] Using certificate key:\n{key}\n")
    return 0


def _digest(key: str) -> str:
    return hashlib.sha256(key.encode()).hexdigest()


def missing_certs(shell: Context, server: list[str], key: str) -> str:
    """Return the error if a node cannot get the shared certificates, or else "". `server` has kubectl's flags."""
    if not key:
        lacking = next((path for path in (f"{PKI}/ca.crt", f"{PKI}/ca.key") if path not in shell.files), "")
        return lacking and (
            "preflight: \nOne or more conditions for hosting a new control plane instance is not satisfied.\n\n"
            f"failure loading certificate for CA: open {lacking}: no such file or directory\n\nPlease ensure that:\n"
            "* The certificates that must be shared among control plane instances are provided."
        )
    lead = "control-plane-prepare/download-certs: error downloading certs: "
    code, out, _ = kubectl(shell, [*server, "get", *SECRET, "-o", "json"])
    secret = {} if code else json.loads(out)
    if code or parse(secret["metadata"]["creationTimestamp"]) + LIFETIME < shell.wall + shell.now:
        return (
            f'{lead}error downloading the secret: Secret "kubeadm-certs" was not found in the "kube-system" Namespace. '
            "This Secret might have expired. Please, run `kubeadm init phase upload-certs --upload-certs` on a "
            "control plane to generate a new one"
        )
    is_right = _digest(key) in secret.get("data", ())
    return (
        "" if is_right else f"{lead}error decoding secret data with provided key: cipher: message authentication failed"
    )


class Etcd:
    """kubeadm's client for the cluster's etcd, on one node.

    Args:
        shell: the node's shell.
        host: the IP address of a member.
    """

    def __init__(self, shell: JobContext, host: str) -> None:
        files = {"cacert": "ca.crt", "cert": "healthcheck-client.crt", "key": "healthcheck-client.key"}
        self._client = Client(shell, ["etcdctl", *(f"--{flag}={PKI}/etcd/{file}" for flag, file in files.items())])
        self._shell, self._endpoint = shell, f"https://{host}:2379"

    def _ask(self, verb: str, **more: Any) -> dict[str, Any]:
        return self._client.ask(self._endpoint, verb, **more) or {"refused": "context deadline exceeded"}

    def leave(self) -> str:
        """Remove this node's member; returns why that failed, or ""."""
        own = self._ask("member_list")
        answer = own if "refused" in own else self._ask("member_remove", id=f"{own['id']:x}")
        return str(answer.get("refused", "")).removeprefix("Error: ")

    def member_count(self) -> int:
        """Count the members; 0 if there is no answer."""
        return len(self._ask("status").get("members", ()))

    def unhealthy(self) -> str:
        """Return the error if a member does not respond, or else ""."""
        members = self._ask("member_list").get("members")
        started = [f"{each['address']}:2379" for each in members or () if each["is_started"] or not each["learner"]]
        down = next((each for each in started if self._client.ask(each, "status") is None), "")
        down = down if members else self._endpoint
        return down and f"failed to dial endpoint {down} with maintenance client: context deadline exceeded"

    def join(self, address: str) -> str:
        """Add this node as a learner, and promote it once it runs; returns why that failed, or ""."""
        answer = self._ask("member_add", name=self._shell.hostname, peer=f"https://{address}:2380", learner=True)
        member = answer.get("member")
        for _ in range(PATIENCE if member else 0):
            self._shell.sleep(SECOND)
            answer = self._ask("member_promote", id=member)
            if "refused" not in answer:
                break
        return str(answer.get("refused", "")).removeprefix("Error: ")
