"""The cert-manager controller: it issues Certificates and creates the Secrets that applications mount.

Issuers sign immediately (`cert-manager/pkg/controller/certificates`). A `selfSigned` issuer uses the certificate's own
key, and a `ca` issuer the key in its Secret. Issuers that would call an external service use a simulated CA.
"""

from __future__ import annotations

import base64
import hashlib
from typing import Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.errors import ApiError
from k8slab.kube.api.core_v1 import Secret
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.client import Client, Informer
from k8slab.kube.client.recorder import Recorder
from k8slab.programs.plugins.addons.certmanager.ingress_shim import GROUP, CertificateShim
from k8slab.programs.plugins.addons.certmanager.issuing import Authority, has_names, issue, public, renewal_time
from k8slab.programs.plugins.addons.settings import CERT_MANAGER
from k8slab.programs.runtime.api_client import ClientInput, Work

ISSUERS = {"Issuer": f"issuers.{GROUP}", "ClusterIssuer": f"clusterissuers.{GROUP}"}
CERTIFICATES = f"certificates.{GROUP}"
QUARTER = 90
"""The default validity of a certificate, in days."""
PAUSE = 200 * MILLISECOND
AGAIN = 5 * SECOND
"""The retry interval for an issuer whose Secret is missing."""
READY = {
    "acme": ("ACMEAccountRegistered", "The ACME account was registered with the ACME server"),
    "ca": ("KeyPairVerified", "Signing CA verified"),
    "vault": ("VaultVerified", "Vault verified"),
}
"""The reason and message of an issuer's Ready condition, by the issuer type in its `spec`."""
MISSING = ("DoesNotExist", "Issuing certificate as Secret does not exist")


def certmanager(task: ClientInput) -> Work:
    """Start the controller, which runs as long as its container."""
    return Work(stays=CertManager(task.client, task.seed, task.namespace), reads=(CERT_MANAGER,))


