"""The command `redis-cli`."""

from __future__ import annotations

import json
import re
import shlex
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.plugins.apps.redis.monitor import Unreached, monitor, stat, subscribe
from k8slab.programs.plugins.apps.redis.scanning import biggest, pipe
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import HTTPRequest, Site
from k8slab.programs.runtime.interaction import at_terminal, pause
from k8slab.programs.runtime.numbers_text import leading
from k8slab.programs.runtime.options import unknown_notice
from k8slab.programs.runtime.outcome import Interrupted

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

Argv = list[str]
VALUED = frozenset(
    "-h -p -a -n -r -i -u -s -d -D -t -X --user --pass --pattern --cacert --cert --key --eval --count --rdb".split()
)
FLAGS = frozenset(
    "-2 -3 -4 -6 -c -e -x -v --version --help --raw --no-raw --csv --json --quoted-json --quoted-input --tls --sni "
    "--insecure --cacertdir --askpass --no-auth-warning --verbose --scan --stat --pipe --pipe-timeout --replica "
    "--bigkeys --memkeys --hotkeys --keystats --latency --latency-history --latency-dist --intrinsic-latency --cluster "
    "--slave --cluster-yes --lru-test --ldb".split()
)
BLOCKING = frozenset(("blpop", "brpop", "brpoplpush"))
"""The blocking commands. Their last argument is the timeout in seconds, and 0 means no timeout."""
FAILED = {0: "Connection refused", -1: "Name or service not known", -2: "Connection timed out"}


def reply_of(
    shell: Context, host: str, port: int, argv: Argv, db: str = "0", password: str = "", user: str = "", count: int = 0
) -> Any:
    """Send a command and return the server's reply, or Unreached."""
    body = json.dumps({"argv": argv, "db": db, "auth": password, "user": user})
    request = HTTPRequest(protocol="redis", body=body, host=host, port=port)
    answer = shell.ask(queries.Exchange(host, port, request))
    if answer.status == -2:
        shell.sleep(127 * SECOND)
    pause(shell, count)
    if answer.header("auth") and not count:
        shell.complain(f"AUTH failed: {answer.header('auth')}")
    return json.loads(answer.body) if answer.status > 0 else Unreached(FAILED.get(answer.status, "Protocol error"))


