"""Python's `logging`, with the lab's time."""

from __future__ import annotations

import posixpath
import string
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.python.attributes import attribute, formatted, set_attribute
from k8slab.programs.plugins.apps.python.limits import bounded_format
from k8slab.programs.plugins.apps.python.tracebacks import summary, told
from k8slab.programs.plugins.apps.python.values import Module, Walked, private_class

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

LEVELS = {"DEBUG": 10, "INFO": 20, "WARNING": 30, "WARN": 30, "ERROR": 40, "CRITICAL": 50, "FATAL": 50, "NOTSET": 0}
PLAIN = "%(levelname)s:%(name)s:%(message)s"
"""The default format of `basicConfig()`."""


NAMES = {number: name for name, number in reversed(LEVELS.items())}
STYLES = {"%": "%(message)s", "{": "{message}", "$": "${message}"}


def level_name(level: Any) -> Any:
    """Convert a level's number to its name, or the reverse, like `logging.getLevelName`."""
    return NAMES.get(level, LEVELS.get(level, f"Level {level}"))


class Record(Walked):
    """The `logging.LogRecord` class. The real one is not used because it exposes the host's process and threads."""

    msg: Any
    args: Any
    levelno: int
    created: float
    msecs: int
    exc_info: Any
    exc_text: str | None

    def getMessage(self) -> str:
        """Return the message with its arguments."""
        return bounded_format(str(self.msg)) % self.args if self.args else str(self.msg)


class Form(Walked):
    """The `logging.Formatter` class. The real one is not used because it resolves `{}` fields on host objects."""

    _fmt, _sign, _defaults, datefmt = STYLES["%"], "%", None, None
    default_time_format, default_msec_format = "%Y-%m-%d %H:%M:%S", "%s,%03d"

    def __init__(
        self, fmt: Any = None, datefmt: Any = None, style: str = "%", validate: bool = True, *, defaults: Any = None
    ) -> None:
        if style not in STYLES:
            raise ValueError("Style must be one of: %,{,$")
        if fmt and validate and ("%(" if style == "%" else style) not in fmt:
            raise ValueError(f"Invalid format '{fmt}' for '{style}' style")
        self._fmt, self._sign, self._defaults, self.datefmt = fmt or STYLES[style], style, defaults, datefmt

    def formatTime(self, record: Record, datefmt: str | None = None) -> str:
        """Return the record's time, which is the lab's."""
        moment = datetime.fromtimestamp(record.created, UTC)
        return moment.strftime(datefmt) if datefmt else f"{moment:%Y-%m-%d %H:%M:%S},{int(record.msecs):03d}"

    def formatException(self, ei: Any) -> str:
        """Return the last line of a traceback."""
        return summary(ei[1]).rstrip("\n")

    def usesTime(self) -> bool:
        """Return whether the format shows the time."""
        return "asctime" in self._fmt

    def formatMessage(self, record: Record) -> str:
        """Fill the format with the record's attributes."""
        values, form = {**(self._defaults or {}), **attribute(record, "__dict__")}, bounded_format(self._fmt)
        try:
            if self._sign == "{":
                return formatted(form, **values)
            return form % values if self._sign == "%" else string.Template(form).substitute(values)
        except KeyError as error:
            raise ValueError(f"Formatting field not found in record: {error}") from None

    def format(self, record: Any) -> str:
        """Return the text of a record."""
        set_attribute(record, "message", record.getMessage())
        if self.usesTime():
            set_attribute(record, "asctime", self.formatTime(record, self.datefmt))
        text = self.formatMessage(record)
        return text.removesuffix("\n") + "\n" + record.exc_text if record.exc_text else text


