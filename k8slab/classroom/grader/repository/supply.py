"""What learners create by hand, and an exercise may ask the grader to supply. `k8slab demo` supplies the same."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from functools import cached_property
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.classroom.grader.model.paths import quoted
from k8slab.explain.hints.manifest import field
from k8slab.kube.api import documents
from k8slab.notebook.lab import Lab

with lazy_imports(globals()):
    from k8slab.notebook.demo import application, missing_objects, story, worker_sizing

#: The seconds until Pods and claims exist, and show what they wait for.
WAITING = 5
#: The objects that Pods wait for, by resource: the name in ``supply``, and the kind.
_AWAITED = {
    "secrets": ("secrets", "Secret"),
    "configmaps": ("configmaps", "ConfigMap"),
    "persistentvolumeclaims": ("claims", "PersistentVolumeClaim"),
}


class Supply:
    """Supplies the ``wanted`` kinds of things for a manifest, and adds a line about each to ``log``."""

    def __init__(self, manifest: str, wanted: Collection[str], log: list[str]) -> None:
        self._manifest, self._wanted, self._log = manifest, wanted, log

    @cached_property
    def _application(self) -> application.Application:
        return application.Application(self._manifest)

    def lab_setup(self, setup: dict[str, Any]) -> dict[str, Any]:
        """Return the arguments of a check's lab, with workers that have the names, labels and sizes that Pods need."""
        workers = setup.get("workers", 3)
        is_own = not isinstance(workers, int) or any(setup.get(key) for key in ("cloud", "desktop", "worker"))
        if "nodes" not in self._wanted or is_own or not workers:
            return setup
        shapes = worker_sizing.fitting(self._application.objects, workers)
        if not any(shapes) and len(shapes) == workers:
            return setup
        self._log += [f"Named a worker {quoted(shape['name'])}" for shape in shapes if "name" in shape]
        self._log += filter(None, [worker_sizing.told(shapes)])
        self._log += [f"Raised the number of workers to {len(shapes)}"] * (len(shapes) > workers)
        return setup | {"workers": shapes}

    def filled(self, texts: list[str]) -> list[str]:
        """Return the manifest's documents with their placeholders filled in."""
        if "placeholders" not in self._wanted:
            return texts
        self._log += [f"Filled in {quoted(old)} as {quoted(new)}" for old, new in self._application.filled.items()]
        return [part.text for part in self._application.parts]

    def options(self) -> list[str]:
        """Return kubectl's option for the objects without a namespace, if the others show which one is meant."""
        if "default-namespace" not in self._wanted:
            return []
        objects = self._application.objects
        named = {field(one, "metadata", "namespace") for one in objects} | {self._application.home}
        named -= {None, ""}
        if len(named) != 1 or named == {"default"}:
            return []
        (name,) = named
        self._log.append(f"Used {quoted(name)} as the namespace of any object that names none")
        return [f"--namespace={name}"]

    def before(self, lab: Lab) -> None:
        """Create what must exist before the manifest is applied."""
        if not self._wanted:
            return
        for text in self._prerequisites(lab):
            if not lab.kubectl(["create", "-f", "-"], text, echo=False).exit_code:
                body = documents.load(text)
                self._log.append(f"Created the {body['kind']} {quoted(str(body['metadata']['name']))}")
        steps = _silent_story(lab)
        if "images" in self._wanted:
            story.load_images(steps, self._application.loaded())
        if "operators" in self._wanted and not self._application.definitions:
            story.install_operators(steps, self._application, any_kind=True)
        self._log += steps.notices

    def after(self, lab: Lab) -> None:
        """Create what the manifest's Pods and claims wait for."""
        if {"secrets", "configmaps", "claims", "storage"}.isdisjoint(self._wanted):
            return
        lab.run(WAITING)
        for one in list(missing_objects.missing(lab)):
            name, kind = _AWAITED[one.resource]
            if name in self._wanted:
                text = "" if one.command else one.manifest(lab.clock.unix_us // SECOND)
                if not lab.kubectl((one.command or "create -f -").split(), text, echo=False).exit_code:
                    self._log.append(f"Created the {kind} {quoted(one.name)} with made-up contents")
        if "storage" in self._wanted:
            story.provide_storage(steps := _silent_story(lab))
            self._log += steps.notices

    def _prerequisites(self, lab: Lab) -> Iterator[str]:
        """Yield manifests of what the application uses but does not define. The lab may have some already."""
        if "namespaces" in self._wanted:
            yield from (_manifest("Namespace", name=name) for name in self._application.namespaces())
        if "service-accounts" in self._wanted and (accounts := self._application.accounts()):
            # A ServiceAccount may belong in a namespace that the manifest defines.
            lab.kubectl(["apply", "-f", "-"], self._application.spaces, echo=False)
            yield from (_manifest("ServiceAccount", name=name, namespace=space) for space, name in accounts)
        if "classes" in self._wanted:
            yield from self._application.classes([str(one.metadata.name) for one in lab.list("storageclasses")])


def _manifest(kind: str, **metadata: str) -> str:
    return documents.dump({"apiVersion": "v1", "kind": kind, "metadata": metadata})


def _silent_story(lab: Lab) -> story.Story:
    steps = story.Story(lab, str)
    steps.chapter("")
    return steps
