"""The class report: an overview of a batch for the instructor, as self-contained HTML without scripts."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from k8slab.classroom.grader.export.feedback import HEADINGS, STYLE, name_of, percent_of, sentence, template_of
from k8slab.classroom.grader.model.result import UNDECIDED, Result
from k8slab.classroom.grader.record.question_sets import MissedIdea
from k8slab.classroom.grader.run.graded_batch import ReportData
from k8slab.classroom.grader.run.similarity import Alike

#: The maximum number of learners named next to a common mistake.
NAMED = 8
#: The start of the notes on a notebook's cells, answers and files.
_ON_THE_RUN = ("Cell ", "`")

_PAGE = """<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Class results</title>
<style>
{{ style }}
h2 { margin: 2.6rem 0 .2rem; } h3 { font-size: 1.05rem; margin: 1.8rem 0 .5rem; }
.columns { display: flex; align-items: flex-end; gap: 3px; height: 9rem; border-bottom: 1px solid var(--soft); }
.columns div { flex: 1; text-align: center; font-size: .8rem; color: var(--soft); }
.columns i { display: block; background: var(--good); border-radius: 3px 3px 0 0; }
.ticks { display: flex; gap: 3px; font-size: .8rem; color: var(--soft); } .ticks span { flex: 1; text-align: center; }
table { border-collapse: collapse; width: 100%; } td { padding: .35rem .6rem .35rem 0; vertical-align: top;
        border-top: 1px solid var(--line); overflow-wrap: anywhere; } td.number { white-space: nowrap; width: 1%; }
