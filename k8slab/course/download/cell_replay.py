"""A replay of a lesson's cells that runs no Python, because a saved notebook is untrusted.

Manifests, commands and recorded actions run inside a lab, where they reach no real file or URL. Of a cell's Python,
only the calls that create the lab, let time pass or run a literal kubectl command are read.
"""

from __future__ import annotations

import ast
import re
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import parse_duration
from k8slab.course.checks.prepared import prepare, scenario_of
from k8slab.course.lessons.checkpoints.answer_source import recording_in
from k8slab.errors import K8sLabError
from k8slab.notebook.lab import Lab, recorded_cell
from k8slab.notebook.terminal.caller import Caller
from k8slab.notebook.terminal.mixed_cell import cell_parts

#: The longest wait in seconds. Pods start within it, and a longer one changes no manifest.
MAX_WAIT = 15
_MAX_WORKERS = 10
_LONG_SLEEP = re.compile(r"(?<!\\\n)^sleep +(?:\d{3,}|\d+[mhd])", re.M)
_PROMPT = re.compile(r"^[ \t]*(?:\$ |[%!](?=kubectl|helm))", re.M)
_MANIFEST = re.compile(r"(?:\s*(?:#.*|---)\n)*\s*(?:apiVersion|kind|metadata|spec):")


class Key(NamedTuple):
    """An object: its resource with the API group, its namespace and its name."""

    resource: str
    namespace: str
    name: str


class CellReplay:
    """The lab of a lesson whose cells are replayed. `support` is the lesson's support folder.

    Attributes:
        files: The node, the path and the text of each file that every new lab gets.
    """

    def __init__(self, support: Path, files: list[tuple[str, str, str]]) -> None:
        self._support, self.files = support, files
        self.lab: Lab | None = None

    def run(self, source: str) -> list[Key]:
        """Replay a cell, and return the objects that it has written in the lab that it leaves."""
        before, start = self.lab, len(self.lab.cluster.journal) if self.lab else 0
        with suppress(K8sLabError):
            self._replay(recording_in(source))
            self._run_code(source)
        return written(self.lab, start) if self.lab and self.lab is before else []

    def run_recording(self, text: str) -> list[Key]:
        """Replay the lines of a `%%recorded` cell, and return the objects that they have written."""
        start = len(self.lab.cluster.journal) if self.lab else 0
        with suppress(K8sLabError):
            self._replay(text)
        return written(self.lab, start) if self.lab else []

    def _replay(self, text: str) -> None:
        if self.lab is None:
            return
        steps = recorded_cell.parse(text)
        for number, entry in (one for one in steps if one.entry.kind in ("request", recorded_cell.FILE, "namespace")):
            recorded_cell.replay(self.lab, [recorded_cell.RecordedLine(number, entry._replace(time=0))])
            self.lab.run(1)

    def _run_code(self, source: str) -> None:
        first, _newline, body = source.partition("\n")
        magic, *arguments = first.split(None, 1) if first.startswith("%%") else [""]
        if magic in ("%%apply", "%%manifest"):
            self._shell(f"kubectl apply {''.join(arguments)} -f -", body)
        elif magic == "%%kubectl":
            self._shell(f"kubectl {''.join(arguments)}", body)
        elif magic in ("%%terminal", "%%node"):
            self._shell(body, node="".join(arguments).strip())
        elif magic == "%%writefile":
            self._shell(f"cat > {''.join(arguments)}", body)
        elif _MANIFEST.match(source):
            self._shell("kubectl apply -f -", source)
        elif not magic:
            for lines, is_python in cell_parts(_PROMPT.sub("", source).splitlines(keepends=True)):
                (self._python if is_python else self._shell)("".join(lines))

    def _shell(self, script: str, stdin: str = "", node: str = "") -> None:
        if self.lab is not None and script.strip():
            # In a here-document, `sleep` can be a line of a file.
            script = script if "<<" in script else _LONG_SLEEP.sub(f"sleep {MAX_WAIT}", script)
            self.lab.node(node or next(iter(self.lab.cluster.kubelets))).run(script, stdin, Caller())

    def _python(self, statement: str) -> None:
        """Do what a statement does, if it is one of the known calls and its arguments are literals."""
        try:
            call = getattr(ast.parse(statement).body[0], "value", None)
            if not isinstance(call, ast.Call):
                return
            arguments = [ast.literal_eval(one) for one in call.args]
            options = {one.arg: ast.literal_eval(one.value) for one in call.keywords}
        except (SyntaxError, ValueError, TypeError):
            return
        name, first = ast.unparse(call.func), next(iter(arguments), None)
        if statement.startswith("lab = ") and name in ("Lab", "lesson.lab"):
            self._start(name, _number(options.get("seed", first), 1), _number(options.get("workers"), 3))
        elif name == "lab.run" and self.lab is not None:
            self.lab.run(min(parse_duration(first) / SECOND if isinstance(first, str) else MAX_WAIT, MAX_WAIT))
        elif name == "lab.kubectl" and isinstance(first, str):
            self._shell(f"kubectl {first}")

    def _start(self, call: str, seed: int, workers: int) -> None:
        if call == "Lab":
            self.lab = lab = Lab(workers=min(workers, _MAX_WORKERS), seed=seed)
        elif scenario := scenario_of(self._support, {}):
            self.lab = lab = prepare(scenario, seed)
        else:
            return
        # Requests cost time, and change no manifest.
        for load in list(lab.cluster.senders.running):
            lab.cluster.senders.stop(load)
        for node, path, text in self.files:
            with suppress(K8sLabError):
                lab.cluster.faults.write_file(node, path, text)


def written(lab: Lab, start: int = 0) -> list[Key]:
    """Return the objects that the requests from a position of the journal on have created or changed."""
    found = []
    for entry in lab.cluster.journal.entries[start:]:
        data = entry.data
        is_write = entry.kind == "request" and data.get("verb") in ("create", "update", "patch")
        if is_write and data.get("subresource", "") in ("", "scale") and entry.name:
            resource = ".".join(filter(None, (data.get("resource"), data.get("group"))))
            found.append(Key(resource, data.get("namespace") or "", entry.name))
    return list(dict.fromkeys(found))


def _number(value: Any, default: int) -> int:
    return value if isinstance(value, int) and value >= 0 else default