class Handler:
    """A log handler, for both `StreamHandler` and `FileHandler`.

    Args:
        stream: the stream to write to, or None for standard error.
    """

    ATTRIBUTES = frozenset("setLevel setFormatter level formatter stream flush close".split())

    def __init__(self, session: Session, stream: Any = None) -> None:
        self.session, self.stream = session, session.stderr if stream is None else stream
        self.level, self.formatter = 0, Form()

    def setLevel(self, level: int | str) -> None:
        """Set the minimum level of the records to write."""
        self.level = number(level)

    def setFormatter(self, formatter: Form) -> None:
        """Set the formatter."""
        self.formatter = formatter

    def flush(self) -> None:
        """Do nothing, because records are written immediately."""

    close = flush

    def emit(self, record: Record) -> None:
        """Write a record."""
        if record.levelno < self.level:
            return
        try:
            line = attribute(self.formatter, "format")(record)
        except (TypeError, ValueError, KeyError) as error:  # As in Python, a formatting error does not stop the script.
            about = f"Message: {record.msg!r}\nArguments: {record.args!r}"
            self.session.stderr.write(f"--- Logging error ---\n{type(error).__name__}: {error}\n{about}\n")
        else:
            self.stream.write(line + "\n")
            self.stream.flush()


class Logger:
    """A logger, as returned by `logging.getLogger(name)`."""

    STATIC = ()
    ATTRIBUTES = frozenset(
        "debug info warning warn error critical fatal exception log setLevel addHandler removeHandler handlers level "
        "handle name disabled propagate isEnabledFor getEffectiveLevel hasHandlers getChild".split()
    )

    def __init__(self, book: Book, name: str, parent: Logger | None) -> None:
        self.book, self.name, self.parent = book, name, parent
        self.level, self.propagate, self.disabled = 0 if parent else 30, True, False
        self.handlers: list[Handler] = []

    def setLevel(self, level: int | str) -> None:
        """Set the minimum level of the messages to log."""
        self.level = number(level)

    def getEffectiveLevel(self) -> int:
        """Return this logger's level, or that of the nearest ancestor that has one."""
        return self.level or (self.parent.getEffectiveLevel() if self.parent else 0)

    def isEnabledFor(self, level: int) -> bool:
        """Return whether messages of this level are logged."""
        return not self.disabled and level >= self.getEffectiveLevel()

    def addHandler(self, handler: Handler) -> None:
        """Add a handler."""
        self.handlers.append(handler)

    def removeHandler(self, handler: Handler) -> None:
        """Remove a handler."""
        self.handlers.remove(handler)

    def hasHandlers(self) -> bool:
        """Return whether this logger or an ancestor has a handler."""
        return bool(self.everywhere())

    def getChild(self, suffix: str) -> Logger:
        """Return a child logger."""
        return self.book.logger(f"{self.name}.{suffix}" if self.parent else suffix)

    def everywhere(self) -> list[Handler]:
        """Return this logger's handlers, and those of the ancestors that it propagates to."""
        return self.handlers + (self.parent.everywhere() if self.parent and self.propagate else [])

    def log(self, level: int, message: Any, *args: Any, exc_info: Any = None, extra: Any = None, **_: Any) -> None:
        """Log a message at a level."""
        if self.isEnabledFor(level):
            record = self.book.record(self.name, level, message, args, exc_info)
            record.__dict__.update(extra or {})
            self.handle(record)

    def handle(self, record: Record) -> None:
        """Pass a record to all handlers."""
        for handler in self.everywhere() or [self.book.last]:
            handler.emit(record)

    def debug(self, message: Any, *args: Any, **named: Any) -> None:
        """Log a message at level DEBUG."""
        self.log(10, message, *args, **named)

    def info(self, message: Any, *args: Any, **named: Any) -> None:
        """Log a message at level INFO."""
        self.log(20, message, *args, **named)

    def warning(self, message: Any, *args: Any, **named: Any) -> None:
        """Log a message at level WARNING."""
        self.log(30, message, *args, **named)

    def error(self, message: Any, *args: Any, **named: Any) -> None:
        """Log a message at level ERROR."""
        self.log(40, message, *args, **named)

    def critical(self, message: Any, *args: Any, **named: Any) -> None:
        """Log a message at level CRITICAL."""
        self.log(50, message, *args, **named)

    def exception(self, message: Any, *args: Any, **named: Any) -> None:
        """Log a message at level ERROR, with the exception that is being handled."""
        self.log(40, message, *args, **{"exc_info": True, **named})

    warn, fatal = warning, critical


