"""Small npm packages that JavaScript applications use: middleware, logging, metrics and HTTP clients."""

from __future__ import annotations

import json
from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.javascript import classes, databases, json_object, web
from k8slab.programs.plugins.apps.javascript.promises import Promise
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Thing, Thrown, module, native, number, text
from k8slab.programs.runtime.exchange import responses

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.javascript.node import Script


def _passing(name: str, script: Script) -> Any:
    """Return a middleware package that passes requests on unchanged, and say so unless Express does its work."""
    if name != "body-parser":
        script.shell.complain(
            not_simulated(f"k8slab: the middleware {name} has no effect in this simulation", "ignored")
        )
    pass_on = native(lambda request, answer, go_on, *_: script.walker.call(go_on, UNDEFINED, []))
    made = native(lambda *_: pass_on)
    made.items.update({name: native(lambda *_: pass_on) for name in ("json", "urlencoded", "text", "raw")})
    return made


def _morgan(script: Script) -> Any:
    def made(form: Any = "dev", *_: Any) -> Any:
        def note(request: Thing, answer: Thing, go_on: Any, *_: Any) -> Any:
            def done() -> Any:
                asked, status = request.items, text(answer.items["statusCode"])
                method, url = text(asked["method"]), text(asked["url"])
                if form in ("combined", "common"):
                    moment = script.walker.names["Date"].makes()
                    now = script.walker.call(script.walker.get(moment, "toUTCString"), moment, [])[5:25]
                    stamp = now.replace(" ", "/", 2).replace(" ", ":", 1) + " +0000"
                    agent = text(asked["headers"].items.get("user-agent", "-"))
                    rest = f' "-" "{agent}"' if form == "combined" else ""
                    address = text(asked["socket"].items["remoteAddress"])
                    script.shell.write(f'{address} - - [{stamp}] "{method} {url} HTTP/1.1" {status} -{rest}\n')
                else:
                    script.shell.write(f"{method} {url} {status} 0.412 ms - -\n")
                return UNDEFINED

            script.walker.call(answer.items["on"], answer, ["finish", native(done)])
            return script.walker.call(go_on, UNDEFINED, [])

        return native(note)

    return native(made, "morgan")


def _dotenv(script: Script) -> Thing:
    def config(*_: Any) -> Thing:
        shell, found = script.shell, Thing({})
        variables = script.walker.names["process"].items["env"].items
        for line in str(shell.files.get(shell.path(".env"), "")).splitlines():
            name, sign, value = line.partition("=")
            if sign and not line.startswith("#"):
                found.items[name.strip()] = value.strip().strip("\"'")
                variables.setdefault(name.strip(), found.items[name.strip()])
        return Thing({"parsed": found})

    return module(config=config)


def _winston(script: Script) -> Thing:
    levels = ("error", "warn", "info", "http", "verbose", "debug", "silly")

    def form(name: str) -> Any:
        return native(lambda *given: Thing({"name": name, "given": list(given)}, kind="Format"), name)

    def parts(value: Any) -> list[Thing]:
        if not isinstance(value, Thing):
            return []
        inner = value.items.get("given", [])
        return [value, *(each for part in inner for each in parts(part))]

    def create(options: Any = UNDEFINED) -> Thing:
        given = options.items if isinstance(options, Thing) else {}
        forms = {text(each.items.get("name", "")): each for each in parts(given.get("format"))}
        least = levels.index(text(given.get("level", "info")))

        def log(level: Any, message: Any = "", more: Any = UNDEFINED) -> Any:
            if isinstance(level, Thing):
                level, message, more = level.items.get("level"), level.items.get("message"), UNDEFINED
            if levels.index(text(level)) > least:
                return UNDEFINED
            entry: dict[str, Any] = {"level": level}
            entry |= message.items if isinstance(message, Thing) else {"message": message}
            entry |= more.items if isinstance(more, Thing) else {}
            if "timestamp" in forms:
                moment = script.walker.names["Date"].makes()
                entry["timestamp"] = script.walker.call(script.walker.get(moment, "toISOString"), moment, [])
            entry |= _default_meta(given)
            if "printf" in forms:
                line = text(script.walker.call(forms["printf"].items["given"][0], UNDEFINED, [Thing(entry)]))
            elif "simple" in forms:
                line = f"{text(level)}: {text(message)}"
            else:
                line = text(json_object.stringify(Thing(dict(sorted(entry.items())))))
            script.shell.write(line + "\n")
            return UNDEFINED

        found = module(log=log, add=lambda *_: UNDEFINED)
        for each in levels:
            found.items[each] = native(lambda *given, level=each: log(level, *given), each)
        return found

    names = "combine timestamp json simple printf colorize errors label splat prettyPrint align".split()
    transports = Thing({name: classes.kind(name, lambda *_: Thing({})) for name in ("Console", "File")})
    found = create()
    found.items.update(
        createLogger=native(create), format=Thing({name: form(name) for name in names}), transports=transports
    )
    return found


def _default_meta(given: dict[str, Any]) -> dict[str, Any]:
    """Return a winston logger's `defaultMeta`, the fields that it adds to every line."""
    about = given.get("defaultMeta")
    return about.items if isinstance(about, Thing) else {}


