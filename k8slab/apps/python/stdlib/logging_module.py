"""Python's `logging`, with the lab's time: the records are formatted by Python's own module."""

from __future__ import annotations

import logging
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any

from k8slab.apps.python.tracebacks import told
from k8slab.apps.python.values import Module, Walked
from k8slab.sim.clock import SECOND

if TYPE_CHECKING:
    from k8slab.apps.python.session import Session

LEVELS = {"DEBUG": 10, "INFO": 20, "WARNING": 30, "WARN": 30, "ERROR": 40, "CRITICAL": 50, "FATAL": 50, "NOTSET": 0}
PLAIN = "%(levelname)s:%(name)s:%(message)s"
"""As `basicConfig()` has it."""


class Record(logging.LogRecord, Walked):
    """A message on its way; `extra` are further attributes."""


class Form(logging.Formatter, Walked):
    """`logging.Formatter`, which scripts extend for lines of their own."""

    def formatTime(self, record: logging.LogRecord, datefmt: str | None = None) -> str:
        """The record's time, which is the lab's."""
        moment = datetime.fromtimestamp(record.created, UTC)
        return moment.strftime(datefmt) if datefmt else f"{moment:%Y-%m-%d %H:%M:%S},{int(record.msecs):03d}"


class Handler:
    """`StreamHandler` and `FileHandler`.

    Args:
        stream: where it writes; None: to standard error.
    """

    ATTRIBUTES = frozenset("setLevel setFormatter level formatter stream flush close".split())

    def __init__(self, session: Session, stream: Any = None) -> None:
        self.session, self.stream = session, session.stderr if stream is None else stream
        self.level, self.formatter = 0, Form()

    def setLevel(self, level: int | str) -> None:
        """Leave out what is less important."""
        self.level = number(level)

    def setFormatter(self, formatter: Form) -> None:
        """Say how its lines look."""
        self.formatter = formatter

    def flush(self) -> None:
        """Everything is written at once."""

    close = flush

    def emit(self, record: logging.LogRecord) -> None:
        """Write a record."""
        if record.levelno < self.level:
            return
        try:
            line = self.formatter.format(record)
        except (TypeError, ValueError, KeyError) as error:  # as in Python, the script goes on
            about = f"Message: {record.msg!r}\nArguments: {record.args!r}"
            self.session.stderr.write(f"--- Logging error ---\n{type(error).__name__}: {error}\n{about}\n")
        else:
            self.stream.write(line + "\n")
            self.stream.flush()


class Logger:
    """`logging.getLogger(name)`."""

    ATTRIBUTES = frozenset(
        "debug info warning warn error critical fatal exception log setLevel addHandler removeHandler handlers level "
        "handle name disabled propagate isEnabledFor getEffectiveLevel hasHandlers getChild".split()
    )

    def __init__(self, book: Book, name: str, parent: Logger | None) -> None:
        self.book, self.name, self.parent = book, name, parent
        self.level, self.propagate, self.disabled = 0 if parent else 30, True, False
        self.handlers: list[Handler] = []

    def setLevel(self, level: int | str) -> None:
        """Leave out what is less important."""
        self.level = number(level)

    def getEffectiveLevel(self) -> int:
        """Its own level, or that of the nearest logger above that has one."""
        return self.level or (self.parent.getEffectiveLevel() if self.parent else 0)

    def isEnabledFor(self, level: int) -> bool:
        """Whether something so important is written."""
        return not self.disabled and level >= self.getEffectiveLevel()

    def addHandler(self, handler: Handler) -> None:
        """Write there, too."""
        self.handlers.append(handler)

    def removeHandler(self, handler: Handler) -> None:
        """Write there no more."""
        self.handlers.remove(handler)

    def hasHandlers(self) -> bool:
        """Whether anybody writes."""
        return bool(self.everywhere())

    def getChild(self, suffix: str) -> Logger:
        """A logger below it."""
        return self.book.logger(f"{self.name}.{suffix}" if self.parent else suffix)

    def everywhere(self) -> list[Handler]:
        """Its handlers, and those above."""
        return self.handlers + (self.parent.everywhere() if self.parent and self.propagate else [])

    def log(self, level: int, message: Any, *args: Any, exc_info: Any = None, extra: Any = None, **_: Any) -> None:
        """Write a message."""
        if self.isEnabledFor(level):
            record = self.book.record(self.name, level, message, args, exc_info)
            record.__dict__.update(extra or {})
            self.handle(record)

    def handle(self, record: Record) -> None:
        """Write a record."""
        for handler in self.everywhere() or [self.book.last]:
            handler.emit(record)

    def debug(self, message: Any, *args: Any, **named: Any) -> None:
        """Write with level DEBUG."""
        self.log(10, message, *args, **named)

    def info(self, message: Any, *args: Any, **named: Any) -> None:
        """Write with level INFO."""
        self.log(20, message, *args, **named)

    def warning(self, message: Any, *args: Any, **named: Any) -> None:
        """Write with level WARNING."""
        self.log(30, message, *args, **named)

    def error(self, message: Any, *args: Any, **named: Any) -> None:
        """Write with level ERROR."""
        self.log(40, message, *args, **named)

    def critical(self, message: Any, *args: Any, **named: Any) -> None:
        """Write with level CRITICAL."""
        self.log(50, message, *args, **named)

    def exception(self, message: Any, *args: Any, **named: Any) -> None:
        """Write with level ERROR, and the exception that is being handled."""
        self.log(40, message, *args, **{"exc_info": True, **named})

    warn, fatal = warning, critical


