"""The manifests that a user has declared, and the references between them."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from k8slab.engine.cluster.addons import CONTROLLERS
from k8slab.errors import K8sLabError
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import POD_SPECS, Key, named_by
from k8slab.explain.hints.manifest import objects_in
from k8slab.kube.api import codec
from k8slab.notebook.lab.desired_state import Start, declared_on

if TYPE_CHECKING:
    from k8slab.notebook.lab.lab import Lab

Manifest = dict[str, Any]
Manifests = dict[Key, Manifest]
#: The workloads that keep a stated number of Pods.
SCALABLE = ("Deployment", "StatefulSet", "ReplicaSet")
#: The workloads whose Pods stay running.
LONG_RUNNING = (*SCALABLE, "DaemonSet", "Pod")
#: The objects in these namespaces belong to the cluster or to an add-on.
_SYSTEM = ("kube-system", "kube-public", *CONTROLLERS)
_ROUTING = ("Ingress", "HTTPRoute", "Gateway")
NODE_TERMS = "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms"
_BUILT_IN_LABELS = ("kubernetes.io/hostname", "kubernetes.io/os", "kubernetes.io/arch")
#: kubectl's generators write these fields without a value.
_FILLERS = ("resources", "strategy", "metadata", "annotations")


class Work:
    """The declared objects of a lab, oldest first. `own` names those that the user wrote after the position `start`.

    The objects in the text `manifest` are the user's too, whether or not the lab has them.
    """

    def __init__(self, lab: Lab, start: int = 0, manifest: str = "") -> None:
        self.manifests: Manifests = {}
        self._own: dict[Key, None] = {}
        self._named: dict[Key, list[Key]] = {}
        for one in declared_on(lab, [], Start()):
            self._add(Key(*one.key), one.body, one.position >= start)
        for body in objects_in(manifest):
            kind, name = str(body.get("kind")), field(body, "metadata.name")
            namespace = str(field(body, "metadata.namespace", lab.namespace))
            with suppress(K8sLabError):
                if not lab.client.scheme.by_kind(str(body.get("apiVersion")), kind).namespaced:
                    namespace = ""
                # The topics rely on the types of the fields.
                codec.from_dict(body, strict=False, scheme=lab.client.scheme)
                if isinstance(name, str):
                    self._add(Key(kind, namespace, name), body, True)

    def _add(self, key: Key, body: Manifest, is_own: bool) -> None:
        subjects = (namespace for _path, namespace in matches(body, "subjects[].namespace"))
        if key.namespace in _SYSTEM or key.name in _SYSTEM or any(one in _SYSTEM for one in subjects):
            return
        body = _without_fillers(body)
        body.pop("status", None)
        body["metadata"].pop("namespace", None)
        if key.namespace:
            body["metadata"]["namespace"] = key.namespace
        self.manifests[key] = body
        if is_own:
            self._own[key] = None

    @property
    def own(self) -> list[Key]:
        """The objects that the user has created or changed."""
        return list(self._own)

    def __getitem__(self, key: Key) -> Manifest:
        return self.manifests[key]

    def all(self, kinds: Iterable[str], namespace: str | None = None) -> list[Key]:
        """List the objects of some kinds, in one namespace or in all."""
        wanted = tuple(kinds)
        return [key for key in self.manifests if key.kind in wanted and namespace in (None, key.namespace)]

    def pod_spec(self, key: Key) -> Manifest:
        """Return a workload's Pod spec."""
        return dict(field(self[key], POD_SPECS[key.kind], {}))

    def pod_labels(self, key: Key) -> dict[str, str]:
        """Return the labels of a workload's Pods."""
        return dict(field(self[key], POD_SPECS[key.kind].removesuffix("spec") + "metadata.labels", {}))

    def node_labels(self, key: Key) -> dict[str, str]:
        """Return labels with which a node meets a workload's node selector and its required node affinity."""
        spec = self.pod_spec(key) if key.kind in POD_SPECS else {}
        labels = dict(spec.get("nodeSelector") or {})
        for one in field(spec, f"{NODE_TERMS}[0].matchExpressions", ()):
            if one.get("operator") in ("In", "Exists"):
                labels[one.get("key")] = field(one, "values[0]", "true")
        return {name: value for name, value in labels.items() if name not in _BUILT_IN_LABELS}

    def selected(self, namespace: str, labels: Mapping[str, str]) -> list[Key]:
        """List the long-running workloads whose Pods have some labels."""
        workloads = self.all(LONG_RUNNING, namespace) if labels else []
        return [key for key in workloads if labels.items() <= self.pod_labels(key).items()]

    def named(self, key: Key) -> list[Key]:
        """List the declared objects to which an object refers by name."""
        if key not in self._named:
            self._named[key] = []
            with suppress(K8sLabError):
                references = named_by(codec.from_dict(self[key], strict=False, unstructured=True))
                self._named[key] = list(dict.fromkeys(one.target for one in references if one.target in self.manifests))
        return list(self._named[key])

    def services_of(self, key: Key) -> list[Key]:
        """List the Services that select a workload's Pods."""
        labels = self.pod_labels(key).items() if key.kind in LONG_RUNNING else {}.items()
        selectors = {one: field(self[one], "spec.selector", {}) for one in self.all(("Service",), key.namespace)}
        return [one for one, selector in selectors.items() if selector and selector.items() <= labels]

    def neighbours(self, key: Key) -> list[Key]:
        """List the objects that name or select an object, whose experiments may therefore show it."""
        return [*(one for one in self.manifests if key in self.named(one)), *self.services_of(key)]

    def needed(self, keys: Iterable[Key]) -> list[Key]:
        """List what some workloads need to start: the objects that they name, and the Services that they call."""
        found = list(keys)
        given = len(found)
        for key in found:
            more = self.named(key) if key.kind not in _ROUTING else []
            if key.kind in (*POD_SPECS, "ConfigMap"):
                more += self._called(key)
            if key.kind == "PersistentVolumeClaim" or field(self[key], "spec.volumeClaimTemplates"):
                more += self.all(("PersistentVolume", "StorageClass"))
            found += [one for one in dict.fromkeys(more) if one not in found]
        return found[given:]

    def _called(self, key: Key) -> list[Key]:
        """List the Services that an object's settings name, and their workloads."""
        texts = [field(self[key], "data")]
        for group in ("initContainers", "containers") if key.kind in POD_SPECS else ():
            for container in self.pod_spec(key).get(group) or ():
                texts += [container.get(name) for name in ("env", "command", "args", "readinessProbe")]
        words, found = set(re.findall(r"[\w-]+", json.dumps(texts))), []
        for service in self.all(("Service",), key.namespace):
            if service.name in words:
                found += [service, *self.selected(key.namespace, field(self[service], "spec.selector", {}))]
        return found


def _without_fillers(value: Any) -> Any:
    """Copy plain data without the fields that say nothing."""
    if isinstance(value, list | tuple):
        return [_without_fillers(item) for item in value]
    if not isinstance(value, dict):
        return value
    copied = {name: _without_fillers(item) for name, item in value.items() if item is not None}
    return {name: item for name, item in copied.items() if item != {} or name not in _FILLERS}