td .bar { width: 7rem; margin-top: .5rem; } td.name { width: 14rem; } .axis { font-size: .8rem; text-align: center; }
pre { overflow-x: auto; font-size: .85rem; } summary { cursor: pointer; }
@media (max-width: 34rem) { td .bar { width: 3rem; } td.name { width: 5.5rem; } }
a { color: inherit; } td ol { margin: .3rem 0; padding-left: 1.4rem; } .note { overflow-wrap: anywhere; }
.bar.missed div { background: var(--bad); }
.files { margin-top: 1rem; } .files details { margin-left: 1.2rem; }
</style></head><body>
<h1>Class results</h1><div class="soft">{{ count }} {{ "result" if count == 1 else "results" }}</div>
{% if undecided %}<h2>Needs a decision</h2>
<p>These submissions have no grade yet. {{ advice | marked }}</p>
<table>{% for one in undecided %}<tr>
<td class="name" role="rowheader"><a href="{{ one.feedback | urlencode }}">{{ name_of(one) }}</a><br>
<span class="soft">{{ one.exercise }}</span></td><td>{{ sentence(one.message) | marked }}
<ol>{% for each in one.alternatives[:5] %}<li>{{ each | string | marked }}</li>{% endfor %}</ol>
{% if one.alternatives[5:] %}<a href="{{ one.feedback | urlencode }}">All {{ one.alternatives | length }}
alternatives</a>{% endif %}</td></tr>{% endfor %}</table>{% endif %}
{% for warning in warnings %}<p class="note"><b>Warning:</b> {{ warning | marked }}</p>{% endfor %}
{% if ungraded %}<details class="files"><summary>All files that were not graded</summary>
{% for cause, paths in ungraded.items() %}<details><summary>{{ sentence(cause) | marked }} ({{ paths | length }})
</summary><pre>{{ paths | join("\n") }}</pre></details>{% endfor %}</details>{% endif %}
{% if ideas %}<h2>Ideas that the class missed</h2>
<p class="soft">From the oral checks and the supervised quiz: the learners who gave a wrong answer about an idea,
out of those who were asked about it.</p>
<table>{% for idea in ideas %}<tr><td role="rowheader">{{ idea.title }}</td>
<td class="number">{{ idea.missed }} of {{ idea.asked }} missed it</td>
<td class="number"><div class="bar missed"><div style="width:{{ (100 * idea.missed / idea.asked) | round | int }}%">
</div></div></td></tr>{% endfor %}</table>{% endif %}
{% for part in parts %}
<h2>{{ part.title }}</h2>
<div class="soft">{{ part.results | length }} {{ "result" if part.results | length == 1 else "results" }},
{{ "%.1f" % part.mean }} of {{ "%g" % part.maximum | round(2) }} points
on average{% if part.late %}; {{ part.late }} late{% endif %}</div>
<h3>Points</h3>
<div class="columns" role="img" aria-label="Number of learners by points">
{% for number, height in part.columns %}
<div>{{ number or "" }}<i style="height:{{ height }}rem"></i></div>{% endfor %}</div>
<div class="ticks">{% for tick in part.ticks %}<span>{{ tick }}</span>{% endfor %}</div>
<div class="soft axis">Points. The number above each bar counts learners.</div>
{% if part.odd %}<h3>Needs your attention</h3>
<table>{% for one in part.odd %}<tr>
<td class="name" role="rowheader"><a href="{{ one.feedback | urlencode }}">{{ name_of(one) }}</a></td>
<td>{{ headings[one.verdict] }}
<span class="soft">{% for reason in reasons(one) %}{{ "<br>" | safe if not loop.first }}{{ reason | marked }}
{% endfor %}</span></td></tr>{% endfor %}</table>{% endif %}
<h3>Checks, hardest first</h3>
<table>{% for title, passed, percent in part.checks %}
<tr><td role="rowheader">{{ title | marked }}</td>
<td class="number">{{ passed }} of {{ part.results | length }}</td>
<td class="number"><div class="bar"><div style="width:{{ percent }}%"></div></div></td></tr>{% endfor %}</table>
{% if part.mistakes %}<h3>Common mistakes</h3>
<table>{% for title, told, learners in part.mistakes %}
<tr><td class="number">{{ learners | length }} ×</td><td>{{ told | marked }}<br><span class="soft">{{ title | marked }}:
{% for one in learners[:named] %}
<a href="{{ one.feedback | urlencode }}">{{ name_of(one) }}</a>{{ ", " if not loop.last }}
{% endfor %}{% if learners | length > named %}and {{ learners | length - named }} more{% endif %}</span></td></tr>
{% endfor %}</table>{% endif %}
{% if part.alike %}<h3>Similar submissions</h3>
<p class="soft">These submissions share lines that few others have. That is not proof of copying:
learners who study together or use the same source also look like this.</p>
{% for pair in part.alike %}<details><summary>{{ part.names[pair.first] }} and {{ part.names[pair.second] }}:
{{ pair.lines | length }} lines</summary><pre>{{ pair.lines[:20] | join("\n") }}</pre></details>{% endfor %}{% endif %}
<h3>All learners</h3>
<table>{% for one in part.everybody %}<tr>
<td class="name" role="rowheader"><a href="{{ one.feedback | urlencode }}">{{ name_of(one) }}</a></td>
<td class="number">{{ "%g" % one.score | round(2) }} of {{ "%g" % one.max_score | round(2) }}</td>
<td class="number"><div class="bar"><div style="width:{{ percent_of(one) }}%"></div></div></td>
<td class="soft">{{ one.flags | select("in", part.notes) | join(" ") | marked }}</td></tr>{% endfor %}</table>
{% endfor %}
{% if missing %}<h2>Not submitted</h2><p>{{ missing | join(", ") }}</p>{% endif %}
</body></html>
"""


class _Part(NamedTuple):
    """The section of the page for one exercise."""

    title: str
    results: list[Result]
    maximum: float
    mean: float
    columns: list[tuple[int, float]]
    ticks: list[str]
    checks: list[tuple[str, int, int]]
    mistakes: list[tuple[str, str, list[Result]]]
    odd: list[Result]
    late: int
    everybody: list[Result]
    notes: set[str]
    names: dict[str, str]
    alike: list[Alike]


def page(
    results: Sequence[Result],
    titles: Mapping[str, str],
    data: ReportData,
    missing: Sequence[str] = (),
    warnings: Sequence[str] = (),
    advice: str = "",
    ideas: Sequence[MissedIdea] = (),
) -> str:
    """Return the report on some marks. ``missing`` has the learners without a submission.

    ``advice`` says how to settle the results that need a decision.
    """
    names = _names(results)
    by_exercise: dict[str, list[Result]] = defaultdict(list)
    for result in sorted(results, key=lambda one: not one.parts):
        if result.verdict != UNDECIDED:
            by_exercise[result.exercise].append(result)
    parts = [
        _part(titles.get(name, name) or "No exercise", found, names, data.similar.get(name, []))
        for name, found in by_exercise.items()
    ]
    shown = {
        "parts": parts,
        "count": sum(not one.part_of for one in results),
        "missing": missing,
        "headings": HEADINGS,
        "warnings": warnings,
        "undecided": [one for one in results if one.verdict == UNDECIDED and not one.parts],
        "ungraded": data.ungraded,
        "advice": advice,
        "ideas": ideas,
        "sentence": sentence,
    }
    shown["reasons"] = _reasons
    return template_of(_PAGE).render(
        shown, style=STYLE, named=NAMED, name_of=lambda one: names[one.learner], percent_of=percent_of
    )


def _reasons(result: Result) -> list[str]:
    """Return why a result has no points or is incomplete: its message, notes on its run, and the first failed check."""
    reasons = [sentence(result.message)] if result.message else []
    if not result.score:
        failed = [test for test in result.tests if test["status"] != "passed"]
        reasons += [flag for flag in result.flags if flag.startswith(_ON_THE_RUN)][:2]
        if result.penalty:
            reasons.append(f"The late penalty is {round(result.penalty, 2):g} points.")
        reasons += [f"{test['title']}: {sentence(test['output'] or 'no points')}" for test in failed[:1]]
    return reasons


def _names(results: Sequence[Result]) -> dict[str, str]:
    """Return the name to show for each result, with the learner's ID if several learners share the name."""
    ids: dict[str, set[str]] = defaultdict(set)
    for one in results:
        ids[name_of(one).casefold()].add(one.student or one.learner)
    return {
        one.learner: name_of(one)
        + (f" ({one.student or one.learner})" if len(ids[name_of(one).casefold()]) > 1 else "")
        for one in results
    }


