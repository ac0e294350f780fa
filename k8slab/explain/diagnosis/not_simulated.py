"""The one rule that collects what the lab does not simulate in an object, from each component that knows."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from k8slab.engine.cluster.standins.custom_kinds import CustomKinds
from k8slab.engine.cluster.standins.field_notices import not_simulated_fields
from k8slab.engine.cluster.standins.stored_kinds import NOTICES
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.graph import POD_SPECS, Key, key_of
from k8slab.explain.analysis.observer import Observer
from k8slab.explain.analysis.unsimulated import Unsimulated
from k8slab.kube.api.ownership import controller_of
from k8slab.programs.containers.assumptions import has_fixed_answers
from k8slab.programs.containers.ignored_settings import all_settings, other_notices, significant_settings
from k8slab.programs.containers.placeholders import known_image, runs_placeholder

#: The API server puts this annotation on the FlowSchemas and priority levels that every cluster has.
_BOOTSTRAPPED = "apf.kubernetes.io/autoupdate-spec"


def not_simulated(view: Observer, keys: Iterable[Key]) -> list[Unsimulated]:
    """Return what the lab does not simulate in some objects. A Pod's workload stands for the Pod."""
    graph, found = view.graph, list[Unsimulated]()
    for key in keys if view.is_live else ():
        if key in graph.objects:
            obj = graph.workload(graph.objects[key])
            if ("not simulated", key_of(obj)) not in view.cache:
                view.cache["not simulated", key_of(obj)] = list(_of_object(view, obj))
            found += view.cache["not simulated", key_of(obj)]
    return list(dict.fromkeys(found))


def ignored_objects(view: Observer) -> dict[Key, Any]:
    """Return the objects on which nothing in the lab acts, although something would on a real cluster."""
    if "ignored objects" not in view.cache:
        kinds = CustomKinds(view.cluster)
        resources = [one for one in kinds.with_objects() if kinds.is_ignored(one)] if view.is_live else []
        resources += [one for one in view.resources if view.is_live and (one.group, one.plural) in NOTICES]
        plurals = dict.fromkeys(one.group_resource for one in resources)
        objects = (obj for plural in plurals for obj in view.snapshot.list(plural))
        view.cache["ignored objects"] = {key_of(obj): obj for obj in objects if _is_written_by_user(obj)}
    found: dict[Key, Any] = view.cache["ignored objects"]
    return found


def _is_written_by_user(obj: Any) -> bool:
    return hasattr(obj, "kind") and not controller_of(obj) and _BOOTSTRAPPED not in (obj.metadata.annotations or {})


def _of_object(view: Observer, obj: Any) -> Iterator[Unsimulated]:
    key = key_of(obj)
    if key in ignored_objects(view):
        yield Unsimulated(key, "object")
        return
    yield from (Unsimulated(key, "field", path) for path in not_simulated_fields(obj))
    if operators := view.cluster.operators:
        yield from (Unsimulated(key, "setting", name) for name in operators.ignored_settings(obj))
    if obj.kind in POD_SPECS:
        # During a rollout, the Pods run different templates.
        pods = {str([one.image for one in pod.spec.containers]): pod for pod in reversed(view.graph.pods(obj))}
        for pod in pods.values() or [None]:
            yield from _of_containers(view, key, pod, pod.spec if pod else field(obj, POD_SPECS[obj.kind]))


def _of_containers(view: Observer, key: Key, pod: Any, spec: Any) -> Iterator[Unsimulated]:
    containers = [*field(spec, "initContainers", ()), *field(spec, "containers", ())]
    for one in containers:
        name = one.name if containers[1:] else ""
        image, process = view.started(pod, one.name) if pod else (None, None)
        image = image or known_image(view.cluster.images, one.image or "")
        if image is None:
            continue
        is_system = key.namespace == "kube-system" and pod is not None and view.knowledge(pod, one.name) is None
        is_placeholder = not is_system and runs_placeholder(image, process)
        if is_placeholder:
            yield Unsimulated(key, "program", one.image, name)
        if process is not None and not (is_placeholder and process.program.stand_in):
            yield from _of_process(view, Unsimulated(key, "setting", "", name), image, process)


def _of_process(view: Observer, place: Unsimulated, image: Any, process: Any) -> Iterator[Unsimulated]:
    """Yield the settings that a running program ignores, and the limits that it has reported."""
    key, container = place.key, place.container
    # The Events of an add-on name the settings that matter, and most of its arguments only connect it to the cluster.
    is_addon = bool(image.addon or (image.program.client and image.program.stand_in))
    significant = () if is_addon else significant_settings(process)
    for name in all_settings(process):
        yield Unsimulated(key, "setting", name, container, name in significant)
    for one in other_notices(process):
        is_skipped = one.effect == "refused" and not has_fixed_answers(process.program)
        text = view.mask.log(one.message)
        yield Unsimulated(key, "command" if is_skipped else "notice", text, container, one.effect != "placeholder")
    if image.assumed_version and not image.only_answers:
        text = f"version {image.assumed_version} of this image is not simulated, so it behaves like another version"
        # A finding that depends on the version already states that assumption.
        yield Unsimulated(key, "notice", text, container, is_significant=False)
