"""The `prometheus_client` package, with which scripts export metrics."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.python.stdlib.threading_module import ConcurrentTask
from k8slab.programs.plugins.apps.python.values import Module
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

TYPE = "text/plain; version=0.0.4; charset=utf-8"
BUCKETS = (0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1.0, 2.5, 5.0, 7.5, 10.0)


class Metric:
    """A `Counter`, `Gauge`, `Histogram`, `Summary` or `Info`. A metric with labels is used through `labels()`."""

    ATTRIBUTES = frozenset("inc dec set observe labels time set_to_current_time count_exceptions info".split())
    HELD = ("values", "sums")

    def __init__(
        self, book: Book, kind: str, name: str, about: str, labelnames: Any = (), buckets: Any = BUCKETS, **more: Any
    ) -> None:
        self.book, self.kind, self.about, self.labelnames = book, kind, about, tuple(labelnames)
        self.name = name.removesuffix("_total") if kind == "counter" else name
        self.buckets = buckets
        self.values: dict[str, float] = {}
        self.sums: dict[str, float] = {}
        if not self.labelnames:
            self._add("", 0)
        book.metrics.append(self)

    def labels(self, *values: Any, **named: Any) -> Child:
        """Return the child metric with these label values."""
        given = dict(zip(self.labelnames, values, strict=False)) | named
        if given.keys() != {*self.labelnames}:
            raise ValueError("Incorrect label names")
        return Child(self, ",".join(f'{name}="{given[name]}"' for name in self.labelnames))

    def _add(self, labels: str, amount: float) -> None:
        if self.kind in ("histogram", "summary"):
            for each in self.buckets if self.kind == "histogram" else ():
                key = f'{labels}{"," * bool(labels)}le="{each}"'
                self.values[key] = self.values.get(key, 0) + 0
            self.sums.setdefault(labels, 0)
        self.values[labels] = self.values.get(labels, 0) + amount

    def observe_in(self, labels: str, amount: float) -> None:
        """Record an observation in a histogram or summary."""
        self._add(labels, 1)
        self.sums[labels] += amount
        for each in self.buckets if self.kind == "histogram" else ():
            if amount <= each:
                self.values[f'{labels}{"," * bool(labels)}le="{each}"'] += 1

    def __getattr__(self, name: str) -> Any:
        if name not in Metric.ATTRIBUTES:
            raise AttributeError(name)
        return getattr(Child(self, ""), name)

    def lines(self) -> Iterator[str]:
        """Yield the metric's lines in the Prometheus text format."""
        suffix = "_total" if self.kind == "counter" else ""
        yield f"# HELP {self.name}{suffix} {self.about}"
        yield f"# TYPE {self.name}{suffix} {self.kind}"
        for labels, value in self.values.items():
            shown = f"{{{labels}}}" if labels else ""
            if self.kind not in ("histogram", "summary"):
                yield f"{self.name}{suffix}{shown} {float(value)}"
            elif "le=" in labels:
                yield f"{self.name}_bucket{shown} {float(value)}"
            else:
                if self.kind == "histogram":
                    yield f'{self.name}_bucket{{{labels}{"," * bool(labels)}le="+Inf"}} {float(value)}'
                yield f"{self.name}_count{shown} {float(value)}"
                yield f"{self.name}_sum{shown} {float(self.sums[labels])}"


class Child:
    """A metric with specific label values."""

    ATTRIBUTES = Metric.ATTRIBUTES

    def __init__(self, metric: Metric, labels: str) -> None:
        self.metric, self.labels = metric, labels

    def inc(self, amount: float = 1) -> None:
        """Increase the value."""
        self.metric.values[self.labels] = self.metric.values.get(self.labels, 0) + amount

    def dec(self, amount: float = 1) -> None:
        """Decrease the value."""
        self.inc(-amount)

    def set(self, value: float) -> None:
        """Set the value."""
        self.metric.values[self.labels] = float(value)

    def info(self, named: dict[str, str]) -> None:
        """Set the labels of an `Info` metric."""
        self.metric.values[",".join(f'{name}="{value}"' for name, value in named.items())] = 1

    def set_to_current_time(self) -> None:
        """Set the value to the current Unix time."""
        self.set(self.metric.book.session.seconds)

    def observe(self, amount: float) -> None:
        """Record an observation."""
        self.metric.observe_in(self.labels, amount)

    def time(self) -> Child:
        """Return a timer for use as a context manager or decorator."""
        return self

    def __call__(self, action: Any) -> Any:
        """Wrap a function so that its duration is recorded."""

        def call(*args: Any, **named: Any) -> Any:
            with self:
                return action(*args, **named)

        call.__name__ = getattr(action, "__name__", "call")
        return call

    def __enter__(self) -> None:
        self.begun = self.metric.book.session.shell.now

    def __exit__(self, *error: object) -> None:
        self.observe((self.metric.book.session.shell.now - self.begun) / 1_000_000)


class Book:
    """The registry of a script's metrics."""

    def __init__(self, session: Session) -> None:
        self.session = session
        self.metrics: list[Metric] = []

    def text(self, *more: Any) -> bytes:
        """Return all metrics in the Prometheus text format."""
        minor = self.session.version.split(".")[1]
        lines = [
            "# HELP python_info Python platform information", "# TYPE python_info gauge",
            f'python_info{{implementation="CPython",major="3",minor="{minor}",version="{self.session.version}"}} 1.0',
        ]  # fmt: skip
        return (
            "".join(f"{line}\n" for each in self.metrics for line in each.lines()).encode()
            + ("\n".join(lines) + "\n").encode()
        )

    def answer(self, request: HTTPRequest) -> Answer:
        """Answer a scrape request."""
        return Answer(200, self.text().decode(), (("Content-Type", TYPE),))

    def serve(self, port: int, *more: Any, **options: Any) -> None:
        """Serve the metrics in a background thread, like `start_http_server`."""
        ConcurrentTask(self.session, lambda: self.session.listen(int(port), self), daemon=True).begin()


def _module(session: Session) -> Module:
    book = Book(session)

    def kind(name: str) -> Callable[..., Metric]:
        return lambda *given, **options: Metric(book, name, *given, **options)

    kinds = {each.capitalize(): kind(each) for each in ("counter", "gauge", "histogram", "summary", "info")}
    return Module(
        "prometheus_client", **kinds, start_http_server=book.serve, generate_latest=book.text, CONTENT_TYPE_LATEST=TYPE,
        REGISTRY=None, CollectorRegistry=lambda *_, **__: None,
    )  # fmt: skip


MODULES: dict[str, Callable[[Session], Module]] = {"prometheus_client": _module}
