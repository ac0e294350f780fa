"""The base class of admission plugins."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.errors import ApiError, forbidden

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from k8slab.base.sim.decisions import Decision
    from k8slab.kube.apiserver.interfaces import Context

PODS = frozenset({("", "pods")})


class Plugin:
    """An admission plugin, which may modify (`admit`) or reject (`admit`, `validate`) writes before they are stored.

    `resources` are (group, plural) pairs; None means all. Plugins hold no state.
    """

    name = ""
    resources: frozenset[tuple[str, str]] | None = None
    operations: frozenset[str] = frozenset({"CREATE"})
    sees_subresources = False
    """Whether the plugin also sees objects that are never stored, and whether `admit` sees writes to /status."""

    is_configured = False
    """Whether the plugin only runs user-configured webhooks or policies, and can be skipped if there are none."""

    def concerns(self, group: str, plural: str, idle: bool) -> bool:
        """Return whether the plugin sees writes to a resource. `idle` means that no webhook or policy is configured."""
        return not (idle and self.is_configured) and (self.resources is None or (group, plural) in self.resources)

    def load(self) -> Plugin:
        """Return the actual plugin: this object, unless it is an `OnDemand` placeholder."""
        return self

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Return the object, possibly modified. Raise ApiError to reject it."""
        return obj

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Check the final object. Raise ApiError to reject it."""

    def check_delete(self, call: Context, obj: Any) -> None:
        """Check a deletion. Raise ApiError to reject it."""


class OnDemand(Plugin):
    """A placeholder for a plugin that most labs never run, so that its module is imported only when a write needs it.

    `resources` and `is_configured` must cover every write that the actual plugin needs to see. The plugin is called for
    deletions only if `is_configured` is set.
    """

    def __init__(
        self,
        name: str,
        create: Callable[[], Plugin],
        resources: frozenset[tuple[str, str]] | None = None,
        is_configured: bool = False,
    ) -> None:
        self.name, self._create, self.resources, self.is_configured = name, create, resources, is_configured

    def load(self) -> Plugin:
        """Import and create the plugin."""
        return self._create()


def refuse(
    call: Context, obj: Any, why: str, causes: Iterable[dict[str, Any]] = (), because: Decision | None = None
) -> ApiError:
    """Return a 403 Forbidden error for an object, which may not have a name yet (`admission.NewForbidden`)."""
    name = call.name if call.operation == "CONNECT" else obj.metadata.name or obj.metadata.generateName or "Unknown"
    error = forbidden(call.endpoint.group_resource, name, why, causes)
    error.decision = because
    return error
