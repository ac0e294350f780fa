"""The core modules of Node.js, `process` and `require`."""

from __future__ import annotations

import hashlib
import hmac
import posixpath
from base64 import b64encode
from collections.abc import Callable
from typing import TYPE_CHECKING, Any
from urllib.parse import parse_qsl, urlsplit

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.javascript import classes, inspection, json_object, node_globals, streams, system, web
from k8slab.programs.plugins.apps.javascript.packages import PACKAGES
from k8slab.programs.plugins.apps.javascript.promises import DONE, FAILED, Promise
from k8slab.programs.plugins.apps.javascript.scope import Scope
from k8slab.programs.plugins.apps.javascript.syntax import parse
from k8slab.programs.plugins.apps.javascript.values import (
    UNDEFINED,
    Thing,
    Thrown,
    module,
    native,
    number,
    silent,
    text,
)
from k8slab.programs.plugins.apps.python.limits import Unfollowed
from k8slab.programs.runtime.exchange import LOOPBACK
from k8slab.programs.runtime.interaction import on_end
from k8slab.programs.runtime.outcome import Leave, Refused
from k8slab.programs.runtime.program import EVERY_LIBRARY
from k8slab.programs.runtime.system_files import KERNEL

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.javascript.node import Script
    from k8slab.programs.runtime.context import Context


def _identity_functions(shell: Context) -> dict[str, Callable[[], Any]]:
    """Return the `process` functions that report the user and group IDs."""
    own = shell.identity
    groups = sorted({own.gid, *own.groups})
    return {"getuid": lambda: own.uid, "geteuid": lambda: own.uid, "getgid": lambda: own.gid,
            "getegid": lambda: own.gid, "getgroups": lambda: groups}  # fmt: skip


def furnish(script: Script) -> None:
    """Install Node.js's globals and the module loader in a script."""
    from k8slab.programs.plugins.apps.javascript.node import version

    shell = script.shell

    def leave(code: Any = UNDEFINED) -> None:
        raise Leave(script.ending(code))

    def on(name: str, action: Any) -> Any:
        if name in ("SIGTERM", "SIGINT"):
            script.ends = script.ends or name == "SIGTERM"
            on_end(shell, lambda: script.walker.call(action, UNDEFINED, [name]))
        else:
            script.heard[name] = action
        return process

    def written(part: Any = "", *given: Any) -> bool:
        shell.write(text(part))
        return True

    process = module(
        env=Thing(dict(shell.env) | {name: shell.vars[name] for name in shell.exported if name in shell.vars}),
        argv=["/usr/local/bin/node", *script.argv], exit=leave, on=on, once=on, pid=shell.pid, platform="linux",
        arch="x64", version=f"v{version(shell)}", versions=Thing({"node": version(shell)}), cwd=lambda: shell.cwd,
        stdout=module(write=written), stderr=module(write=silent(lambda part="", *_: shell.complain(text(part)))),
        uptime=lambda: shell.now / SECOND, send=UNDEFINED, emitWarning=lambda *given: UNDEFINED,
        **_identity_functions(shell),
        cpuUsage=lambda *_: Thing({"user": 41_000, "system": 9_000}), stdin=module(setEncoding=lambda *_: UNDEFINED),
        hrtime=lambda since=(0, 0): [*divmod(shell.now * 1000 - since[0] * 10**9 - since[1], 10**9)],
        memoryUsage=lambda: Thing({"rss": 44_000_000, "heapTotal": 6_000_000, "heapUsed": 4_500_000}),
        exitCode=UNDEFINED, nextTick=lambda action, *given: script.loop.ticks.append(
            lambda: script.walker.call(action, UNDEFINED, list(given))
        ),
    )  # fmt: skip
    exports = script.loaded[script.name] = Thing({"exports": Thing({})})
    script.scope.names.update(
        process=process, require=native(lambda name: load(script, text(name))), module=exports,
        exports=exports.items["exports"], __filename=script.name, __dirname=posixpath.dirname(script.name) or ".",
        fetch=native(lambda *given: web.fetch(script, *given)), URL=classes.kind("URL", _url), globalThis=Thing({}),
    )  # fmt: skip
    script.scope.names.update(node_globals.names(script))
    process.items["hrtime"].items["bigint"] = native(lambda: shell.now * 1000)
    script.process, script.scope.names["require"].items["main"] = process, exports
    for name, value in script.scope.names.items():
        if isinstance(value, Thing) and name not in ("module", "exports", "globalThis"):
            value.closed = name
    script.walker.names.update(script.scope.names)
    script.module = script.walker.loader = lambda name: load(script, name)


