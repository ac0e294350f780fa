"""The format of a scenario file.

    title: A worker node fails
    about: When does the control plane notice, and what does it do?
    lab: {workers: 3}                     # arguments of Lab
    steps:
    - say: Three replicas, spread over the workers.
      notes: Only the presenter reads this.
      apply: web.yaml                     # or the YAML itself; a path is relative to the scenario file
      do: kubectl scale deployment web --replicas=3
      wait: 20s
      expect:
        kubectl get deployment web: 3/3   # a command, and what its output has to contain
    - predict:
        question: What does `kubectl get nodes` say 30 seconds later?
        choices:
        - {text: Ready, right: true, why: The grace period for heartbeats is 50 seconds.}
        - text: NotReady
      do: fail_node worker-1              # any fault of lab.faults
      wait: 30s

Each step does what it says in this order: predict, apply, do, wait, expect. `do` takes one line or a list of them;
`$(kubectl ...)` in it is what that command prints, as in a shell.
"""

from __future__ import annotations

from importlib.resources import files
from pathlib import Path
from typing import Any

import msgspec

from k8slab import textfile
from k8slab.api.documents import DocumentError, load
from k8slab.cluster.faults.injection import VERBS
from k8slab.errors import K8sLabError
from k8slab.sim.duration import parse_duration

KUBECTL = "kubectl"
_LIBRARY = files("k8slab.lab.scenario").joinpath("library")


class ScenarioError(K8sLabError):
    """A scenario cannot be read, or did not go as it says; the message tells where."""


class Choice(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A possible answer, whether it is the right one, and a word on it."""

    text: str
    right: bool = False
    why: str = ""


class Question(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """What the audience is asked before the cluster answers."""

    question: str
    choices: tuple[Choice, ...]

    @property
    def right(self) -> int:
        """The number of the right choice, from 1."""
        return next(number for number, choice in enumerate(self.choices, 1) if choice.right)


class Step(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """One step: what is said, asked, done, waited for and expected."""

    say: str = ""
    notes: str = ""
    predict: Question | None = None
    apply: str = ""
    do: str | tuple[str, ...] = ()
    wait: str = ""
    expect: dict[str, str | tuple[str, ...]] = {}

    @property
    def lines(self) -> tuple[str, ...]:
        """The commands and faults of ``do``."""
        return tuple(filter(None, map(str.strip, self.do.splitlines()))) if isinstance(self.do, str) else self.do


class Scenario(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A title, the lab that it is made for, and steps."""

    title: str
    steps: tuple[Step, ...]
    about: str = ""
    lab: dict[str, Any] = {}
    folder: str = ""
    """The directory of the files that it applies."""


def names() -> list[str]:
    """The scenarios that come along."""
    return sorted(each.name.removesuffix(".yaml") for each in _LIBRARY.iterdir() if each.name.endswith(".yaml"))


def find(name: str | Path) -> Scenario:
    """The scenario of a name, or in a file. Raises ScenarioError."""
    if str(name) in names():
        return read(_LIBRARY.joinpath(f"{name}.yaml").read_text(encoding="utf-8"), str(name))
    path = Path(name)
    if path.suffix not in (".yaml", ".yml", ".json") and not path.is_file():
        raise ScenarioError(f"there is no scenario {str(name)!r}: choose one of {', '.join(names())}, or name a file")
    try:
        return read(textfile.read(path), str(path), str(path.parent))
    except OSError as error:
        raise ScenarioError(f"cannot open {path}: {error.strerror}") from None


def read(text: str, name: str = "this scenario", folder: str = "") -> Scenario:
    """The scenario in a text. Raises ScenarioError, in which ``name`` says which one it is."""
    try:
        found = msgspec.convert({"folder": folder, **_mapping(load(text))}, Scenario)
        for number, step in enumerate(found.steps, 1):
            _check(step, number)
    except (DocumentError, msgspec.ValidationError, K8sLabError) as error:
        problem = error.problem if isinstance(error, DocumentError) else str(error)
        raise ScenarioError(f"{name}: {problem}") from None
    return found


def _mapping(value: Any) -> dict[str, Any]:
    if not isinstance(value, dict):
        raise ScenarioError("a scenario must be a mapping with a title and steps")
    return value


def _check(step: Step, number: int) -> None:
    """Refuse what could only fail later, in front of an audience."""
    try:
        _check_lines(step)
        if step.wait:
            parse_duration(step.wait)
    except K8sLabError as error:
        raise ScenarioError(f"step {number}: {error}") from None


def _check_lines(step: Step) -> None:
    if step.predict is not None and sum(choice.right for choice in step.predict.choices) != 1:
        raise ScenarioError("exactly one choice must have `right: true`")
    for line in step.lines:
        verb = line.partition(" ")[0]
        if verb != KUBECTL and verb not in VERBS:
            raise ScenarioError(f"{line!r} is neither a kubectl command nor one of {', '.join(sorted(VERBS))}")
    for command in step.expect:
        if not command.startswith(f"{KUBECTL} "):
            raise ScenarioError(f"expect takes kubectl commands, not {command!r}")
