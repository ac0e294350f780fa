"""The templates of the gradebook's pages, which escape every value, and their content security policies."""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Mapping
from datetime import UTC, datetime
from functools import cache

from jinja2 import Environment, PackageLoader, StrictUndefined
from markupsafe import Markup
from msgspec.structs import replace

from k8slab.base.hub_client.logins import short_login
from k8slab.classroom.gradebook.advice import worded
from k8slab.classroom.grader.export.feedback import sentence, with_code
from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.model.paths import quoted
from k8slab.explain.views.quiz.style import CSS as QUIZ_CSS
from k8slab.explain.views.theme import report_css
from k8slab.widgets.frontend_bundles import bundle

NO_REQUESTS = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; frame-ancestors 'none'"
#: A document has HTML from a process that ran a learner's work. The sandbox gives it an origin of its own.
DOCUMENT_POLICY = f"sandbox allow-downloads; {NO_REQUESTS}; form-action 'none'"
THEME = Markup(report_css(""))


@cache
def page_policy() -> str:
    """Return the policy of a page, which allows no script but the gradebook's own."""
    digest = base64.b64encode(hashlib.sha256(bundle("gradebook").encode()).digest()).decode()
    return f"{NO_REQUESTS}; form-action 'self'; connect-src 'self'; script-src 'sha256-{digest}'"


def points(number: float | None) -> str:
    """Format points."""
    return "" if number is None else f"{round(number, 2):g}"


def time_text(moment: datetime | str, late: Rule | None = None) -> str:
    """Format a time in the zone of a deadline, or else in this computer's."""
    moment = datetime.fromisoformat(moment) if isinstance(moment, str) else moment
    rule = late or Rule(moment)
    return f"{rule._replace(due=rule.local(moment)).moment:%a %Y-%m-%d %H:%M %Z}"


def late_text(late: Rule) -> str:
    """Describe a late rule."""
    if not late.share:
        return "Late work loses no points."
    if min(late.share, late.most) >= 1:
        return "Late work gets no points."
    limit = f", at most {100 * late.most:g}%" if late.most < 1 else ""
    return f"Each started day after it costs {100 * late.share:g}%{limit}."


@cache
def _environment() -> Environment:
    loader = PackageLoader("k8slab.classroom.gradebook")
    made = Environment(loader=loader, autoescape=True, undefined=StrictUndefined, trim_blocks=True, lstrip_blocks=True)
    made.filters |= {"marked": with_code, "sentence": sentence, "points": points, "time": time_text, "late": late_text}
    made.filters["advice"] = worded
    made.filters["with_step"] = lambda one: worded(replace(one.warning, text=sentence(one.warning.text)))
    made.filters["message"] = lambda text: with_code(sentence(text))
    made.filters["short_login"] = short_login
    made.filters["base64"] = lambda text: base64.b64encode(text.encode()).decode()
    made.filters["quoted"] = quoted
    made.filters["iso"] = lambda timestamp: datetime.fromtimestamp(timestamp, UTC).isoformat(timespec="seconds")
    made.globals |= {"theme": THEME, "quiz_style": Markup(QUIZ_CSS), "script": Markup(bundle("gradebook"))}
    return made


def render(template: str, values: Mapping[str, object]) -> str:
    """Render a template."""
    return _environment().get_template(f"{template}.html").render(values)