class Book:
    """The loggers of one script."""

    def __init__(self, session: Session) -> None:
        self.session = session
        self.root = Logger(self, "root", None)
        self.loggers = {"": self.root, "root": self.root}
        self.last = Handler(session)
        """Writes where nobody has said where to: the bare text of warnings and errors."""
        self.last.level = 30

    def logger(self, name: str | None = None) -> Logger:
        """`getLogger`."""
        name = name or ""
        if not isinstance(name, str):
            raise TypeError("A logger name must be a string")
        if name not in self.loggers:
            self.loggers[name] = Logger(self, name, self.logger(name.rpartition(".")[0]))
        return self.loggers[name]

    def configure(self, **given: Any) -> None:
        """`basicConfig`: it does nothing where the root has handlers already."""
        if given.get("force"):
            self.root.handlers.clear()
        if self.root.handlers:
            return
        handlers = given.get("handlers") or [self.handler(given)]
        form = Form(given.get("format") or PLAIN, given.get("datefmt"), given.get("style", "%"))
        for handler in handlers:
            if handler.formatter._fmt == "%(message)s":
                handler.setFormatter(form)
            self.root.addHandler(handler)
        if "level" in given:
            self.root.setLevel(given["level"])

    def handler(self, given: dict[str, Any]) -> Handler:
        """The one that `basicConfig` makes."""
        if given.get("filename"):
            return self.file(given["filename"], given.get("filemode", "a"))
        return Handler(self.session, given.get("stream"))

    def file(self, path: str, mode: str = "a", **_: Any) -> Handler:
        """`FileHandler`."""
        return Handler(self.session, _Appending(self.session, path, mode))

    def record(self, name: str, level: int, message: Any, args: Any, exc_info: Any) -> Record:
        """A message with what `%(...)s` may ask for."""
        walker = self.session.walker
        line = getattr(walker.at, "lineno", 1) if walker is not None else 1
        error = walker.handled[-1] if exc_info and walker is not None and walker.handled else exc_info
        record = Record(
            name, level, self.session.name, line, message, args, None, walker.frames[-1][0] if walker else ""
        )
        record.threadName = getattr(self.session.thread, "name", "MainThread")
        record.created = self.session.wall / SECOND
        record.msecs = int(record.created % 1 * 1000)
        record.process, record.relativeCreated = self.session.shell.pid, self.session.shell.now / 1000
        if isinstance(error, BaseException):
            record.exc_info = (type(error), error, None)
            record.exc_text = told(self.session, error, caught=True).rstrip("\n")
        return record

    def plainly(self, method: str) -> Any:
        """`logging.info(...)` and so on: the root's, which get a handler first."""

        def call(*args: Any, **named: Any) -> None:
            self.configure()
            getattr(self.root, method)(*args, **named)

        return call


class _Appending:
    """A file to which every line is added at once."""

    def __init__(self, session: Session, path: str, mode: str) -> None:
        self.session, self.path = session, path
        session.store(path, session.read(path) if "a" in mode and session.exists(path) else "")

    def write(self, text: str) -> None:
        """Add it."""
        self.session.store(self.path, self.session.read(self.path) + text)

    def flush(self) -> None:
        """Nothing is held back."""


def number(level: int | str) -> int:
    """A level by its name or number. Raises ValueError."""
    if isinstance(level, str) and level not in LEVELS:
        raise ValueError(f"Unknown level: {level!r}")
    return LEVELS[level] if isinstance(level, str) else int(level)


def module(session: Session) -> Module:
    """`import logging`."""
    book = Book(session)
    methods = "debug info warning warn error critical fatal exception log".split()
    return Module(
        "logging", basicConfig=book.configure, getLogger=book.logger, Formatter=Form, FileHandler=book.file,
        StreamHandler=lambda stream=None: Handler(session, stream), getLevelName=logging.getLevelName,
        LogRecord=lambda name, level, pathname="", lineno=0, msg="", args=(), exc_info=None, *_, **__: book.record(
            name, level, msg, args, exc_info),
        disable=lambda level=50: book.root.setLevel(level + 1), root=book.root, Logger=Logger,
        **LEVELS, **{name: book.plainly(name) for name in methods},
    )  # fmt: skip