class Session:
    """A connection to a server.

    Args:
        shell: the shell that runs the command.
        options: `-h`, `-p`, `-a`, `-n`.
        formatted: whether replies are shown with their types, as in a terminal.
    """

    def __init__(self, shell: Context, options: dict[str, str], formatted: bool) -> None:
        self.shell, self.formatted = shell, formatted
        self.host, self.port = options.get("-h", "127.0.0.1"), int(leading(options.get("-p", "6379")))
        self.db = options.get("-n", "0")
        self.password = options.get("-a") or options.get("--pass") or shell.vars.get("REDISCLI_AUTH", "")
        self.user = options.get("--user", "")
        if place := urlsplit(options.get("-u", "")):
            self.host, self.port = place.hostname or self.host, place.port or self.port
            self.password, self.user = place.password or self.password, place.username or self.user
            self.db = place.path.strip("/") or self.db
        self.follows, self.typed, self.count = "-c" in options, False, 0
        self.strict = "-e" in options
        self.form = next((name for name in ("--csv", "--json") if name in options), "")
        self.queue: list[Argv] | None = None
        """The commands queued since MULTI, or None outside a transaction."""

    def ask(self, argv: Argv, host: str = "", port: int = 0) -> Any:
        """Send a command and return the server's reply, or Unreached."""
        self.count += 1
        place = host or self.host, port or self.port
        return reply_of(self.shell, *place, argv, self.db, self.password, self.user, self.count - 1)

    def _queued(self, argv: Argv) -> Any:
        """Return the reply to a command between MULTI and EXEC."""
        name, queue = argv[0].lower(), self.queue or []
        if name in ("exec", "discard"):
            self.queue = None
            if name == "exec" and [] in queue:
                return {"error": "EXECABORT Transaction discarded because of previous errors."}
            return [self.ask(each) for each in queue] if name == "exec" else {"status": "OK"}
        known = self.ask(["command"])
        if isinstance(known, list) and name not in known:
            self.queue = [*queue, []]
            return self.ask(argv)
        self.queue = [*queue, argv]
        return {"status": "QUEUED"}

    def _blocking_reply(self, argv: Argv) -> Any:
        """Repeat a blocking command until it has a reply or times out."""
        reply, end = self.ask(argv), self.shell.now + int(float(argv[-1]) * SECOND)
        while reply is None and (self.shell.now < end or argv[-1] == "0"):
            self.shell.tick()
            self.shell.sleep(100 * MILLISECOND)
            reply = self.ask(argv)
        return reply

    def send(self, argv: Argv, shown: str = "") -> int:
        """Send a command, print the reply (or `shown` instead), and return the exit code."""
        name = argv[0].lower()
        if self.queue is not None:
            reply = self._queued(argv)
        elif name in BLOCKING and re.fullmatch(r"\d+(\.\d+)?", argv[-1]):
            reply = self._blocking_reply(argv)
        else:
            reply = self.ask(argv)
            self.queue = [] if name == "multi" and self.typed and reply == {"status": "OK"} else None
        while self.follows and isinstance(reply, dict) and reply.get("error", "").startswith("MOVED "):
            _, slot, place = reply["error"].split()
            self.host, self.port = place.rpartition(":")[0], int(place.rpartition(":")[2])
            if self.formatted or self.typed:
                self.shell.write(f"-> Redirected to slot [{slot}] located at {place}\n")
            reply = self.ask(argv)
        if " ".join(argv[:2]).lower() in ("save", "bgsave", "config rewrite"):
            self.shell.sleep(20 * MILLISECOND)  # so that the next command finds the written file
        if name == "shutdown" and reply == {"status": "OK"}:
            return 0  # the server closes the connection before it replies
        if isinstance(reply, Unreached):
            self.shell.complain(f"Could not connect to Redis at {self.host}:{self.port}: {reply}")
            return 1
        failed = isinstance(reply, dict) and "error" in reply
        if failed and self.strict:
            self.shell.complain(reply["error"])
            return 1
        if not failed and argv[0].lower() == "select":
            self.db = argv[1]
        elif not failed and argv[0].lower() == "auth":
            self.user, self.password = ["", *argv[1:]][-2:]
        if shown:
            self.shell.write(shown)
            return 0
        self.show(reply, name)
        return 0

    def show(self, reply: Any, name: str = "") -> None:
        """Print a reply in the format that the options select."""
        if self.form:
            text = separated(reply) if self.form == "--csv" else json.dumps(plain(reply), separators=(",", ":"))
        else:
            text = pretty(reply) if self.formatted else raw(reply)
        self.shell.write((text.rstrip("\n") if name in ("cluster", "client") else text) + "\n")


def asked(site: Site, host: str, argv: Argv) -> Any:
    """Send a command from another server to Redis. Return the reply, or None if there is none."""
    request = HTTPRequest(protocol="redis", body=json.dumps({"argv": argv}), host=host, port=6379)
    answer = site.ask(queries.Exchange(host, 6379, request)) if site.ask is not None else None
    return json.loads(answer.body) or "" if answer is not None and answer.status > 0 else None


def plain(reply: Any) -> Any:
    """Convert a reply to plain JSON data."""
    if isinstance(reply, dict):
        return next(iter(reply.values()))
    return [plain(each) for each in reply] if isinstance(reply, list) else reply


def separated(reply: Any) -> str:
    """Format a reply as CSV.

    >>> separated(["a", None, 2])
    '"a",NULL,2'
    """
    if isinstance(reply, list):
        return ",".join(map(separated, reply))
    if reply is None:
        return "NULL"
    return str(plain(reply)) if isinstance(reply, dict | int) else json.dumps(reply, ensure_ascii=False)


def raw(reply: Any) -> str:
    """Format a reply as raw output, without types or quotes."""
    if isinstance(reply, list):
        return "\n".join(map(raw, reply))
    if isinstance(reply, dict):
        return str(reply["status"]) if "status" in reply else f"{reply['error']}\n"
    return "" if reply is None else str(reply)


def pretty(reply: Any, indent: int = 0) -> str:
    """Format a reply for a terminal, with types and numbered items.

    >>> print(pretty(["a", 1, None]))
    1) "a"
    2) (integer) 1
    3) (nil)
    """
    if reply is None:
        return "(nil)"
    if isinstance(reply, dict):
        return str(reply["status"]) if "status" in reply else f"(error) {reply['error']}"
    if isinstance(reply, int):
        return f"(integer) {reply}"
    if isinstance(reply, str):
        return '"' + "".join(map(_escaped, reply.encode())) + '"'
    if not reply:
        return "(empty array)"
    width = len(str(len(reply)))
    lines = [f"{at:>{width}}) {pretty(each, indent + width + 2)}" for at, each in enumerate(reply, 1)]
    return ("\n" + " " * indent).join(lines)


