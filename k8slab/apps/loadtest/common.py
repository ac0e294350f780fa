"""Code shared by `ab`, `hey` and `wrk`.

A server is asked some of the requests, and the rest is worked out from its answers. Its processors feel all of them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from k8slab.commands.network.http_client import ROUND_TRIP, Url
from k8slab.runtime import queries
from k8slab.runtime.exchange import NO_NAME, Answer, HTTPRequest
from k8slab.runtime.numbers_text import encoded_length
from k8slab.sim.clock import SECOND

if TYPE_CHECKING:
    from k8slab.runtime.context import Context

SAMPLE = 40
"""So many requests are really sent."""
SPELL = 15 * SECOND
"""For so long a server is pressed at a time: it may have other Pods then, or the client is gone."""
SPREAD = ((10, 0.6), (25, 0.75), (50, 0.95), (75, 1.15), (90, 1.4), (95, 1.7), (99, 2.6))
"""How times lie around their mean, by percent of the requests."""


class Run(NamedTuple):
    """What came of a run: how many requests, in how many seconds, the mean time of one, and the answers."""

    total: int
    seconds: float
    mean: float
    answers: list[Answer]

    @property
    def size(self) -> int:
        """Bytes of a page."""
        return encoded_length(self.answers[-1].body)


def run(
    shell: Context, url: Url, request: HTTPRequest, count: int, clients: int, period: int, most: float = 0
) -> Run | str:
    """Send a request again and again; a text says why nobody answers.

    Args:
        shell: whose command it is.
        url: where to.
        request: what to send.
        count: how often; 0: as often as possible.
        clients: how many wait for answers at the same time.
        period: for how long (microseconds); 0: until all are sent.
        most: requests a second that the command allows itself; 0: any number.
    """
    request = request._replace(path=url.path, host=url.host, port=url.port, tls=url.scheme == "https")
    answers = []
    for number in range(min(count or SAMPLE, SAMPLE)):
        # The first one is as real as any other, the rest leaves no trace: their load is worked out below.
        sent = request._replace(unheard=number)
        answers.append(Answer(*shell.ask(queries.Exchange(url.host, url.port, sent))))
        if answers[-1].status <= 0:
            return "no such host" if answers[-1].status == NO_NAME else "connection refused"
    mean = ROUND_TRIP + sum(each.took for each in answers) / len(answers)
    rate = min(clients * SECOND / mean, most or float("inf"))
    total, begun = 0.0, shell.now
    while (not count or total < count - 0.5) and (not period or shell.now < begun + period):
        span = min(SPELL, begun + period - shell.now) if period else SPELL
        left = count - total if count else float("inf")
        answered = shell.ask(queries.SendLoad(url.host, url.port, rate, span, left))
        span = min(span, int(left / answered * SECOND) + 1 if count else span)
        total += min(left, answered * span / SECOND)
        shell.sleep(span)
    seconds = (shell.now - begun) / SECOND
    return Run(round(total), seconds, max(mean / SECOND, clients * seconds / max(total, 1)), answers)
