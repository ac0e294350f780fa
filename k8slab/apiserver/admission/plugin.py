"""What an admission plugin is."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.errors import ApiError, forbidden

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from k8slab.apiserver.surroundings import Context

PODS = frozenset({("", "pods")})


class Plugin:
    """Sees writes before they are stored; may change them (`admit`) and refuse them (`admit`, `validate`).

    `resources` are (group, plural) pairs; None means all. Plugins hold no state.
    """

    name = ""
    resources: frozenset[tuple[str, str]] | None = None
    operations: frozenset[str] = frozenset({"CREATE"})
    sees_subresources = False
    """Also asked about bindings, evictions and tokens, and to admit what is written to /status."""

    is_configured = False
    """Does what webhooks or policies say that people have configured, and nothing without any."""

    def concerns(self, group: str, plural: str, idle: bool) -> bool:
        """Whether the plugin sees writes to a resource; `idle` means that no webhook or policy is configured."""
        return not (idle and self.is_configured) and (self.resources is None or (group, plural) in self.resources)

    def load(self) -> Plugin:
        """The plugin that does the work: this one, unless it is an `OnDemand`."""
        return self

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """The object, possibly changed. Raises ApiError to refuse it."""
        return obj

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Raises ApiError to refuse the final object."""

    def check_delete(self, call: Context, obj: Any) -> None:
        """Raises ApiError to refuse a deletion."""


class OnDemand(Plugin):
    """A placeholder for a plugin that most labs never run, so that its module is imported only when a write needs it.

    `resources` and `is_configured` have to admit every write that the plugin itself wants to see. The plugin is asked
    about deletions only if `is_configured` is set.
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


def refuse(call: Context, obj: Any, why: str, causes: Iterable[dict[str, Any]] = ()) -> ApiError:
    """403 about an object, which may not have got its name yet (`admission.NewForbidden`)."""
    metadata = obj.metadata
    name = metadata.name or metadata.generateName or "Unknown"
    return forbidden(call.endpoint.group_resource, name, why, causes)
