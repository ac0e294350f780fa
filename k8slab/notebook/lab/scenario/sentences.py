"""The sentences that a slide shows for the lines that are not shell commands, in the current language."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from k8slab.base.i18n import N_, _, ngettext
from k8slab.engine.cluster.faults.names import METHODS
from k8slab.engine.network.load_schedule import parse_schedule

#: What each fault of `lab.faults` does. The placeholders are its parameters, without those that hold a file's content.
FAULTS = {
    "close_port": N_("Close port {port} on {machine}"),
    "crash": N_("Crash {component}"),
    "cut_link": N_("Cut the link between {one} and {other}"),
    "delete_machine": N_("Delete the cloud instance of {machine}"),
    "drop_message": N_("Drop the message {kind} from {source} to {to}"),
    "fail_cloud": N_("Make the cloud API {api} fail"),
    "fail_node": N_("Power off {name}"),
    "fail_probe": N_("Make the {kind} probe of {pod} fail"),
    "fill_disk": N_("Fill etcd's database on {machine}"),
    "heal": N_("Undo all faults"),
    "limit_cloud": N_("Set the cloud quota {api} to {limit}"),
    "lossy_link": N_("Drop {loss} of the messages between {one} and {other}"),
    "open_port": N_("Open port {port} on {machine}"),
    "order_runtime": N_("Tell the container runtime on {node} to {verb} {target}"),
    "partition": N_("Cut {machines} off from the other nodes"),
    "pass_probe": N_("Let the {kind} probe of {pod} succeed again"),
    "pause": N_("Pause {controller}"),
    "recover_cloud": N_("Make the cloud API {api} work again"),
    "recover_node": N_("Power on {name}"),
    "remove_file": N_("Remove {path} from {node}"),
    "remove_manifest": N_("Remove the static Pod manifest {file} from {node}"),
    "remove_plugin": N_("Remove the CNI plugin's configuration from {machine}"),
    "remove_route": N_("Remove the route from {machine} to the Pods on {other}"),
    "repair_disk": N_("Repair the disk of {machine}"),
    "restore_etcd": N_("Restore etcd from a backup"),
    "restore_link": N_("Restore the link between {one} and {other}"),
    "restore_plugin": N_("Restore the CNI plugin's configuration on {machine}"),
    "restore_route": N_("Restore the route from {machine} to the Pods on {other}"),
    "resume": N_("Resume {controller}"),
    "shutdown_node": N_("Shut down {name}"),
    "slow_disk": N_("Delay the disk of {machine} by {delay}"),
    "slow_link": N_("Delay the link between {one} and {other} by {delay}"),
    "start": N_("Start {component}"),
    "start_machine": N_("Start the cloud instance of {machine}"),
    "stop": N_("Stop {component}"),
    "stop_machine": N_("Stop the cloud instance of {machine}"),
    "tell_etcd": N_("Send a request to etcd from {machine}"),
    "time_out": N_("Make the etcd member on {machine} start an election"),
    "wipe_disk": N_("Destroy etcd's data on {machine}"),
    "write_file": N_("Write {path} on {node}"),
    "write_manifest": N_("Write the static Pod manifest {file} on {node}"),
}
#: The options of a load, as they follow its sentence.
_LOAD_OPTIONS = {
    "source": N_("from {value}"),
    "namespace": N_("in the namespace {value}"),
    "timeout": N_("timeout: {value}"),
    "retries": N_("retries: {value}"),
    "connections": N_("connections: {value}"),
}


def fault_sentence(verb: str, arguments: Mapping[str, Any]) -> str:
    """Return the sentence of a fault, from all its arguments by name.

    >>> fault_sentence("partition", {"machines": ("worker-1", "worker-2")})
    'Cut worker-1, worker-2 off from the other nodes'
    """
    values = {name: ", ".join(value) if isinstance(value, tuple) else value for name, value in arguments.items()}
    return _(FAULTS[METHODS.get(verb, verb)]).format(**values)


def traffic_sentence(target: str, rate: Any, options: Mapping[str, Any]) -> str:
    """Return the sentence of a load, from its rate or schedule and the options that its line names.

    >>> traffic_sentence("svc/web", "0s=10,1m=50", {"retries": 2})
    'Start sending up to 50 requests per second to svc/web (retries: 2)'
    """
    rates = {one for _time, one in parse_schedule(rate)}
    peak = f"{max(rates):g}"
    values = {"target": target, "rate": _("up to {rate}").format(rate=peak) if len(rates) > 1 else peak}
    if duration := options.get("duration"):
        text = _("Send {rate} requests per second to {target} for {duration}")
        text = text.format(**values, duration=_in_words(str(duration)))
    else:
        text = _("Start sending {rate} requests per second to {target}").format(**values)
    notes = [_(note).format(value=options[name]) for name, note in _LOAD_OPTIONS.items() if name in options]
    return f"{text} ({', '.join(notes)})" if notes else text


def stop_traffic_sentence(number: str) -> str:
    """Return the sentence that stops a load, counted from 1."""
    return _("Stop load {number}").format(number=number)


def install_sentence(name: str) -> str:
    """Return the sentence that installs an add-on."""
    return _("Install {name}").format(name=name)


def wait_sentence(duration: str) -> str:
    """Return the sentence of a wait.

    >>> wait_sentence("1m30s"), wait_sentence("0.5s")
    ('Wait 1 minute 30 seconds', 'Wait 0.5s')
    """
    return _("Wait {duration}").format(duration=_in_words(duration))


def _in_words(duration: str) -> str:
    """Spell out a duration's units. One with a fraction or another unit stays as it is."""
    if not re.fullmatch(r"(\d+[smh])+", duration):
        return duration
    return " ".join(_count(int(number), unit) for number, unit in re.findall(r"(\d+)(.)", duration))


def _count(number: int, unit: str) -> str:
    phrases = {
        "s": ngettext("{n} second", "{n} seconds", number),
        "m": ngettext("{n} minute", "{n} minutes", number),
        "h": ngettext("{n} hour", "{n} hours", number),
    }
    return phrases[unit].format(n=number)
