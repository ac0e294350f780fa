"""A comparison of a user's RBAC permissions with those of ClusterRoles, for the checks of short tasks."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, NamedTuple

from k8slab.course.checks.access import Permission, permissions

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab

_REFERENCE = "k8slab-reference"


class Difference(NamedTuple):
    """One permission that a user lacks and one that the user should not have, such as `get pods -n shop`, or ""."""

    missing: str
    extra: str


def compare_roles(lab: Lab, roles: Mapping[str, str], user: str, groups: Iterable[str] = ()) -> Difference:
    """Compare a user's permissions with `roles`, which maps ClusterRoles to a namespace, or to "" for all."""
    lab = lab.fork()
    for role, namespace in roles.items():
        binding = f"rolebinding -n {namespace}" if namespace else "clusterrolebinding"
        lab.kubectl(f"create {binding} {_REFERENCE}-{role} --clusterrole={role} --user={_REFERENCE}", echo=False)
    found, wanted = set(permissions(lab, user, groups)), set(permissions(lab, _REFERENCE))
    return Difference(_example(wanted - found), _example(found - wanted))


def _example(found: set[Permission]) -> str:
    if not found:
        return ""
    # The shortest resource name is usually one that a learner knows.
    one = min(found, key=lambda each: (len(each.resource), each))
    return f"{one.verb} {one.resource}" + (f" -n {one.namespace}" if one.namespace else "")
