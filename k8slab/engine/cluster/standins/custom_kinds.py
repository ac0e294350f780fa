"""The rule for the custom kinds that an operator would act on in a real cluster, and that nothing in a lab acts on.

A kind without any operator is not among them, because a real cluster only stores its objects too. The rule reads
workloads instead of Pods, so it already holds while a manifest is being applied.
"""

from __future__ import annotations

from collections.abc import Iterator
from enum import IntEnum
from functools import cached_property
from typing import TYPE_CHECKING, Any

from k8slab.errors import K8sLabError
from k8slab.kube.api.ownership import controller_of
from k8slab.kube.apiserver.authorization import Attributes
from k8slab.kube.apiserver.tokens.validator import account_user
from k8slab.programs.containers.placeholders import is_placeholder_image, known_image

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.kube.api.scheme import Resource

#: The resources that can run an operator, with their API groups.
WORKLOADS = {"deployments": "apps", "statefulsets": "apps", "daemonsets": "apps", "pods": ""}
#: The verbs and subresources with which an operator follows its objects or reports on them.
_OPERATOR_REQUESTS = (("watch", ""), ("update", ""), ("patch", ""), ("update", "status"), ("patch", "status"))
#: Only a wildcard grants access to this API group.
_ANY_GROUP = "any.invalid"


class _Candidate(IntEnum):
    """A workload that may be a kind's operator. The highest value is the most likely one."""

    NONE = 0
    PLACEHOLDER_WITH_WILDCARD = 1
    SIMULATED_WITH_WILDCARD = 2
    PLACEHOLDER = 3
    SIMULATED = 4


class CustomKinds:
    """A cluster's custom kinds at one moment. Reading them changes nothing."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster, self._server = cluster, cluster.server

    def with_objects(self) -> list[Resource]:
        """Return one version of each custom kind that has objects."""
        kinds = {one.group_resource: one for one in self._server.scheme.all_resources() if one.custom}
        return [one for one in kinds.values() if self._server.peek_all(one.plural, None, one.group, one.version)]

    def is_ignored(self, resource: Resource) -> bool:
        """Return whether a kind has an operator, and neither that nor any other controller acts on it here."""
        if self._has_own_controller(resource):
            return False
        operators = self._cluster.operators
        for addon in operators.addons if operators else ():
            if resource.group in addon.groups:
                return resource.kind not in addon.fields
        likely = max((self._candidate(one, resource) for one in self._workloads), default=_Candidate.NONE)
        return likely in (_Candidate.PLACEHOLDER, _Candidate.PLACEHOLDER_WITH_WILDCARD)

    def _has_own_controller(self, resource: Resource) -> bool:
        """Return whether a learner's controller watches a kind, in the notebook or as a client of a served lab."""
        if (resource.group, resource.plural) in self._cluster.gate.watched:
            return True
        for controller in self._cluster.extensions.controllers().values():
            watching = controller.watching
            if any(self._is_name_of(resource, name) for name in (watching.watch, *watching.owns, *watching.also)):
                return True
        return False

    def _is_name_of(self, resource: Resource, name: str) -> bool:
        try:
            return self._server.scheme.resource(name).group_resource == resource.group_resource
        except K8sLabError:
            return False

    @cached_property
    def _workloads(self) -> list[Any]:
        stored = (one for plural, group in WORKLOADS.items() for one in self._server.peek_all(plural, group=group))
        # `etcdctl put` can store bytes that are no object.
        return [one for one in stored if hasattr(one, "spec") and (one.kind != "Pod" or not controller_of(one))]

    def _candidate(self, workload: Any, resource: Resource) -> _Candidate:
        spec = workload.spec if workload.kind == "Pod" else workload.spec.template.spec
        account = workload.metadata.namespace, spec.serviceAccountName or "default"
        if not self._may_operate(account, resource.group, resource.plural):
            return _Candidate.NONE
        images = list(self._images(spec))
        if not images:
            return _Candidate.NONE
        # The first container is the operator by convention, and the others are sidecars.
        is_placeholder = is_placeholder_image(images[0])
        if not self._may_operate(account, _ANY_GROUP, resource.plural):
            return _Candidate.PLACEHOLDER if is_placeholder else _Candidate.SIMULATED
        if is_placeholder:
            return _Candidate.PLACEHOLDER_WITH_WILDCARD
        # An add-on acts only on the kinds that it declares, whatever its permissions are.
        return _Candidate.NONE if images[0].program.client else _Candidate.SIMULATED_WITH_WILDCARD

    def _images(self, spec: Any) -> Iterator[Any]:
        return filter(None, (known_image(self._cluster.images, one.image or "") for one in spec.containers))

    def _may_operate(self, account: tuple[str, str], group: str, plural: str) -> bool:
        """Return whether a ServiceAccount has an operator's permissions, at least in its own namespace."""
        authorizer, user = self._server.authorizer, account_user(*account)
        if authorizer.allows_everything:
            return account[1] != "default"
        for verb, part in _OPERATOR_REQUESTS:
            asked = Attributes(
                user=user, verb=verb, group=group, resource=plural, subresource=part, namespace=account[0]
            )
            if authorizer.authorize(asked).allowed:
                return True
        return False