def _part(title: str, results: list[Result], names: dict[str, str], similar: list[Alike]) -> _Part:
    maximum = max(result.max_score for result in results)
    steps = max(min(round(maximum), 10), 1)
    spread = Counter(min(max(round(steps * result.score / (maximum or 1)), 0), steps) for result in results)
    highest = max(spread.values())
    columns = [(spread[step], round(7 * spread[step] / highest, 2)) for step in range(steps + 1)]
    ticks = [f"{round(maximum * step / steps, 2):g}" for step in range(steps + 1)]
    by_id = {one.student: names[one.learner] for one in results}
    odd = [result for result in results if result.verdict != "graded" or not result.score]
    mean = sum(result.score for result in results) / len(results)
    checks, mistakes = _checks(results), _mistakes([one for one in results if not one.parts])
    late = sum(bool(result.origin.late) for result in results)
    everybody = sorted(results, key=lambda one: name_of(one).casefold())
    notes = {flag for result in results for flag in result.flags if not flag.startswith(_ON_THE_RUN)}
    return _Part(
        title,
        results,
        maximum,
        mean,
        columns,
        ticks,
        checks,
        mistakes,
        odd,
        late,
        everybody,
        notes,
        by_id,
        [pair for pair in similar if pair.first in by_id and pair.second in by_id],
    )


def _checks(results: list[Result]) -> list[tuple[str, int, int]]:
    """Return each check's title with the number and percentage of learners who passed it, lowest first."""
    passed: Counter[str] = Counter()
    for test in _tests(results):
        passed[test["title"]] += test["status"] == "passed"
    found = [(title, number, round(100 * number / len(results))) for title, number in passed.items()]
    return sorted(found, key=lambda one: one[1])


def _mistakes(results: list[Result]) -> list[tuple[str, str, list[Result]]]:
    """Return the failure messages that several learners got, with their checks and learners, most frequent first."""
    told: dict[str, dict[str, Result]] = defaultdict(dict)
    titles: dict[str, dict[str, None]] = defaultdict(dict)
    for result in results:
        for test in result.tests:
            if test["status"] != "passed" and test["output"]:
                told[test["output"]][result.learner] = result
                titles[test["output"]][test["title"]] = None
    found = [("; ".join(titles[text]), text, list(who.values())) for text, who in told.items() if len(who) > 1]
    return sorted(found, key=lambda one: -len(one[2]))[:12]


def _tests(results: list[Result]) -> list[dict[str, Any]]:
    return [test for result in results for test in result.tests]
