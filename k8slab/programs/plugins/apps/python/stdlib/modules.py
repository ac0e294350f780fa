"""The simulated core modules of Python's standard library, such as `os`, `sys` and `time`."""

from __future__ import annotations

import calendar
import datetime
import io
import json
import math
import operator
import posixpath
import random
import string
import time
import uuid
from collections.abc import Callable, Iterator, MutableMapping
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.python import costs
from k8slab.programs.plugins.apps.python.allowlist import METHODS, from_host, offered_tuple
from k8slab.programs.plugins.apps.python.limits import MAX_LENGTH, Bulk, Unfollowed, bearable, binary
from k8slab.programs.plugins.apps.python.loop_shortcuts import Open
from k8slab.programs.plugins.apps.python.stdlib import (
    asyncio_module,
    class_helpers,
    pathlib_module,
    pure_modules,
    signal_module,
    subprocess_module,
    threading_module,
    urllib_module,
    utility_modules,
)
from k8slab.programs.plugins.apps.python.values import Module
from k8slab.programs.runtime.numbers_text import encoded_length
from k8slab.programs.runtime.outcome import Leave
from k8slab.programs.runtime.system_files import BUILD, KERNEL

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session
    from k8slab.programs.runtime.context import JobContext


FROZEN = {11: 679, 12: 685, 15: 729}
"""The line number in `os` that a traceback shows for a missing environment variable, by Python minor version."""


@offered_tuple
class Version(NamedTuple):
    """The type of `sys.version_info`."""

    major: int
    minor: int
    micro: int
    releaselevel: str = "final"
    serial: int = 0


@offered_tuple
class Machine(NamedTuple):
    """The result of `os.uname()`."""

    sysname: str
    nodename: str
    release: str
    version: str
    machine: str

    def __repr__(self) -> str:
        return "posix.uname_result(" + ", ".join(f"{name}={value!r}" for name, value in self._asdict().items()) + ")"


@offered_tuple
class Status(NamedTuple):
    """The result of `os.stat(path)`."""

    st_mode: int
    st_uid: int
    st_gid: int
    st_size: int
    st_mtime: float
    st_ctime: float


class Environment(dict[str, str]):
    """The `os.environ` mapping. Commands that the script starts inherit its changes."""

    ATTRIBUTES = ()
    shell: JobContext

    def __missing__(self, name: str) -> Any:
        minor = int(str(self.shell.vars.get("PYTHON_VERSION") or "3.14").split(".")[1])
        error: Any = KeyError(name)
        if minor > 10:
            error.below = f'  File "<frozen os>", line {FROZEN.get(minor, 716)}, in __getitem__\n'
        raise error

    update, setdefault = MutableMapping.update, MutableMapping.setdefault

    def __repr__(self) -> str:
        return f"environ({super().__repr__()})"

    def get(self, key: str, default: Any = None) -> Any:
        """Return a variable's value, or the default."""
        return super().get(key, default)

    def __setitem__(self, name: str, value: str) -> None:
        if not isinstance(value, str):
            raise TypeError(f"str expected, not {type(value).__name__}")
        super().__setitem__(name, value)
        self.shell.vars[name] = value
        self.shell.exported.add(name)


