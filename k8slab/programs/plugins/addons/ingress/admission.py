"""The admission webhook of ingress-nginx (`internal/ingress/controller/controller.go`, CheckIngress)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from k8slab.programs.plugins.addons.ingress.controller import NOTE, nginx
from k8slab.programs.plugins.addons.ingress.routing import Known, is_governed
from k8slab.programs.runtime.origin import Origin, versions

CANARY = f"{NOTE}canary"
STRICT = (1, 9)
"""The first version in which snippet annotations are disabled by default."""
SNIPPETS = "cannot be used. Snippet directives are disabled by the Ingress administrator"


def objection(ingress: Any, known: Known, image: str, argv: Sequence[str]) -> str:
    """Return why an Ingress is rejected, or "" if it is accepted or belongs to another controller.

    Args:
        ingress: the Ingress being created or updated.
        known: the cluster's objects.
        image, argv: the controller's image and command line.
    """
    origin = Origin(image, tuple(argv))
    mine = nginx(origin)
    about = known.objects("IngressClass"), mine.controller, mine.name, mine.all_without
    if ingress.spec is None or not is_governed(ingress, *about):
        return ""
    notes = ingress.metadata.annotations or {}
    snippet = next((name for name in notes if name.startswith(NOTE) and name.endswith("-snippet")), "")
    if snippet and not _allows_snippets(known, origin):
        return f"{snippet} annotation {SNIPPETS}"
    others = [each for each in known.ingresses() if each.spec is not None and is_governed(each, *about)]
    return _overlap(ingress, others)


def _allows_snippets(known: Known, origin: Origin) -> bool:
    namespace, _, name = (origin.option("configmap") or "").partition("/")
    settings = known.configmap(namespace, name) if name else None
    said = ((settings.data if settings is not None else None) or {}).get("allow-snippet-annotations")
    numbers = versions(origin.tag, "99.0")["minor"].split(".")
    return said == "true" if said else tuple(map(int, numbers)) < STRICT


def _overlap(ingress: Any, others: list[Any]) -> str:
    """Return the error if another Ingress already defines a host and path, or "". Canaries are exempt."""
    own = ingress.metadata.namespace, ingress.metadata.name
    for host, path in _places(ingress):
        there = [each for each in others if (host, path) in _places(each)]
        if any((each.metadata.namespace, each.metadata.name) == own for each in there):
            return ""
        for each in there:
            canaries = [(one.metadata.annotations or {}).get(CANARY) for one in (ingress, each)]
            if canaries in ([None, None], ["true", "true"]):
                where = f"{each.metadata.namespace}/{each.metadata.name}"
                return f'host "{host}" and path "{path}" is already defined in ingress {where}'
    return ""


def _places(ingress: Any) -> list[tuple[str, str]]:
    return [
        (rule.host or "_", each.path or "/")
        for rule in ingress.spec.rules or ()
        for each in (rule.http.paths if rule.http is not None else None) or ()
    ]
