"""The scorecard of `lab.chaos`, as text and as HTML that needs no scripts. Both take `ChaosReport.to_dict`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from k8slab.i18n import _
from k8slab.sim.clock import SECOND
from k8slab.sim.duration import format_duration
from k8slab.views.charts.model import Chart
from k8slab.views.charts.plot import sparkline
from k8slab.views.diagnosis import CAUSE_CSS, Lessons, lesson_html, prose
from k8slab.views.frame import columns, esc, table
from k8slab.views.panel import bold, div, heading, legend, line, panel, span, swatch, tables

Data = Mapping[str, Any]

_CSS = """
.k8s-score{padding:0;border-left:4px solid var(--k8s-grey)}
.k8s-score.k8s-pass{border-left-color:var(--k8s-green)}
.k8s-score.k8s-fail{border-left-color:var(--k8s-vermillion)}
.k8s-run{display:grid;grid-template-columns:minmax(0,5fr) minmax(0,4fr) minmax(0,6fr);gap:2px 12px;padding:6px 10px}
.k8s-timeline svg{display:block;width:100%;height:22px;margin:0}
.k8s-axis{display:flex;justify-content:space-between;gap:8px;font-size:11px}
.k8s-axis>:last-child{white-space:nowrap}
.k8s-why{display:grid;grid-template-columns:minmax(0,1fr);gap:3px;padding:5px 10px;
 border-top:1px solid var(--k8s-hairline)}
.k8s-panel .k8s-why summary{margin:0;color:var(--k8s-ink)}
.k8s-why details>div{margin:5px 0}
.k8s-why a{color:var(--k8s-accent);text-decoration:underline}
.k8s-diff{display:grid;max-height:340px;overflow:auto;padding:5px 0;border-radius:5px;background:var(--k8s-panel)}
.k8s-diff>div{padding:0 8px;white-space:pre}
.k8s-command{user-select:all}
.k8s-note{display:list-item;margin:2px 0 0 18px}
.k8s-live [data-run]{cursor:pointer}
.k8s-live [data-run]:is(:hover,:focus-visible,[aria-current]){outline:2px solid var(--k8s-accent);outline-offset:-2px}
@container (max-width:480px){.k8s-run{grid-template-columns:1fr 1fr}.k8s-timeline{grid-column:1/-1}}
"""
_CONTROLS_CSS = """
.k8s-panel{display:grid;justify-items:start;gap:6px;margin-bottom:6px}
.k8s-panel button{padding:5px 14px;border:0;border-radius:5px;font:inherit;font-weight:600;cursor:pointer;
 color:var(--k8s-on-dark);background:var(--k8s-blue)}
