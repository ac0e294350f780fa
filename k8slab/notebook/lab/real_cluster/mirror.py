"""The mirror: a read-only live view of a real cluster, updated by list and watch requests.

It is a lab without controllers or kubelets.
"""

from __future__ import annotations

import builtins
import functools
import sys
import threading
import time
import weakref
from collections.abc import Callable
from typing import Any, NoReturn

from k8slab.base.i18n import _
from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.cluster import Cluster
from k8slab.engine.cluster.gate import READ_VERBS
from k8slab.errors import ApiError, K8sLabError
from k8slab.kube.api.readonly import fix
from k8slab.kube.api.request import Request, Response
from k8slab.kube.api.scheme import SCHEME, Resource
from k8slab.kube.apiserver.meta import stamp, with_meta
from k8slab.notebook.lab.lab import Lab
from k8slab.notebook.lab.naming import split
from k8slab.notebook.lab.real_cluster.connection import GONE, Connection, StatusError
from k8slab.notebook.lab.real_cluster.dump import EmptyPast
from k8slab.notebook.lab.real_cluster.inventory import MALFORMED, RealClusterError, decode, listing, say
from k8slab.notebook.lab.real_cluster.placeholders import placeholder_node
from k8slab.notebook.lab.real_cluster.twin import build, key_of
from k8slab.programs.kubectl.command import first_word
from k8slab.programs.kubectl.output import Output
from k8slab.programs.kubectl.verbs import ROOT

WATCHED = tuple(
    SCHEME.resource(name)
    for name in """
    nodes namespaces deployments replicasets replicationcontrollers statefulsets daemonsets cronjobs jobs pods services
    endpointslices persistentvolumeclaims horizontalpodautoscalers poddisruptionbudgets events
    """.split()
)
#: Seconds between clock updates, and the minimum and maximum backoff before retrying a watch.
TICK, FIRST_RETRY, LAST_RETRY = 0.2, 0.5, 8.0
#: The longest time, in seconds, that `Mirror.stop` waits for the watches to end.
STOP_WAIT = 5
#: The members of `Lab` that only read mirrored data. A mirror refuses all others, including any that are added later.
ALLOWED = frozenset(
    """
    at charts client clock diagnose diff dock hints_enabled history keyboard lock now picture recovery run_until session
    shell view watch observe access map reachability request_path
    """.split()
)
#: The members that return no mirrored data, or that show the state of the connection themselves.
_NO_WARNING = frozenset("clock dock hints_enabled keyboard lock now session shell view watch".split())
_GUESSES = frozenset(("why", "explain", "packet", "browser", "traffic", "loads", "compare_profiles"))
_SHELL_WORDS = frozenset((">", ">>", "<", "&&", "||", ";"))


def read_only() -> str:
    """Return the error message for an attempt to change a real cluster."""
    return _("This is a real cluster, and k8slab only reads it. To try a change, make a simulated copy: lab.twin().")


def would_guess() -> str:
    """Return the error message for a view that needs data which a real cluster does not report."""
    return _(
        "A real cluster does not report causes, scheduler scores or packets, so this view would have to guess. "
        "Open it in a simulated copy: lab.twin()."
    )


def not_mirrored(resource: str) -> str:
    """Return the error message for a resource type that is not mirrored from the real cluster."""
    return _("{resource} are not mirrored. Use your own kubectl to read them.").format(resource=resource)


def _start(function: Callable[..., None], *arguments: Any) -> threading.Thread:
    thread = threading.Thread(target=function, args=arguments, name="k8slab-watch", daemon=True)
    thread.start()
    return thread


