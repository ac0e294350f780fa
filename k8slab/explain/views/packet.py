"""The path of a request through the cluster (`lab.packet`), as text, HTML, SVG and graph."""

from __future__ import annotations

from itertools import groupby
from typing import Any

from k8slab.base.i18n import N_, _, translate_engine
from k8slab.engine.network.request_trace import Journey
from k8slab.explain.views.display import Display
from k8slab.explain.views.frame import Svg, columns, wrap
from k8slab.explain.views.panel import bold, div, line, panel, span
from k8slab.explain.views.theme import Theme

WIDTH = 960
_HEAD = (N_("WHERE"), N_("WHAT"), N_("DETAIL"))
#: The actions of hops. They are listed here for the translation catalogue, because the network stores them in English.
_ACTIONS = (
    *(N_("resolve"), N_("rewrite"), N_("balance"), N_("forward"), N_("tunnel"), N_("bridge"), N_("accept")),
    *(N_("answer"), N_("allow"), N_("ignore"), N_("deny"), N_("refuse"), N_("drop"), N_("lost"), N_("unknown")),
    N_("masquerade"),
)
_KINDS = {"pod": "Pod", "service": "Service"}
_CSS = """
.k8s-place{margin-top:8px}
.k8s-hop{display:flex;gap:10px;position:relative;padding:3px 0}
.k8s-hop:not(:last-child)::before{content:"";position:absolute;left:10px;top:25px;bottom:-3px;
 border-left:2px solid var(--k8s-line)}
.k8s-hop>div{min-width:0;padding-top:2px}
.k8s-number{flex:none;width:22px;height:22px;border:2px solid;border-radius:50%;font-size:11px;font-weight:600;
 line-height:18px;text-align:center}
@container (min-width:620px){
.k8s-place{display:grid;grid-template-columns:170px minmax(0,1fr);gap:12px}
.k8s-where{padding-top:5px}
.k8s-where .k8s-muted{display:block}
}
"""


def journey_display(journey: Journey) -> Display:
    """Return a notebook display of a request's network path. Its `graph` is that of `journey_graph`."""
    return Display(journey_text(journey), journey_html(journey), journey_graph(journey), _drawn)


def journey_graph(journey: Journey) -> Any:
    """Return the places that a request passes through as a `networkx.DiGraph`. Each edge has its hop's `number`.

    Each node's `hops` lists what happened there. The graph's attributes are `journey`, `arrived` and `remedy`.
    """
    import networkx as nx

    graph = nx.DiGraph(journey=journey, arrived=journey.arrived, remedy=journey.remedy)
    before = journey.source
    graph.add_node(before, hops=[])
    for number, hop in enumerate(journey.hops, 1):
        if hop.place not in graph:
            graph.add_node(hop.place, hops=[])
        graph.nodes[hop.place]["hops"].append(hop)
        if hop.place != before:
            graph.add_edge(before, hop.place, number=number)
        before = hop.place
    return graph


def journey_text(journey: Journey) -> str:
    """Format a request's network path as text: one line per hop, the outcome and any suggested fix."""
    rows = [(hop.place, _(hop.action), translate_engine(hop.detail)) for hop in journey.hops]
    lines = [f"{journey.source} -> {journey.target}", columns([tuple(map(_, _HEAD)), *rows]), ""]
    lines.append(_outcome(journey))
    if journey.remedy:
        lines.append(_("What to do: {remedy}.").format(remedy=translate_engine(journey.remedy)))
    return "\n".join(lines)


def journey_html(journey: Journey, theme: Theme = "auto") -> str:
    """Render a request's network path as HTML, with hops and rules grouped by Pod, Service or node."""
    tone = "good" if journey.arrived else "bad"
    cards = []
    for place, group in groupby(enumerate(journey.hops, 1), key=lambda pair: pair[1].place):
        hops = []
        for number, hop in group:
            last = number == len(journey.hops)
            texts = div("", line(tone if last else "", translate_engine(hop.detail)), line("code muted", hop.rule))
            hops.append(div("hop", span(f"number {tone if last else 'accent'}", number), texts))
        name, kind = _place(place)
        cards.append(div("card place", div("where", bold(name), " ", span("muted", kind)), div("", *hops)))
    result = _("✓ The request arrives.") if journey.arrived else _("✗ The request does not arrive.")
    if journey.alike != journey.ways:
        result += _(" This happens for {alike} of {ways} endpoints; the others respond.").format(
            alike=journey.alike, ways=journey.ways
        )
    # Translators: this adds a full stop to a sentence.
    advice = _("{sentence}.").format(sentence=translate_engine(journey.remedy))
    remedy = div("card place", bold(_("What to do: ")), span("", advice)) if journey.remedy else ""
    title = line("title", f"{_place(journey.source)[0]} → {journey.target}")
    return panel(title, line(tone, result), remedy, *cards, css=_CSS, theme=theme)


def journey_svg(journey: Journey, theme: Theme = "auto") -> str:
    """Render a request's network path as a standalone SVG image."""
    body, y = Svg(WIDTH, 0, theme), 28.0
    body.text(16, y, f"{journey.source} → {journey.target}", 15, weight=600)
    for number, hop in enumerate(journey.hops, 1):
        tone = "accent" if number < len(journey.hops) else "green-line" if journey.arrived else "vermillion-line"
        y += 28
        body.circle(26, y - 4, 10, "card", tone, 2)
        body.text(26, y, number, 11, tone, 600, "middle")
        name, kind = _place(hop.place)
        body.flow(46, y, [(name, 13, "ink", 600), (kind, 12, "muted", 400)])
        for text in wrap(translate_engine(hop.detail), WIDTH - 62, 13):
            body.text(46, y := y + 17, text, 13)
        for text in wrap(hop.rule, WIDTH - 62, 12):
            body.text(46, y := y + 15, text, 11, "muted", mono=True)
    y += 8
    for text in (
        wrap(_("What to do: {remedy}.").format(remedy=translate_engine(journey.remedy)), WIDTH - 32, 15)
        if journey.remedy
        else ()
    ):
        body.text(16, y := y + 18, text, 13, weight=600)
    svg = Svg(WIDTH, y + 14, theme)
    svg.rect(0, 0, WIDTH, svg.height, "panel", radius=10)
    svg.include(body)
    return svg.render(
        _("The path from {source} to {target}").format(source=journey.source, target=journey.target), _outcome(journey)
    )


def _outcome(journey: Journey) -> str:
    """Return `Journey.outcome` as a whole sentence in the current language."""
    last, detail = journey.hops[-1], translate_engine(journey.hops[-1].detail)
    if journey.alike != journey.ways:
        detail = _("{detail} ({alike} of {ways} endpoints fail this way, the others respond)").format(
            detail=detail, alike=journey.alike, ways=journey.ways
        )
    if journey.arrived:
        return _("The request arrives: {place} {detail}.").format(place=last.place, detail=detail)
    return _("The request does not arrive: {detail}.").format(detail=detail)


def _drawn(graph: Any) -> str:
    return journey_svg(graph.graph["journey"])


def _place(place: str) -> tuple[str, str]:
    """Split ``pod/default/web`` into the name and a description of its kind."""
    kind, _slash, name = place.partition("/")
    namespace, _slash, short = name.rpartition("/")
    kind = _("Node") if kind == "node" else _KINDS.get(kind, kind)
    return short or _("the internet"), _("{kind} in {namespace}").format(
        kind=kind, namespace=namespace
    ) if namespace else kind if name else ""
