"""The setup of an incident's lab: deploy the application, start traffic and inject the faults."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from k8slab.base.kubernetes_version import LEGACY_VERSION
from k8slab.course.checks.task import filled
from k8slab.course.incidents import catalogue, users
from k8slab.course.incidents.catalogue import IncidentError
from k8slab.course.incidents.diagnosis import leave_logs
from k8slab.course.incidents.plan import ENTRY_NODE, REGISTRY, Plan, Planned, plan
from k8slab.engine.network.load import Load
from k8slab.errors import K8sLabError
from k8slab.notebook.lab import Lab
from k8slab.programs.runtime.program import EVERY_LIBRARY

#: The text of a ``scenario.py`` for incidents.
SOURCE = "from k8slab.course.incidents.scenario import scenario\n"
#: The key of the journal entries that mark each fault and the alert, for the post-mortem.
NOTE = "incident"
#: Lab times in seconds: normal service before the first fault, the longest wait for a fault to affect users, and the
#: delay from then until the alert. The wait outlasts the 300 seconds for which Pods tolerate a NotReady node.
_BEFORE, _ONSET, _UNTIL_ALERT = 20, 360, 50
#: The longest wait for the height of a wave of failures.
_PEAK = 180
_ENTRYPOINT = "/app/entrypoint.sh"
_BAD_RELEASE = (
    'echo "Starting {api} {bad_version}"; sleep 1; echo "FATAL: cannot load module pricing_rules" >&2; exit 1'
)


def scenario(seed: int, own: Mapping[str, Any]) -> Lab:
    """Create the failing cluster of an incident.

    Args:
        seed: Ignored, so that the grader and the learner get the same lab. The seed in ``own`` is used.
        own: The result of ``incident_values``.

    Raises:
        IncidentError: A command of a fault entry failed, or the faults do not affect users.
    """
    found = plan(own)
    workers = len(found.values["workers"].split())
    # Stored incidents state no version, and their commands name CoreDNS's Pods, whose names depend on the image.
    lab = Lab(workers=workers, worker={"cpu": "2"}, seed=own["seed"], images="strict", kubernetes=LEGACY_VERSION)
    _deploy(lab, found)
    load = users.start(lab, found.values)
    for distraction in found.distractions:
        _run(lab, filled(distraction.cause, found.values), f"the distraction `{distraction.name}`")
    lab.run(_BEFORE)
    for fault in found.faults:
        _cause(lab, fault)
        if not _await_failures(lab, load, below=1, seconds=_ONSET):
            raise IncidentError(f"no request fails within six minutes of the `cause` of `{fault.kind.name}`")
    lab.run(_UNTIL_ALERT)
    if users.period(found.values):
        # The alert comes at the height of a wave of failures, and not between two.
        _await_failures(lab, load, below=0.5, seconds=_PEAK)
    leave_logs(lab, found)
    _note(lab, "alert")
    return lab


def _await_failures(lab: Lab, load: Load, below: float, seconds: int) -> bool:
    """Advance the lab until the success rate is below a value, and return whether that happened in time."""
    deadline = lab.now + seconds
    while (share := users.rate(load, 5)) is not None and share >= below:
        if lab.now > deadline:
            return False
        lab.run(5)
    return True


def _deploy(lab: Lab, found: Plan) -> None:
    known, values = catalogue.applications(), found.values
    runtime = known["runtimes"][found.application["runtime"]]
    files = {runtime["file"]: filled(found.application["source"], values) + "\n", EVERY_LIBRARY: ""}
    image = {"size": "30M", "entrypoint": [_ENTRYPOINT], "workdir": "/app", "packages": runtime["packages"]}
    scripts = {"version": f"exec {runtime['program']} {runtime['file']}", "bad_version": filled(_BAD_RELEASE, values)}
    images = {
        f"{values['repository']}:{values[tag]}": image | {"program": {"files": files | _executable(script)}}
        for tag, script in scripts.items()
    }
    lab.images.bring(json.dumps(images))
    lab.images.protect(REGISTRY, "deploy", values["registry_password"])
    lab.namespace = values["namespace"]
    prepare = "kubectl create namespace {namespace}\nkubectl config set-context --current --namespace={namespace}\n"
    _run(lab, filled(prepare + "ssh {db_node} mkdir -p /mnt/{db}", values), "the application")
    lab.apply(filled(known["manifest"], values), echo=False)
    lab.run_until_ready("3m")
    fill = filled("kubectl exec {db}-0 -- " + known["databases"][found.application["database"]]["fill"], values)
    _run(lab, fill, "the application")
    for fault in found.faults:
        if fault.kind.images:
            lab.images.bring(fault.fill(fault.kind.images))
        if fault.kind.setup:
            _run(lab, fault.fill(fault.kind.setup), f"the `setup` of `{fault.kind.name}`")
            lab.settle("8s", "2m")
    if users.records(lab, values) != values["items"].split():
        names = " and ".join(f"`{fault.kind.name}`" for fault in found.faults)
        raise IncidentError(f"the application does not work after the `setup` of {names}")


def _executable(script: str) -> dict[str, str]:
    # The second entry holds the file's mode and owner.
    return {_ENTRYPOINT: f"#!/bin/sh\n{script}\n", f"{_ENTRYPOINT}\0": "755 0 0"}


def _cause(lab: Lab, fault: Planned) -> None:
    _note(lab, "fault")
    _run(lab, fault.fill(fault.kind.cause), f"the `cause` of `{fault.kind.name}`")
    if fault.kind.inject:
        method, *arguments = map(fault.fill, fault.kind.inject)
        try:
            getattr(lab.faults, method)(*arguments)
        except K8sLabError as error:
            raise IncidentError(f"the `inject` of `{fault.kind.name}` failed: {error}") from None
    lab.run(10)


def _run(lab: Lab, script: str, what: str) -> None:
    # The subshell keeps the script's variables and options out of the learner's shell.
    output = lab.node(ENTRY_NODE).run(f"(\nset -e\n{script}\n)")
    if output.exit_code:
        error = output.stderr.strip() or "it printed no error, so try the commands one by one in a terminal"
        raise IncidentError(f"a command of {what} failed with exit code {output.exit_code}: {error}")


def _note(lab: Lab, event: str) -> None:
    lab.cluster.gate.record("note", {NOTE: event, "revision": lab.history.revision})