def _axios(script: Script) -> Any:
    def send(method: str, url: Any, body: Any = UNDEFINED, options: Any = UNDEFINED) -> Promise:
        given = options.items if isinstance(options, Thing) else {}
        headers, sent = dict(given["headers"].items) if isinstance(given.get("headers"), Thing) else {}, ""
        if isinstance(body, (Thing, list)):
            headers.setdefault("Content-Type", "application/json")
            sent = text(json_object.stringify(body))
        query = given.get("params")
        address = text(url) + (f"?{urlencode(json_object.plain(query))}" if isinstance(query, Thing) else "")
        try:
            answer = web.asked(script, address, method, Thing(headers), sent)
        except Thrown as thrown:
            return databases.ready(script, thrown.value, True)
        try:
            data = json_object.thing(json.loads(answer.body))
        except ValueError:
            data = answer.body
        fields = json_object.thing({name.lower(): value for name, value in answer.headers})
        about = {
            "status": answer.status,
            "statusText": responses.get(answer.status, ""),
            "headers": fields,
            "data": data,
        }
        response = Thing(about)
        response.closed = "response"  # The real one also has `request` and `config`.
        if answer.status < 400:
            return databases.ready(script, response)
        failure = script.walker.error("Error", f"Request failed with status code {answer.status}").value
        failure.items.update(name="AxiosError", response=response, code="ERR_BAD_REQUEST")
        return databases.ready(script, failure, True)

    def plainly(method: str) -> Callable[..., Promise]:
        return lambda url, options=UNDEFINED, *_: send(method, url, UNDEFINED, options)

    def with_body(method: str) -> Callable[..., Promise]:
        return lambda url, body=UNDEFINED, options=UNDEFINED, *_: send(method, url, body, options)

    def call(target: Any, *_: Any) -> Promise:
        given = target.items if isinstance(target, Thing) else {"url": target}
        return send(text(given.get("method", "GET")).upper(), given["url"], given.get("data", UNDEFINED), target)

    found = native(call, "axios")
    found.items.update({name: native(plainly(name.upper()), name) for name in ("get", "delete", "head")})
    found.items.update({name: native(with_body(name.upper()), name) for name in ("post", "put", "patch")})
    found.items.update(create=native(lambda *_: found), default=found)
    return found


def _metrics(script: Script) -> Thing:
    """Return the `prom-client` package, which shares its implementation with the Python metrics client."""
    from k8slab.programs.plugins.apps.python.pypi.prometheus_client import TYPE, Book, Metric

    book: Any = Book(script)  # type: ignore[arg-type]

    def made(kind: str) -> Any:
        def make(options: Thing) -> Thing:
            given = options.items
            labels, buckets = given.get("labelNames", []), given.get("buckets", (0.1, 0.5, 1, 5))
            metric = Metric(book, kind, text(given["name"]), text(given["help"]), labels, buckets)
            metric.name = text(given["name"])

            def chosen(labels: Any) -> Any:
                return (
                    metric.labels(**{name: text(each) for name, each in labels.items.items()})
                    if metric.labelnames
                    else metric
                )

            def change(name: str) -> Callable[..., Any]:
                def act(*values: Any) -> Any:
                    labels = values[0] if values and isinstance(values[0], Thing) else Thing({})
                    amounts = [number(each) for each in values if not isinstance(each, Thing)]
                    getattr(chosen(labels), name)(*amounts)
                    return UNDEFINED

                return act

            return module(**{name: change(name) for name in ("inc", "dec", "set", "observe")},
                          startTimer=lambda *_: native(lambda *_: 0.001))  # fmt: skip

        return classes.kind(kind.capitalize(), make)

    def told(*_: Any) -> str:
        return (
            "\n".join(line for each in book.metrics for line in each.lines()).replace("_total_total", "_total") + "\n"
        )

    register = module(metrics=lambda *_: databases.ready(script, told()), contentType=TYPE, clear=lambda *_: UNDEFINED)
    found = Thing({"register": register, "collectDefaultMetrics": native(lambda *_: UNDEFINED)})
    found.items.update({kind.capitalize(): made(kind) for kind in ("counter", "gauge", "histogram", "summary")})
    found.items["Registry"] = classes.kind("Registry", lambda *_: register)
    return found


def _uuid(script: Script) -> Thing:
    make = script.module("crypto").items["randomUUID"]
    return module(v4=lambda *_: make.act(None), v1=lambda *_: make.act(None))


PACKAGES: dict[str, Callable[[Script], Any]] = {
    **{name: partial(_passing, name)
       for name in ("cors", "body-parser", "helmet", "compression", "cookie-parser", "express-rate-limit")},
    "morgan": _morgan, "dotenv": _dotenv, "winston": _winston, "axios": _axios, "prom-client": _metrics, "uuid": _uuid,
    "node-fetch": lambda script: native(lambda *given: web.fetch(script, *given)),
    **databases.PACKAGES,
}  # fmt: skip
"""The factory for each package, by name. A script can use a package once `npm` has installed it."""
