"""The `express` web framework for Node.js."""

from __future__ import annotations

import html
import re
from typing import TYPE_CHECKING, Any
from urllib.parse import parse_qs, unquote

from k8slab.programs.plugins.apps.common.static_files import below, content_type
from k8slab.programs.plugins.apps.javascript import json_object
from k8slab.programs.plugins.apps.javascript.values import (
    UNDEFINED,
    Function,
    Thing,
    Thrown,
    module,
    native,
    silent,
    text,
    truthy,
)
from k8slab.programs.plugins.apps.python.limits import Unfollowed
from k8slab.programs.runtime.exchange import responses

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.javascript.node import Script

METHODS = ("get", "post", "put", "delete", "patch", "all", "use")
PAGE = (
    '<!DOCTYPE html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>Error</title>\n</head>\n<body>\n'
    "<pre>{}</pre>\n</body>\n</html>\n"
)


def express(script: Script) -> Any:
    """Return the `express` module, which is a function that creates applications."""
    made = native(lambda options=UNDEFINED: application(script, options), "express")
    nothing = lambda *_: native(lambda request, answer, go_on: script.walker.call(go_on, UNDEFINED, []))  # noqa: E731
    made.items.update(
        json=native(nothing), urlencoded=native(nothing), text=native(nothing), Router=made,
        static=native(lambda folder: native(lambda *given: _static(script, text(folder), *given))),
    )  # fmt: skip
    return made


def _pattern(path: str, whole: bool) -> re.Pattern[str]:
    if set(path) & set("?+(){}"):
        raise Unfollowed(f"the route {path}")
    named = re.sub(r":(\w+)", r"(?P<\1>[^/]+)", re.escape(path.rstrip("/")).replace(r"\*", ".*"))
    return re.compile(named + ("/?$" if whole else "(?=/|$)"), re.IGNORECASE)


def application(script: Script, options: object = UNDEFINED) -> Any:
    """Create an Express application or router, whose routes are tried in order."""
    routes: list[tuple[str, re.Pattern[str], Any]] = []
    merges = isinstance(options, Thing) and truthy(options.items.get("mergeParams"))

    def handle(request: Thing, answer: Thing, go_on: object = UNDEFINED) -> Any:
        _extend_request_and_response(script, request, answer)
        left, asked = iter(routes), request.items
        outer = {name: asked[name] for name in ("path", "url", "baseUrl", "params")}
        path, verb = text(asked["path"]), text(asked["method"]).lower()
        methods = ("use", "all", verb, "get" if verb == "head" else "")

        def following(error: object = UNDEFINED) -> Any:
            if error in ("route", "router"):
                raise Unfollowed(f"next('{error}')")
            asked.update(outer)
            failed = truthy(error)
            for method, pattern, action in left:
                found = pattern.match(path)
                takes_errors = isinstance(action, Function) and len(action.node[2]) == 4
                if not found or takes_errors != failed or method not in methods:
                    continue
                own = {name: unquote(part) for name, part in found.groupdict().items()}
                asked["params"] = Thing({**outer["params"].items, **own} if merges else own)
                if method == "use":  # Mounted routers and middleware see only the rest of the path.
                    rest = path[found.end() :] or "/"
                    query = "".join(text(outer["url"]).partition("?")[1:])
                    asked.update(path=rest, url=rest + query, baseUrl=outer["baseUrl"] + found[0])
                try:
                    errors = [error] if failed else []
                    return script.walker.call(action, UNDEFINED, [*errors, request, answer, next_])
                except Thrown as thrown:
                    return following(thrown.value)
            if go_on is not UNDEFINED:
                return script.walker.call(go_on, UNDEFINED, [error])
            if failed:
                script.complain(error)
            status = 500 if failed else 404
            if isinstance(error, Thing):
                status = error.items.get("status", 500)
            said = text(error) if failed else f"Cannot {verb.upper()} {path}"
            script.walker.call(answer.items["status"], answer, [status])
            return script.walker.call(answer.items["send"], answer, [PAGE.format(html.escape(said))])

        next_ = native(following, "next")
        return following()

    app = native(handle, "app")

    def adder(method: str) -> Any:
        def add(*given: Any) -> Any:
            if method == "get" and len(given) == 1:
                return app.items.get(f"setting {given[0]}", UNDEFINED)
            path = text(given[0]) if isinstance(given[0], str) else ""
            for each in given[isinstance(given[0], str) :]:
                for action in each if isinstance(each, list) else [each]:
                    if isinstance(action, str) or getattr(action, "kind", "") == "RegExp":
                        raise Unfollowed("a route with several paths or a regular expression")
                    if getattr(action, "kind", "") != "Function":
                        raise script.walker.error("TypeError", "argument handler must be a function")
                    routes.append((method, _pattern(path, method != "use"), action))
            return app

        return add

    def listen(port: Any = 0, *more: Any) -> Any:
        server = script.walker.call(script.module("http").items["createServer"], UNDEFINED, [app])
        return script.walker.call(server.items["listen"], server, [port, *more])

    app.items.update({name: native(adder(name), name) for name in METHODS})
    app.items["listen"] = native(listen)
    app.items["set"] = native(silent(lambda name, value: app.items.update({f"setting {name}": value})))
    return app


