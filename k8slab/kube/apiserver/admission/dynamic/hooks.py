"""A cache of the API server's admission policies, bindings and webhooks, reloaded after any change."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Surroundings

GROUP = "admissionregistration.k8s.io"
VALIDATING, MUTATING = "validatingadmissionpolicies", "mutatingadmissionpolicies"
BINDINGS = {VALIDATING: "validatingadmissionpolicybindings", MUTATING: "mutatingadmissionpolicybindings"}
WEBHOOKS = {"validating": "validatingwebhookconfigurations", "mutating": "mutatingwebhookconfigurations"}
EXEMPT = frozenset({*BINDINGS, *BINDINGS.values(), *WEBHOOKS.values()})
"""Resources exempt from dynamic admission, so that a broken configuration can always be fixed."""
REVIEW_GROUPS = frozenset({"authentication.k8s.io", "authorization.k8s.io"})
"""The API groups of token and access reviews, which webhooks see and policies do not."""


class Bound(NamedTuple):
    """A policy with its bindings."""

    policy: Any
    bindings: tuple[Any, ...]


class Hook(NamedTuple):
    """A webhook, and the name of the configuration that it is in."""

    configuration: str
    webhook: Any


class Hooks:
    """The configured admission policies and webhooks, sorted by name."""

    def __init__(self, server: Surroundings) -> None:
        self.server = server
        self._policies: dict[str, tuple[Bound, ...] | None] = dict.fromkeys(BINDINGS)
        self._webhooks: dict[str, tuple[Hook, ...] | None] = dict.fromkeys(WEBHOOKS)
        self._idle: bool | None = None
        for plural in sorted(EXEMPT):
            server.store.watch(server.endpoint(plural, GROUP).prefix, self._changed)

    def _changed(self, event: Any) -> None:
        self._policies = dict.fromkeys(BINDINGS)
        self._webhooks = dict.fromkeys(WEBHOOKS)
        self._idle = None

    @property
    def idle(self) -> bool:
        """Whether there are no bound policies and no webhooks, as in most clusters."""
        if self._idle is None:
            self._idle = not (any(map(self.policies, BINDINGS)) or any(map(self.webhooks, WEBHOOKS)))
        return self._idle

    def policies(self, plural: str) -> tuple[Bound, ...]:
        """Return the policies of a resource type that have bindings."""
        found = self._policies[plural]
        if found is None:
            found = self._policies[plural] = self._bound(plural)
        return found

    def _bound(self, plural: str) -> tuple[Bound, ...]:
        bindings = self.server.peek_all(BINDINGS[plural], None, GROUP)
        found = []
        for policy in self.server.peek_all(plural, None, GROUP):
            own = tuple(each for each in bindings if each.spec.policyName == policy.metadata.name)
            if own:
                found.append(Bound(policy, own))
        return tuple(found)

    def webhooks(self, kind: str) -> tuple[Hook, ...]:
        """Return the `validating` or `mutating` webhooks, sorted by the name of their configuration."""
        found = self._webhooks[kind]
        if found is None:
            made = self.server.peek_all(WEBHOOKS[kind], None, GROUP)
            found = tuple(Hook(each.metadata.name, hook) for each in made for hook in each.webhooks or ())
            self._webhooks[kind] = found
        return found
