"""Events for objects whose operator is not simulated.

`kubectl apply` accepts a `Kafka` or `Cluster` object as soon as its kind is defined, and a real operator would create
Pods for it. In a lab a stand-in runs instead of the operator, and an Event on the object reports that.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import EVENT_REASON
from k8slab.errors import ApiError
from k8slab.kube.api.core_v1 import Pod
from k8slab.kube.client import Client, Informer, Recorder

with lazy_imports(globals()):
    from k8slab.engine.cluster.standins.ignored_settings import IgnoredSettings
    from k8slab.kube.api.authorization_v1 import ResourceAttributes, SubjectAccessReview, SubjectAccessReviewSpec
    from k8slab.kube.apiserver.tokens.validator import account_groups

if TYPE_CHECKING:
    from k8slab.programs.runtime.addon_settings import AddonSettings

NOT_SIMULATED = EVENT_REASON
"""The reason of these Events."""
PATIENCE = 5 * SECOND
"""Microseconds to wait before the Event, because an operator and its first objects often come in one manifest."""
TEXT = "Nothing acts on this object: k8slab does not simulate its operator, and a placeholder runs in pod {}."


class Operators:
    """Detector of stand-ins that replace operators. It starts with the first stand-in that has its own ServiceAccount.

    Args:
        client: a client that may read everything.
    """

    _addons: tuple[IgnoredSettings, ...] = ()

    def __init__(self, client: Client) -> None:
        self._client = client
        self._recorder = Recorder(client, client.clock, client.trace, "k8slab")
        self._pods: dict[tuple[str, str], Pod] = {}
        self._definitions: Informer | None = None
        self._objects: dict[tuple[str, str], tuple[str, Informer]] = {}
        """The plural and informer of each custom kind, by group and kind."""

    def began(self, pod: Pod) -> None:
        """Handle the start of a stand-in in a Pod."""
        account = pod.spec.serviceAccountName or "default"
        if account == "default" or (pod.metadata.namespace, account) in self._pods:
            return
        self._pods[pod.metadata.namespace, account] = pod
        if self._definitions is None:
            self._definitions = Informer(self._client, self._client.clock, "customresourcedefinitions")
            self._definitions.add_handler(self._defined)
            self._definitions.start()
        for _, informer in self._objects.values():
            self._client.clock.call_after(PATIENCE, self._record_not_simulated, informer.items())

    def addon_began(self, settings: AddonSettings) -> None:
        """Start to report the settings that a simulated add-on ignores, once for all its replicas."""
        if all(each.settings != settings for each in self._addons):
            self._addons += (IgnoredSettings(self._client, settings),)
            self._addons[-1].start()

    @property
    def addons(self) -> list[AddonSettings]:
        """The declarations of the simulated add-ons that have started."""
        return [each.settings for each in self._addons]

    def ignored_settings(self, obj: Any) -> list[str]:
        """Return the settings that would affect an object on a real cluster, and that the add-ons ignore."""
        return [name for each in self._addons for name in each.affecting(obj)]

    def _defined(self, definition: Any) -> None:
        spec = definition.spec
        key = spec.group, spec.names.kind
        if key not in self._objects:
            informer = Informer(self._client, self._client.clock, definition.metadata.name)
            self._objects[key] = spec.names.plural, informer
            informer.add_handler(self._made)
            informer.start()

    def _made(self, obj: Any) -> None:
        self._client.clock.call_after(PATIENCE, self._record_not_simulated, [obj])

    def _record_not_simulated(self, objects: Sequence[Any]) -> None:
        """Record, once for each object of one kind, an Event that names the stand-in for its operator."""
        if not objects:
            return
        group = objects[0].apiVersion.partition("/")[0]
        plural = self._objects[group, objects[0].kind][0]
        pod = next((pod for pod in self._pods.values() if self._acts(pod, group, plural)), None)
        if pod is None:
            return
        text = TEXT.format(f"{pod.metadata.namespace}/{pod.metadata.name}")
        for obj in objects:
            if not self._is_told(obj):
                self._recorder.event(obj, "Warning", NOT_SIMULATED, text)

    def _acts(self, pod: Pod, group: str, plural: str) -> bool:
        """Return whether a Pod may update these objects or their status, as their operator would."""
        ways = [(verb, part) for part in ("status", "") for verb in ("patch", "update")]
        return any(self._may(pod, verb, group, plural, part) for verb, part in ways)

    def _may(self, pod: Pod, verb: str, group: str, plural: str, subresource: str) -> bool:
        namespace, account = pod.metadata.namespace, pod.spec.serviceAccountName
        question = SubjectAccessReviewSpec(
            user=f"system:serviceaccount:{namespace}:{account}",
            groups=account_groups(namespace),
            resourceAttributes=ResourceAttributes(
                group=group, resource=plural, subresource=subresource or None, verb=verb
            ),
        )
        try:
            return bool(self._client.create(SubjectAccessReview(spec=question)).status.allowed)
        except ApiError:
            return False

    def _is_told(self, obj: Any) -> bool:
        selector = f"involvedObject.uid={obj.metadata.uid},reason={NOT_SIMULATED}"
        try:
            return bool(self._client.list("events", obj.metadata.namespace or "default", field_selector=selector).items)
        except ApiError:
            return True