def load(script: Script, name: str, parent: str = "") -> Any:
    """Implement `require(name)` in the file `parent`, which by default is the main script.

    Raises Thrown if the module does not exist, and Unfollowed if it is not simulated.
    """
    plain = name.removeprefix("node:")
    if plain in script.modules:
        return script.modules[plain]
    if plain in MODULES:
        script.modules[plain] = MODULES[plain](script)
        script.modules[plain].closed = plain
        return script.modules[plain]
    if plain == "express" and _is_installed(script, plain):
        from k8slab.programs.plugins.apps.javascript.express import express

        script.modules[plain] = express(script)
        return script.modules[plain]
    provider = "express" if plain == "body-parser" and _is_installed(script, "express") else plain.partition("/")[0]
    if plain in PACKAGES and _is_installed(script, provider):
        script.modules[plain] = PACKAGES[plain](script)
        return script.modules[plain]
    if plain.partition("/")[0] in UNKNOWN or name != plain or _is_installed(script, plain):
        raise Unfollowed(f"the module {plain}")
    return _load_file(script, name, parent or script.name)


def _is_installed(script: Script, name: str) -> bool:
    """Return whether `npm` has installed a package. An installed package is only an empty directory."""
    if EVERY_LIBRARY in script.shell.files and not name.startswith((".", "/")):
        return True
    place = posixpath.dirname(script.name) if "/" in script.name else script.shell.cwd
    while True:
        if f"{place.rstrip('/')}/node_modules/{name}/package.json" in script.shell.files:
            return (
                not name.startswith(".")
                and f"{place.rstrip('/')}/node_modules/{name}/index.js" not in script.shell.files
            )
        if place in ("/", ""):
            return False
        place = posixpath.dirname(place)


def _load_file(script: Script, name: str, parent: str) -> Any:
    """Load a module from a file in the container. Each file runs once."""
    shell, base = script.shell, parent if name.startswith(".") else script.name
    folder = posixpath.dirname(base) if "/" in base else shell.cwd
    root = posixpath.normpath(posixpath.join(folder, name if name.startswith(("/", ".")) else f"node_modules/{name}"))
    endings = ("", ".js", ".json", "/index.js", "/index.json")
    found = next((path for end in endings if (path := posixpath.normpath(root + end)) in shell.files), None)
    if found is None:
        thrown = script.walker.error("Error", f"Cannot find module '{name}'\nRequire stack:\n- {parent}")
        thrown.value.items["code"] = "MODULE_NOT_FOUND"
        raise thrown
    if found not in script.loaded:
        own = script.loaded[found] = Thing({"exports": Thing({})})
        if found.endswith(".json"):
            own.items["exports"] = script.walker.names["JSON"].items["parse"].act(None, str(shell.files[found]))
        else:
            require = native(lambda name: load(script, text(name), found), "require")
            require.closed, require.items["main"] = "require", script.loaded[script.name]
            names = {"module": own, "exports": own.items["exports"], "require": require, "__filename": found}
            around = Scope({**names, "__dirname": posixpath.dirname(found)}, script.scope)
            scope = script.scopes[found] = Scope({"this": own.items["exports"]}, around, True)
            script.walker.finished(script.walker.run(parse(str(shell.files[found])), scope))
    return script.loaded[found].items["exports"]


def _os(script: Script) -> Thing:
    shell = script.shell
    address = next((line.split()[0] for line in shell.files.get("/etc/hosts", "").splitlines()
                    if shell.vars.get("HOSTNAME", "-") in line.split()[1:]), "127.0.0.1")  # fmt: skip
    interface = Thing({"address": address, "family": "IPv4", "internal": False})
    return module(
        hostname=lambda: shell.vars.get("HOSTNAME", "localhost"), platform=lambda: "linux", type=lambda: "Linux",
        arch=lambda: "x64", EOL="\n", totalmem=lambda: 8 << 30, freemem=lambda: 5 << 30, release=lambda: KERNEL,
        uptime=lambda: shell.now // SECOND, loadavg=lambda: [0.1, 0.1, 0.1], tmpdir=lambda: "/tmp",
        cpus=lambda: [Thing({"model": "cpu"}) for _ in range(4)],
        networkInterfaces=lambda: Thing({"eth0": [interface]}),
    )  # fmt: skip


