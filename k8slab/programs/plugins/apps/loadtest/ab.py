"""`ab`: ApacheBench."""

from __future__ import annotations

from itertools import pairwise
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.loadtest.common import SPREAD, Run, run
from k8slab.programs.plugins.commands.network.http_client import Url, basic, url_of
from k8slab.programs.plugins.commands.network.http_client import parse as taken_apart
from k8slab.programs.runtime.exchange import HTTPRequest
from k8slab.programs.runtime.numbers_text import encoded_length
from k8slab.programs.runtime.options import parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
LETTERS = "n:c:t:s:b:B:p:u:T:v:wix:y:z:C:H:A:P:X:kVhdSqlm:rf:Z:g:e:"
VALUED = "".join(letter for letter, after in pairwise(LETTERS) if after == ":")
BANNER = """\
This is ApacheBench, Version 2.3 <$Revision: 1923142 $>
Copyright 1996 Adam Twiss, Zeus Technology Ltd, http://www.zeustech.net/
Licensed to The Apache Software Foundation, http://www.apache.org/
"""
MOST_CLIENTS = 20_000
"""The maximum concurrency of `ab`."""


def ab(shell: Context, argv: Argv) -> int:
    """Run `ab`, with -n, -c, -t, -k, -H, -m, -p, -u, -T, -C, -A and -i."""
    options = parse(shell, argv, LETTERS)
    if "V" in options:
        shell.write(BANNER)
        return 0
    clients, period = options.number("c", 1), max(options.number("t", 0), 0) * SECOND
    count = options.number("n", 0 if period else 1)
    if count < 1 and not period:
        shell.complain("Invalid number of requests\n")
        return 1
    wrong = ""
    if len(options.words) != 1:
        wrong = "wrong number of arguments"
    elif not 0 < clients <= MOST_CLIENTS:
        wrong = f"Invalid Concurrency [Range 0..{MOST_CLIENTS}]"
    elif clients > count and not period:
        wrong = "Cannot use concurrency level greater than total number of requests"
    if wrong:
        shell.complain(f"ab: {wrong}\nUsage: ab [options] [http[s]://]hostname[:port]/path")
        return 22
    url, request = url_of(options.words[0]), _request(shell, argv)
    if request is None:
        return 1
    shell.write(f"{BANNER}\nBenchmarking {url.host} (be patient)")
    found = run(shell, url, request, count, clients, period)
    if isinstance(found, str):
        failed = {"no such host": f"ab: Could not resolve host name: {url.host} (-2)"}
        shell.complain("\n" + failed.get(found, "apr_socket_recv: Connection refused (111)"))
        return 1
    if found.total > 150:
        step = max(found.total // 10, 100)
        lines = "".join(f"Completed {done} requests\n" for done in range(step, found.total + 1, step))
        shell.write(f"\n{lines}Finished {found.total} requests\n\n\n")
    else:
        shell.write(".....done\n\n\n")
    _report(shell, url, found, clients, request)
    return 0


def _request(shell: Context, argv: Argv) -> HTTPRequest | None:
    """Build the request from the command line. If the body file is missing, print an error and return None."""
    options = taken_apart(argv[1:], VALUED, frozenset())
    headers = [("User-Agent", "ApacheBench/2.3"), ("Accept", "*/*")]
    method, body = options.value("m") or ("HEAD" if options.has("i") else "GET"), ""
    if path := options.value("p", "u"):
        if shell.path(path) not in shell.files:
            shell.complain(f"ab: Could not open POST data file ({path}): No such file or directory")
            return None
        method, body = options.value("m") or ("POST" if options.has("p") else "PUT"), str(shell.files[shell.path(path)])
        headers.append(("Content-type", options.value("T") or "text/plain"))
        headers.append(("Content-length", str(encoded_length(body))))
    if options.has("A"):
        headers.append(basic(options.value("A")))
    headers.extend(("Cookie", value) for value in options.all("C"))
    for given in options.all("H"):
        name, _, value = given.partition(":")
        headers = [each for each in headers if each[0].lower() != name.strip().lower()]
        headers.append((name.strip(), value.strip()))
    return HTTPRequest(method=method, headers=tuple(headers), body=body)


def _sent(request: HTTPRequest) -> int:
    """Return the size of a request on the wire, in bytes."""
    headers = sum(len(name) + len(value) + 4 for name, value in request.headers)
    return len(request.method) + 30 + headers + len(request.body)


def _report(shell: Context, url: Url, run: Run, clients: int, request: HTTPRequest) -> None:
    answer, failed = run.answers[-1], sum(each.status >= 300 for each in run.answers) * run.total // len(run.answers)
    rate, head = run.total / run.seconds, 200
    one = run.seconds / run.total * 1000
    rows = [
        ("Server Software", answer.header("Server")), ("Server Hostname", url.host), ("Server Port", url.port), None,
        ("Document Path", url.path), ("Document Length", f"{run.size} bytes"), None,
        ("Concurrency Level", clients), ("Time taken for tests", f"{run.seconds:.3f} seconds"),
        ("Complete requests", run.total), ("Failed requests", 0), *([("Non-2xx responses", failed)] if failed else []),
        ("Total transferred", f"{run.total * (run.size + head)} bytes"),
        *([("Total body sent", run.total * _sent(request))] if request.body else []),
        ("HTML transferred", f"{run.total * run.size} bytes"),
        ("Requests per second", f"{rate:.2f} [#/sec] (mean)"),
        ("Time per request", f"{one * clients:.3f} [ms] (mean)"),
        ("Time per request", f"{one:.3f} [ms] (mean, across all concurrent requests)"),
        ("Transfer rate", f"{rate * (run.size + head) / 1024:.2f} [Kbytes/sec] received"),
    ]  # fmt: skip
    shell.write("".join("\n" if row is None else f"{row[0] + ':':<24}{row[1]}\n" for row in rows))
    if request.body:
        sent, received = rate * _sent(request) / 1024, rate * (run.size + head) / 1024
        shell.write(f"{'':24}{sent:.2f} kb/s sent\n{'':24}{sent + received:.2f} kb/s total\n")
    times = {percent: round(run.mean * share * 1000) for percent, share in SPREAD}
    middle, most = times[50], times[99] + 1
    table = "".join(
        f"{name + ':':<11}{low:>5} {mean:>4}   0.4 {mean:>6} {high:>7}\n"
        for name, low, mean, high in (
            ("Connect", 0, 0, 1), ("Processing", times[10], middle, most), ("Waiting", times[10], middle, most),
            ("Total", times[10], middle, most),
        )
    )  # fmt: skip
    shell.write(f"\nConnection Times (ms)\n              min  mean[+/-sd] median   max\n{table}")
    served = [(50, middle), (66, times[75]), *((each, times[each]) for each in (75, 90, 95)), (98, times[99])]
    lines = "".join(f"{percent:>4}% {time:>6}\n" for percent, time in (*served, (99, times[99])))
    shell.write(f"\nPercentage of the requests served within a certain time (ms)\n{lines} 100% {most:>6} ")
    shell.write("(longest request)\n")
