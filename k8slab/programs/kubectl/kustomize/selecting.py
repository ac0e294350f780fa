"""Matching of objects against the selector of a patch or replacement."""

from __future__ import annotations

import re

from k8slab.kube.api.selector import parse_labels
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.kustomize.items import Item
from k8slab.programs.kubectl.kustomize.kustomization import Selector


def matches(item: Item, wanted: Selector) -> bool:
    """Return whether a selector matches an object, by its original or its current name."""
    first, now = item.ids[0], item.id
    if not all(_fits(getattr(wanted, field), getattr(now, field)) for field in ("group", "version", "kind")):
        return False
    if not any(_fits(wanted.name, each.name) for each in (first, now)):
        return False
    if not any(_fits(wanted.namespace, each.scope or "") for each in (first, now)):
        return False
    metadata = item.object.get("metadata") or {}
    return parse_labels(wanted.label_selector).matches(metadata.get("labels")) and parse_labels(
        wanted.annotation_selector
    ).matches(metadata.get("annotations"))


def _fits(pattern: str, text: str) -> bool:
    try:
        return not pattern or re.fullmatch(pattern, text) is not None
    except re.error as error:
        raise CommandError(f"error parsing regexp: {error}: `^(?:{pattern})$`") from None
