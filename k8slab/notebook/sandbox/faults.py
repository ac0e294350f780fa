"""The sandbox's menu of things to break."""

from __future__ import annotations

import shlex
from typing import Any, NamedTuple

from k8slab.base.i18n import N_, _
from k8slab.engine.cluster.faults.wording import fault_title, menu_title
from k8slab.notebook.lab.lab import Lab
from k8slab.notebook.sandbox.limits import SandboxError


class Fault(NamedTuple):
    """A menu entry. With a ``command`` for kubectl it acts on a ``resource``; without, it is one of ``lab.faults``."""

    #: What to look at afterwards.
    advice: str
    #: The title of a command. The table of faults has the others.
    title: str = ""
    resource: str = ""
    command: str = ""


FAULTS = {
    "delete-pod": Fault(
        N_("If a controller owns the Pod, it creates a replacement."),
        N_("Delete a Pod"),
        "pods",
        "delete pod {} --wait=false",
    ),
    "bad-image": Fault(
        N_("Look at the new Pod's Events. To fix it, use kubectl rollout undo."),
        N_("Roll out an image that does not exist"),
        "deployments",
        "set image deployment {} '*=nginx:no-such-tag'",
    ),
    "bad-selector": Fault(
        N_("The Service loses its endpoints. To fix it, use kubectl edit service."),
        N_("Give a Service a wrong selector"),
        "services",
        """patch service {} -p '{{"spec":{{"selector":{{"typo":"true"}}}}}}'""",
    ),
    "fail_node": Fault(
        N_("The control plane marks a failed node NotReady within a minute, and evicts its Pods five minutes later."),
    ),
    "crash": Fault(N_("Scale a Deployment, and see which step no longer happens.")),
    "heal": Fault(N_("Changes to objects stay until you fix them.")),
}


def menu(lab: Lab) -> list[dict[str, Any]]:
    """Return the faults that are possible in a lab, each with its targets."""
    with lab.lock:
        found = [{"name": name, "title": _title(name), "targets": _targets(lab, name)} for name in FAULTS]
    return [entry for entry in found if entry["targets"] or entry["name"] == "heal"]


def _title(name: str) -> str:
    return _(FAULTS[name].title) if FAULTS[name].command else menu_title(name)


def _targets(lab: Lab, name: str) -> list[str]:
    if not (resource := FAULTS[name].resource):
        # The scheduler and the workers come first, so that a careless click does not take down the API server.
        return sorted(lab.faults.targets(name), key=lambda one: ("scheduler" not in one, "control-plane" in one))
    objects = [one for one in lab.at().list(resource) if resource != "services" or one.spec.selector]
    return [
        f"{one.metadata.namespace}/{one.metadata.name}" for one in objects if one.metadata.namespace != "kube-system"
    ]


def inject(lab: Lab, name: str, target: str) -> str:
    """Inject one of `FAULTS`. Return what was done, and what to look at. Raises K8sLabError."""
    fault = FAULTS[name]
    with lab.lock:
        if not fault.command:
            lab.faults.apply(name, *filter(None, [target]))
            return f"{fault_title(name, [target])}\n{_(fault.advice)}"
        namespace, _slash, item = target.partition("/")
        command = f"{fault.command.format(shlex.quote(item))} -n {shlex.quote(namespace)}"
        output = lab.kubectl(command, echo=False)
    if output.exit_code:
        raise SandboxError(output.stderr.strip())
    return f"$ kubectl {command}\n{_(fault.advice)}"
