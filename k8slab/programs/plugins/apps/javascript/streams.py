"""Streams and DNS lookups of Node.js."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.javascript.promises import DONE, FAILED, Promise
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Thing, Thrown, module, native, text
from k8slab.programs.plugins.apps.javascript.web import Emitter, pipe
from k8slab.programs.plugins.commands.network.dns import common
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.dns import Question

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.javascript.node import Script


def writing(script: Script, store: Callable[[str, bool], Any], adds: bool) -> Thing:
    """Implement `fs.createWriteStream`. `store(text, adds)` writes or appends to the file."""
    stream = module()
    events = Emitter(script, stream)
    event: tuple[str, Any] = ("open", 3)
    try:
        store("", adds)
    except Thrown as thrown:
        event = ("error", thrown.value)

    def write(part: Any = "", *_: Any) -> bool:
        if event[0] == "open":
            store(text(part), True)
        return True

    def finish() -> None:
        if event[0] == "open":
            events.emit("finish")
        events.emit("close")

    def end(part: Any = "", *_: Any) -> Thing:
        write(part)
        script.loop.jobs.append(finish)
        return stream

    def begin() -> None:
        if not events.emit(*event) and event[0] == "error":
            raise Thrown(event[1])

    stream.items.update(write=native(write), end=native(end), close=native(end))
    script.loop.jobs.append(begin)
    return stream


def reading(script: Script, read: Callable[[], str]) -> Thing:
    """Implement `fs.createReadStream`."""
    stream = module()
    events = Emitter(script, stream)

    def begin() -> None:
        try:
            found = read()
        except Thrown as thrown:
            if not events.emit("error", thrown.value):
                raise
            return
        events.emit("data", found)
        events.emit("end")

    stream.items.update(pipe=native(lambda target, *_: pipe(script, stream, target)))
    script.loop.jobs.append(begin)
    return stream


def names(script: Script) -> Thing:
    """Return the `dns` module."""
    shell = script.shell

    def missing(call: str, host: str) -> Thrown:
        thrown = script.walker.error("Error", f"{call} ENOTFOUND {host}")
        thrown.value.items.update(code="ENOTFOUND", syscall=call, hostname=host)
        return thrown

    def address(host: Any, *_: Any) -> str:
        found = shell.ask(queries.AddressOf(text(host)))
        if not found:
            raise missing("getaddrinfo", text(host))
        return str(found)

    def records(host: Any, kind: str) -> list[list[str]]:
        lookups = common.ask(shell, common.settings(shell), Question(text(host).rstrip(".") + ".", kind))
        reply = lookups[-1].reply if lookups else None
        found = [record.data.split() for record in reply.answers if record.type == kind] if reply is not None else []
        if not found:
            raise missing(f"query{kind.capitalize()}", text(host))
        return found

    def services(host: Any) -> list[Thing]:
        keys = ("priority", "weight", "port")
        return [
            Thing({"name": name.rstrip("."), **dict(zip(keys, map(int, numbers), strict=True))})
            for *numbers, name in records(host, "SRV")
        ]

    def addresses(host: Any, *_: Any) -> list[str]:
        return [words[0] for words in records(host, "A")]

    actions: dict[str, Callable[..., Any]] = {"resolve": addresses, "resolve4": addresses, "resolveSrv": services}
    found = module(lookup=called_back(script, address), **{n: called_back(script, a) for n, a in actions.items()})
    actions["lookup"] = lambda host, *_: Thing({"address": address(host), "family": 4})
    found.items["promises"] = module(**{name: promised(script, action) for name, action in actions.items()})
    return found


def promised(script: Script, action: Callable[..., Any]) -> Callable[..., Promise]:
    """Wrap a function so that it returns a promise of its result."""

    def call(*given: Any) -> Promise:
        promise = Promise(script.loop)
        try:
            promise.settle(DONE, action(*given))
        except Thrown as thrown:
            promise.settle(FAILED, thrown.value)
        return promise

    return call


def called_back(script: Script, action: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a function so that it passes an error or its result to a callback, the last argument."""

    def call(*given: Any) -> Any:
        *values, done = given

        def act() -> None:
            try:
                result = [None, action(*values)]
            except Thrown as thrown:
                result = [thrown.value]
            script.walker.call(done, UNDEFINED, result)

        script.loop.jobs.append(act)
        return UNDEFINED

    return call
