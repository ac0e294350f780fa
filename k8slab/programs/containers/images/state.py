"""The state that an image's server keeps, from its catalogue entry or from an entry with the same name."""

from __future__ import annotations

from functools import lru_cache

from k8slab.programs.containers.catalog import REPOSITORIES, states_by_name
from k8slab.programs.containers.images.reference import parse_reference
from k8slab.programs.containers.images.repository import Image


def state_of(name: str, image: Image | None) -> str:
    """Return `Image.state` for a container's image. Another publisher's build of a server keeps the same state.

    >>> state_of("example.com/team/kafka:3", None), state_of("grafana/grafana", None), state_of("nginx", None)
    ('database', 'local', '')
    """
    if image is not None and image.state:
        return image.state
    server = image.program.server if image is not None else None
    product = parse_reference(name).path.rpartition("/")[2].removesuffix("-server")
    return _of_product(product) or (_of_product(server) if isinstance(server, str) else "")


@lru_cache(maxsize=256)
def _of_product(product: str) -> str:
    """Return the state of the product with a name. `names.yaml` takes precedence over the entries."""
    if product in states_by_name():
        return states_by_name()[product]
    return next((REPOSITORIES[name].image.state for name in REPOSITORIES if name.endswith(f"/{product}")), "")