def _escaped(byte: int) -> str:
    """Escape a byte for a quoted string."""
    special = {34: '\\"', 92: "\\\\", 10: "\\n", 13: "\\r", 9: "\\t", 7: "\\a", 8: "\\b"}
    return special.get(byte) or (chr(byte) if 32 <= byte < 127 else f"\\x{byte:02x}")


def redis_cli(shell: TerminalContext, argv: Argv) -> int:
    """Run `redis-cli [options] [command]`. Without a command, read one per line from a terminal or pipe."""
    options: dict[str, str] = {}
    words = list(argv[1:])
    while words and words[0].startswith("-"):
        word = words.pop(0)
        options[word] = words.pop(0) if word in VALUED and words else ""
        if word not in VALUED and word not in FLAGS:
            shell.complain(f"Unrecognized option or bad number of args for: '{word}'")
            shell.complain(unknown_notice("redis-cli", word))
            return 1
    if "-v" in options or "--version" in options:
        shell.write(f"redis-cli {shell.vars.get('REDIS_VERSION') or shell.vars.get('APP_VERSION') or '8.4.0'}\n")
        return 0
    terminal = at_terminal(shell)
    session = Session(shell, options, (terminal or "--no-raw" in options) and "--raw" not in options)
    if ({"-a", "--pass"} & options.keys() or "@" in options.get("-u", "")) and "--no-auth-warning" not in options:
        shell.complain(
            "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe."
        )
    if "--cluster" in options:
        from k8slab.programs.plugins.apps.redis.cluster_create import manage

        return manage(session, words[0] if words else "", words[1:])
    if "--scan" in options and not words:
        found = session.ask(["keys", options.get("--pattern", "*")])
        if not isinstance(found, list):
            return session.send(["keys", "*"])
        shell.write("".join(f"{pretty(key) if session.formatted else key}\n" for key in found))
        return 0
    if "--rdb" in options:
        return _fetched(session, options["--rdb"])
    if words[:1] and words[0].lower() == "monitor":
        return monitor(session)
    if words[:1] and words[0].lower() in ("subscribe", "psubscribe"):
        return subscribe(session, words)
    if "--bigkeys" in options or "--memkeys" in options:
        return biggest(session, "--memkeys" in options)
    if "--pipe" in options:
        return pipe(session, shell.slurp())
    if "--eval" in options:
        path = shell.path(options["--eval"])
        if path not in shell.files:
            shell.complain(f"Can't open file '{options['--eval']}': No such file or directory")
            return 1
        keys, _, rest = " ".join(words).partition(",")
        words = ["eval", str(shell.files[path]), str(len(keys.split())), *keys.split(), *rest.split()]
    if "-x" in options and words:
        words = [*words, shell.slurp()]
    if "--stat" in options:
        return stat(session, int(leading(options.get("-i", "1")) * SECOND) or SECOND)
    if words:
        code = 0
        for _ in range(int(leading(options.get("-r", "1")))):
            code = session.send(words)
            shell.sleep(int(leading(options.get("-i", "0")) * SECOND))
        return code
    return _repl(shell, session, terminal)


def _fetched(session: Session, path: str) -> int:
    """Download the server's data as a replica would, for `--rdb FILE`."""
    kept = session.ask(["psync"])
    if not isinstance(kept, str):
        return session.send(["psync"])
    told = f"SYNC sent to master, writing {len(kept)} bytes to '{path}'\nTransfer finished with success.\n"
    session.shell.complain(told.rstrip("\n"))
    session.shell.save(path, kept, False)
    return 0


def _repl(shell: Context, session: Session, terminal: bool) -> int:
    """Read and run commands from standard input."""
    session.typed = True
    code = 0
    while True:
        if terminal:
            base = f"{session.host}:{session.port}" + (f"[{session.db}]" if session.db != "0" else "")
            shell.write(f"{base}> ")
        try:
            line = shell.readline()
        except Interrupted:
            return 0
        if not line:
            return code
        try:
            words = shlex.split(line)
        except ValueError:
            shell.write("Invalid argument(s)\n")
            continue
        if words and words[0].lower() in ("quit", "exit"):
            return 0
        if words:
            code = session.send(words)
