"""Requests that a lab sends to a Service while its time passes."""

from __future__ import annotations

from typing import Any

from k8slab.cluster.metrics.senders import Senders
from k8slab.network.load import Load
from k8slab.network.tally import Loss, Second, Tally
from k8slab.sim.clock import MILLISECOND
from k8slab.views.load import load_html, load_svg, load_text


class Traffic:
    """What becomes of the requests: text and a picture of what is known now, and the numbers behind them.

    ``answered`` has the number by who answered, ``losses`` what was lost, why, where and when, ``seconds`` both over
    time. Lab times are in microseconds.
    """

    def __init__(self, senders: Senders, load: Load) -> None:
        self._senders, self._load = senders, load
        where = load.source.place
        self._title = f"{load.target.geturl()} from {where}, {load.rate:g} requests a second"

    def stop(self) -> Traffic:
        """Send nothing any more."""
        self._senders.stop(self._load)
        return self

    @property
    def _tally(self) -> Tally:
        return self._load.result()

    @property
    def requests(self) -> int:
        """How many were sent and have come to their end."""
        return self._tally.requests

    @property
    def lost(self) -> int:
        """How many were refused, cut, too late, or answered with an error."""
        return self._tally.lost

    @property
    def success(self) -> float:
        """The part that was answered, from 0 to 1."""
        return self._tally.success

    @property
    def answered(self) -> dict[str, int]:
        """The number of answers by Pod: ``{"pod/default/web-1": 500}``."""
        return dict(self._tally.answered)

    @property
    def losses(self) -> tuple[Loss, ...]:
        """What was lost, by reason and place."""
        return self._tally.losses

    @property
    def seconds(self) -> tuple[Second, ...]:
        """Answered and lost requests second by second."""
        return self._tally.seconds

    def percentile(self, percent: float) -> float:
        """Milliseconds within which that part of the answers came: ``load.percentile(99)``."""
        return self._tally.percentiles(percent)[0] / MILLISECOND

    @property
    def svg(self) -> str:
        """The picture alone."""
        return load_svg(self._title, self._tally)

    def __str__(self) -> str:
        return load_text(self._title, self._tally)

    __repr__ = __str__

    def _repr_mimebundle_(self, **_: Any) -> dict[str, str]:
        return {"text/plain": str(self), "text/html": load_html(self._title, self._tally)}