def _http(script: Script) -> Thing:
    def create(*given: Any) -> Thing:
        action = next((each for each in given if isinstance(each, Thing) and each.kind == "Function"), None)
        server = module(close=lambda *a: UNDEFINED, address=lambda: Thing({"port": 0}), setTimeout=lambda *a: UNDEFINED)
        events = web.Emitter(script, server)
        if action is not None:
            events.on("request", action)

        def listen(port: Any = 0, *more: Any) -> Thing:
            place = int(number(port.items.get("port", 0) if isinstance(port, Thing) else port))
            if not place:
                raise Unfollowed("listening on a random port")
            script.servers[place] = native(lambda request, answer: events.emit("request", request, answer))
            hosts = [port.items.get("host")] if isinstance(port, Thing) else more[:1]
            script.local += tuple(place for host in hosts if isinstance(host, str) and host in LOOPBACK)
            done = next((each for each in more if isinstance(each, Thing) and each.kind == "Function"), None)
            if done is not None:
                script.loop.jobs.append(lambda: script.walker.call(done, server, []))
            return server

        server.items["listen"] = native(listen)
        return server

    return module(
        createServer=create, get=lambda *given: web.get(script, *given), request=lambda *given: web.get(script, *given)
    )


def _fs(script: Script) -> Thing:
    shell = script.shell

    def wrong(code: str, said: str, call: str, path: str) -> Thrown:
        thrown = script.walker.error("Error", f"{code}: {said}, {call} '{path}'")
        thrown.value.items.update(code=code, path=path)
        return thrown

    def coded(path: Any, options: Any = UNDEFINED) -> Any:
        coding = options.items.get("encoding") if isinstance(options, Thing) else options
        found = script.walker.names["Buffer"].makes(read(path))
        return found if not coding else script.walker.call(script.walker.get(found, "toString"), found, [coding])

    def make(path: Any, options: Any = UNDEFINED) -> None:
        place, parents = shell.path(text(path)), isinstance(options, Thing) and options.items.get("recursive")
        if not parents and shell.files.exists(place):
            raise wrong("EEXIST", "file already exists", "mkdir", text(path))
        if not parents and not shell.files.is_directory(posixpath.dirname(place)):
            raise wrong("ENOENT", "no such file or directory", "mkdir", text(path))
        if shell.command(["mkdir", "-p", place]):
            raise wrong("EACCES", "permission denied", "mkdir", text(path))

    def read(path: Any, call: str = "open") -> str:
        place = shell.path(text(path))
        if place not in shell.files:
            raise wrong("ENOENT", "no such file or directory", call, text(path))
        return str(shell.files[place])

    def write(path: Any, value: Any = "", options: Any = UNDEFINED, adds: bool = False) -> Any:
        try:
            shell.save(shell.path(text(path)), text(value), adds or "a" in _flags(options))
        except Refused as refusal:
            codes = {"Read-only file system": "EROFS", "Permission denied": "EACCES"}
            code = codes.get(refusal.reason, "ENOENT")
            raise wrong(code, refusal.reason.lower(), "open", text(path)) from None
        return UNDEFINED

    def names(path: Any, *_: Any) -> list[str]:
        place = shell.path(text(path))
        if not shell.files.is_directory(place):
            raise wrong("ENOENT", "no such file or directory", "scandir", text(path))
        return shell.files.names(place)

    def unlink(path: Any) -> None:
        read(path, "unlink")
        shell.store(shell.path(text(path)), None)

    def status(path: Any, *_: Any) -> Thing:
        place = shell.path(text(path))
        if not shell.files.exists(place):
            raise wrong("ENOENT", "no such file or directory", "stat", text(path))
        folder = shell.files.is_directory(place)
        size = 4096 if folder else len(str(shell.files[place]).encode())
        return module(size=size, isFile=lambda: not folder, isDirectory=lambda: folder, isSymbolicLink=lambda: False)

    actions: dict[str, Callable[..., Any]] = {
        "readFile": coded, "writeFile": write, "readdir": names,
        "appendFile": lambda path, value="", options=UNDEFINED: write(path, value, options, adds=True),
        "stat": status, "lstat": status, "access": silent(status),
        "exists": lambda path: shell.files.exists(shell.path(text(path))),
        "copyFile": lambda source, target, *_: write(target, read(source)),
        "rename": silent(lambda source, target: shell.command(["mv", text(source), text(target)])),
        "rm": silent(lambda path, *_: shell.command(["rm", "-rf", text(path)])),
        "rmdir": silent(lambda path, *_: shell.command(["rmdir", text(path)])),
        "unlink": silent(unlink),
        "mkdir": silent(make),
    }  # fmt: skip

    found = module(**{f"{name}Sync": action for name, action in actions.items()})
    found.items.update(module(**{name: streams.called_back(script, action) for name, action in actions.items()}).items)
    found.items["promises"] = module(**{name: streams.promised(script, action) for name, action in actions.items()})
    found.items["createWriteStream"] = native(
        lambda path, options=UNDEFINED: streams.writing(
            script, lambda part, adds: write(path, part, adds=adds), adds="a" in _flags(options)
        )
    )
    found.items["createReadStream"] = native(lambda path, *_: streams.reading(script, lambda: read(path)))
    return found


def _flags(options: Any) -> str:
    return text(options.items.get("flags", options.items.get("flag", "w"))) if isinstance(options, Thing) else "w"


