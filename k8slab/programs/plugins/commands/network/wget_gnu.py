"""GNU `wget`, with its verbose output and retries."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.commands.network import http_client
from k8slab.programs.plugins.commands.network.http_client import MOVED, Options, Url, url_of
from k8slab.programs.plugins.commands.network.outside_hosts import final_answer
from k8slab.programs.plugins.commands.network.wget import MAX_REDIRECTS, parsed, request_of
from k8slab.programs.plugins.commands.network.wget_options import LONG, USAGE, refusal
from k8slab.programs.runtime import http_wire, queries
from k8slab.programs.runtime.exchange import NO_ANSWER, NO_NAME, OTHER, REFUSED, UNTRUSTED, Answer
from k8slab.programs.runtime.numbers_text import encoded_length
from k8slab.programs.runtime.outcome import Refused

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

VERSION = "1.25.0"
TRIES, MOST_TRIES = 20, 200
UNVERIFIED = "Unable to locally verify the issuer's authority"


def wget(shell: Context, argv: list[str]) -> int:
    """Run `wget [options] URL...`."""
    options = parsed(argv, LONG)
    if error := refusal(options):
        shell.complain(error)
        return 2
    if options.has("V", "version"):
        shell.write(f"GNU Wget {VERSION} built on linux-gnu.\n")
        return 0
    if not options.words:
        shell.complain(f"wget: missing URL\n{USAGE}")
        return 1
    codes = [Download(shell, options, url_of(target)).run() for target in options.words]
    return min(filter(None, codes), default=0)


class Download:
    """The download of one URL.

    Args:
        shell: the command's context.
        options: the parsed command line.
        url: the URL, which changes with each redirect.
    """

    def __init__(self, shell: Context, options: Options, url: Url) -> None:
        self.shell, self.options, self.url = shell, options, url
        self.brief = options.has("no-verbose") or "v" in options.all("n")
        self.name = http_client.file_of(url, "index.html")

    def _tell(self, text: str, briefly: bool = False) -> None:
        """Print a message unless -q is set. With -nv, print it only if ``briefly`` is true."""
        if not self.options.has("q", "quiet") and (briefly or not self.brief):
            self.shell.complain(text)

    def _stamp(self) -> str:
        return rfc3339(self.shell.wall + self.shell.now)[:19].replace("T", " ")

    def run(self) -> int:
        """Download the URL, and return the exit code."""
        careful = self.options.has("no-clobber") or "c" in self.options.all("n")
        if careful and self.shell.path(self.name) in self.shell.files:
            self._tell(f"File ‘{self.name}’ already there; not retrieving.\n")
            return 0
        if self.options.has("spider"):
            self._tell("Spider mode enabled. Check if remote file exists.")
        for _ in range(MAX_REDIRECTS + 1):
            answer = self._request_with_retries()
            if answer.status not in MOVED or not answer.header("Location"):
                break
            self._tell(f"Location: {answer.header('Location')} [following]")
            self.url = http_client.moved(self.url, answer.header("Location"))
        else:
            self._tell(f"{MAX_REDIRECTS} redirections exceeded.", True)
            return 8
        if answer.status <= 0:
            return 5 if answer.status == UNTRUSTED else 4
        if answer.status == 401:
            self._tell("\nUsername/Password Authentication Failed.", True)
            return 6
        if answer.status >= 400 and self.options.has("content-on-error"):
            self._write_body(answer)
        if answer.status >= 400:
            said = f"{self._stamp()} ERROR {answer.status}: {http_wire.reason(answer)}." + "\n" * (not self.brief)
            said = "Remote file does not exist -- broken link!!!\n" if self.options.has("spider") else said
            self._tell(f"{self.url.text}:\n" * self.brief + said, True)
            return 8
        return self._write_body(answer)

    def _request_with_retries(self) -> Answer:
        """Retry the request until the server responds, up to `--tries` times."""
        options, given = self.options, self.options.value("t", "tries")
        tries = min(int(given) or MOST_TRIES, MOST_TRIES) if given.isdecimal() else TRIES
        final = (NO_NAME, UNTRUSTED, OTHER, *(() if options.has("retry-connrefused") else (REFUSED,)))
        for turn in range(1, tries + 1):
            self._tell(f"--{self._stamp()}--  {f'(try:{turn:>2})  ' * (turn > 1)}{self.url.text}")
            answer = self._send_request(turn == 1)
            if answer.status > 0 or answer.status in final:
                break
            self._tell("Retrying.\n" if turn < tries else "Giving up.\n")
            self.shell.sleep(
                min(turn * SECOND, http_client.patience(options.value("waitretry") or "10")) * (turn < tries)
            )
        return answer

    def _send_request(self, first: bool) -> Answer:
        """Send one request, and print its progress."""
        shell, options, url = self.shell, self.options, self.url
        address = shell.ask(queries.AddressOf(url.host))
        request = request_of(shell, options, url, f"Wget/{VERSION}")
        if not address and (answer := final_answer(shell, url, request, Answer(NO_NAME))).status > 0:
            self._answered(answer)
            return answer
        if not address:
            self._tell(f"Resolving {url.host} ({url.host})... failed: Name or service not known.")
            self._tell(f"wget: unable to resolve host address ‘{url.host}’", True)
            return Answer(NO_NAME)
        if address != url.host and first:
            self._tell(f"Resolving {url.host} ({url.host})... {address}")
        request = request._replace(method="HEAD") if options.has("spider") else request
        wait = http_client.patience(options.value("connect-timeout", "T", "timeout"))
        answer = http_client.send(
            shell, url, request, wait, http_client.patience(options.value("read-timeout", "T", "timeout"))
        )
        answer = final_answer(shell, url, request, answer)
        shown = f"{url.host} ({url.host})|{address}|:{url.port}" if address != url.host else f"{address}:{url.port}"
        if answer.status in (REFUSED, NO_ANSWER) and not answer.body:
            why = f"failed: Connection {'timed out' if answer.status else 'refused'}."
            self._tell(why if self.brief else f"Connecting to {shown}... {why}", True)
            return answer
        self._tell(f"Connecting to {shown}... connected.")
        self._answered(answer)
        return answer

    def _answered(self, answer: Answer) -> None:
        host, awaited = self.url.host, "HTTP request sent, awaiting response... "
        if answer.status == UNTRUSTED:
            why = "Self-signed certificate encountered" if answer.body.startswith("self-signed") else UNVERIFIED
            self.shell.complain(
                f"ERROR: cannot verify {host}'s certificate, issued by ‘{answer.header('Issuer', 'CN=kubernetes')}’:\n"
                f"  {why}.\nTo connect to {host} insecurely, use `--no-check-certificate'."
            )
        elif answer.status <= 0:
            self._tell(
                awaited + ("Read error (Connection timed out) in headers." if answer.body else "No data received.")
            )
        elif self.options.has("S", "server-response"):
            self._tell(awaited)
            self.shell.complain("\n".join(f"  {line}" for line in http_wire.head_of(answer, self.shell)))
        else:
            self._tell(f"{awaited}{answer.status} {http_wire.reason(answer)}")

    def _target(self) -> str:
        """Return the output path. If the default file name exists, a numeric suffix is added."""
        options, folder = self.options, self.options.value("P", "directory-prefix")
        name = f"{folder.rstrip('/')}/{self.name}" if folder else self.name
        names = (name, *(f"{name}.{number}" for number in range(1, 1000) if not options.has("N", "c", "continue")))
        free = (each for each in names if self.shell.path(each) not in self.shell.files)
        return options.value("O", "output-document") or next(free, name)

    def _write_body(self, answer: Answer) -> int:
        size, kind = answer.header("Content-Length") or encoded_length(answer.body), answer.header("Content-Type")
        self._tell(f"Length: {size}" + f" [{kind.partition(';')[0]}]" * bool(kind))
        if self.options.has("spider"):
            links = " and could contain further links,\nbut recursion is disabled -- not retrieving" * ("html" in kind)
            found = f"{self._stamp()} URL: {self.url.text} {answer.status} {http_wire.reason(answer)}"
            self._tell(found if self.brief else f"Remote file exists{links}.\n", True)
            return 0
        target, named = self._target(), self.options.has("O", "output-document")
        self._tell(f"Saving to: ‘{'STDOUT' if target == '-' else target}’\n")
        try:
            http_client.save(self.shell, target, answer.body, not named)
        except Refused as error:
            self.shell.complain(f"{target}: {error.reason}")
            return 1 if named else 3
        done = "written to stdout" if target == "-" else f"‘{target}’ saved"
        short = f'{self._stamp()} URL:{self.url.text} [{size}/{size}] -> "{target}" [1]'
        self._tell(short if self.brief else f"\n{self._stamp()} (1.2 MB/s) - {done} [{size}/{size}]\n", True)
        return 0
