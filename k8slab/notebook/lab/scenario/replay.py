"""The replay of a scenario, whose captions, commands and predictions become steps."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.i18n import _, translate
from k8slab.notebook.export.causes import present_problems
from k8slab.notebook.export.commands import output_within
from k8slab.notebook.export.drawings import RECORDED_MODES, Drawer, Drawing, masked, mentions_other
from k8slab.notebook.export.masking import ReplayMask, Sources, mapped, texts_in
from k8slab.notebook.export.moment import Moment, moment_at
from k8slab.notebook.export.options import ExportError, board_options, check_namespace, check_what_if
from k8slab.notebook.export.page import masked_page
from k8slab.notebook.export.recording import Recorder
from k8slab.notebook.export.result import Exported
from k8slab.notebook.export.walkthrough import masked_steps
from k8slab.notebook.export.what_ifs import prepared_what_ifs
from k8slab.notebook.lab.lab import Lab
from k8slab.notebook.lab.scenario import Page, Performance, Scenario, ScenarioError, missed
from k8slab.programs.kubectl import seen_secrets

if TYPE_CHECKING:
    from k8slab.notebook.export.namespace import Scope
#: The options that a scenario's replay takes. Its steps decide the others.
_OPTIONS = ("namespace", "system", "theme", "height")


class _Slide(NamedTuple):
    """A slide, the moment at which it ends, and what only the present of that moment can tell."""

    page: Page
    end: Moment
    view: dict[str, Any]
    drawings: list[Drawing]
    problems: dict[str, list[str]]
    #: kubectl's default namespace before each command of the step, and after the last one.
    contexts: list[str]


class PlayedSlides(NamedTuple):
    """A scenario's slides, each with the page that an export may show, the mask, and what looks secret."""

    slides: list[_Slide]
    pages: list[dict[str, Any]]
    mask: ReplayMask
    secrets: list[str]


def slides_page(lab: Lab, scenario: Scenario, title: str = "", **options: Any) -> str:
    """Play a scenario in a lab, and return the HTML page of its slides."""
    return slides_file(lab, scenario, title, **options).text


def slides_file(
    lab: Lab, scenario: Scenario, title: str = "", mask: bool = True, what_if: bool | str = False, **options: Any
) -> Exported:
    """Return the page of `slides_page`, with what looks secret on its slides. Only with ``mask`` is that masked."""
    if options.keys() - set(_OPTIONS):
        known = ", ".join(("title", "what_if", *_OPTIONS))
        raise ExportError(f"a scenario's replay takes only the options {known}: its steps decide the rest")
    check_what_if(what_if)
    opening = board_options(options)
    with lab.lock:
        slides, pages, replay_mask, secrets = play_slides(Performance(lab, scenario), options, mask)
        recorder = Recorder(lab, slides[0].end, replay_mask)
        recorder.check_size(slides[-1].end)
        parts = [recorder.begin(), *(recorder.advance(slide.end) for slide in slides[1:])]
        for part, slide, page in zip(parts, slides, pages, strict=True):
            view, drawings = (opening, []) if shows_other(slide, replay_mask) else (slide.view, slide.drawings)
            part["page"] = page
            part["view"] = {name: view[name] for name in ("mode", "namespace", "system", "selected")}
            part["drawings"] = [masked(drawing, replay_mask) for drawing in drawings]
            if slide.page.walkthrough:
                part["walkthrough"] = masked_steps(lab.cluster, slide.page.walkthrough, replay_mask)
                if what_if:
                    part["walkthrough"] |= prepared_what_ifs(lab, slide.page.walkthrough, replay_mask, what_if)
            part["problems"] = recorder.problems(slide.problems)
        recording = {"parts": parts, "drawings": [], "options": opening, **recorder.details()}
        return Exported(masked_page(str(title) or translate(scenario.title), recording, replay_mask), (), secrets)


def play_slides(performance: Performance, options: Mapping[str, Any], mask: bool) -> PlayedSlides:
    """Play a scenario for a replay or a video. The caller holds the lab's lock."""
    lab: Any = performance.lab
    with seen_secrets.collecting() as secrets:
        slides = list(_play(performance, options))
    namespace = options.get("namespace", "")
    check_namespace(lab.cluster, namespace)
    replay_mask = ReplayMask(lab.cluster, namespace, _sources(lab, slides, secrets), mask)
    pages = [page_within(lab, slide, replay_mask.scope) for slide in slides]
    places = [(_("slide {number}").format(number=page["number"]), text) for page in pages for text in texts_in(page)]
    shown = [_masked_page(page, replay_mask) for page in pages]
    return PlayedSlides(slides, shown, replay_mask, replay_mask.findings(places))


def _sources(lab: Lab, slides: list[_Slide], secrets: list[Any]) -> Sources:
    """Return the commands of the slides, and all their other texts, for the scan for secrets."""
    from k8slab.widgets.present import plain

    scripts = dict.fromkeys(line.command for slide in slides for line in slide.page.lines)
    scripts |= dict.fromkeys(check.command for slide in slides for check in slide.page.checks)
    texts = texts_in([plain(slide.page._replace(notes="")) for slide in slides])
    commands = lab.cluster.gate.actions.commands()
    return Sources(commands, scripts, [text for text in texts if text not in scripts], secrets)


def shows_other(slide: _Slide, mask: ReplayMask) -> bool:
    """Return whether a slide's view reaches beyond the exported namespace. The modes of a lab's replay stay in it."""
    scope, view = mask.scope, slide.view
    if not scope.namespace:
        return False
    if view["namespace"] != scope.namespace or scope.mentions_other(view["selected"]):
        return True
    return view["mode"] not in RECORDED_MODES and any(mentions_other(one, scope) for one in slide.drawings)


def page_within(lab: Lab, slide: _Slide, scope: Scope) -> dict[str, Any]:
    """Return a slide without notes and the commands of other namespaces."""
    from k8slab.widgets.present import plain

    page, lines = plain(slide.page._replace(notes="")), []
    for number, (command, output, spans, *rest) in enumerate(page["lines"]):
        contexts = slide.contexts[number : number + 2] or slide.contexts[-1:]
        shown = output_within(scope, lab.cluster.server.scheme, command, output, contexts)
        if shown is not None:
            # The positions of the highlights fit only the whole output.
            lines.append((command, shown, spans if shown == output else [], *rest))
    return {**page, "lines": lines}


def _masked_page(page: dict[str, Any], mask: ReplayMask) -> dict[str, Any]:
    lines = [
        (text, output, spans * (mask.typed(output) == output), *rest) for text, output, spans, *rest in page["lines"]
    ]
    return mapped({**page, "lines": lines}, mask.typed)


def _play(performance: Performance, options: Mapping[str, Any]) -> Iterator[_Slide]:
    """Yield each slide after it has been played. As in a presentation, a slide's view opens before its step runs."""
    lab: Any = performance.lab
    contexts: list[str] = []
    for number in range(performance.page.last + 1):
        view = board_options({**options, **performance.view_options(number)})
        drawer = Drawer(lab, view)
        contexts.clear()
        try:
            page = performance.next(lambda _page: contexts.append(lab.namespace)) if number else performance.page
            drawings = drawer.draw_present()
        finally:
            drawer.close()
        for check in page.checks:
            if not check.holds:
                raise ScenarioError(missed(check, page.lines))
        # The causes of a problem could give away the answer to an open question.
        problems = {} if page.asks else present_problems(lab, options.get("namespace", ""))
        end = moment_at(lab.cluster, lab.cluster.clock.now)
        yield _Slide(page, end, view, drawings, problems, [*contexts])
