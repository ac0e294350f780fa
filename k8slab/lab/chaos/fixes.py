"""The search for a change that passes an experiment. Each edit answers a failure that a run has shown."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from k8slab.diagnosis.findings import Finding, Fix
from k8slab.diagnosis.near_misses import listed
from k8slab.diagnosis.observer import run
from k8slab.diagnosis.side_effects import lost_data, side_effects
from k8slab.i18n import _
from k8slab.lab.chaos.application import Application
from k8slab.lab.chaos.causes import Cause, causes_of
from k8slab.lab.chaos.changes import Change
from k8slab.lab.chaos.experiments import Disruption, disruptions
from k8slab.lab.chaos.measurement import UNFINISHED, Outcome

#: One weakness can hide the next: a single replica hides a missing probe, for example.
MAX_ROUNDS = 4


def suggest(
    app: Application, outcomes: list[Outcome], execute: Callable[[Application, Disruption], Outcome]
) -> dict[str, Any] | None:
    """Return the fix for the runs of a failed experiment, with the figures of the last repetition."""
    change, used, fixed, obstacle = Change(app.graph), list[Cause](), app, ""
    for _round in range(MAX_ROUNDS):
        if not (new := [one for one in _causes(fixed, outcomes) if change.add(one.edits)]):
            break
        used += new
        fixed, obstacle = _changed(app, change)
        if obstacle:
            break
        outcomes = [execute(fixed, one) for one in disruptions(fixed, outcomes[0].run.experiment)]
    remaining = [] if obstacle else _causes(fixed, outcomes)
    if used and not obstacle and not _has_helped(change, used, remaining, outcomes):
        return None
    shown = [*used, *(one for one in remaining if not one.edits)]
    description, question = _description(shown), _description([one._replace(advice=one.question) for one in shown])
    fix = Fix(description, tuple(change.commands()), tried=bool(used), question=question)
    if not used or obstacle:
        return _as_data(fix, change, None, obstacle) if description else None
    worst = max(outcomes, key=lambda one: one.severity)
    untested = worst.untested or _untested_files(app, fixed)
    works = not worst.failures and not untested
    effects = (
        *lost_data(app.table, fixed.table),
        *side_effects(app.table, fixed.table, Finding(next(iter(change.edits)), "", ("",)), fix),
    )
    fix = replace(fix, works=works, effects=effects, verified=works and not effects and not question)
    return _as_data(
        fix,
        change,
        worst,
        remaining[0].sentence if remaining else worst.failures[0].text if worst.failures else untested,
    )


def _has_helped(change: Change, used: list[Cause], remaining: list[Cause], outcomes: list[Outcome]) -> bool:
    """Return whether a change has removed a cause, and leaves no changed workload unable to recover."""
    is_stuck = any(each.kind == UNFINISHED and each.key in change.edits for one in outcomes for each in one.failures)
    return not is_stuck and bool({one.sentence for one in used} - {one.sentence for one in remaining})


def _causes(app: Application, outcomes: list[Outcome]) -> list[Cause]:
    return [
        cause for one in sorted(outcomes, key=lambda one: one.severity, reverse=True) for cause in causes_of(app, one)
    ]


def _changed(app: Application, change: Change) -> tuple[Application, str]:
    """Return the application with a change, and the reason why it cannot be tested, if any."""
    fork = app.original.fork()
    for command in change.commands():
        if (output := run(fork, command)).exit_code:
            return app, output.stderr.strip()
    fixed = Application(fork, app.options, files=app.files)
    return fixed, fixed.obstacle


def _untested_files(app: Application, fixed: Application) -> str:
    paths = [path for key, files in app.files.items() for path in files if path not in fixed.files.get(key, ())]
    return _("The data in {paths} could not be tested again.").format(paths=listed(paths)) if paths else ""


def _description(causes: list[Cause]) -> str:
    """Return each piece of advice once, with all the workloads to which it applies."""
    names: dict[str, dict[str, None]] = {}
    for one in causes:
        names.setdefault(one.advice, {})[one.name] = None
    return " ".join(
        advice.replace("`{name}`", ", ".join(f"`{name}`" for name in each)) for advice, each in names.items() if advice
    )


def _as_data(fix: Fix, change: Change, worst: Outcome | None, remaining: str) -> dict[str, Any]:
    return {
        "description": fix.text,
        **{name: getattr(fix, name) for name in ("verdict", "verified", "works", "tried")},
        "diff": change.diff(),
        "commands": list(fix.commands),
        "effects": list(fix.effects),
        "lost": worst and worst.lost,
        "downtime": worst and worst.downtime,
        "remaining": remaining,
    }
