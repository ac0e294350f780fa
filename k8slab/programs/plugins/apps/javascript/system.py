"""The Node.js modules `child_process`, `net`, `readline` and `cluster`."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.javascript.databases import unreached
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Thing, module, native, number, text
from k8slab.programs.plugins.apps.javascript.web import Emitter
from k8slab.programs.runtime import queries

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.javascript.node import Script


def _child(script: Script) -> Thing:
    """Return the `child_process` module."""
    shell = script.shell

    def run(line: str) -> str:
        found = shell.capture(shell.parse_sh(line))
        if shell.status:
            thrown = script.walker.error("Error", f"Command failed: {line}\n")
            thrown.value.items.update(code=shell.status, status=shell.status, stdout=found)
            raise thrown
        return found

    def quoted(command: Any, words: Any = UNDEFINED) -> str:
        parts = [text(each) for each in words] if isinstance(words, list) else []
        return " ".join([text(command), *("'" + each.replace("'", "'\\''") + "'" for each in parts)])

    def execute(line: Any, *more: Any) -> Any:
        done = next((each for each in more if isinstance(each, Thing) and each.kind == "Function"), None)

        def act() -> None:
            from k8slab.programs.plugins.apps.javascript.values import Thrown

            try:
                back = [None, run(text(line)), ""]
            except Thrown as thrown:
                back = [thrown.value, thrown.value.items.get("stdout", ""), ""]
            if done is not None:
                script.walker.call(done, UNDEFINED, back)

        script.loop.jobs.append(act)
        return module(on=lambda *_: UNDEFINED)

    def spawn(command: Any, words: Any = UNDEFINED, *_: Any) -> Thing:
        found, out = module(), module(setEncoding=lambda *_: UNDEFINED)
        events, heard = Emitter(script, found), Emitter(script, out)
        found.items.update(
            stdout=out, stderr=module(on=lambda *a: UNDEFINED), pid=shell.pid + 7, kill=native(lambda *a: True)
        )

        def act() -> None:
            said = shell.capture(shell.parse_sh(quoted(command, words)))
            heard.emit("data", said)
            events.emit("exit", shell.status)
            events.emit("close", shell.status)

        script.loop.jobs.append(act)
        return found

    return module(
        execSync=lambda line, *_: run(text(line)), exec=execute, spawn=spawn,
        execFileSync=lambda command, words=UNDEFINED, *_: run(quoted(command, words)),
        spawnSync=lambda command, words=UNDEFINED, *_: Thing(
            {"stdout": shell.capture(shell.parse_sh(quoted(command, words))), "status": shell.status, "stderr": ""}
        ),
    )  # fmt: skip


def _net(script: Script) -> Thing:
    """Return the `net` module, for client connections."""

    def connect(*given: Any) -> Thing:
        options = next((each for each in given if isinstance(each, Thing) and each.kind != "Function"), Thing({}))
        plain = [each for each in given if not isinstance(each, Thing)]
        port = int(number(options.items.get("port", plain[0] if plain else 0)))
        host = text(options.items.get("host", plain[1] if len(plain) > 1 else "localhost"))
        socket = module(write=lambda *_: True, end=lambda *_: UNDEFINED, destroy=lambda *_: UNDEFINED,
                        setTimeout=lambda *_: UNDEFINED)  # fmt: skip
        events = Emitter(script, socket)
        for each in given:
            if isinstance(each, Thing) and each.kind == "Function":
                events.on("connect", each)

        def act() -> None:
            script.shell.tick()
            status = script.shell.ask(queries.Connect(host, port))[0]
            if status > 0:
                events.emit("connect")
            elif not events.emit("error", unreached(script, host, port, status).value):
                raise unreached(script, host, port, status)

        script.loop.jobs.append(act)
        return socket

    return module(connect=connect, createConnection=connect, Socket=UNDEFINED)


def _readline(script: Script) -> Thing:
    """Return the `readline` module."""

    def interface(*_: Any) -> Thing:
        found = module(close=lambda *_: UNDEFINED, setPrompt=lambda *_: UNDEFINED, prompt=lambda *_: UNDEFINED)
        events = Emitter(script, found)

        def question(asked: Any, done: Any) -> Any:
            script.shell.write(text(asked))
            script.walker.call(done, UNDEFINED, [script.shell.readline().removesuffix("\n")])
            return UNDEFINED

        def read() -> None:
            if "line" in events.heard:
                for line in script.shell.lines():
                    events.emit("line", line.removesuffix("\n"))
                events.emit("close")

        found.items["question"] = native(question)
        script.loop.jobs.append(read)
        return found

    return module(createInterface=interface)


def _cluster(script: Script) -> Thing:
    """Return the `cluster` module. A single process acts as the only worker."""
    found = module(isMaster=False, isPrimary=False, isWorker=True, worker=Thing({"id": 1}), fork=lambda *_: Thing({}))
    Emitter(script, found)
    return found


MODULES: dict[str, Callable[[Script], Thing]] = {
    "child_process": _child, "net": _net, "readline": _readline, "cluster": _cluster,
}  # fmt: skip
