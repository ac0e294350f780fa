"""The replay of a scenario, whose captions, commands and predictions become steps."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.export.causes import present_problems
from k8slab.export.drawings import Drawer, Drawing, masked
from k8slab.export.moment import Moment, moment_at
from k8slab.export.options import ExportError, board_options
from k8slab.export.page import page_html
from k8slab.export.recording import Recorder
from k8slab.i18n import translate

if TYPE_CHECKING:
    from k8slab.export.masking import ReplayMask
    from k8slab.lab import Lab
    from k8slab.lab.scenario import Page, Performance, Scenario

#: The options that a scenario's replay takes. Its steps decide the others.
_OPTIONS = ("namespace", "system", "theme", "height")


class _Slide(NamedTuple):
    """A slide, the moment at which it ends, and what only the present of that moment can tell."""

    page: Page
    end: Moment
    view: dict[str, Any]
    drawings: list[Drawing]
    problems: dict[str, list[str]]


def scenario_page(scenario: str | Path, title: str = "", **options: Any) -> str:
    """Return the HTML page that presents a bundled scenario or a scenario file, without the presenter's notes.

    Raises ScenarioError if the scenario is invalid or one of its expectations fails.
    """
    from k8slab.lab import Lab
    from k8slab.lab.scenario import find, lab_for

    found = find(scenario)
    return slides_page(lab_for(found, Lab), found, title, **options)


def slides_page(lab: Lab, scenario: Scenario, title: str = "", **options: Any) -> str:
    """Play a scenario in a lab, and return the HTML page of its slides."""
    from k8slab.lab.scenario import Performance
    from k8slab.widgets.present import plain

    if options.keys() - set(_OPTIONS):
        known = ", ".join(("title", *_OPTIONS))
        raise ExportError(f"a scenario's replay takes only the options {known}: its steps decide the rest")
    opening = board_options(options)
    with lab.lock:
        slides = list(_play(Performance(lab, scenario), options))
        recorder = Recorder(lab, slides[0].end)
        recorder.check_size(slides[-1].end)
        parts = [recorder.begin(), *(recorder.advance(slide.end) for slide in slides[1:])]
        for part, slide in zip(parts, slides, strict=True):
            part["page"] = _masked_page(plain(slide.page._replace(notes="")), recorder.mask)
            part["view"] = {name: slide.view[name] for name in ("mode", "namespace", "system", "selected")}
            part["drawings"] = [masked(drawing, recorder.mask) for drawing in slide.drawings]
            part["problems"] = recorder.problems(slide.problems)
        recording = {"parts": parts, "drawings": [], "options": opening, **recorder.details()}
    return page_html(str(title) or translate(scenario.title), recording)


def _masked_page(page: dict[str, Any], mask: ReplayMask) -> dict[str, Any]:
    """Return a slide without Secrets' values. A masked output loses its highlights, whose positions no longer fit."""
    lines = [
        (command, output, spans if mask.text(output) == output else []) for command, output, spans in page["lines"]
    ]
    return mask.data({**page, "lines": lines})


def _play(performance: Performance, options: Mapping[str, Any]) -> Iterator[_Slide]:
    """Yield each slide after it has been played. As in a presentation, a slide's view opens before its step runs."""
    from k8slab.lab.scenario import ScenarioError, missed

    lab: Any = performance.lab
    for number in range(performance.page.last + 1):
        view = board_options({**options, **performance.view_options(number)})
        drawer = Drawer(lab, view)
        try:
            page = performance.next() if number else performance.page
            drawings = drawer.draw_present()
        finally:
            drawer.close()
        for check in page.checks:
            if not check.holds:
                raise ScenarioError(missed(check, page.lines))
        # The causes of a problem could give away the answer to an open question.
        problems = {} if page.asks else present_problems(lab)
        yield _Slide(page, moment_at(lab.cluster, lab.cluster.clock.now), view, drawings, problems)
