"""User impersonation: its authorization, and the effective user of a request.

Each impersonated attribute (name, UID, groups, extra) must be authorized in one of several modes. The constrained modes
impersonate a node, a service account or another user for certain requests only (`impersonate-on:<mode>:<verb>`); the
legacy mode has no such limit (`impersonate`). Follows `apiserver/pkg/endpoints/filters/impersonation` with
ConstrainedImpersonation (KEP-5284), which is on by default in v1.36.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from typing import Any
from urllib.parse import unquote

from msgspec import Struct
from msgspec.structs import replace

from k8slab.base.lazy import lazy_imports
from k8slab.errors import ApiError, bad_request, quote
from k8slab.kube.api.request import ANONYMOUS, Request, UserInfo
from k8slab.kube.apiserver.authorization import Attributes, attributes_of, refusal
from k8slab.kube.rules.validation import names

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

GROUP = "authentication.k8s.io"
AUTHENTICATED, UNAUTHENTICATED = "system:authenticated", "system:unauthenticated"
MASTERS, NODES = "system:masters", "system:nodes"
NODE, SERVICE_ACCOUNT = "system:node:", "system:serviceaccount:"
NODE_NAME_KEY = "authentication.kubernetes.io/node-name"
NODE_KEYS = "authentication.kubernetes.io/associated-node-keys"
MANY = 4
"""With this many groups or extra values, the wildcard permission is checked first."""
EXTRA_KEY = re.compile(r"[a-z0-9]([-a-z0-9.]*[a-z0-9])?/[A-Za-z0-9/\-._~%!$&'()*+,;=:]+")


class Mode(Struct, frozen=True):
    """An impersonation mode: its name, and a test of which users it applies to."""

    name: str
    applies: Callable[[UserInfo, UserInfo], bool]

    @property
    def verb(self) -> str:
        """The verb that authorizes impersonation in this mode."""
        return f"impersonate:{self.name}" if self.name else "impersonate"


def impersonated(authorizer: Any, wanted: UserInfo, attributes: Attributes) -> UserInfo:
    """Authorize an impersonation, and return the request's effective user.

    Args:
        authorizer: authorizes each impersonated attribute.
        wanted: the user to impersonate; further groups are derived from the name.
        attributes: the request, with the authenticated user.

    Raises ApiError: BadRequest without a user name, or the first Forbidden error if no mode allows the impersonation.
    """
    if not wanted.name:
        raise bad_request(f"requested {_go(wanted)} without impersonating a user name")
    first: ApiError | None = None
    for mode in MODES:
        if not mode.applies(wanted, attributes.user):
            continue
        try:
            return _Check(authorizer, mode, attributes).user(wanted)
        except ApiError as error:
            first = first or error
    if first is not None and first.code == 403:
        first.decision = rules.NO_IMPERSONATION.on(None, user=attributes.user.name, other=wanted.name)
    raise first


IMPERSONATE = "impersonate-"
"""Prefix of the impersonation headers."""


def claimed(headers: Iterable[tuple[str, str]]) -> UserInfo | None:
    """Return the user that a request's headers (lower-case names) ask to impersonate, or None."""
    name = uid = ""
    groups: list[str] = []
    extra: dict[str, tuple[str, ...]] = {}
    for key, value in headers:
        if key.startswith("impersonate-extra-"):
            about = unquote(key.removeprefix("impersonate-extra-"))
            extra[about] = (*extra.get(about, ()), value)
        elif key == "impersonate-group":
            groups.append(value)
        elif key == "impersonate-user":
            name = name or value
        elif key == "impersonate-uid":
            uid = uid or value
    return UserInfo(name=name, groups=tuple(groups), uid=uid, extra=extra) if name or uid or groups or extra else None


def acting_as(authorizer: Any, request: Request) -> Request:
    """Return the request with the impersonated user as its user. Raise ApiError if that is not allowed."""
    user = impersonated(authorizer, request.impersonate, attributes_of(request))
    return replace(request, user=user, impersonate=None)


