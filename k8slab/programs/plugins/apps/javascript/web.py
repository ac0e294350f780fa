"""HTTP for scripts: a server's `(req, res)`, `http.get` and `fetch`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.plugins.apps.javascript import json_object
from k8slab.programs.plugins.apps.javascript.promises import DONE, FAILED, Promise
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Thing, module, native, number, silent, text
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, responses
from k8slab.programs.runtime.numbers_text import encoded_length

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.javascript.node import Script


class Emitter:
    """An EventEmitter, with `on`, `once` and `emit`."""

    def __init__(self, script: Script, thing: Thing) -> None:
        self.script, self.thing, self.heard = script, thing, {}  # type: Script, Thing, dict[str, list[Any]]
        self.single: list[Any] = []
        thing.items.update(
            on=native(self.on), once=native(self.once), addListener=native(self.on), emit=native(self.emit),
            off=native(self.off), removeListener=native(self.off), removeAllListeners=native(self.silence),
            listenerCount=native(lambda name, *_: len(self.heard.get(name, ()))),
            setMaxListeners=native(lambda *_: thing),
        )  # fmt: skip

    def on(self, name: str, action: Any) -> Thing:
        """Add a listener for an event."""
        self.heard.setdefault(name, []).append(action)
        return self.thing

    def once(self, name: str, action: Any) -> Thing:
        """Add a listener that is called only once."""
        self.single.append(action)
        return self.on(name, action)

    def off(self, name: str, action: Any) -> Thing:
        """Remove a listener."""
        self.heard[name] = [each for each in self.heard.get(name, ()) if each is not action]
        return self.thing

    def silence(self, name: Any = UNDEFINED) -> Thing:
        """Remove all listeners of one event, or of all events."""
        for each in [name] if name is not UNDEFINED else list(self.heard):
            self.heard.pop(each, None)
        return self.thing

    def emit(self, name: str, *values: Any) -> bool:
        """Call the listeners of an event, and return whether there were any."""
        there = list(self.heard.get(name, ()))
        for action in there:
            if any(action is each for each in self.single):
                self.off(name, action)
            self.script.walker.call(action, self.thing, list(values))
        return bool(there)


def pipe(script: Script, source: Thing, target: Thing) -> Thing:
    """Pipe the data of one stream into another, until the source ends."""
    hear = source.items["on"]
    script.walker.call(hear, source, ["data", target.items["write"]])
    script.walker.call(hear, source, ["end", native(lambda: script.walker.call(target.items["end"], target, []))])
    return target


class Exchange:
    """One request to a script's server, and its response."""

    def __init__(self, script: Script, request: HTTPRequest) -> None:
        self.request, self.over, self.body = request, False, ""
        self.fields: dict[str, tuple[str, str]] = {}
        headers = {name.lower(): value for name, value in request.headers}
        headers.setdefault("host", request.host + (f":{request.port}" if request.port != 80 else ""))
        address = f"::ffff:{request.client}"
        self.incoming = module(
            method=request.method, url=request.path, headers=json_object.thing(headers), httpVersion="1.1",
            socket=module(remoteAddress=address), connection=module(remoteAddress=address),
            setEncoding=lambda *_: UNDEFINED, rawBody=request.body,
        )  # fmt: skip
        self.outgoing = module(
            statusCode=200, writeHead=self._head, setHeader=self._field, write=self._write, end=self._end,
            getHeader=lambda name: self.fields.get(name.lower(), ("", UNDEFINED))[1], headersSent=False,
        )  # fmt: skip
        self.events = Emitter(script, self.incoming)
        self.incoming.items["pipe"] = native(lambda target, *_: pipe(script, self.incoming, target))
        self.ending = Emitter(script, self.outgoing)

    def _head(self, status: Any, *more: Any) -> Thing:
        self.outgoing.items["statusCode"] = status
        for fields in more:
            for name, value in fields.items.items() if isinstance(fields, Thing) else ():
                self._field(name, value)
        return self.outgoing

    def _field(self, name: str, value: Any) -> Thing:
        self.fields[name.lower()] = (name, text(value))
        return self.outgoing

    def _write(self, part: Any = "", *_: Any) -> bool:
        self.body = self.events.script.walker.joined(self.body, part)
        return True

    def _end(self, part: Any = UNDEFINED, *_: Any) -> Thing:
        self.body += text(part) if isinstance(part, (str, Thing)) else ""
        if not self.over:
            self.over = True
            self.ending.emit("finish")
        return self.outgoing

    def send_body(self) -> None:
        """Emit the request body's `data` and `end` events."""
        if self.request.body:
            self.events.emit("data", self.request.body)
        self.events.emit("end")

    def answer(self) -> Answer:
        """Return the response, or a timeout if the script never ended it."""
        if not self.over:
            return Answer(-2)
        return Answer(int(number(self.outgoing.items["statusCode"])), self.body, tuple(self.fields.values()))


