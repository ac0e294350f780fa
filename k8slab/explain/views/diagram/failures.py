"""Failed requests in a still traffic diagram, which has no moving dots to show them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from itertools import pairwise
from typing import TYPE_CHECKING

from k8slab.base.i18n import _, ngettext, translate_engine
from k8slab.explain.views.diagram.model import BAD, Diagram

if TYPE_CHECKING:
    from k8slab.engine.cluster.metrics.traffic import Flight

#: The kind of a link on which requests have failed.
FAILS = "fails"
_MAX_SENTENCES = 4


def with_failures(diagram: Diagram, requests: Iterable[Flight]) -> tuple[Diagram, list[str]]:
    """Mark the links and the last stop of each failed request, and return a sentence for each path and reason.

    The sentences leave out the URL, because it may hold credentials.
    """
    titles = {box.name: box.title for box in diagram.boxes}
    heads = {box.name: card.boxes[0].name for card in diagram.cards for box in card.boxes}
    failed = (one for one in requests if not one.good and not one.probe)
    counts = Counter((tuple(stop for stop in one.way if stop in titles), one.detail) for one in failed)
    failures = [(way, reason) for (way, reason), _count in counts.most_common() if way]
    # A client's link starts at the heading of its card.
    hops = {(heads[source], target) for way, _reason in failures for source, target in pairwise(way)}
    ends = {way[-1] for way, _reason in failures}
    links = [one._replace(kind=FAILS) if (heads.get(one.source), one.target) in hops else one for one in diagram.links]
    cards = [
        card._replace(boxes=[box._replace(tone=BAD) if box.name in ends else box for box in card.boxes])
        for card in diagram.cards
    ]
    sentences = [
        _("Requests failed on the path {path}: {reason}").format(
            path=" → ".join(titles[stop] for stop in way), reason=translate_engine(reason)
        )
        for way, reason in failures[:_MAX_SENTENCES]
    ]
    if more := len(failures[_MAX_SENTENCES:]):
        sentences.append(ngettext("… {n} more line", "… {n} more lines", more).format(n=more))
    return diagram._replace(cards=cards, links=links), sentences