class _Check:
    """The authorization check of one impersonation in one mode."""

    def __init__(self, authorizer: Any, mode: Mode, attributes: Attributes) -> None:
        self.authorizer, self.mode, self.attributes = authorizer, mode, attributes
        self.group = GROUP if mode.name else ""
        self.asker = attributes.user
        if mode.name == "associated-node":
            keys = {NODE_KEYS: tuple(sorted(self.asker.extra))}
            self.asker = replace(self.asker, extra=keys)

    def user(self, wanted: UserInfo) -> UserInfo:
        """Return the effective user. Raise ApiError (Forbidden) if the impersonation is not allowed."""
        if self.mode.name:
            verb = f"impersonate-on:{self.mode.name}:{self.attributes.verb}"
            self._require(replace(self.attributes, user=self.asker, verb=verb))
        groups = self._name(wanted)
        if wanted.uid:
            self._require(self._claim("uids", wanted.uid, group=GROUP))
        self._groups(wanted.groups)
        self._extra(wanted.extra)
        if wanted.name == ANONYMOUS.name:
            groups = _with(groups, UNAUTHENTICATED)
        elif UNAUTHENTICATED not in groups:
            groups = _with(groups, AUTHENTICATED)
        return replace(wanted, groups=groups)

    def _name(self, wanted: UserInfo) -> tuple[str, ...]:
        """Authorize the user name, and return the requested groups or those implied by the name."""
        node, account = _node_of(wanted.name), _account_of(wanted.name)
        groups = wanted.groups
        if node and self.mode.name:
            name = "*" if self.mode.name == "associated-node" else node
            claim = self._claim("nodes", name)
            groups = (NODES,)
        elif account is not None:
            namespace, name = account
            claim = self._claim("serviceaccounts", name, namespace=namespace)
            groups = groups or ("system:serviceaccounts", f"system:serviceaccounts:{namespace}")
        else:
            claim = self._claim("users", wanted.name)
        self._require(claim)
        return groups

    def _groups(self, groups: tuple[str, ...]) -> None:
        if self.mode.name:
            if "" in groups:
                raise refusal(self._claim("groups", ""), "impersonating the empty string group is not allowed")
            if MASTERS in groups:
                why = "impersonating the system:masters group is not allowed"
                raise refusal(self._claim("groups", MASTERS), why)
            if len(groups) >= MANY and self._allows(self._claim("groups", "*")):
                return
        for group in groups:
            self._require(self._claim("groups", group))

    def _extra(self, extra: dict[str, tuple[str, ...]]) -> None:
        if not extra:
            return
        if self.mode.name:
            problem = _extra_problem(extra)
            if problem:
                raise refusal(self._claim("userextras", "", group=GROUP), problem)
            is_large = sum(map(len, extra.values())) >= MANY
            if is_large and self._allows(self._claim("userextras", "*", group=GROUP, subresource="*")):
                return
        for key, values in extra.items():
            for value in values:
                self._require(self._claim("userextras", value, group=GROUP, subresource=key))

    def _claim(self, resource: str, name: str, group: str | None = None, **more: str) -> Attributes:
        group = self.group if group is None else group
        return Attributes(
            user=self.asker, verb=self.mode.verb, group=group, version="v1", resource=resource, name=name, **more
        )

    def _allows(self, attributes: Attributes) -> bool:
        return self.authorizer.authorize(attributes).allowed

    def _require(self, attributes: Attributes) -> None:
        decision = self.authorizer.authorize(attributes)
        if not decision.allowed:
            raise refusal(attributes, decision.reason)


def _only_name(wanted: UserInfo) -> bool:
    return not (wanted.uid or wanted.groups or wanted.extra)


def _is_associated_node(wanted: UserInfo, asker: UserInfo) -> bool:
    """Return whether a service account is impersonating the node on which its Pod runs."""
    own = asker.extra.get(NODE_NAME_KEY, ())
    is_own = len(own) == 1 and own[0] == _node_of(wanted.name)
    return _only_name(wanted) and is_own and _account_of(asker.name) is not None


def _is_node(wanted: UserInfo, asker: UserInfo) -> bool:
    return _only_name(wanted) and bool(_node_of(wanted.name))


def _is_account(wanted: UserInfo, asker: UserInfo) -> bool:
    return _only_name(wanted) and _account_of(wanted.name) is not None


def _is_other(wanted: UserInfo, asker: UserInfo) -> bool:
    return not _node_of(wanted.name) and _account_of(wanted.name) is None


def _is_anybody(wanted: UserInfo, asker: UserInfo) -> bool:
    return True


MODES = (
    Mode("associated-node", _is_associated_node),
    Mode("arbitrary-node", _is_node),
    Mode("serviceaccount", _is_account),
    Mode("user-info", _is_other),
    Mode("", _is_anybody),
)
"""The impersonation modes in the order in which they are tried; the last is the legacy mode."""


def _node_of(username: str) -> str:
    name = username.removeprefix(NODE)
    return name if name != username and not names.subdomain_name(name) else ""


def _account_of(username: str) -> tuple[str, str] | None:
    if not username.startswith(SERVICE_ACCOUNT):
        return None
    namespace, colon, name = username.removeprefix(SERVICE_ACCOUNT).partition(":")
    if not colon or ":" in name or names.label_name(namespace) or names.subdomain_name(name):
        return None
    return namespace, name


def _with(groups: tuple[str, ...], group: str) -> tuple[str, ...]:
    return groups if group in groups else (*groups, group)


def _extra_problem(extra: dict[str, tuple[str, ...]]) -> str:
    for key, values in extra.items():
        if not key:
            return "impersonating the empty string key in extra is not allowed"
        if not EXTRA_KEY.fullmatch(key):
            why = f'extra.key: Invalid value: {quote(key)}: must be a domain-prefixed path (such as "acme.io/foo")'
            return f"impersonating an invalid key in extra is not allowed: {why}"
        if key != key.lower():
            return f"impersonating a non-lowercase key in extra is not allowed: {quote(key)}"
        if not values:
            return "impersonating empty values in extra is not allowed"
        if "" in values:
            return "impersonating the empty string value in extra is not allowed"
    return ""


def _go(wanted: UserInfo) -> str:
    """Format the requested user as Go prints a `user.DefaultInfo`."""
    groups = "[]string{" + ", ".join(map(quote, wanted.groups)) + "}" if wanted.groups else "[]string(nil)"
    pairs = (
        f"{quote(key)}:[]string{{{', '.join(map(quote, values))}}}" for key, values in sorted(wanted.extra.items())
    )
    extra = "map[string][]string{" + ", ".join(pairs) + "}" if wanted.extra else "map[string][]string(nil)"
    return f'&user.DefaultInfo{{Name:"", UID:{quote(wanted.uid)}, Groups:{groups}, Extra:{extra}}}'
