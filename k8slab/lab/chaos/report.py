"""The result of `lab.chaos`."""

from __future__ import annotations

from typing import Any

from k8slab.diagnosis.findings import Diagnosis
from k8slab.i18n import _
from k8slab.lab.chaos import coverage
from k8slab.lab.chaos.application import Application
from k8slab.lab.chaos.causes import causes_of
from k8slab.lab.chaos.measurement import Outcome
from k8slab.lab.lesson_links import lesson_link
from k8slab.lab.sweep import Sweep
from k8slab.views.chaos import scorecard_html, scorecard_text
from k8slab.views.diagnosis import diagnosis_html
from k8slab.views.display import Display


class ChaosReport(Sweep):
    """The result of ``lab.chaos``. A notebook shows it as a scorecard, and a click opens a run on the board.

    Attributes:
        passed (bool): Whether every experiment was run and met its objectives.
        summary (str): The verdict, or why no experiment was run.
        rows (list[dict]): The worst run of each experiment, with ``experiment``, ``target``, ``lost``, ``downtime`` in
            seconds, ``passed`` (None if it was not tested), ``result``, ``cause``, ``lesson`` and ``fix``.
        runs (list[dict]): All runs, in the same form but without ``fix``.
        assumptions (list[str]): The conditions under which the figures hold.
        untested (list[str]): The parts of the application that the verdict does not cover.
        diagnosis (Diagnosis | None): The diagnosis of an application that does not work to begin with.
        lab_seconds (float): The lab time that the runs cover.
    """

    def __init__(
        self,
        app: Application,
        outcomes: dict[str, list[Outcome]],
        fixes: dict[str, Any],
        diagnosis: Diagnosis | None = None,
    ) -> None:
        self._worst = [max(each, key=lambda one: one.severity) for each in outcomes.values()]
        self._start, self._journals = app.lab, [one.journal for one in self._worst]
        self._labels = [f"{one.run.experiment} {one.run.target}" for one in self._worst]
        self._times = [max(one.began - 1, app.lab.now) for one in self._worst]
        self.rows = [_row(app, one) | {"fix": fixes.get(one.run.experiment)} for one in self._worst]
        self.runs = [_row(app, one) for each in outcomes.values() for one in each]
        self.passed = bool(self.rows) and all(row["passed"] for row in self.rows)
        self.lab_seconds = sum(one.seconds for each in outcomes.values() for one in each)
        self.assumptions = list(coverage.assumptions(app, list(outcomes))) if outcomes else []
        self.untested = list(coverage.untested(app, list(outcomes))) if outcomes else []
        self.diagnosis, self.summary = diagnosis, app.obstacle or self._summary()
        data = self.to_dict()
        text, html = scorecard_text(data), scorecard_html(data, [one.chart for one in self._worst], lesson_link)
        if diagnosis:
            text, html = f"{text}\n\n{diagnosis}", html + diagnosis_html(diagnosis, lesson_link)
        Display.__init__(self, text, html, self.rows)

    def _summary(self) -> str:
        verdicts = [row["passed"] for row in self.rows]
        text = _("Experiments passed: {passed} of {total}.").format(passed=verdicts.count(True), total=len(verdicts))
        return f"{text} {_('Some parts were not tested.')}" if self.untested or None in verdicts else text

    def to_dict(self) -> dict[str, Any]:
        """Return the report as JSON data."""
        names = ("passed", "summary", "rows", "runs", "assumptions", "untested")
        return {name: getattr(self, name) for name in names} | {
            "diagnosis": self.diagnosis and self.diagnosis.to_dict()
        }

    def widget(self) -> Any:
        """Return the scorecard as an ipywidget, for a dashboard. This needs the ``widgets`` extra."""
        from k8slab.widgets.sweep import SweepView

        return SweepView(self.html, self._labels, self.lab, self._times)

    def __bool__(self) -> bool:
        return self.passed

    def _repr_html_(self) -> str:
        return self.html


def _row(app: Application, outcome: Outcome) -> dict[str, Any]:
    causes = app.lab._help.advice(causes_of(app, outcome), [])
    return {
        "experiment": outcome.run.experiment,
        "target": outcome.run.target,
        "lost": outcome.lost,
        "downtime": outcome.downtime,
        "passed": outcome.passed,
        "result": outcome.failures[0].text if outcome.failures else outcome.untested,
        "cause": causes[0].sentence if causes else "",
        "lesson": causes[0].lesson if causes else "",
    }
