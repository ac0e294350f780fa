"""A learner's feedback page: points, reasons, hints and pictures, as self-contained HTML without scripts."""

from __future__ import annotations

import functools
import re
from collections.abc import Callable, Mapping
from urllib.parse import unquote

from jinja2 import Environment, Template
from markupsafe import Markup

from k8slab.base.i18n import N_, _, language, translate
from k8slab.classroom.grader.model.replay_recording import page_name, safe_picture
from k8slab.classroom.grader.model.result import NOT_SUBMITTED, QUIZ_ROW, UNDECIDED, WRONG_EXERCISE, Result
from k8slab.explain.views.drawing.result_box import marked
from k8slab.explain.views.theme import report_css

#: The CSS of all report pages, for light and dark mode.
STYLE = report_css("""
:root { --ink: var(--k8s-ink); --soft: var(--k8s-muted); --line: var(--k8s-line);
        --good: var(--k8s-green-line); --bad: var(--k8s-vermillion-line); }
body { font: 16px/1.55 system-ui, sans-serif; color: var(--ink); background: var(--paper); max-width: 54rem;
       margin: 2.5rem auto; padding: 0 1.25rem; }
h1 { font-size: 1.6rem; margin: 0; } .soft { color: var(--soft); }
.score { font-size: 2.2rem; font-weight: 700; margin: 1rem 0 .2rem; }
.bar { height: .6rem; background: var(--line); border-radius: 1rem; overflow: hidden; }
.bar div { height: 100%; background: var(--good); }
article { border: 1px solid var(--line); border-left: 5px solid var(--good); border-radius: 6px;
          background: var(--card); padding: .7rem 1rem; margin: .9rem 0; }
article.failed { border-left-color: var(--bad); }
article header { display: flex; justify-content: space-between; gap: 1rem; font-weight: 600; }
article header span + span { white-space: nowrap; }
article p { margin: .5rem 0 0; } figure { margin: .9rem 0 0; overflow-x: auto; background: var(--paper); }
.note { border: 1px solid var(--bad); border-radius: 6px; padding: .7rem 1rem; margin: 1.2rem 0;
        white-space: pre-wrap; }
.replay a { font-weight: 600; margin-right: .4rem; }
.refused { white-space: normal; } .refused ul, ul.places { margin: .4rem 0 0; overflow-wrap: anywhere; }
footer { margin-top: 2.5rem; font-size: .82rem; color: var(--soft); overflow-wrap: anywhere; }
@media (max-width: 34rem) { body { margin: 1.2rem auto; padding: 0 .8rem; } article { padding: .6rem .7rem; }
        figure > * { min-width: 34rem; } }
@media (forced-colors: active) { .bar { outline: 1px solid; } .bar div { background: Highlight; } }
@media print { body { max-width: none; margin: 0; print-color-adjust: exact; -webkit-print-color-adjust: exact; }
        article, tr, .columns { break-inside: avoid; } h2, h3, summary { break-after: avoid; } }
""")

