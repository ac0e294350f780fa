"""The lab's side: each sequence runs in its own copy of a lab."""

import functools
import shlex
from collections.abc import Iterable

import msgspec

from k8slab import Lab
from k8slab.base.sim.clock import SECOND
from tests.real_cluster.differential.backoff import JobBackoff
from tests.real_cluster.differential.recording import Answer, Recording
from tests.real_cluster.differential.resources import API_PATHS, home_of, namespace_name
from tests.sequences.placeholders import fill
from tests.sequences.steps import Kubectl, Manifest

NAMESPACE = namespace_name(0)
#: The simulated seconds after each command, and at the end. Their sum stays below a Deployment's progress deadline.
AFTER_COMMAND, AT_END = 25, 150
#: The resources that show the hashes of Pod templates.
WITH_HASHES = ("replicasets", "controllerrevisions", "events")


@functools.cache
def booted_lab() -> Lab:
    """Return the lab of which each sequence gets a copy."""
    lab = Lab(workers=2)
    lab.kubectl(["create", "namespace", NAMESPACE], echo=False)
    lab.run(AFTER_COMMAND)
    return lab


def play_in_lab(steps: Iterable[Kubectl], original: Lab | None = None) -> Recording:
    lab = (original or booted_lab()).fork()
    recording, backoff = Recording(), JobBackoff()
    for step in steps:
        command = fill(step.command, NAMESPACE, lambda: _objects(lab, ("pods", "persistentvolumes")))
        stdin = fill(step.stdin, NAMESPACE, lambda: _objects(lab, ("pods", "persistentvolumes")))
        output = lab.kubectl(["-n", NAMESPACE, *shlex.split(command)], stdin, echo=False)
        recording.answers.append(Answer(step, output.exit_code, output.stdout + output.stderr))
        lab.run(AFTER_COMMAND)
        while backoff.is_waiting(_objects(lab, ("jobs",), NAMESPACE), lab.cluster.clock.now / SECOND):
            lab.run(AFTER_COMMAND)
        recording.note_hashes(_objects(lab, WITH_HASHES, NAMESPACE))
    lab.run(AT_END)
    return recording.finish(_objects(lab, API_PATHS), NAMESPACE)


def _objects(lab: Lab, plurals: Iterable[str], namespace: str | None = None) -> list[Manifest]:
    """Return the sequence's objects. All volumes are among them, because the lab runs no other sequence."""
    found = []
    for plural in plurals:
        for obj in msgspec.json.decode(msgspec.json.encode(list(lab.list(plural, namespace)))):
            if home_of(obj) == NAMESPACE or _is_about_volume(obj):
                found.append(obj)
    return found


def _is_about_volume(obj: Manifest) -> bool:
    return obj.get("involvedObject", obj)["kind"] == "PersistentVolume"