def _os(session: Session) -> Module:
    shell = session.shell
    environment, held_before = Environment(session.env), (dict(shell.vars), set(shell.exported), shell.cwd)

    def restore() -> None:
        if not session.answers:
            shell.vars, shell.exported, shell.cwd = held_before

    session.undo.append(restore)
    environment.shell = shell
    machine = Machine("Linux", shell.vars.get("HOSTNAME", "localhost"), KERNEL, BUILD, "x86_64")

    def listing(path: Any = ".") -> list[str]:
        if not session.exists(path):
            raise FileNotFoundError(2, "No such file or directory", str(path))
        return shell.files.names(shell.path(str(path)))

    held: dict[int, Any] = {}

    def opened(path: str, *_: Any) -> int:
        number = 3 + len(held)
        if path in ("/dev/urandom", "/dev/random"):
            # The bytes are below 128, so that they keep their length when they are stored as text.
            held[number] = lambda size: bytes(session.random.randrange(128) for _ in range(size))
        else:
            file = session.open(path, "rb")
            held[number] = file.read
        return number

    def remove(path: Any) -> None:
        session.read(path)
        session.change(path, None)

    def rename(path: Any, target: Any) -> None:
        session.store(target, session.read(path))
        remove(path)

    def remove_folder(path: Any) -> None:
        if listing(path):
            raise OSError(39, "Directory not empty", str(path))
        shell.command(["rmdir", str(path)])

    def status(path: Any) -> Status:
        full, files = shell.path(str(path)), shell.files
        if not files.exists(full):
            raise FileNotFoundError(2, "No such file or directory", str(path))
        size = 4096 if files.is_directory(full) else files.stat(full).size or encoded_length(str(files[full]))
        own, at = files.stat(full), files.modified(full) / SECOND
        return Status(own.mode | (0o040000 if files.is_directory(full) else 0o100000), own.uid, own.gid, size, at, at)

    def walk(path: Any) -> Iterator[tuple[str, list[str], list[str]]]:
        names = listing(path)
        folders = [name for name in names if shell.files.is_directory(shell.path(f"{path}/{name}"))]
        yield str(path), folders, [name for name in names if name not in folders]
        for name in folders:
            yield from walk(f"{str(path).rstrip('/')}/{name}")

    def kill(pid: int, number: int) -> None:
        if pid == shell.pid and number:
            session.signals.deliver(number)
            return
        if shell.command(["sh", "-c", f"kill -{int(number)} {int(pid)} 2>/dev/null"]):
            raise ProcessLookupError(3, "No such process")

    def make(path: Any, *more: Any, exist_ok: bool = False, **named: Any) -> None:
        if not session.exists(path):
            session.change(path, "", folder=True)
        elif not exist_ok:
            raise FileExistsError(17, "File exists", str(path))

    def make_all(path: Any, *more: Any, **named: Any) -> None:
        above = posixpath.dirname(str(path).rstrip("/"))
        if above and not session.exists(above):
            make_all(above)
        make(path, **named)

    def enter(path: Any) -> None:
        listing(path)
        shell.cwd = shell.path(str(path))

    def leave(code: int) -> None:
        raise Leave(code & 255)

    def allowed(path: Any, mode: int) -> bool:
        full, who = shell.path(str(path)), shell.identity
        groups = (who.gid, *who.groups)
        if not session.exists(path) or not all(
            shell.files.allows(full, who.uid, groups, bit) for bit in (1, 2, 4) if mode & bit
        ):
            return False
        return not mode & 2 or shell.files.refusal(full, 0, groups, who.read_only) == ""

    return Module(
        "os", environ=environment, getenv=lambda key, default=None: environment.get(key, default),
        getpid=lambda: shell.pid, getppid=lambda: 0,
        path=_path(session),
        getcwd=lambda: shell.cwd, listdir=listing, remove=remove, unlink=remove,
        makedirs=make_all, mkdir=make, _exit=leave,
        cpu_count=lambda: shell.identity.machine.cores,
        getuid=lambda: shell.identity.uid, getgid=lambda: shell.identity.gid, sep="/",
        linesep="\n",
        uname=lambda: machine, system=lambda line: subprocess_module.system(session, line), name="posix",
        rename=rename, replace=rename, rmdir=remove_folder, stat=status, walk=walk, kill=kill,
        chmod=lambda path, mode: shell.command(["chmod", f"{mode:o}", str(path)]) and None,
        putenv=environment.__setitem__,
        access=allowed, fsync=lambda _: None, abort=lambda: leave(134),
        chdir=enter,
        getgroups=lambda: list(shell.identity.groups),
        popen=lambda line: io.StringIO(subprocess_module.run(session, line, True)[1]),
        F_OK=0, R_OK=4, W_OK=2, X_OK=1,
        getlogin=lambda: "root", geteuid=lambda: shell.identity.uid, PathLike=object,
        urandom=lambda size: _random_bytes(session, size), O_RDONLY=0,
        O_WRONLY=1, O_RDWR=2, O_CREAT=64,
        open=opened, read=lambda number, size: held[number](size), close=held.pop, getloadavg=lambda: (0.1, 0.1, 0.1),
        sched_getaffinity=lambda _: set(range(shell.identity.machine.cores)),
        scandir=lambda path: pathlib_module.Path(session, path).iterdir(),
        execvp=lambda name, words: leave(subprocess_module.run(session, [name, *words[1:]], False)[0]),
    )  # fmt: skip