_PAGE = """<!doctype html>
<html lang="{{ language }}"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy"
 content="default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
{% if not is_undecided %}
<meta name="k8slab-mark"
 content="{{ result.exercise }} {{ result.score | round(2) }} {{ result.max_score | round(2) }}">
{% endif %}
<title>{{ title }}: {{ name }}</title>
<style>
{{ style }}
</style></head><body>
<h1>{{ title }}</h1><div class="soft">{{ name }}</div>
{% if not is_undecided %}
<div class="score">{{ score }}</div>
<div class="bar" role="img" aria-label="{{ percent_label }}"><div style="width:{{ percent }}%"></div></div>
{% endif %}
{% if result.verdict != "graded" %}<p class="note"><b>{{ heading }}</b>
{{ message | marked }}</p>{% endif %}
{% if result.alternatives %}<ol>{% for one in result.alternatives %}<li>{{ one | string | marked }}</li>{% endfor %}
</ol>{% endif %}
{% if result.supplied %}<p><b>{{ labels.supplied }}</b></p>
<ul class="places">{% for one in result.supplied %}<li>{{ one | marked }}</li>{% endfor %}</ul>{% endif %}
{% for flag in result.flags %}<p class="note">{{ shown(flag) | marked }}</p>{% endfor %}
{% if result.refused %}<div class="note refused"><b>{{ labels.refused }}</b> {{ labels.limit }}
<ul>{% for one in result.refused %}<li>{{ shown(one) | marked }}</li>{% endfor %}</ul></div>{% endif %}
{% for comment in result.comments %}<p class="note"><b>{{ labels.comment }}</b> {{ comment }}</p>{% endfor %}
{% for test in result.tests if not is_undecided %}
<article class="{{ test.status }}">
<header><span role="heading" aria-level="2">
{{- "✓" if test.status == "passed" else "✗" }} {{ shown(test.title) | marked }}</span>
<span>{% if test.by_hand and not test.is_criterion %}{{ labels.by_hand }} {% endif %}
{{ "%g" % test.score | round(2) }} / {{ "%g" % test.max_score | round(2) }}</span></header>
{% if test.status != "passed" %}<p>{{ shown(test.output) | marked }}</p>
{% if test.places %}<p><b>{{ labels.places }}</b></p>
<ul class="places">{% for place in test.places %}<li>{{ place | marked }}</li>{% endfor %}</ul>{% endif %}
{% if test.hint %}<p><b>{{ labels.hint }}</b> {{ shown(test.hint) | marked }}</p>{% endif %}
{% if test.picture %}
{% if test.replay %}
<p class="replay"><a href="{{ replay_name(result, test) | urlencode }}">{{ labels.replay }}</a>
<span class="soft">{{ labels.replay_scope }}</span></p>
{% endif %}
<details open><summary>{{ labels.picture }}</summary>
<figure>{{ picture(test.picture) }}</figure></details>
{% endif %}
{% if test.lab %}<p class="soft">{{ (labels.lab | safe).format(file=test.lab | urlencode) }}
<code>from k8slab import Lab; lab = Lab.load("{{ test.lab }}"); lab.view()</code></p>{% endif %}
{% endif %}
</article>
{% endfor %}
{% if result.lesson and result.tests | rejectattr("status", "eq", "passed") | list %}<p><b>{{ labels.lesson }}</b>
<code>{{ shown(result.lesson) }}</code></p>{% endif %}
{% if result.files %}<p class="soft places">{{ labels.files }}
{% for name in result.files %}<code>{{ name }}</code>{{ ", " if not loop.last }}{% endfor %}</p>{% endif %}
<footer>{{ labels.disagree if not is_undecided }}{% if result.submission_sha256 %}

{{ details }}{% endif %}</footer>
</body></html>
"""

_LABELS = {
    "comment": N_("From your instructor:"),
    "refused": N_("The lab refused a command."),
    "limit": N_("This may be a limit of k8slab and not your mistake. If it cost you points, tell your instructor."),
    "by_hand": N_("set by hand:"),
    "places": N_("In your files:"),
    "files": N_("Graded files:"),
    "supplied": N_("The grader supplied what your files need but do not define:"),
    "hint": N_("Hint:"),
    "picture": N_("The cluster when the check failed, and how it got there"),
    "lab": N_('To explore this cluster, save <a href="{file}">its file</a> next to a notebook and run'),
    "replay": N_("Replay this check"),
    "replay_scope": N_("The replay has only the nodes and workloads that the picture shows."),
    "lesson": N_("Lesson to review:"),
    "disagree": N_("If you disagree with this grade, show this page to your instructor."),
}

