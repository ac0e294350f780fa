"""`wget`: the BusyBox version, and the code that GNU wget shares with it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.plugins.commands.network import http_client
from k8slab.programs.plugins.commands.network.http_client import MOVED, Options, Url, url_of
from k8slab.programs.plugins.commands.network.outside_hosts import final_answer
from k8slab.programs.plugins.commands.network.wget_options import NAMES, completed
from k8slab.programs.runtime import http_wire, queries
from k8slab.programs.runtime.exchange import EMPTY, NO_NAME, OTHER, REFUSED, UNTRUSTED, Answer, HTTPRequest
from k8slab.programs.runtime.options import is_musl
from k8slab.programs.runtime.outcome import Refused

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
VALUED = "OoTtPUYewain"
MAX_REDIRECTS = 20
UNREACHED = "wget: can't connect to remote host"
LETTERS = frozenset("cqSOoPYUTtn")
LONG = frozenset(
    "continue quiet server-response output-document output-file directory-prefix proxy user-agent timeout tries header "
    "post-data post-file spider no-check-certificate passive-ftp no-cache no-verbose no-clobber no-host-directories "
    "no-parent".split()
)
"""The long options that BusyBox wget accepts."""


def parsed(argv: Argv, names: frozenset[str]) -> Options:
    """Parse the command line of a wget that has these long options."""
    return http_client.parse([completed(word, names) for word in argv[1:]], VALUED, NAMES)


def busybox(shell: Context, argv: Argv) -> int:
    """Run BusyBox `wget`."""
    options = parsed(argv, LONG)
    strange = max(sorted(options.flags - LETTERS - LONG), key=str.isalnum, default="")
    if strange:
        shell.complain(
            f"wget: unrecognized option: {strange}" if "apk" in (shell.commands or ()) else _unknown(strange)
        )
    if strange or not options.words:
        shell.complain(
            "BusyBox v1.37.0 (2024-09-26 21:31:42 UTC) multi-call binary.\n\nUsage: wget [-cqS] "
            "[--spider] [-O FILE] URL..."
        )
        return 1
    for name in ("T", "timeout"):
        if name in options.given and not options.value(name).isdecimal():
            shell.complain(f"wget: invalid number '{options.value(name)}'")
            return 1
    return int(any(_fetch_url(shell, options, url_of(target)) for target in options.words))


def _unknown(name: str) -> str:
    return f"wget: unrecognized option '--{name}'" if len(name) > 1 else f"wget: invalid option -- '{name}'"


def request_of(shell: Context, options: Options, url: Url, agent: str) -> HTTPRequest:
    """Build an HTTP request from the options."""
    body = options.value("post-data", "body-data")
    if options.has("post-file"):
        body = str(shell.files.get(shell.path(options.value("post-file")), ""))
    method = options.value("method") or ("POST" if options.has("post-data", "post-file") else "GET")
    headers = {"Host": url.shown, "User-Agent": options.value("U", "user-agent") or agent}
    headers |= {"Connection": "close"} if agent == "Wget" else {"Accept": "*/*", "Connection": "Keep-Alive"}
    headers |= {"Content-Type": "application/x-www-form-urlencoded", "Content-Length": str(len(body))} if body else {}
    user = options.value("user", "http-user")
    login = f"{user}:{options.value('password', 'http-password')}" if user else url.user
    headers |= dict([http_client.basic(login)]) if login else {}
    for line in options.all("header"):
        name, _, value = line.partition(":")
        headers[name.strip()] = value.strip()
    given = options.value("ca-certificate")
    known = str(shell.files.get(shell.path(given), "")) if given else ""
    trusts = known if _verifies(shell, agent) and not options.has("no-check-certificate") else None
    return HTTPRequest(url.path, method, tuple(headers.items()), body, tls=url.scheme == "https", trusts=trusts)


def _verifies(shell: Context, agent: str) -> bool:
    """Return whether this wget verifies certificates. GNU's and Alpine's do, and plain BusyBox wget does not."""
    return agent != "Wget" or "apk" in (shell.commands or ())


def _fetch_url(shell: Context, options: Options, url: Url) -> int:
    """Fetch one URL, following redirects, and return the exit code."""
    if url.scheme not in ("http", "https", "ftp"):
        shell.complain(f"wget: not an http or ftp url: {url.scheme}://{url.host}")
        return 1
    name = http_client.file_of(url, "index.html")
    for _ in range(MAX_REDIRECTS):
        answer = _send_request(shell, options, url)
        if answer.status not in MOVED or not answer.header("Location"):
            break
        url = http_client.moved(url, answer.header("Location"))
    else:
        shell.complain("wget: too many redirections")
        return 1
    if answer.status >= 400:
        shell.complain(f"wget: server returned error: {http_wire.status_line(answer)}")
    if not 0 < answer.status < 400:
        return 1
    loud, folder = not options.has("q", "quiet"), options.value("P", "directory-prefix")
    if options.has("spider"):
        if loud:
            shell.complain("remote file exists")
        return 0
    target = options.value("O", "output-document") or (f"{folder.rstrip('/')}/{name}" if folder else name)
    return _write_body(shell, answer.body, target, loud, options.has("O", "output-document", "c", "continue"))


def _send_request(shell: Context, options: Options, url: Url) -> Answer:
    """Send one request, and print its progress."""
    loud, wait = not options.has("q", "quiet"), http_client.patience(options.value("T", "timeout"))
    if url.host == "localhost" and is_musl(shell) and _only_ipv4(shell, url.port):
        # Alpine's wget tries only the first address of a name, which is ::1 for localhost.
        shell.complain(f"Connecting to {url.written} ([::1]:{url.port})\n" * loud + f"{UNREACHED}: Connection refused")
        return Answer(REFUSED)
    request = request_of(shell, options, url, "Wget")
    # BusyBox wget starts its timeout only after the name is resolved.
    answer = final_answer(shell, url, request, http_client.send(shell, url, request, wait, wait, False))
    if answer.status == NO_NAME:
        shell.complain(f"wget: bad address '{url.shown}'")
        return answer
    address = (shell.ask(queries.AddressOf(url.host)) if loud or answer.status <= 0 else "") or url.host
    if loud:
        shell.complain(f"Connecting to {url.written} ({address}:{url.port})")
    careless = url.scheme == "https" and not _verifies(shell, "Wget")
    if answer.status > 0 and careless and not options.has("no-check-certificate"):
        shell.complain("wget: note: TLS certificate validation not implemented")
    if answer.status == UNTRUSTED:
        why = f"certificate verification failed: {answer.body or 'unable to get local issuer certificate'}"
        shell.complain(f"ssl_client: {url.host}: {why}\nwget: error getting response: Connection reset by peer")
    elif answer.status <= 0:
        shell.complain(_unreached(options, address, answer))
    elif options.has("S", "server-response"):
        head = http_wire.head_of(answer, shell)
        shell.complain("\n".join(f"  {line}" for line in (head[:1] if answer.status >= 400 else [*head, ""])))
    return answer


def _only_ipv4(shell: Context, port: int) -> bool:
    """Return whether nginx listens on a port for IPv4 only. This is not known for other programs."""
    own = [
        address for address, number, program, _ in shell.ask(queries.Ports()) if (number, program) == (port, "nginx")
    ]
    return bool(own) and all(address[0].isdigit() for address in own)


def _unreached(options: Options, address: str, answer: Answer) -> str:
    if answer.exits is not None or answer.status in (OTHER, EMPTY):
        return "wget: error getting response"
    if answer.status == REFUSED:
        return f"{UNREACHED} ({address}): Connection refused"
    if options.has("T", "timeout"):
        return "wget: download timed out"
    return f"{UNREACHED} ({address}): Connection timed out"


def _write_body(shell: Context, body: str, target: str, loud: bool, named: bool) -> int:
    """Write a response body to a file or to standard output, with BusyBox's progress messages."""
    size = f"{len(body.encode('utf-8', 'surrogateescape')):>5}"
    bar = f"{target.rpartition('/')[2]:<20.20} 100% |********************************| {size}  0:00:00 ETA"
    if target == "-":
        if loud:
            shell.complain("writing to stdout")
        shell.write(body)
        if loud:
            shell.complain(f"{bar}\nwritten to stdout")
        return 0
    if not named and shell.path(target) in shell.files:
        shell.complain(f"wget: can't open '{target}': File exists")
        return 1
    try:
        http_client.save(shell, target, body)
    except Refused as refusal:
        shell.complain(f"wget: can't open '{target}': {refusal.reason}")
        return 1
    if loud:
        shell.complain(f"saving to '{target}'\n{bar}\n'{target}' saved")
    return 0
