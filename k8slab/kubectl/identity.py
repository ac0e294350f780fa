"""Who a command is and where it goes: what its kubeconfig and its flags say together.

Follows `DirectClientConfig` of client-go's clientcmd.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

import msgspec

from k8slab.api.request import UserInfo
from k8slab.apiserver.authentication import certified, credential
from k8slab.kubectl.failure import CommandError, system_reason
from k8slab.kubectl.kubeconfig import FILES, OWN, Entry, decoded
from k8slab.kubectl.places import CLUSTER, SERVER, InFiles, InLab, content, own
from k8slab.lazy import lazy_imports

with lazy_imports(globals()):
    from k8slab.pki.holder import certificate_in, has_expired, is_signed

CLUSTERS = (CLUSTER, "kubernetes", "minikube", "kind-kind")
"""Names that lead to the lab's cluster also where no kubeconfig has them: those of other tools' clusters."""
NO_SERVER = "The connection to the server localhost:8080 was refused - did you specify the right host or port?"
UNAUTHORIZED = "error: You must be logged in to the server (Unauthorized)"
STRANGE = (
    "Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority"
)


@dataclass(frozen=True)
class Way:
    """How a command reaches the API server.

    Attributes:
        user: as whom; None is who the session is.
        server: the address, where it is not the usual one.
        address: the address in any case.
        obstacle: why no server can be asked at all, if so.
        refusal: why it is of no use to ask the server, if so; one that is not there is told first.
    """

    user: UserInfo | None = None
    server: str = ""
    address: str = SERVER
    obstacle: str = ""
    refusal: str = ""


class Identity:
    """Works out the way of one command.

    Args:
        session: whose command it is.
        flags: the command's.
        place: its kubeconfig.
    """

    def __init__(self, session: Any, flags: dict[str, Any], place: InLab | InFiles) -> None:
        self.session, self.flags, self.place, self.config = session, flags, place, place.config
        self.context = flags.get("context") or self.config.current
        self.usual = getattr(session, "address", "") or SERVER
        """Where the cluster is for who names no other server."""

    def way(self) -> Way:
        """Where the command goes. Raises CommandError for a context, cluster or user that is not there."""
        users = getattr(self.session, "users", {})
        if (name := self.flags.get("context") or "") in users:
            return Way(users[name], self.flags.get("server") or "")
        self.place.recall("contexts", self.context)
        context = self.config.contexts.get(self.context)
        if context is None and self.context:
            return self._lost()
        if context is None and getattr(self.session, "in_cluster", False):
            self.config = own(server=self.usual)
            context = self.config.contexts[self.config.current]
        cluster, user = self._cluster(context or {}), self._user(context or {})
        server = self.flags.get("server") or cluster.get("server") or ""
        if not server:
            return Way(obstacle=NO_SERVER)
        troubles: list[str] = []
        refusal = self._distrust(cluster, server, troubles)
        found, other = self._holder(user, troubles)
        return Way(found, "" if server == self.usual else server, server, _joined(troubles), refusal or other)

    def _lost(self) -> Way:
        text = f"Error in configuration: context was not found for specified context: {self.context}"
        if self.flags.get("context"):
            raise CommandError(text, plain=True)
        return Way(obstacle=text)

    def _cluster(self, context: Entry) -> Entry:
        name = self.flags.get("cluster") or context.get("cluster") or ""
        self.place.recall("clusters", name)
        found = self.config.clusters.get(name)
        if found is None and name in CLUSTERS:
            found = {"server": self.usual, "certificate-authority-data": OWN}
        if found is None and self.flags.get("cluster"):
            raise CommandError(f'no server found for cluster "{name}"')
        return found or {}

    def _user(self, context: Entry) -> Entry:
        name = self.flags.get("user") or context.get("user") or ""
        if self.flags.get("user") and name not in self.config.users:
            raise CommandError(f'auth info "{name}" does not exist')
        given = {key: self.flags[key] for key in ("token", "username", "password") if self.flags.get(key)}
        if self.flags.get("client-certificate"):
            given = {key: self.flags.get(key) or "" for key in ("client-certificate", "client-key")}
        return given or self.config.users.get(name) or {}

    def _distrust(self, cluster: Entry, server: str, troubles: list[str]) -> str:
        """Why the client does not believe that the server is who it says, if so."""
        if self.flags.get("insecure-skip-tls-verify") or cluster.get("insecure-skip-tls-verify"):
            return ""
        if hasattr(self.session, "expiry_error") and (expired := self.session.expiry_error(server)):
            return f"Unable to connect to the server: tls: failed to verify certificate: {expired}"
        if path := self.flags.get("certificate-authority"):
            cluster = {"certificate-authority": path}
        text = self._text(cluster, "certificate-authority", troubles)
        if text in (OWN, None):
            return ""
        try:
            known = certificate_in(self.session.trusted)
            return "" if text and certificate_in(text) == known else STRANGE
        except ValueError:
            troubles.append("unable to load root certificates: unable to parse bytes as PEM block")
            return ""

    def _holder(self, user: Entry, troubles: list[str]) -> tuple[UserInfo | None, str]:
        """Whose a user's credentials are, and why the server refuses them, if so."""
        if token := user.get("token"):
            find = getattr(self.session, "user_of", None)
            found = find(token) if find is not None else None
            return found, "" if found else UNAUTHORIZED
        text = self._text(user, "client-certificate", troubles)
        self._text(user, "client-key", troubles)
        if text == OWN or troubles:
            return None, ""
        if text:
            return of_certificate(self.session, text)
        if command := (user.get("exec") or {}).get("command"):
            return None, f"Unable to connect to the server: getting credentials: exec: executable {command} not found"
        return None, UNAUTHORIZED if user.get("username") else "Please enter Username: error: EOF"

    def shown(self) -> tuple[str, str]:
        """What the server knows the user by: a client certificate (PEM), or a token; the other one is empty."""
        user = self._user(self.config.contexts.get(self.context) or {})
        if token := user.get("token"):
            return "", str(token)
        text = self._text(user, "client-certificate", [])
        own = text in ("", OWN) and hasattr(self.session, "own")
        return (decoded(self.session.own("client-certificate-data")).decode() if own else text or ""), ""

    def _text(self, entry: Entry, field: str, troubles: list[str]) -> str | None:
        """What a field of `FILES` means: its data, or its file's; "" where it has neither, None where that is lost."""
        if data := entry.get(FILES[field]):
            return OWN if data == OWN else decoded(data).decode("utf-8", "replace")
        if not (path := entry.get(field)):
            return ""
        config = "" if self.flags.get(field) else self.place.path
        try:
            return content(self.session, config, path)
        except OSError as error:
            kind = {"client-certificate": "client-cert"}.get(field, field)
            name = next((name for name, each in self._entries() if each is entry), "")
            reason = system_reason(error)
            troubles.append(f"unable to read {kind} {path} for {name} due to open {path}: {reason}")
            return None

    def _entries(self) -> list[tuple[str, Entry]]:
        return [*self.config.clusters.items(), *self.config.users.items()]


def of_certificate(session: Any, text: str) -> tuple[UserInfo | None, str]:
    """Who the holder of a client certificate is, and why the server refuses it, if so."""
    try:
        user = certified(certificate_in(text))
    except ValueError as error:
        return None, f"error: tls: {error}"
    if not is_signed(session.trusted, text) or has_expired(text, session.clock.unix_us):
        return None, UNAUTHORIZED
    return user, ""


def with_credential(session: Any, user: UserInfo) -> UserInfo:
    """The lab's administrator with the certificate by which the API server knows a user; others are as they are."""
    if user != session.client.user or not hasattr(session, "own"):
        return user
    certificate = certificate_in(decoded(session.own("client-certificate-data")).decode())
    return msgspec.structs.replace(user, extra=credential(certificate))


def _joined(troubles: list[str]) -> str:
    if len(troubles) < 2:
        return f"error: {troubles[0]}" if troubles else ""
    return "Error in configuration: \n" + "\n".join(f"* {trouble}" for trouble in troubles)
