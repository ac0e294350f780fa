"""The actions that users trigger on a cluster from the live view."""

from __future__ import annotations

import shlex
from typing import Any

from k8slab.base.i18n import N_, _
from k8slab.engine.cluster.faults.wording import fault_sentence
from k8slab.errors import K8sLabError

#: The verbs that ``lab.submit`` handles.
LAB_VERBS = frozenset({"fail", "recover", "cordon", "uncordon", "drain", "delete", "step"})
#: The components that run only as static Pods, and that are stopped by removing their manifest.
STATIC = ("kube-apiserver", "etcd")
#: The faults that the board's buttons inject, by the action's verb.
_FAULTS = {"fail": "fail_node", "recover": "recover_node", "crash": "crash", "start": "start"}
#: What the user can expect after each of them.
_OUTLOOK = {
    "fail": N_("The control plane will notice when it misses the node's heartbeats."),
    "recover": N_("It is booting."),
    "crash": N_("The objects that it manages stay as they are."),
    "start": N_("It is catching up."),
}


def perform(lab: Any, verb: str, target: str, args: dict[str, Any]) -> str:
    """Apply a live view action, such as draining a node, and return the message for the user.

    Raises K8sLabError for an unknown verb, and passes on the lab's errors.
    """
    if verb in LAB_VERBS:
        return lab.submit(verb, target, args) or (_message(verb, target) if verb in _FAULTS else "")
    if verb in ("crash", "start"):
        name = target.removeprefix("component/")
        _switch(lab, name, verb == "start")
        return _message(verb, name)
    if verb == "probe":
        act = lab.faults.pass_probe if args.get("on") else lab.faults.fail_probe
        act(f"{args.get('namespace') or 'default'}/{target.removeprefix('pod/')}", str(args.get("kind")))
        return ""
    if verb == "scale":
        kind, namespace, name = target.split("/")
        return _kubectl(lab, f"scale {kind}/{shlex.quote(name)} --replicas={int(args['replicas'])}", namespace)
    if verb == "create":
        name, image = (shlex.quote(str(args.get(key) or "").strip()) for key in ("name", "image"))
        return _kubectl(lab, f"create deployment {name} --image={image} --replicas={int(args.get('replicas') or 1)}")
    raise K8sLabError(f"there is no action {verb!r}")


def _message(verb: str, target: str) -> str:
    return f"{fault_sentence(_FAULTS[verb], [target])} {_(_OUTLOOK[verb])}"


def _kubectl(lab: Any, command: str, namespace: str = "") -> str:
    where = f" --namespace={shlex.quote(namespace)}" if namespace and namespace != "default" else ""
    output = lab._kubectl_without_files(command + where)
    if output.exit_code:
        raise K8sLabError(output.stderr.strip().removeprefix("error: "))
    return f"kubectl {command}{where}\n{output.text.strip()}"


def _switch(lab: Any, name: str, on: bool) -> None:
    if name not in STATIC:
        return lab.faults.start(name) if on else lab.faults.crash(name)
    file = f"{name}.yaml"
    for node, installed in lab.cluster.control_plane.installed.items():
        is_there = file in lab.cluster.kubelets[node].manifests
        if on and not is_there and file in installed:
            # Exercises do not accept this button as a repair, so the journal records it.
            lab.cluster.gate.record("note", {"button": "Start"})
            lab.faults.write_manifest(node, file, installed[file])
        elif is_there and not on:
            lab.faults.remove_manifest(node, file)
    return None