def asked(script: Script, url: str, method: str = "GET", headers: Any = None, body: str = "") -> Answer:
    """Send an HTTP request. Raises Thrown if there is no response."""
    parts = urlsplit(url)
    tls = parts.scheme == "https"
    host, port = parts.hostname or "localhost", parts.port or (443 if tls else 80)
    path = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
    given = tuple((name, text(value)) for name, value in headers.items.items()) if isinstance(headers, Thing) else ()
    if body and "content-length" not in {name.lower() for name, _ in given}:
        given += (("Content-Length", str(encoded_length(body))),)
    request = HTTPRequest(path, method, given, body, host=host, port=port, tls=tls)
    script.shell.tick()
    answer = Answer(*script.shell.ask(queries.Exchange(host, port, request)))
    script.shell.sleep(2 * MILLISECOND)
    if answer.status > 0:
        return answer
    code, said = ("ENOTFOUND", f"getaddrinfo ENOTFOUND {host}") if answer.status == -1 else ("ECONNREFUSED", "")
    address = "127.0.0.1" if host == "localhost" else script.shell.ask(queries.AddressOf(host))
    thrown = script.walker.error("Error", said or f"connect {code} {address}:{port}")
    thrown.value.items["code"] = code
    raise thrown


def fetch(script: Script, url: Any, options: Any = UNDEFINED) -> Promise:
    """Implement `fetch(url)`."""
    from k8slab.programs.plugins.apps.javascript.values import Thrown

    given = options.items if isinstance(options, Thing) else {}
    promise = Promise(script.loop)
    try:
        body = text(given.get("body", ""))
        answer = asked(script, text(url), text(given.get("method", "GET")), given.get("headers"), body)
    except Thrown as thrown:
        failure = script.walker.error("TypeError", "fetch failed").value
        failure.items["cause"] = thrown.value
        promise.settle(FAILED, failure)
        return promise

    def ready(value: Any) -> Promise:
        made = Promise(script.loop)
        made.settle(DONE, value)
        return made

    parse = script.walker.names["JSON"].items["parse"]
    promise.settle(DONE, module(
        ok=200 <= answer.status < 300, status=answer.status, statusText=responses.get(answer.status, ""),
        text=lambda: ready(answer.body), json=lambda: ready(parse.act(None, answer.body)),
        headers=module(get=lambda name: answer.header(name) or None),
    ))  # fmt: skip
    return promise


def get(script: Script, target: Any, *more: Any) -> Thing:
    """Implement `http.get(url, action)` and `http.request(options, action)`."""
    from k8slab.programs.plugins.apps.javascript.values import Thrown

    action = next((each for each in more if isinstance(each, Thing) and each.kind == "Function"), None)
    given = target.items if isinstance(target, Thing) else {}
    host = text(given.get("hostname", given.get("host", "localhost")))
    url = text(target) if not given else f"http://{host}:{text(given.get('port', 80))}{text(given.get('path', '/'))}"
    parts: list[str] = []

    def write(part: Any = UNDEFINED, *_: Any) -> bool:
        if part is not UNDEFINED and not (isinstance(part, Thing) and part.kind == "Function"):
            parts.append(text(part))
        return True

    sent = module(write=write, end=silent(write), setTimeout=lambda *_: UNDEFINED)
    events = Emitter(script, sent)

    def send() -> None:
        try:
            answer = asked(script, url, text(given.get("method", "GET")), given.get("headers"), "".join(parts))
        except Thrown as thrown:
            if not events.emit("error", thrown.value):
                raise
            return
        back = module(statusCode=answer.status, headers=json_object.thing({k.lower(): v for k, v in answer.headers}),
                      setEncoding=lambda *_: UNDEFINED, resume=lambda *_: UNDEFINED)  # fmt: skip
        told = Emitter(script, back)
        if action is not None:
            script.walker.call(action, UNDEFINED, [back])
        events.emit("response", back)
        told.emit("data", answer.body)
        told.emit("end")

    script.loop.jobs.append(send)
    return sent
