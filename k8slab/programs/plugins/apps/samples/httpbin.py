"""httpbin, in its Python and Go versions: it echoes a request, or responds as the path specifies."""

from __future__ import annotations

import json
import re
from base64 import urlsafe_b64decode
from typing import Any
from urllib.parse import parse_qs, unquote

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin

JSON = (("Content-Type", "application/json"),)
HTML = (("Content-Type", "text/html; charset=utf-8"),)
TEXT = (("Content-Type", "text/plain"),)
METHODS = ("get", "post", "put", "patch", "delete")
LONGEST = 10
"""The maximum response delay, in seconds."""
TEAPOT = """
    -=[ teapot ]=-

       _...._
     .'  _ _ `.
    | ."` ^ `". _,
    \\_;`"---"`|//
      |       ;/
      \\_     _/
        `\"\"\"`
"""
SLIDES = {
    "author": "Yours Truly",
    "date": "date of publication",
    "slides": [{"title": "Wake up to WonderWidgets!", "type": "all"}],
    "title": "Sample Slide Show",
}


def httpbin(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request."""
    in_go = "go-httpbin" in origin.image
    route, _, last = request.route.rpartition("/")
    if request.route[1:] in METHODS and request.method.replace("HEAD", "GET").lower() != request.route[1:]:
        return _error(405, "Method Not Allowed", "The method is not allowed for the requested URL.")
    if route == "/status" and last.isdigit():
        return Answer(int(last), ("I'm a teapot!" if in_go else TEAPOT) if last == "418" else "", HTML)
    if route == "/delay" and re.fullmatch(r"\d+(\.\d+)?", last):
        return _json_response(_sent(request, in_go), in_go, took=int(min(float(last), LONGEST) * SECOND))
    answer = _redirected(request) or _authenticated(request, in_go) or _fixed(request, in_go)
    if answer is not None:
        return answer
    known = _known(request, site, in_go)
    if known is not None:
        return _json_response(known, in_go)
    return _error(404, "Not Found", "The requested URL was not found on the server.")


def public(request: HTTPRequest) -> Answer:
    """Answer a request as the public httpbin site, which lessons use for JSON, status codes and delays."""
    return httpbin(request, Site({}, {}), Origin("httpbin"))


def _error(status: int, name: str, why: str) -> Answer:
    return Answer(status, f"<title>{status} {name}</title>\n<h1>{name}</h1>\n<p>{why}</p>\n", HTML)


def _json_response(value: Any, in_go: bool, took: int = 0) -> Answer:
    """Return a JSON response. The Python version prints a space after each comma."""
    text = json.dumps(value, indent=2, sort_keys=True, separators=("," if in_go else ", ", ": "))
    return Answer(200, text + "\n", JSON, took=took)


def _values(found: dict[str, list[str]], in_go: bool) -> dict[str, Any]:
    return {name: each if in_go or len(each) > 1 else each[0] for name, each in found.items()}


def _query(request: HTTPRequest) -> dict[str, list[str]]:
    return parse_qs(request.path.partition("?")[2], keep_blank_values=True)


def _headers(request: HTTPRequest, in_go: bool) -> dict[str, Any]:
    host = f"{request.host}:{request.port}" if request.port != 80 else request.host
    return _values({name: [value] for name, value in {"Host": host, **dict(request.headers)}.items()}, in_go)


def _seen(request: HTTPRequest, in_go: bool) -> dict[str, Any]:
    """Return the request details that every echo response includes."""
    host = request.header("Host") or request.host
    found = {
        "args": _values(_query(request), in_go),
        "headers": _headers(request, in_go),
        "origin": request.client,
        "url": f"http{'s' * request.tls}://{host}{request.path}",
    }
    return {**found, "method": request.method} if in_go else found


def _sent(request: HTTPRequest, in_go: bool) -> dict[str, Any]:
    """Return the request details, including the body."""
    kind = request.header("Content-Type")
    form = parse_qs(request.body, keep_blank_values=True) if kind.startswith("application/x-www-form") else {}
    try:
        value = json.loads(request.body) if request.body and not form else None
    except ValueError:
        value = None
    data = "" if form and not in_go else request.body
    return {**_seen(request, in_go), "data": data, "files": {}, "form": _values(form, in_go), "json": value}


def _known(request: HTTPRequest, site: Site, in_go: bool) -> Any:
    """Return the JSON data for a path, or None if the path has none."""
    route = request.route
    number = f"{site.wall:032x}"
    if route == "/anything" or route.startswith("/anything/"):
        return {**_sent(request, in_go), "method": request.method}
    if route == "/get":
        return _seen(request, in_go)
    if route[1:] in METHODS:
        return _sent(request, in_go)
    cookies = dict(pair.split("=", 1) for pair in request.header("Cookie").split("; ") if "=" in pair)
    plain = {
        "/headers": {"headers": _headers(request, in_go)},
        "/ip": {"origin": request.client},
        "/user-agent": {"user-agent": request.header("User-Agent")},
        "/uuid": {"uuid": f"{number[:8]}-{number[8:12]}-4{number[13:16]}-a{number[17:20]}-{number[20:]}"},
        "/cookies": {"cookies": cookies},
        "/json": {"slideshow": SLIDES},
    }
    return plain.get(route, {"hostname": site.hostname} if in_go and route == "/hostname" else None)


def _redirected(request: HTTPRequest) -> Answer | None:
    """Return the redirect for `/redirect/3`, `/redirect-to?url=...` or `/cookies/set?name=value`, or None."""
    route, query = request.route, _query(request)
    if turns := re.fullmatch(r"/(?:relative-|absolute-)?redirect/([1-9]\d*)", route):
        left = int(turns[1]) - 1
        return Answer(302, "", (*HTML, ("Location", f"/relative-redirect/{left}" if left else "/get")))
    if route == "/redirect-to" and "url" in query:
        status = query.get("status_code", ["302"])[0]
        return Answer(int(status) if status.isdigit() else 302, "", (*HTML, ("Location", query["url"][0])))
    if route == "/cookies/set" and query:
        cookies = (("Set-Cookie", f"{name}={each[0]}; Path=/") for name, each in query.items())
        return Answer(302, "", (*HTML, ("Location", "/cookies"), *cookies))
    return None


def _authenticated(request: HTTPRequest, in_go: bool) -> Answer | None:
    """Return the response for `/basic-auth/USER/PASSWORD` or `/bearer`, or None for other paths."""
    if wanted := re.fullmatch(r"/(hidden-)?basic-auth/([^/]+)/([^/]+)", request.route):
        if request.login == f"{unquote(wanted[2])}:{unquote(wanted[3])}":
            return _json_response({"authenticated": True, "user": unquote(wanted[2])}, in_go)
        return Answer(404 if wanted[1] else 401, "", (("WWW-Authenticate", 'Basic realm="Fake Realm"'),))
    if request.route == "/bearer":
        kind, _, token = request.header("Authorization").partition(" ")
        if kind == "Bearer" and token:
            return _json_response({"authenticated": True, "token": token}, in_go)
        return Answer(401, "", (("WWW-Authenticate", "Bearer"),))
    return None


def _fixed(request: HTTPRequest, in_go: bool) -> Answer | None:
    """Return a static page, or a response built from the query or the path. Return None for other paths."""
    route = request.route
    if route == "/":
        return Answer(200, "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n    <title>httpbin.org</title>\n</head>\n"
                      "<body>\n    <h2>httpbin.org</h2>\n</body>\n</html>\n", HTML)  # fmt: skip
    if route == "/html":
        return Answer(200, "<!DOCTYPE html>\n<html>\n  <body>\n      <h1>Herman Melville - Moby-Dick</h1>\n  </body>\n"
                      "</html>", HTML)  # fmt: skip
    if route == "/robots.txt":
        return Answer(200, "User-agent: *\nDisallow: /deny\n", TEXT)
    if route == "/response-headers":
        query = _query(request)
        answer = _json_response(_values(query, in_go), in_go)
        return answer._replace(headers=(*JSON, *((name, each[0]) for name, each in query.items())))
    if route.startswith("/base64/"):
        try:
            return Answer(200, urlsafe_b64decode(route.removeprefix("/base64/")).decode(), HTML)
        except ValueError:
            return Answer(200, "Incorrect Base64 data try: SFRUUEJJTiBpcyBhd2Vzb21l", HTML)
    return None