def _path(script: Script) -> Thing:
    return module(
        join=lambda *parts: posixpath.normpath("/".join(filter(None, parts))), basename=lambda path, end="":
        posixpath.basename(path).removesuffix(end), dirname=posixpath.dirname, sep="/",
        extname=lambda path: posixpath.splitext(path)[1], isAbsolute=lambda path: path.startswith("/"),
        normalize=posixpath.normpath, relative=lambda start, end: posixpath.relpath(end, start),
        parse=lambda path: Thing({
            "root": "/" * path.startswith("/"), "dir": posixpath.dirname(path), "base": posixpath.basename(path),
            "ext": posixpath.splitext(path)[1], "name": posixpath.splitext(posixpath.basename(path))[0],
        }),
        resolve=lambda *parts: posixpath.normpath(posixpath.join(script.shell.cwd, *parts)),
    )  # fmt: skip


def _url(address: str, base: Any = UNDEFINED) -> Thing:
    parts = urlsplit(address if "://" in address or base is UNDEFINED else text(base).rstrip("/") + address)
    query = dict(parse_qsl(parts.query))
    return Thing({
        "href": address, "protocol": f"{parts.scheme}:", "host": parts.netloc, "hostname": parts.hostname or "",
        "port": str(parts.port or ""), "pathname": parts.path or "/",
        "search": f"?{parts.query}" if parts.query else "",
        "searchParams": module(get=query.get, has=lambda name: name in query),
        "query": json_object.thing(query), "path": address,
    }, kind="URL")  # fmt: skip


def _util(script: Script) -> Thing:
    def promisify(action: Any) -> Any:
        def call(*given: Any) -> Promise:
            promise = Promise(script.loop)
            done = native(lambda error=None, value=UNDEFINED: promise.settle(FAILED if error else DONE, error or value))
            script.walker.call(action, UNDEFINED, [*given, done])
            return promise

        return native(call)

    return module(
        promisify=promisify, inspect=lambda value, *_: inspection.shown(value), format=lambda *v: inspection.line(v)
    )


def _crypto(script: Script) -> Thing:
    drawn = script.walker.names["Math"].items["random"]

    def digits(count: int) -> str:
        script.walker.heap.budget.spend(count)
        return "".join(f"{int(drawn.act(None) * 16):x}" for _ in range(count))

    def made(name: str, key: Any = None) -> Thing:
        parts: list[str] = []

        def digest(coding: Any = "hex", *_: Any) -> Any:
            data = "".join(parts).encode()
            found = hmac.new(text(key).encode(), data, name) if key is not None else hashlib.new(name, data)
            return found.hexdigest() if coding != "base64" else b64encode(found.digest()).decode()

        found = module(digest=digest)

        def update(part: Any, *_: Any) -> Thing:
            parts.append(text(part))
            return found

        found.items["update"] = native(update)
        return found

    return module(
        randomUUID=lambda: f"{digits(8)}-{digits(4)}-4{digits(3)}-a{digits(3)}-{digits(12)}", createHmac=made,
        createHash=lambda name, *_: made(name),
        randomBytes=lambda count: module(toString=lambda *_: digits(2 * int(count))),
    )  # fmt: skip


def _events(script: Script) -> Thing:
    def make() -> Thing:
        thing = module()
        web.Emitter(script, thing)
        return thing

    made = classes.kind("EventEmitter", make)
    made.items["EventEmitter"] = made
    return made


MODULES: dict[str, Callable[[Script], Thing]] = {
    "os": _os, "http": _http, "https": _http, "fs": _fs, "path": _path, "util": _util, "crypto": _crypto,
    "dns": streams.names, "dns/promises": lambda script: load(script, "dns").items["promises"],
    "events": _events,
    "fs/promises": lambda script: load(script, "fs").items["promises"],
    "url": lambda script: module(parse=lambda address, *_: _url(address), URL=_url),
    **system.MODULES, "perf_hooks": lambda script: Thing({"performance": script.scope.names["performance"]}),
    "buffer": lambda script: Thing({"Buffer": script.scope.names["Buffer"]}),
    "timers/promises": lambda script: module(setTimeout=lambda delay, *_: _later(script, delay)),
}  # fmt: skip
UNKNOWN = frozenset(
    "assert async_hooks console dgram http2 inspector module path process querystring readline stream string_decoder "
    "timers tls tty util v8 vm worker_threads zlib".split()
)
"""The Node.js core modules that are not simulated."""


def _later(script: Script, delay: Any) -> Promise:
    promise = Promise(script.loop)
    script.loop.set_timer(lambda: promise.settle(DONE, UNDEFINED), int(number(delay) * 1000), False)
    return promise
