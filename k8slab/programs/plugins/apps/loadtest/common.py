"""Code shared by `ab`, `hey` and `wrk`.

Only a sample of the requests is sent, and the results are extrapolated. The server's CPU usage reflects all of them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.network.http_client import ROUND_TRIP, Url
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import NO_NAME, Answer, HTTPRequest
from k8slab.programs.runtime.numbers_text import encoded_length

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

SAMPLE = 40
"""The number of requests that are actually sent."""
SPELL = 15 * SECOND
"""Load is applied in intervals of this many microseconds, because the server's Pods may change or the client may exit.
"""
SPREAD = ((10, 0.6), (25, 0.75), (50, 0.95), (75, 1.15), (90, 1.4), (95, 1.7), (99, 2.6))
"""The latency distribution: each percentile with its factor of the mean."""


class Run(NamedTuple):
    """The result of a load test: request count, duration and mean latency in seconds, and the sampled responses."""

    total: int
    seconds: float
    mean: float
    answers: list[Answer]

    @property
    def size(self) -> int:
        """The size of a response body in bytes."""
        return encoded_length(self.answers[-1].body)


def run(
    shell: Context, url: Url, request: HTTPRequest, count: int, clients: int, period: int, most: float = 0
) -> Run | str:
    """Run a load test and return its result, or an error message if the server does not respond.

    Args:
        shell: the shell that runs the command.
        url: the target URL.
        request: the request to send.
        count: the number of requests, or 0 for as many as possible.
        clients: the number of concurrent clients.
        period: the duration in microseconds, or 0 to run until all requests are sent.
        most: the rate limit in requests per second, or 0 for none.
    """
    request = request._replace(path=url.path, host=url.host, port=url.port, tls=url.scheme == "https")
    answers = []
    for number in range(min(count or SAMPLE, SAMPLE)):
        # Only the first request has side effects. The load of the others is calculated below.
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
