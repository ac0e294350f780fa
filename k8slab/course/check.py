"""Checks: functions that look at a learner's answers and at clusters made from them.

The same kind of check serves learners (with hints, on public cases) and graders (hidden, on clusters with other seeds,
sizes and faults). A check only ever sees answers as plain data; it makes its own labs.

    @check("Three replicas run", points=2, answers=("manifest",), hint="spec.replicas sets the number of Pods.")
    def three_replicas(case):
        lab = case.lab(workers=3)
        lab.apply(case.answer("manifest"), echo=False)
        case.expect(lab.run_until(ready(3), "2m"), "fewer than 3 Pods are ready")
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, TypeVar

from k8slab.course import hints
from k8slab.course.answers import is_blank, is_manifest_name
from k8slab.course.prepared import FOREIGN, prepare, since
from k8slab.course.shortcuts import replay_prepared, without_shortcuts
from k8slab.errors import K8sLabError
from k8slab.sim.journal import Journal

if TYPE_CHECKING:
    from k8slab.lab import Lab

Value = TypeVar("Value")

NO_CODE = "`lab` has no controller or plugin of yours: register one with @lab.controller(...) or @lab.plugin(...)"
NO_MANIFEST = "there is no answer yet: write your YAML in the answer cell and run that cell"
#: The parts of kubectl's errors that do not help a learner. CRDs are not the cause of a mistyped built-in kind.
_NOISE = re.compile(r'^error: |resource mapping not found .*?"STDIN": |\nensure CRDs are installed first')
#: A cluster has settled when nothing has changed for QUIET, which outlasts an image pull. A check waits at most
#: SETTLING for that.
QUIET, SETTLING = "20s", "90s"


class Failed(K8sLabError):
    """A check failed. The message tells the learner why, and ``hint`` says what to do about this mistake."""

    def __init__(self, reason: str = "", hint: str = "") -> None:
        super().__init__(reason)
        self.hint = hint


class Verdict:
    """What a check found: ``passed``, ``points`` of ``max_points``, why not, what to look at, and a picture (HTML)."""

    def __init__(self, check: Check, passed: bool, reason: str = "", picture: str = "", hint: str = "") -> None:
        self.name, self.title, self.max_points = check.name, check.title, check.points
        self.passed = passed
        self.points = check.points if passed else 0.0
        self.reason = reason
        self.hint = "" if passed else "\n".join(dict.fromkeys([*hint.splitlines(), *check.hint.splitlines()]))
        self.picture = picture

    def as_dict(self) -> dict[str, Any]:
        """The verdict as plain data (the picture apart)."""
        return {
            "name": self.name,
            "title": self.title,
            "score": self.points,
            "max_score": self.max_points,
            "status": "passed" if self.passed else "failed",
            "output": self.reason,
            "hint": self.hint,
        }


class Case:
    """What a check works with: the answers, labs of its own, and the learner's journal.

    ``seed`` makes the labs: a grader uses other seeds than the learner saw. ``scenario`` is the text of the file that
    prepares the exercise's lab, where it has one: then only what was done on such a lab counts. ``own`` has the
    learner's own values, where the exercise gives each learner others (``own.py``).
    """

    def __init__(
        self,
        answers: dict[str, Any],
        seed: int = 101,
        journal: Journal | None = None,
        done_on: Lab | None = None,
        scenario: str = "",
        own: Mapping[str, Any] | None = None,
    ) -> None:
        self._answers, self.seed, self.journal, self._done_on = answers, seed, journal, done_on
        self.own = dict(own or {})
        self._scenario = scenario
        self.labs: list[Lab] = []
        self.shortcuts = ""

    def answer(self, name: str, kind: type | tuple[type, ...] = object) -> Any:
        """The answer of this name. Fails the check where there is none, or where it is not of type ``kind``."""
        value = self._answers.get(name)
        if is_blank(value):
            raise Failed(NO_MANIFEST if is_manifest_name(name) else f"there is no answer yet: `{name}` is empty")
        if not isinstance(value, kind) or (isinstance(value, bool) and kind is not bool):
            kinds = kind if isinstance(kind, tuple) else (kind,)
            wanted = " or ".join(dict.fromkeys(_TYPE_NAMES.get(one, one.__name__) for one in kinds))
            raise Failed(f"`{name}` should be {wanted}, but is {_TYPE_NAMES.get(type(value), type(value).__name__)}")
        return value

    def manifest(self, name: str = "manifest") -> str:
        """The text in this answer, for ``lab.apply`` alone; a check that reads the text itself asks ``answer``.

        A grader judges manifests once that differ only in how they are written: comments, quotes, indentation.
        """
        text: str = self.answer(name, str)
        return text

    def lab(self, **setup: Any) -> Lab:
        """A fresh lab for this check; its last state becomes the picture of a failed one."""
        from k8slab.lab import Lab

        setup.setdefault("seed", self.seed)
        lab = Lab(**setup)
        self.labs.append(lab)
        return lab

    def extended(self, **setup: Any) -> Lab:
        """A fresh lab on which the controllers and scheduler plugins work that the learner brought into `lab`.

        A grader calls them where they are, in the learner's own process. Fails the check where there are none.
        """
        lab = self.lab(**setup)
        self._join(lab)
        return lab

    def _join(self, lab: Lab) -> None:
        """Let the learner's code work in a lab."""
        extensions = self._done_on.cluster.extensions if self._done_on is not None else None
        if extensions is None or not extensions.brought:
            raise Failed(NO_CODE)
        from k8slab.cluster.extensions.components import CONTROLLER, PLUGIN

        controllers = extensions.controllers()
        for kind, name, target in extensions.brought:
            if kind == PLUGIN:
                lab.cluster.extensions.add_plugin(target)
            elif kind == CONTROLLER and name in controllers:
                lab.cluster.extensions.add_controller(target, name, controllers[name].watching)

    def prepared(self) -> Lab:
        """A fresh lab as the exercise prepares it for this learner; nothing has been done on it yet."""
        lab = prepare(self._scenario, self.seed)
        self.labs.append(lab)
        return lab

    def applied(self, name: str = "manifest", programs: Mapping[str, Any] | None = None, **setup: Any) -> Lab:
        """A fresh lab on which the manifest in this answer was applied; nothing has had time to start.

        Args:
            name: the answer's name.
            programs: what images do that no registry has, by image (`k8slab.kubelet.program.Program`).
            setup: as for `lab`.
        """
        lab = self.lab(**setup)
        for image, program in (programs or {}).items():
            lab.images[image] = program
        self.apply(lab, name)
        return lab

    def apply(self, lab: Lab, name: str = "manifest") -> None:
        """Apply the manifest in this answer to a lab. Fails the check, with a hint, if it is rejected."""
        from k8slab.lab.naming import CommandError

        manifest = self.manifest(name)
        try:
            lab.apply(manifest, echo=False)
        except CommandError as error:
            hint = hints.for_rejection(str(error), manifest, lab)
            if not hint:
                raise
            raise Failed(f"the cluster rejected your manifest: {_NOISE.sub('', str(error))}", hint) from None

    def settle(self, lab: Lab) -> None:
        """Let a lab finish what it has started, so that a paused clock does not fail a correct answer."""
        lab.settle(QUIET, SETTLING)

    def begin(self, prepare: Callable[..., Value], *arguments: Any, **setup: Any) -> Value:
        """What ``prepare(case, *arguments, **setup)`` returns: a lab, as a rule, from which several checks begin.

        A grader makes it once for all of them; what a check does to it then happens to that check's alone.
        """
        return prepare(self, *arguments, **setup)

    def replay(self) -> Lab:
        """Return the lab as the learner left it, once it has settled. Fails the check if it is missing or another lab.

        In the learner's own session it is a copy, with the plugins and controllers that they wrote; a grader replays
        the journal.
        """
        if self._scenario and self.journal and since(self._scenario, self.journal) is None:
            raise Failed(FOREIGN)
        if self.journal:
            allowed, self.shortcuts = without_shortcuts(self._scenario, self.journal)
        if self.shortcuts:
            lab = replay_prepared(self._scenario, allowed)
        elif self._done_on is not None:
            lab = self._done_on.fork()
        elif self.journal is None:
            raise Failed("nothing was done on a lab called `lab`")
        else:
            from k8slab.cluster.cluster import replay
            from k8slab.lab import Lab

            lab = Lab._of(replay(self.journal))
        self.labs.append(lab)
        self.settle(lab)
        return lab

    def measured(self, measure: Callable[[Case], Any]) -> Any:
        """What ``measure(case)`` returns, plain data: for what is the same whatever the answers are.

        It gets a case without answers, with this one's seed. A grader works it out once for a whole class.
        """
        return measure(Case({}, self.seed))

    def only(self, found: Sequence[Any], kind: str = "Pod") -> Any:
        """The one that was found. Fails the check where there is none, or more than one."""
        self.expect(len(found) == 1, f"expected one {kind}, found {len(found)}")
        return found[0]

    def expect(self, condition: object, reason: str, hint: str = "") -> None:
        """Fail the check with this reason, and the hint for this mistake, unless the condition is true."""
        if not condition:
            raise Failed(f"{reason}. {self.shortcuts}") if self.shortcuts else Failed(reason, hint)

    def picture(self) -> str:
        """The last lab's board as HTML, with charts of how it came to that; nothing where no lab was used."""
        if not self.labs or not self.labs[-1].cluster.clock.now:
            return ""
        lab = self.labs[-1]
        # The plain form, because grading would pay for importing the widget classes.
        charts = lab._charts(("replicas", "requests"), "auto")
        return lab.picture().html + (charts.html if charts.graph else "")


