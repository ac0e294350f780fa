"""The map of an application: its objects, the references between them, and what is broken.

``model`` turns the reference graph into cards and links, ``layout`` places them, and ``picture`` draws them.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property
from typing import Any

from k8slab.diagnosis.findings import Finding
from k8slab.diagnosis.graph import read_graph
from k8slab.diagnosis.near_misses import names
from k8slab.errors import K8sLabError
from k8slab.i18n import _
from k8slab.views.diagnosis import CAUSE_CSS, prose
from k8slab.views.display import Display
from k8slab.views.frame import esc
from k8slab.views.interactive import ViewInput, button, choose, field
from k8slab.views.map import picture
from k8slab.views.map.highlight import Highlight, highlight, object_id
from k8slab.views.map.kinds import layer_names
from k8slab.views.map.layout import Geometry, Grid
from k8slab.views.map.model import BROKEN, Map, Problem
from k8slab.views.panel import bold, div, line, panel, span

#: The values of the trait ``detail`` that the map's own buttons set.
_ASK, _ARRANGE = "problems", "arrange"
_PADDING, _MAX_PROBLEMS = 4, 20
_CSS = f"""
&{{overflow:visible}}
.k8s-panel{{padding:8px {_PADDING}px;max-width:1100px;overflow-y:clip}}
.k8s-controls{{flex-wrap:nowrap;gap:4px;padding-left:6px}}
.k8s-controls label{{flex:0 1 280px;min-width:0;margin-right:auto;font-size:12px}}
.k8s-controls input{{width:100%}}
.k8s-controls input::placeholder{{font-style:italic}}
.k8s-controls button[aria-pressed=true]{{border-color:var(--k8s-line);box-shadow:none}}
.k8s-controls button[aria-pressed=false]{{--tint:var(--k8s-faint);text-decoration:line-through}}
.k8s-controls button{{flex:none;font-size:12px;padding:0 6px;white-space:nowrap}}
.k8s-controls .k8s-symbol{{margin:0;width:14px;height:14px}}
.k8s-controls button span{{margin-left:4px}}
.k8s-notes{{display:grid;gap:6px;margin:0 0 8px;padding:7px 10px;border:1px solid var(--k8s-line);border-radius:8px;
 background:var(--k8s-card);font-size:12px;line-height:1.4}}