def _fields(query: str) -> Any:
    """Parse a query or a form. A name that appears several times gets an array."""
    return json_object.thing({name: each if each[1:] else each[0] for name, each in parse_qs(query, True).items()})


def _extend_request_and_response(script: Script, request: Thing, answer: Thing) -> None:
    """Add Express's properties and methods to a request and its response."""
    if "path" in request.items:
        return
    path, _, query = text(request.items["url"]).partition("?")
    headers = request.items["headers"].items
    body, kind = text(request.items.get("rawBody", "")), text(headers.get("content-type", ""))
    parsed: Any = Thing({})
    if "json" in kind and body:
        parsed = script.walker.call(script.walker.names["JSON"].items["parse"], UNDEFINED, [body])
    elif body:
        parsed = _fields(body)
    request.items.update(
        path=path, baseUrl="", params=Thing({}), query=_fields(query), body=parsed, protocol="http",
        ip=request.items["socket"].items["remoteAddress"],
        hostname=text(headers.get("host", "")).partition(":")[0], originalUrl=request.items["url"],
        get=native(lambda name: headers.get(text(name).lower(), UNDEFINED)),
    )  # fmt: skip
    head, end = answer.items["setHeader"], answer.items["end"]

    def status(code: Any) -> Thing:
        answer.items["statusCode"] = code
        return answer

    def send(value: Any = "") -> Any:
        if isinstance(value, Thing | list | bool | None) and getattr(value, "kind", "") != "Buffer":
            return send_json(value)
        if not answer.items["getHeader"].act(answer, "content-type"):
            head.act(answer, "Content-Type", "text/html; charset=utf-8")
        return end.act(answer, text(value))

    def send_json(value: Any) -> Any:
        head.act(answer, "Content-Type", "application/json; charset=utf-8")
        return end.act(answer, text(json_object.stringify(value)))

    def send_status(code: Any) -> Any:
        status(code)
        return send(responses.get(int(code), str(code)))

    def redirect(place: Any, *more: Any) -> Any:
        status(place if more else 302)
        head.act(answer, "Location", text(more[0] if more else place))
        said = responses.get(int(place) if more else 302)
        return end.act(answer, f"{said}. Redirecting to {text(more[0] if more else place)}")

    def send_file(path: object, options: object = UNDEFINED) -> Any:
        root = options.items.get("root") if isinstance(options, Thing) else None
        if not root and not text(path).startswith("/"):
            raise script.walker.error("TypeError", "path must be absolute or specify root to res.sendFile")
        file = below(script.shell.path(text(root or "/")), text(path))
        try:
            content = script.module("fs").items["readFileSync"].act(None, file, "utf8")
        except Thrown as thrown:
            thrown.value.items["status"] = 404
            raise
        head.act(answer, "Content-Type", content_type(file))
        return send(content)

    head.act(answer, "X-Powered-By", "Express")
    answer.items.update(module(status=status, send=send, json=send_json, sendStatus=send_status, redirect=redirect,
                               sendFile=send_file, set=lambda *given: head.act(answer, *given),
                               type=lambda kind: head.act(answer, "Content-Type", kind)).items)  # fmt: skip


def _static(script: Script, folder: str, request: Thing, answer: Thing, go_on: object) -> Any:
    """Serve a file as the middleware `express.static` does, or pass the request on."""
    files, asked = script.shell.files, text(request.items["originalUrl"]).partition("?")[0]
    path = below(script.shell.path(folder), unquote(text(request.items["path"]))).rstrip("/")
    if request.items["method"] in ("GET", "HEAD") and "/." not in text(request.items["path"]):
        file = f"{path}/index.html" if asked.endswith("/") else path
        if file in files:
            return script.walker.call(answer.items["sendFile"], answer, [file])
        if files.is_directory(file):
            return script.walker.call(answer.items["redirect"], answer, [301, f"{asked}/"])
    return script.walker.call(go_on, UNDEFINED, [])
