"""Requests of `curl` and `wget` to hosts outside the lab: a real download, or a placeholder with a notice."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.commands.network import downloads
from k8slab.programs.plugins.commands.network.http_client import Url, file_of
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.exchange import LOOPBACK, NO_NAME, REFUSED, Answer, HTTPRequest, is_loopback
from k8slab.programs.runtime.internet import placeholder_page

Report = Callable[[str], None]
"""A function that prints a `k8slab:` notice."""

_FILE = re.compile(r".+\.(?!html?$|php$)[A-Za-z]\w{0,9}")
_CLUSTER_NAME = re.compile(r"^[^.]*$|\.(svc|pod)(\.|$)|\.local\.?$")
_USUAL_HEADERS = frozenset(("host", "user-agent", "accept", "accept-encoding", "connection"))


def final_answer(
    shell: Any, url: Url, request: HTTPRequest, simulated: Answer, follows: bool = True, report: Report | None = None
) -> Answer:
    """Return the real response if the lab has no server for a URL and the user typed it, or else the simulated one."""
    report = report or shell.report
    request = request._replace(host=url.host)
    is_file = _FILE.fullmatch(file_of(url, "")) is not None
    if simulated.status == REFUSED and shell.attended and is_loopback(url.host):
        is_published, notice = shell.ask(node_queries.RefusedLocalhost(url.host, url.port))
        if is_file and not is_published:
            simulated = _unreached(shell, url, request, simulated, follows, report)
        if notice and simulated.status == REFUSED:
            report(notice)
        return simulated
    if simulated.status != 200:
        return _unreached(shell, url, request, simulated, follows, report) if shell.attended and is_file else simulated
    is_release = simulated.header("Content-Type") == "application/octet-stream"
    if simulated.body != (downloads.published(request.path, url.host) if is_release else placeholder_page(request)):
        return simulated
    if downloads.is_tool(request.path, url.host):
        report(
            not_simulated(
                f"k8slab: {url.text} was not downloaded. This placeholder provides the lab's version of the tool.",
                "placeholder",
            )
        )
    elif shell.attended:
        return _real_or_placeholder(shell, url, request, simulated, follows, report)
    elif is_file or is_release:
        report(
            not_simulated(
                f"k8slab: {url.text} is a placeholder, because containers have no access to the real internet.",
                "placeholder",
            )
        )
    return simulated


def _real_or_placeholder(
    shell: Any, url: Url, request: HTTPRequest, placeholder: Answer, follows: bool, report: Report
) -> Answer:
    if not _is_get(request):
        report(
            not_simulated(
                f"k8slab: the response of {url.text} is a placeholder, because k8slab sends no data to real hosts.",
                "placeholder",
            )
        )
        return placeholder
    real, reason = _download(shell, url, request, follows, report)
    if real is None:
        report(
            not_simulated(f"k8slab: {url.text} was not downloaded, and this is a placeholder. {reason}", "placeholder")
        )
    elif reason:
        report(not_simulated(f"k8slab: {url.text} was not downloaded. {reason}"))
    return real or placeholder


def _unreached(shell: Any, url: Url, request: HTTPRequest, failure: Answer, follows: bool, report: Report) -> Answer:
    """Ask the real network for a file on a host that the lab does not know, or on a closed port of `localhost`."""
    is_unknown = failure.status == NO_NAME and not _CLUSTER_NAME.search(url.host)
    if not _is_get(request) or not (is_unknown or (failure.status == REFUSED and url.host in LOOPBACK)):
        return failure
    real, reason = _download(shell, url, request, follows, report)
    if reason and (real or is_unknown):
        report(not_simulated(f"k8slab: {url.text} was not downloaded. {reason}"))
    elif real and not is_unknown:
        report(f"k8slab: nothing listens on port {url.port} of this node, so your real computer responded.")
    return failure if reason else real


def _is_get(request: HTTPRequest) -> bool:
    return request.method in ("GET", "HEAD") and not request.body


def _download(shell: Any, url: Url, request: HTTPRequest, follows: bool, report: Report) -> tuple[Answer | None, str]:
    real, reason = shell.ask(node_queries.Download(url._replace(path=request.path).text, follows))
    if not reason and (names := ", ".join(name for name, _ in request.headers if name.lower() not in _USUAL_HEADERS)):
        report(f"k8slab: the real request was sent without these headers: {names}")
    return real, reason
