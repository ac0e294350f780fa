"""Completion of the image names that a lab can pull, in the short form used in manifests."""

from __future__ import annotations

from k8slab.programs.containers.images import ImageRegistry

_HUB = ("docker.io/library/", "docker.io/")


def image_names(registry: ImageRegistry, written: str) -> list[str]:
    """Return the candidates for a partly typed image: image names or, after a colon, that image's tags."""
    name, colon, _ = written.partition(":")
    if not colon:
        return sorted(dict.fromkeys(_short(each) for each in registry))
    found = next((each for each in registry.repositories if _short(each) == name), None)
    if found is None:
        return [_short(each) for each in registry.own]
    repository = registry.repositories[found]
    newest = [
        f"{repository.prefix}{major}.{minor}"
        for major, (low, high) in sorted(repository.versions.items(), reverse=True)
        for minor in range(high, max(low, high - 4) - 1, -1)
    ]
    return [f"{name}:{tag}" for tag in (*newest, *repository.tags)]


def _short(name: str) -> str:
    for prefix in _HUB:
        if name.startswith(prefix):
            return name.removeprefix(prefix)
    return name
