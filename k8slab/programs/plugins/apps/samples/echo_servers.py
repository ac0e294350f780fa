"""Sample servers that echo the request or describe their environment."""

from __future__ import annotations

import json
import re
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin

TEXT = (("Content-Type", "text/plain"),)
JSON = (("Content-Type", "application/json; charset=utf-8"),)
HTML = (("Content-Type", "text/html; charset=utf-8"),)
PAGES = {"shield": ("AOS", "Agents of S.H.I.E.L.D"), "hydra": ("AOH", "Agents of Hydra")}
NAMESPACE = "/var/run/secrets/kubernetes.io/serviceaccount/namespace"
CIRCLES = {
    "red": "🔴", "orange": "🟠", "yellow": "🟡", "green": "🟢", "blue": "🔵", "purple": "🟣", "brown": "🟤",
    "black": "⚫", "white": "⚪",
}  # fmt: skip
GREETINGS = {"v1": "Aloha", "v2": "Bonjour", "v3": "Hola", "v4": "Namaste"}


def _headers(request: HTTPRequest) -> dict[str, str]:
    host = f"{request.host}:{request.port}" if request.port not in (80, 443) else request.host
    return {"host": request.header("Host") or host, **{name.lower(): value for name, value in request.headers}}


def request_back(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer like echo-server, with the host name and the raw request."""
    own = _headers(request)
    lines = "".join(f"{name.title()}: {value}\n" for name, value in sorted(own.items()))
    text = f"Request served by {site.hostname}\n\nHTTP/1.1 {request.method} {request.path}\n\n{lines}"
    line = f"{request.peer} | {request.method} {request.path}"
    return Answer(200, text + (f"\n{request.body}" if request.body else ""), TEXT, (line,))


def http_https_echo(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer like mendhak/http-https-echo, with the request as JSON."""
    found: dict[str, Any] = {
        "path": request.route, "headers": _headers(request), "method": request.method, "body": request.body,
        "fresh": False, "hostname": request.host, "ip": f"::ffff:{request.client}", "ips": [],
        "protocol": "https" if request.tls else "http", "query": {}, "subdomains": [], "xhr": False,
        "os": {"hostname": site.hostname}, "connection": {},
    }  # fmt: skip
    text = json.dumps(found, indent=2)
    return Answer(200, text, JSON, (text,))


def echo_server(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer like ealen/echo-server, with the host, request and environment as JSON."""
    found: dict[str, Any] = {
        "host": {"hostname": request.host, "ip": f"::ffff:{request.client}", "ips": []},
        "http": {"method": request.method, "baseUrl": "", "originalUrl": request.path, "protocol": "http"},
        "request": {"params": {"0": request.route}, "query": {}, "cookies": {}, "body": {},
                    "headers": _headers(request)},
        "environment": dict(site.env),
    }  # fmt: skip
    return Answer(200, json.dumps(found, separators=(",", ":")), JSON)


def environment(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer like httpenv, with the environment variables as JSON."""
    return Answer(200, json.dumps(dict(site.env), separators=(",", ":")), JSON)


def circle(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer like jpetazzo/color, with a circle in the colour that the Pod's name starts with."""
    name = re.split(r"[-.]", site.hostname)[0]
    place = f"{str(site.files.get(NAMESPACE, '')).strip() or 'default'}/{site.hostname}"
    text = f"{CIRCLES.get(name, '')}This is pod {place} on linux/amd64, serving {request.path} for {request.peer}."
    return Answer(200, text + "\n", TEXT)


def myboot(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer like myboot, a Spring Boot sample for updates, probes and limits that counts its visits."""
    count = site.memory.get("visits", 0)
    if request.route == "/":
        site.memory["visits"] = count + 1
        return Answer(200, f"{GREETINGS.get(origin.tag, 'Aloha')} from Spring Boot! {count} on {site.hostname}\n", TEXT)
    sick = site.memory.get("sick", False)
    if request.route in ("/misbehave", "/behave"):
        site.memory["sick"] = request.route == "/misbehave"
        return Answer(200, "Misbehaving\n" if site.memory["sick"] else "Ain't Misbehaving\n", TEXT)
    if request.route == "/shot":
        return Answer(0, log=("I have been shot",), exits=1)
    if request.route == "/consume":
        return Answer(0, log=("Starting to consume memory",), exits=137, took=SECOND)
    found = {
        "/health": "I am fine, thank you\n",
        "/alive": "It's Alive! (Frankenstein)\n",
        "/sysresources": " Memory: 1268 Cores: 2\n",
        "/configure": "".join(
            f"{title}: {site.env.get(name, 'null')}\n"
            for name, title in (("DBCONN", "Configuration for : null\ndatabase.url"), ("MSGBROKER", "message"))
        ),
    }
    if sick and request.route in ("/health", "/alive"):
        return Answer(503, "Busted\n", TEXT)
    return Answer(200, found[request.route], TEXT) if request.route in found else Answer(404, "", TEXT)


def bookshop(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer like one of the four services of Istio's Bookinfo sample."""
    part = next((name for name in ("productpage", "details", "reviews", "ratings") if name in origin.image), "")
    if part == "productpage" and request.route in ("/", "/productpage"):
        return Answer(200, _book_page(site, request), (("Content-Type", "text/html; charset=utf-8"),))
    if request.route == "/health":
        return Answer(200, f"{part.title()} is healthy", TEXT)
    data: dict[str, Any] = {
        "details": {"id": 0, "author": "William Shakespeare", "year": 1595, "type": "paperback", "pages": 200,
                    "publisher": "PublisherA", "language": "English", "ISBN-10": "1234567890",
                    "ISBN-13": "123-1234567890"},
        "ratings": {"id": 0, "ratings": {"Reviewer1": 5, "Reviewer2": 4}},
        "reviews": {"id": "0", "podname": site.hostname, "clustername": "null", "reviews": [
            {"reviewer": "Reviewer1", "text": "An extremely entertaining play."},
            {"reviewer": "Reviewer2", "text": "Absolutely fun and entertaining."}]},
    }  # fmt: skip
    asked = request.route.strip("/").split("/")
    if part in data and asked[0] == part:
        return Answer(200, json.dumps(data[part], separators=(",", ":")), JSON)
    return Answer(404, "Not Found", TEXT)


def _book_page(site: Site, request: HTTPRequest) -> str:
    """Build Bookinfo's product page from the responses of the other services."""
    found = []
    for name in ("details", "reviews"):
        onward = HTTPRequest(f"/{name}/0", host=name, port=9080, hops=request.hops + 1)
        answer = site.ask(queries.Exchange(name, 9080, onward)) if site.ask is not None else Answer(0)
        missing = f"Error fetching product {name}!"
        found.append(answer.body if answer.status == 200 else missing)
    head = "<!DOCTYPE html>\n<html>\n  <head>\n    <title>Simple Bookstore App</title>\n  </head>\n  <body>\n"
    return (
        f"{head}    <h3>The Comedy of Errors</h3>\n    <p>{found[0]}</p>\n    <p>{found[1]}</p>\n  </body>\n</html>\n"
    )


def counting(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer like HashiCorp's counting service."""
    return Answer(200, json.dumps({"count": site.served + 1, "hostname": site.hostname}, separators=(",", ":")), JSON)


def k8sbook(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer like the sample app of *The Kubernetes Book*. Two of its images name their intended namespace."""
    kind, _, place = origin.tag.partition("-")
    if kind == "text":
        return Answer(200, f"Hello from the {place.upper()} Namespace!\nHostname: {site.hostname}\n", TEXT)
    if request.route != "/":
        return Answer(404, f"Cannot GET {request.route}", HTML)
    title, heading = PAGES.get(kind, ("K8s rocks!", "Kubernetes Rocks!"))
    body = f'<div class="container"><div class="jumbotron"><h1>{heading}</h1></div></div>'
    return Answer(200, f"<html><head><title>{title}</title></head><body>{body}</body></html>", HTML)


ECHOES = {
    "request-back": request_back, "http-https-echo": http_https_echo, "echo-server": echo_server,
    "environment": environment, "circle": circle, "myboot": myboot, "bookshop": bookshop, "counting": counting,
    "k8sbook": k8sbook,
}  # fmt: skip
"""The handlers, by their names in the image catalogue."""
