"""The lines of a scenario's `do` and of a sweep's script.

    kubectl scale deployment web --replicas=3
    instant kubectl delete pod web        # without the 0.1 seconds that follow a change
    traffic svc/web rps=50 timeout=2s     # the arguments of lab.traffic
    traffic                               # the loads' results in the last 10 seconds
    fail_node worker-1                    # any fault of lab.faults
    stop_traffic 1                        # stops a load; the first one that was started is 1
    install traefik                       # an add-on of lab.install
    node worker-1 systemctl stop kubelet  # a script in a node's shell, which reaches no real file or URL
    wait 30s

As in a shell, `$(kubectl ...)` in a line is replaced by that command's output.
"""

from __future__ import annotations

import inspect
import json
import re
import shlex
from collections.abc import Callable
from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.faults.fault_table import VERBS
from k8slab.engine.cluster.faults.wording import fault_title
from k8slab.errors import CommandError
from k8slab.kube.api import yaml_reader
from k8slab.notebook.lab.scenario import sentences
from k8slab.notebook.terminal.caller import Caller
from k8slab.notebook.terminal.command_line import without_pause
from k8slab.notebook.terminal.typed_paths import Composed
from k8slab.programs.kubectl.output import Output

KUBECTL, TRAFFIC, WAIT = "kubectl", "traffic", "wait"
NODE, INSTALL, INSTANT, STOP_TRAFFIC = "node", "install", "instant", "stop_traffic"
#: A script that names no path, and so grants no access to files.
NO_PATHS = "true"
#: The words that a line can start with.
FIRST_WORDS = (KUBECTL, *sorted((*VERBS, TRAFFIC, WAIT, NODE, INSTALL, INSTANT, STOP_TRAFFIC)))
_INNER = re.compile(r"\$\((kubectl [^()]*)\)")


class Line(NamedTuple):
    """A command that was run, as a user would type it, with its output and exit code.

    For a fault, a load, an add-on or a wait, ``sentence`` says what the command does, in the current language. A slide
    shows it in place of the command, which may be Python.
    """

    command: str
    output: str
    exit_code: int = 0
    sentence: str = ""


def check_line(line: str) -> None:
    """Raise CommandError if a line does not start with a known word."""
    if line.partition(" ")[0] not in FIRST_WORDS:
        raise CommandError(f"{line!r} is neither a kubectl command nor one of {', '.join(FIRST_WORDS[1:])}")


def run_line(lab: Any, line: str, wait: Callable[[str], object] | None = None, typed: str = "") -> Line:
    """Run a line in a lab. Raises K8sLabError if a line other than a kubectl command fails.

    ``wait`` advances lab time. ``typed`` is the line before its placeholders were replaced: only the paths in it reach
    the real disk.
    """
    verb, _space, rest = line.partition(" ")
    if verb == INSTANT:
        if rest.split()[:1] != [KUBECTL]:
            raise CommandError(f"{INSTANT} needs a kubectl command, as in: instant kubectl delete pod web")
        with without_pause():
            return run_line(lab, rest.strip(), wait, typed)
    if verb in _OWN_SYNTAX:
        return _OWN_SYNTAX[verb](lab, rest.strip())
    typed, line = typed or line, _INNER.sub(lambda match: _kubectl(lab, match[1], typed or line).stdout.strip(), line)
    if line.partition(" ")[0] == KUBECTL:
        output = _kubectl(lab, line, typed)
        return Line(line, printed(output), output.exit_code)
    if line == TRAFFIC:
        return Line(line, _recent_requests(lab))
    try:
        verb, *words = shlex.split(line, comments=True)
        pairs = [word.split("=", 1) for word in words[1:]] if verb == TRAFFIC else []
        options = {name: yaml_reader.load(value) for name, value in pairs}
        targets = words[: len(words) - len(pairs)]
        name = {TRAFFIC: "traffic", WAIT: "run"}.get(verb, f"faults.{verb}")
        method = lab.traffic if verb == TRAFFIC else lab.run if verb == WAIT else getattr(lab.faults, verb)
        bound = inspect.signature(method).bind(*targets, **options)
    except (ValueError, TypeError) as error:
        usage = " Write options as name=value." if line.startswith(TRAFFIC) else ""
        raise CommandError(f"{line!r} has invalid arguments: {error}.{usage}") from None
    (wait if wait and verb == WAIT else method)(*targets, **options)
    shown = [*map(json.dumps, targets), *(f"{key}={json.dumps(value, default=str)}" for key, value in options.items())]
    bound.apply_defaults()
    return Line(f"lab.{name}({', '.join(shown)})", "", sentence=_sentence(verb, bound, options))


def _sentence(verb: str, bound: inspect.BoundArguments, options: dict[str, Any]) -> str:
    if verb == TRAFFIC:
        return sentences.traffic_sentence(bound.arguments["target"], bound.arguments["rps"], options)
    if verb == WAIT:
        return sentences.wait_sentence(str(bound.args[0]))
    return fault_title(verb, bound.args)


def _on_node(lab: Any, text: str) -> Line:
    name, _space, script = text.partition(" ")
    if not script.strip():
        raise CommandError(f"{NODE} needs a node and a command, as in: node worker-1 systemctl stop kubelet")
    output = lab.node(name).run(script, "", Caller())
    is_first = name == next(iter(lab.cluster.kubelets))
    return Line(script if is_first else f"[{name}] {script}", printed(output), output.exit_code)


def _install(lab: Any, name: str) -> Line:
    lab.install(name, echo=False)
    return Line(f"lab.install({json.dumps(name)})", "", sentence=sentences.install_sentence(name))


def _stop_traffic(lab: Any, number: str) -> Line:
    senders = lab.cluster.senders
    loads = {str(count): load for count, load in enumerate(senders.loads, 1)}
    if number not in loads:
        raise CommandError(f"{STOP_TRAFFIC} needs the number of a load, counted from 1. This lab has {len(loads)}")
    senders.stop(loads[number])
    return Line(f"{STOP_TRAFFIC} {number}", "", sentence=sentences.stop_traffic_sentence(number))


_OWN_SYNTAX = {NODE: _on_node, INSTALL: _install, STOP_TRAFFIC: _stop_traffic}


def printed(output: Output) -> str:
    """Return everything that a command wrote, in that order."""
    return output._in_order.rstrip()


def _recent_requests(lab: Any) -> str:
    """Summarize the requests that all loads sent in their last 10 whole seconds."""
    # A request in flight has no result yet. Stopping a load completes such requests, so a copy's loads are stopped.
    cluster = lab.fork().cluster
    last = cluster.clock.now - SECOND
    for load in cluster.senders.loads:
        load.stop()
    every = (second for load in cluster.senders.loads for second in load.result().seconds)
    seconds = [second for second in every if last - 10 * SECOND < second.time <= last]
    lost, total = sum(one.lost for one in seconds), sum(one.lost + one.answered for one in seconds)
    summary = f"Requests in the last 10 seconds: {total:,}. Lost: {lost / max(total, 1):.0%}"
    running = lab.cluster.senders.running
    if any(load.retries for load in running):
        summary += f"\nCurrent attempts per second, with retries: {sum(load.offered for load in running):,.0f}"
    return summary


def _kubectl(lab: Any, line: str, typed: str) -> Output:
    command = line.removeprefix(KUBECTL).strip()
    output: Output = lab.kubectl(command if typed == line else Composed(command, typed), echo=False)
    return output