class MirroredCluster(Cluster):
    """A cluster whose store is synchronized with a real cluster by one thread per resource. It uses the real clock."""

    def __init__(self, connection: Connection) -> None:
        super().__init__(workers=0, control_planes=0, components=(), past=EmptyPast())
        self.connection, self.stopped = connection, threading.Event()
        self.clock.epoch = (connection.date or int(time.time())) * SECOND
        self.gate.way = self
        #: The error of each watch that is broken, by resource.
        self.errors: dict[str, str] = {}
        self._seen: dict[Resource, dict[str, tuple[str, str]]] = {}
        self._began: float | None = None
        versions = {resource: self._list(resource) for resource in WATCHED}
        self.forbidden = [resource.plural for resource, version in versions.items() if version is None]
        self._began = time.monotonic()
        self._watches = [_start(self._follow, resource, versions[resource]) for resource in self._seen]
        _start(self._keep_time, self._watches)

    def stop(self) -> None:
        """End the watches."""
        self.stopped.set()
        self.connection.end_watches()

    def wait_for_watches(self) -> None:
        """Wait until the stopped watches have ended, but at most `STOP_WAIT` seconds for a server that hangs."""
        with self.gate.lock:
            watches = self._watches
        deadline = time.monotonic() + STOP_WAIT
        for thread in watches:
            thread.join(max(deadline - time.monotonic(), 0))

    def has(self, plural: str) -> bool:
        """Check whether a resource is mirrored."""
        return any(plural == resource.plural for resource in self._seen)

    def handle(self, request: Request) -> Response:
        """Answer a request of this lab's kubectl from the store. No request is passed on to the real cluster."""
        if request.verb not in READ_VERBS or request.subresource not in ("", "scale", "status"):
            is_log = request.subresource == "log"
            text = _("Logs are not mirrored. Use your own kubectl to read them.") if is_log else read_only()
        elif request.resource and not self.has(request.resource):
            text = not_mirrored(request.resource)
        else:
            return self.server.handle(request)
        return Response(403, ApiError(403, "Forbidden", text).status())

    def advance(self, delay: int = 0, moments: Any = None) -> None:
        """Set the lab's clock to the elapsed real time. ``delay`` is ignored."""
        with self.gate.lock:
            if self._began is not None and not self.stopped.is_set():
                self.clock.run_until(max(self.clock.now, int((time.monotonic() - self._began) * SECOND)))

    def run_until(self, predicate: Callable[[], object], timeout: int) -> bool:
        """Wait in real time until ``predicate()`` is true, for at most ``timeout`` microseconds."""
        deadline = time.monotonic() + timeout / SECOND
        while True:
            with self.gate.lock:
                if predicate():
                    return True
            if time.monotonic() >= deadline or self.stopped.wait(TICK / 2):
                return False

    def _keep_time(self, watches: list[threading.Thread]) -> None:
        """Advance the clock until the mirror stops. Close the connection when its watches have ended."""
        while not self.stopped.wait(TICK):
            self.advance()
            self._notify()
        self._notify()
        for thread in watches:
            thread.join()
        self.connection.close()

    def _notify(self) -> None:
        with self.gate.lock:
            if self.gate.observers is not None:
                self.gate.observers.notify()

    def _follow(self, resource: Resource, version: str | None) -> None:
        """Watch a resource until the mirror stops. List it again if its resource version has expired."""
        wait = FIRST_RETRY
        while not self.stopped.is_set():
            try:
                version = version or self._list(resource)
                if version is None:
                    raise RealClusterError(_("Resources that you may not list: {names}.").format(names=resource.plural))
                for event in self.connection.watch(resource, version):
                    self.errors.pop(resource.plural, None)
                    if event is not None:
                        version, wait = event["object"]["metadata"]["resourceVersion"], FIRST_RETRY
                        if event["type"] != "BOOKMARK":
                            self._store(resource, event["object"], is_deleted=event["type"] == "DELETED")
            except (K8sLabError, *MALFORMED) as error:
                # The cluster may have been restored or replaced meanwhile, so a new list is safer than the old version.
                version, wait = None, min(wait * 2, LAST_RETRY)
                if not isinstance(error, StatusError) or error.code != GONE:
                    self.errors[resource.plural] = str(error)
                wait = max(wait, getattr(error, "wait", 0))
            self.stopped.wait(wait)

    def _list(self, resource: Resource) -> str | None:
        """List a resource on the real cluster, and replace its objects in the local store.

        Return the list's resource version, or None if the list is forbidden.
        """
        listed = self.connection.list_objects(resource)
        if listed is None:
            return None
        with self.gate.lock:
            seen = self._seen.setdefault(resource, {})
            there = {self._store(resource, item) for item in listed[0]}
            for key in [key for key in seen if key not in there]:
                self._write(key, None)
                del seen[key]
        return listed[1]

    def _store(self, resource: Resource, data: dict[str, Any], is_deleted: bool = False) -> str:
        obj, seen = decode(resource, data), self._seen[resource]
        key, version = key_of(obj), (obj.metadata.uid, obj.metadata.resourceVersion)
        with self.gate.lock:
            if key in seen and (is_deleted or seen[key][0] != version[0]):
                self._write(key, None)
                del seen[key]
            if not is_deleted and seen.get(key) != version:
                name = obj.spec.nodeName if obj.kind == "Pod" else None
                if name and WATCHED[0] not in self._seen and self.server.peek("nodes", name) is None:
                    node = placeholder_node(name)  # without it, the board has no place for the Pod
                    node = node.replace(status=node.status.replace(capacity=None, allocatable=None))
                    self._write(key_of(node), with_meta(node, creationTimestamp=self.clock.rfc3339()))
                seen[key] = version
                self._write(key, obj)
        return key

    def _write(self, key: str, obj: Any) -> None:
        self.advance()
        verb = "delete" if obj is None else "create" if self.store.get(key) is None else "update"
        with self.trace.acting("cluster"):
            written = (
                self.store.delete(key, stamp=stamp).kv if obj is None else self.store.put(key, fix(obj), stamp=stamp)
            )
            self.trace.record(written.mod_revision, key, verb)