def _path(session: Session) -> Module:
    files = session.shell

    def is_file(path: str) -> bool:
        return files.path(str(path)) in files.files

    def status(path: str) -> Any:
        return session.load("os").names["stat"](path)

    return Module(
        "posixpath", exists=session.exists, isfile=is_file, **from_host(posixpath),
        isdir=lambda path: session.exists(path) and not is_file(path),
        getsize=lambda path: status(path).st_size,
        abspath=lambda path: files.path(str(path)),
        relpath=lambda path, start=".": posixpath.relpath(files.path(str(path)), files.path(str(start))),
        realpath=lambda path: files.files.real(files.path(str(path))),
        islink=lambda path: files.files.stat(files.path(str(path))).is_link,
        getmtime=lambda path: status(path).st_mtime,
        ismount=lambda path: any(each.path == path for each in files.mounts),
        expandvars=lambda text: string.Template(text).safe_substitute(files.vars),
        expanduser=lambda path: path.replace("~", files.vars.get("HOME", "/root"), 1),
    )  # fmt: skip


def _random_bytes(session: Session, size: int) -> Any:
    return Bulk(bytes, size, session.weigh) if size > MAX_LENGTH else session.random.randbytes(size)


def _sys(session: Session) -> Module:
    def leave(code: Any = None) -> None:
        raise SystemExit(code)

    def handled() -> tuple[Any, Any, None]:
        errors = session.walker.handled if session.walker else []
        return (type(errors[-1]), errors[-1], None) if errors else (None, None, None)

    said = session.version
    major, minor, micro, *_ = [*(int(part) for part in said.split(".") if part.isdigit()), 0, 0]
    return Module(
        "sys", argv=session.argv, exit=leave, stdout=session.stdout, stderr=session.stderr, stdin=Input(session),
        version=f"{said} (main, Dec  9 2025, 19:02:36) [GCC 14.2.0]",
        version_info=Version(major, minor, micro),
        platform="linux", executable="/usr/local/bin/python3", path=["", "/usr/local/lib/python3"], maxsize=2**63 - 1,
        getsizeof=lambda value: len(value) + 49 if hasattr(value, "__len__") else 28, byteorder="little",
        getdefaultencoding=lambda: "utf-8", exc_info=handled,
    )  # fmt: skip


class Input:
    """The `sys.stdin` stream."""

    ATTRIBUTES = frozenset(("read", "readline", "isatty", "readlines"))

    def __init__(self, session: Session) -> None:
        self.shell = session.shell

    def read(self) -> str:
        """Read all input."""
        return str(self.shell.slurp())

    def readline(self) -> str:
        """Read one line."""
        return str(self.shell.readline())

    def readlines(self) -> list[str]:
        """Read all remaining lines."""
        return self.read().splitlines(keepends=True)

    def isatty(self) -> bool:
        """Return whether the input is a terminal."""
        return self.shell.input is not None and self.shell.input.terminal

    def __iter__(self) -> Any:
        return iter(self.readline, "")


def _time(session: Session) -> Module:
    def parts(seconds: float | None = None) -> time.struct_time:
        return time.gmtime(session.seconds if seconds is None else seconds)

    def form(text: str, moment: Any = None) -> str:
        return time.strftime(text.replace("%Z", "UTC"), moment or parts())

    def since() -> float:
        session.look()
        return session.shell.now / SECOND

    return Module(
        "time", sleep=session.sleep, time=lambda: session.seconds, strftime=form, gmtime=parts, localtime=parts,
        ctime=lambda seconds=None: form("%a %b %e %H:%M:%S %Y", parts(seconds)), perf_counter=since, monotonic=since,
        asctime=lambda moment=None: form("%a %b %e %H:%M:%S %Y", moment), process_time=since,
        mktime=calendar.timegm, timezone=0, tzname=("UTC", "UTC"), tzset=lambda: None,
        **from_host(time),
        time_ns=lambda: (session.shell.wall + session.shell.now) * 1000,
    )  # fmt: skip