.k8s-panel progress{width:100%;accent-color:var(--k8s-accent)}
"""


def controls_html(progress: tuple[int, int, str] | None = None, has_report: bool = False) -> str:
    """Return the button that starts the experiments, or else the finished steps, their total and the current step."""
    about = _(
        "The experiments delete Pods, roll out new versions, and drain and fail nodes while requests are sent. "
        "They run on forks, so your cluster does not change."
    )
    parts = [] if has_report else [line("title", _("Will my application survive?")), line("muted", about)]
    if progress:
        done, total, step = progress
        parts += [f'<progress value="{done}" max="{total}" aria-label="{esc(step)}"></progress>', line("", step)]
    else:
        label = _("Run the experiments again") if has_report else _("Run the experiments")
        parts.append(f'<button type="button" data-start>{esc(label)}</button>')
    return panel(*parts, css=_CONTROLS_CSS)


def duration(seconds: float) -> str:
    """Format seconds, with tenths only for short times.

    >>> duration(0.3), duration(354.9)
    ('0.3s', '5m55s')
    """
    return f"{round(seconds, 1):g}s" if seconds < 100 else format_duration(round(seconds) * SECOND)


def scorecard_text(report: Data) -> str:
    """Return a table of the experiments, followed by the explanation of each that did not pass."""
    parts = [report["summary"], columns(_table(report["rows"])) if report["rows"] else ""]
    for row in (one for one in report["rows"] if not one["passed"]):
        lines = [row["result"], row["cause"], _others(report, row)]
        if fix := row["fix"]:
            label = _("Fix ({verdict})").format(verdict=fix["verdict"])
            lines += [_("{label}: {text}").format(label=label, text=fix["description"]), *_trial(fix)]
            lines += [f"  {text}" for text in fix["diff"].splitlines()]
        lines += [row["lesson"] and _("Lesson: {name}").format(name=row["lesson"])]
        parts.append("\n  ".join((f"{row['experiment']} {row['target']}", *filter(None, lines))))
    for title, notes in ((_("Not tested"), report["untested"]), (_("Assumptions"), report["assumptions"])):
        parts.append("\n  - ".join((title, *notes)) if notes else "")
    return "\n\n".join(filter(None, parts))


def scorecard_html(report: Data, charts: Sequence[Chart | None], lessons: Lessons) -> str:
    """Return a card for each experiment. An element with ``data-run`` stands for the row with that index."""
    parts = [div("title", prose(report["summary"]))]
    for index, (row, chart) in enumerate(zip(report["rows"], charts, strict=True)):
        state = {True: "pass", False: "fail", None: ""}[row["passed"]]
        why = "" if row["passed"] else div("why", *_explanation(report, row, lessons))
        parts.append(div(f"card score {state}", div("run", *_figures(row, chart), data_run=index), why))
    if report["rows"]:
        parts.append(legend([(swatch("green"), _("answered")), (swatch("vermillion"), _("lost"))]))
        parts += [heading(_("Not tested")), *_notes(report["untested"])] if report["untested"] else []
        head, *body = _table(report["runs"])
        parts += [tables(_("Assumptions"), *_notes(report["assumptions"])), tables(_("All runs"), table(head, body))]
    return panel(*parts, css=CAUSE_CSS + _CSS)


def _verdict(row: Data) -> str:
    return {True: _("passed"), False: _("failed"), None: _("not tested")}[row["passed"]]


def _table(rows: Sequence[Data]) -> list[list[str]]:
    head = [_("Experiment"), _("Target"), _("Lost requests"), _("Downtime"), _("Result")]
    return [head, *([row["experiment"], row["target"], *_numbers(row), _verdict(row)] for row in rows)]


def _numbers(row: Data) -> tuple[str, str]:
    return ("-", "-") if row["lost"] is None else (f"{row['lost']:,}", duration(row["downtime"]))


def _loss(row: Data) -> str:
    lost, time = _numbers(row)
    return _("{lost} lost within {time}").format(lost=lost, time=time) if row["lost"] else _("no request lost")


def _others(report: Data, row: Data) -> str:
    failed = (one for one in report["runs"] if one["experiment"] == row["experiment"] and one["passed"] is False)
    names = dict.fromkeys(one["target"] for one in failed if one["target"] != row["target"])
    return _("It also fails for {names}.").format(names=", ".join(f"`{name}`" for name in names)) if names else ""


def _trial(fix: Data) -> Iterator[str]:
    if fix["lost"] is not None:
        yield _("Worst run with this change: {figures}.").format(figures=_loss(fix))
    if fix["remaining"]:
        yield _("What remains: {text}").format(text=fix["remaining"])
    yield from (_("Side effect: {text}").format(text=one) for one in fix["effects"])


def _figures(row: Data, chart: Chart | None) -> Iterator[str]:
    colour, mark = {True: ("good", "✓"), False: ("bad", "✗"), None: ("muted", "–")}[row["passed"]]
    yield div("", bold(row["experiment"]), line("muted", row["target"]))
    yield div(
        "", div(colour, bold(f"{mark} {_verdict(row)}")), line("muted", "" if row["lost"] is None else _loss(row))
    )
    if chart and chart.lines[0].points:
        axis = div("axis muted", span("", chart.title), span("", duration(round(chart.end - chart.begin))))
        yield div("timeline", sparkline(_as_shares(chart), 1), axis)


def _as_shares(chart: Chart) -> Chart:
    """Scale the answered and lost requests of each interval to 1. Any loss gets a visible height."""
    answered, lost = chart.lines
    pairs = zip(answered.points, lost.points, strict=True)
    shares = tuple((time, bad and max(bad / (good + bad), 0.2)) for (time, good), (_time, bad) in pairs)
    rest = tuple((time, 1 - share) for time, share in shares)
    return chart._replace(lines=(answered._replace(points=rest), lost._replace(points=shares)))


def _explanation(report: Data, row: Data, lessons: Lessons) -> Iterator[str]:
    yield div("", prose(row["cause"])) if row["cause"] else ""
    yield div("muted" if row["cause"] else "", prose(f"{row['result']} {_others(report, row)}"))
    if fix := row["fix"]:
        verdict = span("good", "✓ " + fix["verdict"]) if fix["verified"] else span("muted", fix["verdict"])
        yield f"<details><summary>{bold(_('The fix'))} {verdict}</summary>{''.join(_fix(fix))}</details>"
    yield lesson_html(*lessons(row["lesson"])) if row["lesson"] else ""


def _fix(fix: Data) -> Iterator[str]:
    yield from (div("", prose(text)) for text in (fix["description"], *_trial(fix)))
    if fix["diff"]:
        lines = (line({"+": "good", "-": "bad"}.get(text[0], "muted"), text) for text in fix["diff"].splitlines())
        yield div("diff code", *lines, tabindex=0, role="group", aria_label=_("The fix"))
        yield tables(_("As kubectl commands"), *(line("card code command", one) for one in fix["commands"]))


def _notes(notes: Sequence[str]) -> Iterator[str]:
    return (div("note", prose(text)) for text in notes)
