"""cert-manager's ingress-shim, which creates Certificates from an Ingress's issuer annotation and `spec.tls`.

As in `cert-manager/pkg/controller/certificate-shim/sync.go`.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from k8slab.errors import ApiError
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.api.networking_v1 import Ingress
from k8slab.kube.api.ownership import controller_reference, is_controlled_by
from k8slab.kube.api.unstructured import Unstructured
from k8slab.kube.client import Client, Informer
from k8slab.kube.client.recorder import Recorder

GROUP = "cert-manager.io"
NAMED = {f"{GROUP}/issuer": "Issuer", f"{GROUP}/cluster-issuer": "ClusterIssuer"}
"""The issuer kind for each Ingress annotation."""
USAGES = ["digital signature", "key encipherment"]
BAD = "BadConfig"
TWICE = (
    f"Could not determine issuer for ingress due to bad annotations: both '{GROUP}/issuer' and '{GROUP}/cluster-issuer'"
    " may not be set"
)


class CertificateShim:
    """A controller that maintains a Certificate for each TLS block of an Ingress.

    Args:
        client: an API client with the controller's ServiceAccount.
    """

    def __init__(self, client: Client) -> None:
        self._client = client
        self._recorder = Recorder(client, client.clock, client.trace, "cert-manager-ingress-shim")
        self._ingresses = Informer(client, client.clock, "ingresses.networking.k8s.io")
        self._ingresses.add_handler(self._sync, self._changed)

    def start(self) -> None:
        """Start watching Ingresses."""
        self._ingresses.start()

    def stop(self) -> None:
        """Stop watching when the container exits."""
        self._ingresses.stop()

    def _changed(self, old: Ingress, new: Ingress) -> None:
        if (old.spec, old.metadata.annotations) != (new.spec, new.metadata.annotations):
            self._sync(new)

    def _sync(self, ingress: Ingress) -> None:
        notes = ingress.metadata.annotations or {}
        issuers = [(kind, notes[name]) for name, kind in NAMED.items() if notes.get(name)]
        if len(issuers) > 1:
            self._recorder.event(ingress, "Warning", BAD, TWICE)
        elif issuers:
            kind, name = issuers[0]
            reference = {"group": GROUP, "kind": notes.get(f"{GROUP}/issuer-kind") or kind, "name": name}
            for secret, hosts in self._blocks(ingress):
                spec = {"dnsNames": hosts, "issuerRef": reference, "secretName": secret, "usages": USAGES}
                self._keep(ingress, secret, spec)

    def _blocks(self, ingress: Ingress) -> Iterator[tuple[str, list[str]]]:
        """Yield the Secret name and the hosts of each valid TLS block of an Ingress."""
        for index, block in enumerate((ingress.spec.tls if ingress.spec is not None else None) or ()):
            missing = "hosts" if not block.hosts else "secretName" if not block.secretName else ""
            if missing:
                text = f"Skipped a TLS block: spec.tls[{index}].{missing}: Required value"
                self._recorder.event(ingress, "Warning", BAD, text)
            else:
                yield block.secretName, list(block.hosts)

    def _keep(self, ingress: Ingress, name: str, spec: dict[str, Any]) -> None:
        """Create the Certificate `name`, or update it if the Ingress owns it."""
        namespace = ingress.metadata.namespace
        try:
            found = self._client.get(f"certificates.{GROUP}", name, namespace)
        except ApiError as error:
            if error.code == 404:
                self._create(ingress, name, spec)
            return
        if is_controlled_by(found, ingress) and found.spec != spec:
            self._write(ingress, "Update", found.with_fields(spec=spec))

    def _create(self, ingress: Ingress, name: str, spec: dict[str, Any]) -> None:
        owner = controller_reference(ingress)
        metadata = ObjectMeta(
            name=name, namespace=ingress.metadata.namespace, labels=ingress.metadata.labels, ownerReferences=(owner,)
        )
        made = Unstructured(apiVersion=f"{GROUP}/v1", kind="Certificate", metadata=metadata, content={"spec": spec})
        self._write(ingress, "Create", made)

    def _write(self, ingress: Ingress, verb: str, certificate: Any) -> None:
        try:
            (self._client.create if verb == "Create" else self._client.update)(certificate)
        except ApiError:
            return
        text = f'Successfully {verb.lower()}d Certificate "{certificate.metadata.name}"'
        self._recorder.event(ingress, "Normal", f"{verb}Certificate", text)
