"""A scenario's waits, faults and loads as sentences, which a video shows in place of Python."""

from __future__ import annotations

import re

from k8slab.base.i18n import _
from k8slab.explain.views.timeline_labels import fault_label
from k8slab.explain.walkthrough.sentences import FAULTS
from k8slab.notebook.lab.scenario.lines import STOP_TRAFFIC

_CALL = re.compile(r"lab\.(?:faults\.)?(\w+)\((.*)\)", re.DOTALL)
#: An argument as `run_line` shows it. Masking may have left it invalid as JSON.
_ARGUMENT = re.compile(r'(?:(\w+)=)?(?:"((?:\\.|[^"\\])*)"|([^\s,]+))')


def sentence(command: str) -> str:
    """Return the sentence for the ``command`` of a `Line`, or "" if a user would type it.

    >>> sentence('lab.run("5m")'), sentence('lab.faults.fail_node("worker-1")'), sentence("kubectl get pods")
    ('Wait 5m.', 'Node worker-1 loses power.', '')
    """
    if command.startswith(f"{STOP_TRAFFIC} "):
        return _("Stop load {number}.").format(number=command.split()[1])
    if not (call := _CALL.fullmatch(command)):
        return ""
    verb, arguments = call[1], [(name, text or value) for name, text, value in _ARGUMENT.findall(call[2])]
    targets = [value for name, value in arguments if not name]
    if verb == "run":
        return _("Wait {duration}.").format(duration=targets[0])
    if verb == "install":
        return _("Install {name}.").format(name=targets[0])
    if verb == "traffic":
        options = ", ".join(f"{name}={value}" for name, value in arguments if name)
        return _("Start sending requests to {target}.").format(target=targets[0]) + f" ({options})" * bool(options)
    if verb in FAULTS:
        return _(FAULTS[verb]).format(target=" ".join(targets))
    return _("Fault: {action}.").format(action=fault_label(verb, targets))