class Mirror(Lab):
    """A read-only view of a real cluster, as ``Lab.watch`` returns it.

    The board, the owners, the charts and the time axis work, and so do ``get``, ``list`` and kubectl commands that
    read. They show the copy in memory. ``run_until`` waits in real time. Every other method raises RealClusterError.
    """

    cluster: MirroredCluster

    @classmethod
    def of(cls, connection: Connection) -> Mirror:
        """Return a new mirror that follows the real cluster behind ``connection``."""
        lab = cls._of(MirroredCluster(connection))
        lab.namespace = connection.namespace or "default"
        weakref.finalize(lab, lab.cluster.stop)
        if lab.cluster.forbidden:
            say(_("Resources that you may not list: {names}.").format(names=listing(lab.cluster.forbidden)))
        return lab

    @property
    def playing(self) -> bool:
        """True while the mirror follows the cluster. Real time cannot be paused."""
        return not self.cluster.stopped.is_set()

    @playing.setter
    def playing(self, _value: bool) -> None:
        pass

    @property
    def connected(self) -> bool:
        """True if every watch is open. Otherwise, the mirror shows the last known state and keeps retrying."""
        return self.playing and not self.cluster.errors

    def get(self, target: str, name: str | None = None, namespace: str | None = None) -> Any:
        """Return one object of a mirrored resource, as ``Lab.get`` does."""
        self._require(split(target, name)[0])
        return super().get(target, name, namespace)

    def list(
        self, resource: str, namespace: str | None = None, selector: str = "", fields: str = ""
    ) -> builtins.list[Any]:
        """List the objects of a mirrored resource, as ``Lab.list`` does."""
        self._require(resource)
        return super().list(resource, namespace, selector, fields)

    def kubectl(
        self, command: str | builtins.list[str], stdin: str = "", echo: bool = True, server: str = ""
    ) -> Output:
        """Run a kubectl command that reads mirrored objects, as ``Lab.kubectl`` does."""
        words = command.split() if isinstance(command, str) else [*map(str, command)]
        if _SHELL_WORDS.intersection(words):
            raise RealClusterError(_("A mirror has no shell for pipes and redirections. Use your own terminal."))
        if "--raw" in (word.partition("=")[0] for word in words) or _is_about_server(words):
            raise RealClusterError(_("A mirror has only the cluster's objects. Run this command in your own terminal."))
        output = super().kubectl(command, stdin, False, server)
        output.stderr += self._stale_warning()
        if echo:
            output.show()
        return output

    def _stale_warning(self) -> str:
        """Return the line that accompanies every answer while the mirror is not connected, or ""."""
        if self.connected:
            return ""
        text = _("Warning: the mirror is not connected to {server}. This is the last known state.")
        return text.format(server=self.cluster.connection.server) + "\n"

    def _require(self, name: str) -> None:
        plural = SCHEME.resource(name).plural
        if not self.cluster.has(plural):
            raise RealClusterError(not_mirrored(plural))

    def twin(self, seed: int = 7) -> Lab:
        """Read the real cluster again and return a simulated copy, as ``Lab.from_cluster`` does."""
        connection = self.cluster.connection
        if not self.playing:
            raise RealClusterError(_("This mirror has stopped. Use Lab.from_cluster() to make a twin."))
        twin = Lab._of(build(connection.inventory(), seed, connection.date))
        twin.namespace = self.namespace
        return twin

    def stop(self) -> None:
        """Disconnect from the cluster. What was mirrored so far can still be viewed."""
        self.cluster.stop()
        # A watch that is still opening would otherwise send the user's credentials after this call.
        self.cluster.wait_for_watches()

    def __repr__(self) -> str:
        return f"<Mirror of {self.cluster.connection.server}, read-only>"

    def __getstate__(self) -> NoReturn:
        raise RealClusterError(read_only())

    def _shell_session(self, node: str | None) -> NoReturn:
        raise RealClusterError(read_only())

    def _mirror_state(self) -> dict[str, str]:
        """Return the connection status for the board, and the reasons why buttons and views are disabled."""
        errors = list(self.cluster.errors.values())
        lost = _("Not connected: the board shows the last known state, and k8slab keeps trying. {error}")
        label = _("Live, read-only") if self.connected else _("Reconnecting") if self.playing else _("Stopped")
        problem = lost.format(error=errors[0]) if errors and self.playing else ""
        if not problem and "nodes" in self.cluster.forbidden:
            problem = _("You may not list Nodes. They are shown as Ready, but their state is unknown.")
        state = {"label": label, "server": self.cluster.connection.server, "problem": problem}
        return state | {"actions": read_only(), "views": would_guess()}


