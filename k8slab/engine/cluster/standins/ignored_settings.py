"""Events that name the annotations, fields and configuration keys that a simulated add-on ignores."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.not_simulated import EVENT_REASON
from k8slab.kube.api.ownership import controller_of
from k8slab.kube.client import Client, Informer, Recorder
from k8slab.programs.runtime.addon_settings import AddonSettings

MAX_NAMES = 30


class IgnoredSettings:
    """The watcher of the objects that are addressed to one add-on.

    Args:
        client: a client that may read everything. The add-on's own ServiceAccount often may not create Events.
        settings: what the add-on reads.
    """

    def __init__(self, client: Client, settings: AddonSettings) -> None:
        self._client, self.settings = client, settings
        self._recorder = Recorder(client, client.clock, client.trace, "k8slab")
        self._informers: dict[str, Informer] = {}
        self._definitions = Informer(client, client.clock, "customresourcedefinitions")
        self._definitions.add_handler(self._defined, on_delete=self._undefined)

    def start(self) -> None:
        """Start the informers."""
        for resource in self.settings.annotated:
            self._watch(resource)
        if self.settings.configmap:
            self._watch("configmaps", self.settings.configmap.partition("/")[0])
        if self.settings.groups:
            self._definitions.start()

    def affecting(self, obj: Any) -> list[str]:
        """Return the ignored settings of a watched object, and those of the ConfigMap that applies to all of them."""
        cached = (each.get(obj.metadata.namespace, obj.metadata.name) for each in self._informers.values())
        if not any(each is not None and each.metadata.uid == obj.metadata.uid for each in cached):
            return []
        shared = self._informers["configmaps"].items() if self.settings.configmap else ()
        return [name for each in (obj, *shared) for name in self._ignored(each)]

    def _watch(self, resource: str, namespace: str | None = None) -> None:
        informer = self._informers[resource] = Informer(self._client, self._client.clock, resource, namespace=namespace)
        informer.add_handler(self._record, self._changed)
        informer.start()

    def _defined(self, definition: Any) -> None:
        if definition.spec.group in self.settings.groups and definition.metadata.name not in self._informers:
            self._watch(definition.metadata.name)

    def _undefined(self, definition: Any) -> None:
        if definition.metadata.name in self._informers:
            self._informers.pop(definition.metadata.name).stop()

    def _ignored(self, obj: Any) -> list[str]:
        """Return an object's ignored settings. One that a controller has generated has none that the user set."""
        return [] if controller_of(obj) is not None else self.settings.ignored(obj)

    def _changed(self, old: Any, new: Any) -> None:
        if set(self._ignored(new)) - set(self._ignored(old)):
            self._record(new)

    def _record(self, obj: Any) -> None:
        if ignored := self._ignored(obj):
            addon, names = self.settings.name, ", ".join(ignored[:MAX_NAMES]) + ", ..." * (len(ignored) > MAX_NAMES)
            text = f"k8slab: these settings are not simulated in {addon}, so they have no effect: {names}"
            self._recorder.event(obj, "Warning", EVENT_REASON, text)
