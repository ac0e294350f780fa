"""The default image pull policy."""

from __future__ import annotations


def pull_policy(image: str | None) -> str:
    """Return `Always` for the tag `latest`, explicit or implied, and otherwise `IfNotPresent`."""
    reference, _, digest = (image or "").partition("@")
    _, colon, tag = reference.rpartition("/")[2].partition(":")
    latest = tag == "latest" if colon else bool(reference) and not digest
    return "Always" if latest else "IfNotPresent"
