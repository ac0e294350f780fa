"""A cluster, its parts, and the passing of its time."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Self

from k8slab.cluster.cluster import Cluster
from k8slab.cluster.extensions.methods import LearnersCode
from k8slab.cluster.history import History
from k8slab.kubectl.places import own
from k8slab.lab.naming import CommandError
from k8slab.lazy import lazy_imports
from k8slab.sim.clock import SECOND, Clock
from k8slab.sim.duration import format_duration, parse_duration

with lazy_imports(globals()):
    from k8slab.cluster.readiness import Readiness, Stillness
    from k8slab.lab.background import Background

if TYPE_CHECKING:
    from contextlib import AbstractContextManager
    from threading import RLock  # noqa: TID251 (only the type)

    from k8slab.apiserver.audit import AuditLog
    from k8slab.client import Client
    from k8slab.cluster.faults.cloud_console import Console
    from k8slab.cluster.faults.injection import Faults
    from k8slab.cluster.metrics.adapter import Adapter
    from k8slab.cluster.registry import Registry
    from k8slab.lab.etcd import Etcd
    from k8slab.lab.recorder import Recorder
    from k8slab.lab.terminals import Terminal
    from k8slab.serve.server import Server

Duration = str | float
"""A text such as ``30s`` or ``1h30m``, or a number of seconds."""


class Core(LearnersCode):
    """A cluster in a notebook: its parts, and time."""

    keyboard: Any = None
    """Who types while a command runs (`kubectl.terminal.Keyboard`); None: nobody can."""

    _recorder: Recorder | None = None

    def _begin(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.namespace = "default"
        self.contexts = own()
        """What `kubectl config` keeps."""
        self.background: dict[str, Background] = {}
        """What goes on on machines after the scripts that started it, by their names."""
        self.playing = False
        self.speed = 1.0
        self._player: Any = None
        self._server: Server | None = None

    @classmethod
    def _of(cls, cluster: Cluster) -> Self:
        lab = cls.__new__(cls)
        lab._begin(cluster)
        return lab

    def __getstate__(self) -> dict[str, Any]:
        # A copy is neither played nor served, and nobody is logged in: threads and ports belong to this lab.
        own = {"playing": False, "keyboard": None, "_player": None, "_server": None, "background": {}, "_terminals": {}}
        return {**self.__dict__, **own, "_recorder": None}

    def __repr__(self) -> str:
        nodes = len(self.cluster.kubelets)
        return f"<Lab of {nodes} nodes, {format_duration(self.cluster.clock.now)} old, seed {self.cluster.seed}>"

    def _acting(self, description: str = "") -> AbstractContextManager[object]:
        """Return the context in which a widget acts for the user: it holds the lock, and tells the recorder."""
        return self.lock if self._recorder is None else self._recorder.acting(description)

    def terminal(self, machine: str) -> Terminal:
        """Who is logged into a machine."""
        from k8slab.lab.terminals import Terminal

        # Labs that were pickled by earlier releases have none.
        terminals: dict[str, Terminal] = self.__dict__.setdefault("_terminals", {})
        return terminals.setdefault(machine, Terminal())

    # -- parts ---------------------------------------------------------------------------

    @property
    def client(self) -> Client:
        """The administrator's API client."""
        return self.cluster.client

    @property
    def clock(self) -> Clock:
        """The virtual clock (read it; let time pass with ``run``)."""
        return self.cluster.clock

    @property
    def lock(self) -> RLock:
        """The gate's lock: held while somebody changes the cluster."""
        return self.cluster.gate.lock

    @property
    def faults(self) -> Faults:
        """Things that go wrong: ``lab.faults.crash("kube-scheduler")``, ``lab.faults.heal()``."""
        return self.cluster.faults

    @property
    def etcd(self) -> Etcd:
        """What the cluster remembers, and who keeps it: ``lab.etcd``, ``lab.etcd.save("backup.db")``."""
        from k8slab.lab.etcd import Etcd

        return Etcd(self.cluster, self)

    @property
    def cloud(self) -> Console:
        """The cloud's console, with ``Lab(cloud=True)``: ``lab.cloud.stop("worker-1")``, ``print(lab.cloud)``."""
        return self.cluster.cloud

    @property
    def history(self) -> History:
        """All changes since the boot, with who made them, when and why."""
        return self.cluster.history

    @property
    def audit(self) -> AuditLog:
        """Who asked the API server for what: ``lab.audit.start()``, then ``lab.audit.rows()``."""
        return self.cluster.audit

    @property
    def metrics(self) -> Adapter:
        """Metrics for autoscalers: ``lab.metrics.pods("http_requests", total=300, selector="app=web")``."""
        return self.cluster.metrics.adapter

    @property
    def images(self) -> Registry:
        """The image registry; ``lab.images["shop:v2"] = Program(...)`` adds one, kept by `save`."""
        return self.cluster.images

    @property
    def now(self) -> float:
        """Virtual seconds since the lab was ready."""
        return self.cluster.clock.now / SECOND

    # -- time ----------------------------------------------------------------------------

    def run(self, duration: Duration) -> None:
        """Let virtual time pass: ``lab.run("30s")``. After a second a bar shows how far it has come."""
        from k8slab.widgets.progress import watched

        self.cluster.advance(parse_duration(duration), watched)

    def run_until(self, condition: Callable[[Self], object], timeout: Duration = "10m") -> bool:
        """Let time pass until ``condition(lab)`` is true, at most ``timeout``; returns whether it became true."""
        if not callable(condition):
            raise CommandError(f"run_until takes a function of the lab, not {condition!r}")
        return self._wait(lambda: condition(self), timeout)

    def _wait(self, reached: Callable[[], object], timeout: Duration) -> bool:
        """Let time pass until ``reached()``; as in `run` a bar shows that it goes on."""
        from k8slab.widgets.progress import Progress

        clock, most = self.cluster.clock, parse_duration(timeout)
        with Progress(clock.now, clock.now + most, is_open=True) as progress:

            def look() -> object:
                progress.look(clock.now)
                return reached()

            return self.cluster.run_until(look, most)

    def settle(self, quiet: Duration = "10s", timeout: Duration = "10m") -> bool:
        """Let time pass until nothing has changed for ``quiet`` but heartbeats and events.

        Returns False where something still changed after ``timeout``.
        """
        watch = Stillness(self.cluster, parse_duration(quiet))
        return self._wait(watch.reached, timeout)

    def run_until_ready(self, timeout: Duration = "10m") -> bool:
        """Let time pass until every Pod is ready (or has completed) and Services lead there, at most ``timeout``."""
        reached = self._wait(Readiness(self.cluster).reached, timeout)
        if reached:
            self.cluster.advance(self.cluster.cni.rulebook.behind)
        return reached

    def play(self, speed: float = 1.0) -> None:
        """Let virtual time pass by itself, ``speed`` virtual seconds a second, until ``pause``; the cell returns."""
        from k8slab.widgets.player import player_of

        player_of(self).play(speed)

    def pause(self) -> None:
        """Stop what ``play`` began."""
        if self._player is not None:
            self._player.pause()