def _datetime(session: Session) -> Module:
    class Moment(datetime.datetime):
        ATTRIBUTES = ()
        STATIC = ("now", "utcnow", "today", "fromtimestamp", "fromisoformat", "strptime", "min", "max", "combine")

        @classmethod
        def fromtimestamp(cls, timestamp: float, tz: Any = None) -> Moment:
            # A container does not use the host's time zone.
            found = super().fromtimestamp(timestamp, tz or datetime.UTC)
            return found if tz else found.replace(tzinfo=None)

        @classmethod
        def now(cls, tz: Any = None) -> Moment:
            found = cls.fromtimestamp(session.seconds, datetime.UTC)
            return found if tz else found.replace(tzinfo=None)

        @classmethod
        def utcnow(cls) -> Moment:
            return cls.now()

        today = utcnow

        def __repr__(self) -> str:
            return f"datetime.{super().__repr__()}"

    class Day(datetime.date):
        ATTRIBUTES = ()
        STATIC = ("today", "fromisoformat", "fromordinal")

        @classmethod
        def today(cls) -> Day:
            return cls.fromordinal(Moment.now().toordinal())

    Moment.__name__, Day.__name__ = "datetime", "date"
    return Module(
        "datetime",
        datetime=Moment,
        date=Day,
        **from_host(datetime),
    )


def _random(session: Session) -> Module:
    source = session.random

    def seed(a: Any = None) -> None:
        # The host's entropy is not used, because it would differ in a replay.
        source.seed(source.random() if a is None else a)

    drawn = {"seed": seed, **{name: getattr(source, name) for name in sorted(METHODS[random.Random])}}
    return Module(
        "random", Random=lambda x=None: random.Random(source.random() if x is None else x),
        SystemRandom=lambda: Module("random", **drawn), **drawn,
    )  # fmt: skip


def _json(session: Session) -> Module:
    def dumps(value: Any, **options: Any) -> str:
        bearable(value)
        return json.dumps(value, **options)

    return Module(
        "json", dumps=dumps, **from_host(json), load=lambda file: json.loads(file.read()),
        decoder=Module("json.decoder", JSONDecodeError=json.JSONDecodeError),
        dump=lambda value, file, **options: file.write(dumps(value, **options)),
    )  # fmt: skip


def _unless_open(action: Callable[..., Any]) -> Callable[..., Any]:
    return lambda value, *more: value if isinstance(value, Open) else action(value, *more)


def _math(session: Session) -> Module:
    def bounded(action: Callable[..., int]) -> Callable[..., int]:
        def call(*values: int) -> int:
            if any(value > 5000 for value in values):
                raise Unfollowed("numbers of many thousand digits")
            return action(*values)

        return call

    def times(left: Any, right: Any) -> Any:
        return binary(operator.mul, left, right, session.weigh)

    names = from_host(math)
    names["prod"] = lambda values, start=1: costs.folding(session.meter, times, values, start)
    names["lcm"] = lambda *values: costs.folding(session.meter, math.lcm, values, 1)
    names |= {name: _unless_open(names[name]) for name in ("sqrt", "sin", "cos", "log")}
    return Module("math", **{**names, **{name: bounded(getattr(math, name)) for name in ("factorial", "comb", "perm")}})


def _uuid(session: Session) -> Module:
    return Module("uuid", **from_host(uuid), uuid4=lambda: uuid.UUID(int=session.random.getrandbits(128), version=4))


def _platform(session: Session) -> Module:
    node = session.shell.vars.get("HOSTNAME", "localhost")
    return Module(
        "platform", node=lambda: node, system=lambda: "Linux", machine=lambda: "x86_64",
        release=lambda: KERNEL,
        python_version=lambda: session.version, platform=lambda: f"Linux-{KERNEL}-x86_64-with-glibc2.41",
    )  # fmt: skip


def _re(session: Session) -> Module:
    from k8slab.programs.plugins.apps.python.stdlib.re_module import module

    return module(session)


MODULES: dict[str, Callable[[Session], Module]] = {
    "os": _os, "os.path": _path, "sys": _sys, "time": _time, "datetime": _datetime, "random": _random, "json": _json,
    "math": _math, "signal": signal_module.module, "uuid": _uuid, "platform": _platform, "re": _re,
    **pure_modules.MODULES, **urllib_module.MODULES, **subprocess_module.MODULES, **threading_module.MODULES,
    **asyncio_module.MODULES, **class_helpers.MODULES,
    **pathlib_module.MODULES, **utility_modules.MODULES,
}  # fmt: skip
"""The factory function of each module, by name."""