#: The heading for each verdict. The heading for "graded" appears only with zero points.
HEADINGS = {
    "graded": N_("No points."),
    "unreadable": N_("This submission could not be read."),
    "timeout": N_("A cell took too long and was stopped."),
    "memory": N_("A cell needed too much memory and was stopped."),
    "crashed": N_("A cell crashed the process that ran the notebook."),
    "error": N_("This submission could not be graded."),
    UNDECIDED: N_("Needs a decision. This submission has no grade yet."),
    WRONG_EXERCISE: N_("Wrong exercise."),
    NOT_SUBMITTED: N_("No notebook was submitted; these points were given by hand."),
}

#: The paragraph that links to a replay: its start, the link's target, and its rest.
_REPLAY_LINK = re.compile(r'(<p class="replay"><a) href="([^"]*)"(>.*?</p>)', re.DOTALL)


@functools.cache
def template_of(source: str) -> Template:
    """Compile a report's page. Values are escaped, and the filter ``marked`` formats their code."""
    environment = Environment(autoescape=True, trim_blocks=True, lstrip_blocks=True)
    environment.filters["marked"] = with_code
    return environment.from_string(source)


def with_code(text: str) -> Markup:
    """Escape text for HTML, and format the parts between backticks as code."""
    return Markup(marked(text))


def sentence(message: str) -> str:
    """Return an error message with a capital letter and a period, unless it begins with a file's name."""
    first = message.partition(" ")[0]
    start = message[:1].upper() if first.isalpha() else message[:1]
    return f"{start}{message[1:].rstrip('.')}." if message else ""


def name_of(result: Result) -> str:
    """Return the learner's display name, or their ID if the learning management system gave no name."""
    return result.origin.name or result.student or result.learner


def percent_of(result: Result) -> int:
    """Return the learner's score as a rounded percentage."""
    return round(100 * result.score / result.max_score) if result.max_score else 0


def page(result: Result, title: str, translations: Mapping[str, str] | None = None) -> str:
    """Render the feedback page of a result. Everything that comes from a learner is escaped.

    The page is in the current language. ``translations`` has the texts of the exercise and its checks in it.
    """

    def shown(text: str) -> str:
        return (translations or {}).get(text) or translate(text)

    heading = HEADINGS.get(result.verdict, "")
    if result.verdict == NOT_SUBMITTED and any(test["name"] == QUIZ_ROW for test in result.tests):
        heading = N_("No notebook was submitted.")
    details = _("Submission: {file} ({digest}). Checks: {checks}. Seed: {seed}. Isolation: {isolation}.").format(
        file=result.submission,
        digest=result.submission_sha256[:16],
        checks=result.rubric_sha256[:16],
        seed=result.seed,
        isolation=result.isolation or _("none needed"),
    )
    values = {
        "result": result,
        "is_undecided": result.verdict == UNDECIDED,
        "language": language(),
        "labels": {name: _(label) for name, label in _LABELS.items()},
        "title": shown(title) or _("Grade"),
        "score": _("{earned:g} of {total:g} points").format(
            earned=round(result.score, 2), total=round(result.max_score, 2)
        ),
        "message": sentence(result.message) if shown(result.message) == result.message else shown(result.message),
        "details": details,
        "percent_label": _("{number} percent").format(number=percent_of(result)),
        # Moodle gives one page to all members of a group.
        "name": (result.origin.system == "Moodle" and result.origin.terms.group) or name_of(result),
        "percent": percent_of(result),
        "heading": heading and _(heading),
    }
    return template_of(_PAGE).render(values, picture=safe_picture, replay_name=page_name, shown=shown, style=STYLE)


def with_replay_links(html: str, attributes: Callable[[str], str]) -> str:
    """Return a feedback page with other links to its replays.

    ``attributes`` gets a replay's file name, and returns the link's HTML attributes, or "" to remove the link.
    """

    def replace(link: re.Match[str]) -> str:
        found = attributes(unquote(link[2]))
        return found and f"{link[1]} {found}{link[3]}"

    return _REPLAY_LINK.sub(replace, html)
