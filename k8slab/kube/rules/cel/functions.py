"""The table of all CEL functions in Kubernetes (`apiserver/pkg/cel/environment/base.go`, as of v1.36)."""

from __future__ import annotations

from k8slab.kube.rules.cel.addresses import add_addresses
from k8slab.kube.rules.cel.authorizer import add_authorizer
from k8slab.kube.rules.cel.kinds import DURATION, TIMESTAMP
from k8slab.kube.rules.cel.lists import add_lists, add_optionals
from k8slab.kube.rules.cel.named_formats import add_formats
from k8slab.kube.rules.cel.overloads import Table
from k8slab.kube.rules.cel.quantities import add_quantities
from k8slab.kube.rules.cel.standard import add_standard
from k8slab.kube.rules.cel.strings import add_texts
from k8slab.kube.rules.cel.times import add_times
from k8slab.kube.rules.cel.urls import add_urls
from k8slab.kube.rules.cel.versions import add_versions

TYPES = {
    **{name: name for name in ("bool", "int", "uint", "double", "string", "bytes", "list", "map", "type", "null_type")},
    "timestamp": TIMESTAMP.name,
    "duration": DURATION.name,
    "optional_type": "optional_type",
}
"""Names of types as values."""


def _all() -> Table:
    table: Table = {}
    for add in (
        add_standard,
        add_texts,
        add_times,
        add_lists,
        add_optionals,
        add_quantities,
        add_addresses,
        add_urls,
        add_versions,
        add_formats,
        add_authorizer,
    ):
        add(table)
    return table


FUNCTIONS = _all()