class CertManager:
    """A controller that watches issuers, Certificates, and the Ingresses that request certificates.

    Args:
        client: an API client with the controller's ServiceAccount.
        seed: the seed for generating keys.
        namespace: the controller's namespace, which holds the Secrets of ClusterIssuers.
    """

    def __init__(self, client: Client, seed: int, namespace: str) -> None:
        self.client, self.clock, self.seed, self.namespace = client, client.clock, seed, namespace
        self._issuers = {kind: Informer(client, self.clock, name) for kind, name in ISSUERS.items()}
        self._recorder = Recorder(client, self.clock, client.trace, "cert-manager-certificates-issuing")
        self._shim = CertificateShim(client)
        self._waiting: set[str] = set()
        self._renewals: dict[str, Any] = {}
        self._certificates = Informer(client, self.clock, CERTIFICATES)
        for informer in self._issuers.values():
            informer.add_handler(self._issuer, self._issuer_changed)
        self._certificates.add_handler(self._certificate, self._certificate_changed)
        self._secrets = Informer(client, self.clock, "secrets")
        self._secrets.add_handler(on_delete=self._secret_deleted)

    def start(self) -> None:
        """Start the informers."""
        for informer in (*self._issuers.values(), self._certificates, self._secrets):
            informer.start()
        self._shim.start()

    def stop(self) -> None:
        """Stop the informers when the container exits."""
        for informer in (*self._issuers.values(), self._certificates, self._secrets):
            informer.stop()
        self._shim.stop()
        for timer in self._renewals.values():
            self.clock.cancel(timer)
        self._renewals.clear()

    def _issuer_changed(self, old: Any, new: Any) -> None:
        self._issuer(new)

    def _issuer(self, issuer: Any) -> None:
        self.clock.call_after(PAUSE, self._accept, issuer)
        for certificate in self._certificates.items():
            self._certificate(certificate)

    def _certificate_changed(self, old: Any, new: Any) -> None:
        self._certificate(new)

    def _certificate(self, certificate: Any) -> None:
        self.clock.call_after(2 * PAUSE, self._issue, certificate)

    def _secret_deleted(self, secret: Secret) -> None:
        for certificate in self._certificates.list(secret.metadata.namespace):
            if (certificate.spec or {}).get("secretName") == secret.metadata.name:
                self._certificate(certificate)

    def _accept(self, issuer: Any) -> None:
        """Mark an issuer as ready, unless the Secret with its key is missing."""
        current = _named(self._issuers[issuer.kind], issuer.metadata.name, issuer.metadata.namespace)
        if not self._certificates.running or not current or _is_ready(current[0]):
            return
        spec = current[0].spec or {}
        secret = (spec.get("ca") or {}).get("secretName")
        if secret and not self._has(secret, issuer.metadata.namespace or self.namespace):
            text = f'Error getting keypair for CA issuer: secrets "{secret}" not found'
            self._report(current[0], "False", "ErrGetKeyPair", text)
            if issuer.metadata.uid not in self._waiting:
                self._waiting.add(issuer.metadata.uid)
                self.clock.call_after(AGAIN, self._look_again, issuer)
        else:
            self._report(current[0], "True", *next((READY[each] for each in READY if each in spec), ("IsReady", "")))

    def _look_again(self, issuer: Any) -> None:
        self._waiting.discard(issuer.metadata.uid)
        self._accept(issuer)

    def _has(self, secret: str, namespace: str) -> bool:
        try:
            self.client.get("secrets", secret, namespace)
        except ApiError:
            return False
        return True

    def _issue(self, certificate: Any) -> None:
        """Create a Certificate's Secret once its issuer is available."""
        certificate = self._certificates.get(certificate.metadata.namespace, certificate.metadata.name)
        if certificate is None:
            return
        spec, metadata = certificate.spec or {}, certificate.metadata
        wanted = spec.get("issuerRef") or {}
        informer = self._issuers.get(wanted.get("kind") or "Issuer")
        if informer is None or not self._certificates.running or not spec.get("secretName"):
            return
        namespace = metadata.namespace if informer is self._issuers["Issuer"] else None
        issuer = next(filter(_is_ready, _named(informer, wanted.get("name"), namespace)), None)
        if issuer is None:
            if not _is_ready(certificate):
                self._report(certificate, "False", *MISSING)
        elif self._write(certificate, issuer) and not _is_ready(certificate):
            self._report(certificate, "True", "Ready", "Certificate is up to date and has not expired")

    def _seed(self, obj: Any) -> int:
        return int.from_bytes(hashlib.sha256(f"{self.seed}/{obj.metadata.uid}".encode()).digest()[:8], "big")

    def _signer(self, issuer: Any) -> Authority | None:
        """Return an issuer's CA, or None for a self-signed issuer. Raises ApiError if its Secret is missing."""
        spec = issuer.spec or {}
        secret = (spec.get("ca") or {}).get("secretName")
        if not secret:
            return None if "selfSigned" in spec else public(self._seed(issuer), self.clock.unix_us // SECOND)
        found = self.client.get("secrets", secret, issuer.metadata.namespace or self.namespace)
        data = {key: base64.b64decode(text).decode(errors="replace") for key, text in (found.data or {}).items()}
        own = data.get("tls.crt", "")
        return Authority(own, data.get("tls.key", ""), data.get("ca.crt") or own)

    def _write(self, certificate: Any, issuer: Any) -> bool:
        """Create the Secret, or replace one that is outdated or due for renewal. Return False if that fails."""
        spec, metadata = certificate.spec, certificate.metadata
        try:
            old = self.client.get("secrets", spec["secretName"], metadata.namespace)
        except ApiError as error:
            if error.code != 404:
                return False
            old = None
        now = self.clock.unix_us // SECOND
        if old is not None and (old.metadata.annotations or {}).get(f"{GROUP}/certificate-name") != metadata.name:
            return True
        if old is not None and not _is_outdated(old, certificate) and now < (due := renewal_time(_certificate_in(old))):
            self._renew_at(due, certificate)
            return True
        # A certificate that is issued again gets a new key and serial number.
        seed = self._seed(certificate) ^ (self.clock.now if _is_ready(certificate) else 0)
        try:
            made = issue(spec, metadata.name, seed, now, QUARTER, self._signer(issuer))
        except (ApiError, ValueError):  # For example, the spec may have an invalid IP address.
            return False
        if made is None:
            return False
        data = {"ca.crt": made.authority, "tls.crt": made.certificate, "tls.key": made.key}
        notes = {f"{GROUP}/certificate-name": metadata.name, f"{GROUP}/issuer-name": spec["issuerRef"].get("name", "")}
        secret = Secret(
            metadata=ObjectMeta(name=spec["secretName"], namespace=metadata.namespace, annotations=notes),
            data={key: base64.b64encode(text.encode()).decode() for key, text in data.items()},
            type="kubernetes.io/tls",
        )
        try:
            if old is None:
                self.client.create(secret)
            else:
                changed = old.metadata.replace(annotations={**old.metadata.annotations, **notes})
                self.client.update(old.replace(metadata=changed, data=secret.data))
        except ApiError:
            return False
        self._recorder.event(certificate, "Normal", "Issuing", "The certificate has been successfully issued")
        self._renew_at(renewal_time(made.certificate), certificate)
        return True

    def _renew_at(self, due: int, certificate: Any) -> None:
        """Check a Certificate again at a Unix time in seconds."""
        uid = certificate.metadata.uid
        self.clock.cancel(self._renewals.get(uid))
        self._renewals[uid] = self.clock.call_after(due * SECOND - self.clock.unix_us, self._issue, certificate)

    def _report(self, obj: Any, status: str, reason: str, message: str) -> None:
        """Set the `Ready` condition, unless it is already up to date."""
        said = (status, reason, message)
        if said == tuple(_readiness(obj).get(each) for each in ("status", "reason", "message")):
            return
        condition = {"type": "Ready", "status": status, "reason": reason, "message": message}
        condition |= {"lastTransitionTime": rfc3339(self.clock.unix_us)[:19] + "Z"}
        condition["observedGeneration"] = obj.metadata.generation
        try:
            self.client.update_status(obj.with_fields(status={**(obj.status or {}), "conditions": [condition]}))
        except ApiError:
            return  # After a conflicting update, the watch triggers another sync.


def _certificate_in(secret: Secret) -> str:
    return base64.b64decode((secret.data or {}).get("tls.crt", "")).decode(errors="replace")


def _is_outdated(secret: Secret, certificate: Any) -> bool:
    """Return whether a Certificate's issuer or names have changed since its Secret was issued."""
    issuer = (secret.metadata.annotations or {}).get(f"{GROUP}/issuer-name")
    is_same_issuer = issuer == certificate.spec["issuerRef"].get("name", "")
    return not is_same_issuer or not has_names(_certificate_in(secret), certificate.spec)


def _named(informer: Informer, name: Any, namespace: str | None) -> list[Any]:
    found = [each for each in informer.items() if each.metadata.name == name]
    return [each for each in found if (each.metadata.namespace or None) == (namespace or None)]


def _readiness(obj: Any) -> dict[str, Any]:
    """Return an object's `Ready` condition, or {} if it has none."""
    conditions = (obj.status or {}).get("conditions") or ()
    return next((each for each in conditions if each.get("type") == "Ready"), {})


def _is_ready(obj: Any) -> bool:
    return _readiness(obj).get("status") == "True"