def _is_about_server(words: list[str]) -> bool:
    """Check whether a kubectl command would describe the lab's API server or kubeconfig instead of the real ones."""
    verb = first_word(ROOT, words[words[:1] == ["kubectl"] :])
    return verb in ("version", "cluster-info", "auth") or (verb == "config" and "set-context" not in words)


def _refusal(name: str) -> Any:
    def refuse(*_arguments: Any, **_options: Any) -> NoReturn:
        raise RealClusterError(would_guess() if name in _GUESSES else read_only())

    return property(refuse) if isinstance(getattr(Lab, name), property) else refuse


_answering = threading.local()


def _with_warning(member: Any) -> Any:
    """Wrap a method or property, so that it warns on standard error while the mirror is not connected."""
    if isinstance(member, property):
        return member.getter(_with_warning(member.fget))

    @functools.wraps(member)
    def answer(self: Mirror, *arguments: Any, **options: Any) -> Any:
        # Widgets refresh all the time and `run_until` repeats its condition, so only the user's own call warns.
        caller = sys._getframe(1).f_globals.get("__name__", "")
        if getattr(_answering, "active", False) or (caller.startswith("k8slab.") and caller != "k8slab.kernel.magics"):
            return member(self, *arguments, **options)
        _answering.active = True
        try:
            return member(self, *arguments, **options)
        finally:
            _answering.active = False
            sys.stderr.write(self._stale_warning())

    return answer


for _name in sorted((ALLOWED - _NO_WARNING) | {"get", "list"}):
    setattr(Mirror, _name, _with_warning(getattr(Mirror, _name)))
for _name in dir(Lab):
    if not _name.startswith("_") and _name not in ALLOWED and _name not in vars(Mirror):
        setattr(Mirror, _name, _refusal(_name))