.k8s-map+.k8s-notes{{margin:8px 0 0}}
.k8s-sticky{{position:sticky;bottom:0;max-height:max(112px,19vh);overflow-y:auto;box-shadow:0 0 10px var(--k8s-shadow)}}
.k8s-note{{display:flex;gap:8px;align-items:start}}
.k8s-note>div{{flex:1;min-width:0}}
.k8s-note>button,.k8s-note>.k8s-number{{flex:none}}
.k8s-border{{flex:none;width:18px;height:12px;margin-top:2px;border:1px solid var(--k8s-orange-line);border-radius:4px}}
.k8s-notes.k8s-notes code{{font-size:11.5px}}
"""


class MapDisplay(Display):
    """A picture of the map. Its ``text`` and ``graph`` are computed on first use, because a live view needs neither."""

    def __init__(self, html: str, content: Map) -> None:
        self.html, self._content, self._draw = html, content, None

    @cached_property
    def text(self) -> str:  # type: ignore[override]
        """The cards with their references, and then the problems."""
        return "\n".join(_text_lines(self._content))

    @cached_property
    def graph(self) -> Any:
        """The references as a ``networkx.DiGraph``."""
        return self._content.to_networkx()


def draw(view: ViewInput) -> Display:
    """Draw the map of a lab. Raises K8sLabError if the namespace or a layer does not exist."""
    graph, hidden = read_graph(view.cluster, view.snapshot), _hidden_layers(view.hide)
    if view.namespace and view.namespace not in names(graph, "Namespace") and graph.knows("Namespace"):
        raise K8sLabError(_("The namespace {name} does not exist.").format(name=view.namespace))
    content = Map(graph, view.namespace, findings=_findings(view), hidden=hidden)
    width = view.width - 2 * _PADDING
    geometry = Geometry(_grid(view, content, width), content, width)
    lit = highlight(content, view.detail or view.selected, view.selector)
    causes = (card for card in content.cards.values() if 1 in card.problems and view.detail.startswith(_ASK))
    drawing = picture.picture(content, geometry, lit, view.is_live, revealed=lit.chosen or next(causes, None))
    notes = _notes(view, content, lit, len(content.cards) - len(geometry.cards))
    # In a live view the notes come last, so that the cards do not move when a problem appears.
    parts = (_controls(view, hidden), drawing, notes) if view.is_live else (notes, drawing)
    return MapDisplay(panel(*parts, css=CAUSE_CSS + picture.CSS + _CSS, theme=view.theme), content)


def _hidden_layers(text: str) -> list[str]:
    hidden = text.replace(",", " ").split()
    if unknown := [name for name in hidden if name not in layer_names()]:
        message = _("The map has no layer {name}. Its layers are {names}.")
        raise K8sLabError(message.format(name=unknown[0], names=", ".join(layer_names())))
    return hidden


def _findings(view: ViewInput) -> list[Finding] | None:
    """Return the diagnosis, which exists only for the present. Return None if the map must not show any problem."""
    policy = view.policy
    if policy.counts and not view.memory.get("has asked"):
        # The trait keeps its value when the view moves to another lab, and that must not count as asking again.
        if view.detail != view.memory.setdefault(_ASK, _next_press(_ASK, view.detail)):
            return None
        view.memory["has asked"] = True
        policy.count("")
    if view.past is not None:
        return [] if policy.gives_hints else None
    found = policy.find(view.lab, is_counted="has asked" in view.memory)
    return None if found is None else found.findings


def _next_press(action: str, last: str | None) -> str:
    """Return the value that a button gives to the trait ``detail``. It differs from the last one."""
    return f"{action} {2 if last == f'{action} 1' else 1}"


def _grid(view: ViewInput, content: Map, width: int) -> Grid:
    """Return the view's grid. Only the reader's own actions start a new one."""
    memory, fresh = view.memory, Grid(content, width)
    if view.detail.startswith(_ARRANGE):
        memory[_ARRANGE] = view.detail
    settings = view.namespace, view.hide, content.shows_problems, width // 100, memory.get(_ARRANGE)
    if memory.get("settings") != settings or not memory["grid"].groups:
        memory["settings"], memory["grid"] = settings, fresh
    grid: Grid = memory["grid"]
    return grid


def _controls(view: ViewInput, hidden: list[str]) -> str:
    def with_icon(icon: str, name: str, pressed: bool | None, **traits: str) -> str:
        label = span("", name) if view.width >= 960 else ""
        attributes = f'<button class="k8s-{icon}" title="{esc(name)}" aria-label="{esc(name)}"'
        html = button("", pressed, **traits).replace("<button", attributes, 1)
        return html.replace("></button>", f">{picture.symbol(icon)}{label}</button>")

    def toggled(layer: str) -> str:
        return ",".join(one for one in layer_names() if (one in hidden) != (one == layer))

    return view.controls(
        field(_("Selector"), "selector", view.selector, "key=value"),
        *(with_icon(layer, name, layer not in hidden, hide=toggled(layer)) for layer, name in layer_names().items()),
        with_icon("arrange", _("Rearrange"), None, detail=_next_press(_ARRANGE, view.memory.get(_ARRANGE))),
    )


def _notes(view: ViewInput, content: Map, lit: Highlight, omitted: int) -> str:
    """Return the box of explanations: the highlight first, and then the problems."""
    parts = [_about(view, lit)] if lit.chosen or lit.text else []
    numbered = list(enumerate(content.problems, 1))
    numbered.sort(key=lambda pair: not (lit.chosen and pair[0] in lit.chosen.problems))
    parts += [_problem(view, number, problem) for number, problem in numbered[:_MAX_PROBLEMS]]
    if more := len(numbered[_MAX_PROBLEMS:]):
        parts.append(line("muted", _("Further problems: {count}. The text version has all.").format(count=more)))
    if any(card.is_affected and not card.problems for card in content.cards.values()):
        parts.append(div("note", span("border", ""), line("muted", _("Amber border: affected by a problem above."))))
    if omitted:
        text = _("Objects that are not drawn: {count}. Choose a namespace, or switch layers off.")
        parts.append(line("muted", text.format(count=f"{omitted:,}")))
    if not content.cards:
        parts.append(line("muted", _empty()))
    elif view.is_live and view.policy.counts and not content.shows_problems:
        ask = button(_("Show problems"), detail=view.memory[_ASK])
        parts.append(div("note", line("muted", _("This diagnosis counts as a hint.")), ask))
    # The box stays in sight while the map scrolls, unless an object's details leave too little room.
    if view.is_live and not view.selected and parts:
        return div("notes sticky", *parts, data_key="notes", tabindex=0, role="group", aria_label=_("Explanations"))
    return div("notes", *parts, data_key="notes") if parts else ""


def _about(view: ViewInput, lit: Highlight) -> str:
    card = lit.chosen
    if card is None:
        return div("", prose(lit.text), role="status")
    text = div(
        "", " · ".join(filter(None, (bold(card.key), esc(card.status), esc(picture.trouble(card)), prose(lit.text))))
    )
    # The details include an object's YAML, which would show a Secret's values.
    has_details = view.is_live and card.obj is not None and view.detail and card.key.kind != "Secret"
    return div("note", text, button(_("Details"), selected=object_id(card.key)) if has_details else "")


def _problem(view: ViewInput, number: int, problem: Problem) -> str:
    action = choose(detail=object_id(problem.key), selector="") if view.is_live else ""
    text = div("", bold(problem.key), " · ", prose(problem.text))
    return f'<div class="k8s-note" title="{esc(problem.field)}"{action}>{span("number", number)}{text}</div>'


def _empty() -> str:
    return _("There is nothing to draw yet. Workloads, Services and the objects that they use appear here.")


def _text_lines(content: Map) -> Iterator[str]:
    targets: dict[object, list[str]] = {}
    for link in content.links.values():
        mark = f" ({_('broken')})" if link.state == BROKEN else ""
        targets.setdefault(link.source, []).append(f"    → {link.target}{mark}")
    group = None
    for card in sorted(content.cards.values(), key=lambda card: (card.group, card.look.column)):
        if card.group != group:
            group = card.group
            yield " ".join(picture.group_title(group)).strip()
        yield "  " + "  ".join(filter(None, (str(card.key), card.status, picture.trouble(card))))
        yield from targets.get(card.key, ())
    yield from (f"{number}. {one.key}: {one.text}" for number, one in enumerate(content.problems, 1))
    if not content.cards:
        yield _empty()