class Book:
    """The registry of one script's loggers."""

    def __init__(self, session: Session) -> None:
        self.session = session
        self.root = Logger(self, "root", None)
        self.loggers = {"": self.root, "root": self.root}
        self.last = Handler(session)
        """The fallback for loggers without handlers, which prints the bare text of warnings and errors."""
        self.last.level = 30

    def logger(self, name: str | None = None) -> Logger:
        """Return the logger with a name, like `getLogger`."""
        name = name or ""
        if not isinstance(name, str):
            raise TypeError("A logger name must be a string")
        if name not in self.loggers:
            self.loggers[name] = Logger(self, name, self.logger(name.rpartition(".")[0]))
        return self.loggers[name]

    def configure(self, **given: Any) -> None:
        """Implement `basicConfig`, which does nothing if the root logger already has handlers."""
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
        """Create the handler for `basicConfig`'s arguments."""
        if given.get("filename"):
            return self.file(given["filename"], given.get("filemode", "a"))
        return Handler(self.session, given.get("stream"))

    def file(self, path: str, mode: str = "a", **_: Any) -> Handler:
        """Create a `FileHandler`."""
        return Handler(self.session, _Appending(self.session, path, mode))

    def record(self, name: str, level: int, message: Any, args: Any, exc_info: Any) -> Record:
        """Create a log record with the attributes that a format can use."""
        walker = self.session.walker
        line = getattr(walker.at, "lineno", 1) if walker is not None else 1
        error = walker.handled[-1] if exc_info and walker is not None and walker.handled else exc_info
        if isinstance(args, tuple) and len(args) == 1 and isinstance(args[0], dict) and args[0]:
            args = args[0]
        session, record = self.session, Record()
        file, created = posixpath.basename(session.name), session.wall / SECOND
        vars(record).update(
            name=name, msg=message, args=args, levelname=level_name(level), levelno=level, pathname=session.name,
            filename=file, module=posixpath.splitext(file)[0], exc_info=None, exc_text=None, stack_info=None,
            lineno=line, funcName=walker.frames[-1][0] if walker else "", created=created,
            msecs=int(created % 1 * 1000), relativeCreated=session.shell.now / 1000, thread=0x7F0000000000,
            threadName=getattr(session.thread, "name", "MainThread"), processName="MainProcess",
            process=session.shell.pid, taskName=None,
        )  # fmt: skip
        if isinstance(error, BaseException):
            record.exc_info = (type(error), error, None)
            record.exc_text = told(self.session, error, caught=True).rstrip("\n")
        return record

    def plainly(self, method: str) -> Any:
        """Return a module-level function such as `logging.info`, which first gives the root logger a handler."""

        def call(*args: Any, **named: Any) -> None:
            self.configure()
            getattr(self.root, method)(*args, **named)

        return call


class _Appending:
    """A log file to which every line is appended immediately."""

    ATTRIBUTES = ("write", "flush")

    def __init__(self, session: Session, path: str, mode: str) -> None:
        self.session, self.path = session, path
        session.store(path, "", 0 if "a" in mode else None)

    def write(self, text: str) -> None:
        """Append text to the file."""
        self.session.store(self.path, self.session.read(self.path) + text, len(text))

    def flush(self) -> None:
        """Do nothing, because the file is not buffered."""


def number(level: int | str) -> int:
    """Convert a level's name or number to its number. Raises ValueError."""
    if isinstance(level, str) and level not in LEVELS:
        raise ValueError(f"Unknown level: {level!r}")
    return LEVELS[level] if isinstance(level, str) else int(level)


def module(session: Session) -> Module:
    """Create the `logging` module."""
    book = Book(session)
    methods = "debug info warning warn error critical fatal exception log".split()
    return Module(
        "logging", basicConfig=book.configure, getLogger=book.logger, Formatter=private_class("Formatter", Form),
        FileHandler=book.file,
        StreamHandler=lambda stream=None: Handler(session, stream), getLevelName=level_name,
        LogRecord=lambda name, level, pathname="", lineno=0, msg="", args=(), exc_info=None, *_, **__: book.record(
            name, level, msg, args, exc_info),
        disable=lambda level=50: book.root.setLevel(level + 1), root=book.root, Logger=Logger,
        **LEVELS, **{name: book.plainly(name) for name in methods},
    )  # fmt: skip