class Check:
    """One thing that is checked: ``title`` for people, ``points``, the ``answers`` needed, a general ``hint``.

    ``task`` is the exercise's task that it belongs to, if it has several on one lab.
    """

    def __init__(
        self,
        function: Callable[[Case], object],
        title: str,
        points: float,
        answers: Sequence[str],
        hint: str,
        task: int | None = None,
    ) -> None:
        self.function, self.title, self.points = function, title, points
        self.answers, self.hint, self.task = tuple(answers), hint, task
        self.name = function.__name__
        self.__doc__ = function.__doc__

    def run(self, case: Case) -> Verdict:
        """The verdict on a case. What the cluster refuses (a wrong manifest) fails the check with its message."""
        try:
            self.function(case)
        except K8sLabError as error:
            hint = error.hint if isinstance(error, Failed) else ""
            if isinstance(error, Failed) and case.labs and not case.shortcuts:
                hint = hints.for_cluster(case.labs[-1], hint)
            return Verdict(self, False, str(error), case.picture(), hint)
        return Verdict(self, True)


def check(
    title: str, *, points: float = 1, answers: Sequence[str] = (), hint: str = "", task: int | None = None
) -> Callable[[Callable[[Case], object]], Check]:
    """Make a function of a Case a Check (see the module's example)."""

    def wrap(function: Callable[[Case], object]) -> Check:
        return Check(function, title, points, answers, hint, task)

    return wrap


def checks_of(namespace: dict[str, Any]) -> list[Check]:
    """The checks that a module defines, in order."""
    return [value for value in namespace.values() if isinstance(value, Check)]


def run_checks(
    checks: Iterable[Check],
    answers: dict[str, Any],
    seed: int,
    journal: Journal | None,
    done_on: Lab | None = None,
    scenario: str = "",
    own: Mapping[str, Any] | None = None,
) -> list[Verdict]:
    """All verdicts; each check gets a case, and so labs, of its own. `done_on`: the lab that the learner worked on."""
    return [one.run(Case(answers, seed, journal, done_on, scenario, own)) for one in checks]


_TYPE_NAMES: dict[type, str] = {str: "a string", int: "a number", float: "a number", dict: "a dict", list: "a list"}
