"""Sample servers that report their own name, for lessons on Services, load balancing and updates."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from typing import Any
from urllib.parse import parse_qs, quote, unquote

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.apps.samples import web_pages
from k8slab.programs.plugins.apps.samples.course_shop import shop
from k8slab.programs.plugins.apps.samples.echo_servers import ECHOES
from k8slab.programs.plugins.apps.samples.httpbin import httpbin
from k8slab.programs.plugins.apps.samples.kuard import kuard
from k8slab.programs.plugins.apps.samples.monolith import monolith
from k8slab.programs.plugins.apps.samples.shops import SHOPS
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.numbers_text import duration
from k8slab.programs.runtime.origin import Origin, combined_log, go_log, javascript_date

TEXT = (("Content-Type", "text/plain"),)
JSON = (("Content-Type", "application/json"),)
HTML = (("Content-Type", "text/html"),)
Greeter = Callable[[HTTPRequest, Site, Origin], Answer]


def address(site: Site) -> str:
    """Return the Pod's IP address, from the /etc/hosts file that the kubelet writes."""
    lines = [line.split() for line in site.files.get("/etc/hosts", "").splitlines()]
    return next((line[0] for line in lines if site.hostname in line[1:]), "127.0.0.1")


def bootcamp(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as kubernetes-bootcamp, the application of the Kubernetes tutorial."""
    number = "2" if origin.tag in ("v2", "2") else "1"
    up = (site.wall - site.started) / SECOND - 0.5
    line = (
        f"Running On:  {site.hostname} | Total Requests: {site.served + 1} | App Uptime: {max(up, 0):.3f} seconds "
        f"| Log Time: {javascript_date(site.wall)}"
    )
    return Answer(200, f"Hello Kubernetes bootcamp! | Running on: {site.hostname} | v={number}\n", TEXT, (line,))


def hello_app(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as Google's hello-app."""
    version = f"{origin.tag}.0" if re.fullmatch(r"\d+\.\d+", origin.tag) else "1.0.0"
    text = f"Hello, world!\nVersion: {version}\nHostname: {site.hostname}\n"
    return Answer(200, text, TEXT, (go_log(site.wall, f"Serving request: {request.path}"),))


def node_hello(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as Google's node-hello."""
    return Answer(200, "Hello Kubernetes!", (), (f"Received request for URL: {request.path}",))


def kubia(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as kubia from *Kubernetes in Action*. `kubia-unhealthy` fails after five requests."""
    line = f"Received request from ::ffff:{request.client}"
    if "unhealthy" in origin.image and site.served >= 5:
        return Answer(500, "I'm not well. Please restart me!", (), (line,))
    version = "This is v2 running in pod " if origin.tag == "v2" else "You've hit "
    return Answer(200, f"{version}{site.hostname}\n", (), (line,))


def _as_sent(request: HTTPRequest) -> str:
    host = f"{request.host}:{request.port}" if request.port not in (80, 443) else request.host
    headers = {"Host": request.header("Host") or host, **dict(request.headers)}
    lines = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
    return f"{request.method} {request.path} HTTP/1.1\r\n{lines}\r\n"


def whoami(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as Traefik's whoami."""
    own, name = address(site), origin.option("name") or site.env.get("WHOAMI_NAME", "")
    if request.route == "/health":
        if request.method == "POST" and re.fullmatch(r"[2-5]\d\d", request.body.strip()):
            site.memory["health"] = int(request.body)
            return Answer(200, log=(f"Update health check status code [{site.memory['health']}]",))
        return Answer(site.memory.get("health", 200))
    if request.route == "/bench":
        return Answer(200, "1", TEXT)
    if request.route == "/api":
        headers = {key: [value] for key, value in sorted(request.headers) if key != "Host"}
        found = {"hostname": site.hostname, "ip": ["127.0.0.1", "::1", own], "headers": headers, "url": request.path}
        found |= {
            "host": request.header("Host") or request.host,
            "method": request.method,
            "remoteAddr": request.peer,
        }
        return Answer(
            200, json.dumps({**found, **({"name": name} if name else {})}, separators=(",", ":")) + "\n", JSON
        )
    text = f"Name: {name}\n" if name else ""
    text += f"Hostname: {site.hostname}\nIP: 127.0.0.1\nIP: ::1\nIP: {own}\nRemoteAddr: {request.peer}\n"
    wait = re.search(r"[?&]wait=(\d{1,4}(?:ms|s))\b", request.path)
    return Answer(200, text + _as_sent(request) + request.body, TEXT, took=duration(wait[1]) if wait else 0)


def i_am(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as jwilder/whoami."""
    return Answer(200, f"I'm {site.hostname}\n", TEXT, (f"I'm {site.hostname}",))


def echoserver(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as Kubernetes' echoserver, whose page format changed in version 1.5."""
    query = request.path.partition("?")[2]
    host = request.header("Host") or request.host
    headers = {**{name.lower(): value for name, value in request.headers}, "host": host}
    sent = [f"{name}={value}" for name, value in sorted(headers.items())]
    uri = f"http://{request.host}:{request.port}{request.path}"
    if origin.tag in ("1.0", "1.1", "1.2", "1.3", "1.4"):
        lines = [
            "CLIENT VALUES:", f"client_address={request.client}", f"command={request.method}",
            f"real path={request.path}",
            f"query={query or 'nil'}", "request_version=1.1", f"request_uri={uri}", "", "SERVER VALUES:",
            "server_version=nginx: 1.10.0 - lua: 10001", "", "HEADERS RECEIVED:", *sent, "BODY:",
            request.body or "-no body in request-",
        ]  # fmt: skip
        return _logged(request, site, Answer(200, "\n".join(lines), TEXT))
    names = {"NODE_NAME": "node name", "POD_NAME": "pod name", "POD_NAMESPACE": "pod namespace", "POD_IP": "pod IP"}
    given = [f"\t{title}:\t{site.env[name]}" for name, title in names.items() if name in site.env]
    lines = [
        "", "", f"Hostname: {site.hostname}", "", "Pod Information:", *(given or ["\t-no pod information available-"]),
        "",
        "Server values:", "\tserver_version=nginx: 1.13.3 - lua: 10008", "", "Request Information:",
        f"\tclient_address={request.client}", f"\tmethod={request.method}", f"\treal path={request.path}",
        f"\tquery={query}", "\trequest_version=1.1", "\trequest_scheme=http", f"\trequest_uri={uri}", "",
        "Request Headers:", *(f"\t{line}  " for line in sent), "", "Request Body:",
        f"\t{request.body or '-no body in request-'}", "",
    ]  # fmt: skip
    return _logged(request, site, Answer(200, "\n".join(lines) + "\n", TEXT))


def _logged(request: HTTPRequest, site: Site, answer: Answer) -> Answer:
    """Add the access log line that an nginx or Apache in front of the application would write."""
    return answer._replace(log=(combined_log(request, answer, site.wall),))


def http_echo(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as HashiCorp's http-echo, with its configured text."""
    text = origin.option("text") or site.env.get("ECHO_TEXT") or "hello-world"
    status = int(origin.option("status-code") or 200)
    if request.route == "/health":
        return Answer(200, '{"status":"ok"}\n', JSON)
    size = len(text.encode()) + 1
    asked = f'"{request.method} {request.path} HTTP/1.1"'
    said = f"{request.host}:{request.port} {request.peer} {asked} {status} {size}"
    line = go_log(site.wall, f'{said} "{request.header("User-Agent")}" 12.3µs')
    version = origin.tag if origin.tag.startswith("0.") else "1.0.0"
    return Answer(status, text + "\n", (("X-App-Name", "http-echo"), ("X-App-Version", version), *TEXT), (line,))


def echo_refusal(origin: Origin) -> tuple[int, str] | None:
    """Return http-echo's exit code and error message for an invalid command line, or None if it is valid."""
    words = iter(origin.argv[1:])
    for word in words:
        name, equals, _ = word.lstrip("-").partition("=")
        if not word.startswith("-"):
            return 127, "Too many arguments!"
        if name not in ("text", "listen", "status-code", "version"):
            return 2, f"flag provided but not defined: -{name}"
        if not equals:
            next(words, "")
    return (127, "Missing -text option!") if origin.tag.startswith("0.") and not origin.option("text") else None


def podinfo(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as podinfo, with the paths used in lessons on probes and progressive delivery."""
    version = origin.tag if origin.tag[:1].isdigit() else "6.9.4"
    message = site.env.get("PODINFO_UI_MESSAGE") or f"greetings from podinfo v{version}"
    color = site.env.get("PODINFO_UI_COLOR") or "#34577c"
    route = request.route
    found: Any = {"hostname": site.hostname, "version": version, "revision": "unknown", "color": color, "logo": ""}
    found |= {"message": message, "goos": "linux", "goarch": "amd64", "runtime": "go1.25.5", "num_goroutine": "8"}
    found["num_cpu"] = "2"
    off = "/tmp/podinfo-unready"
    if route in ("/readyz/disable", "/readyz/enable"):
        return Answer(202, '{\n  "status": "OK"\n}', JSON, files=((off, "" if route.endswith("disable") else None),))
    if route == "/readyz" and off in site.files:
        return Answer(503)
    if route in ("/healthz", "/readyz"):
        found = {"status": "OK"}
    elif route == "/version":
        found = {"commit": "unknown", "version": version}
    elif route == "/token":
        found = {"token": request.body.encode().hex() or "00", "expires_at": rfc3339(site.wall + 60 * SECOND)}
    elif route == "/token/validate":
        return _validated(request, site)
    elif route == "/env":
        found = [f"{name}={value}" for name, value in site.env.items()]
    elif route == "/headers":
        found = {name: [value] for name, value in request.headers}
    elif route == "/panic":
        return Answer(0, log=("Panic command received",), exits=255)
    elif route in ("/echo", "/api/echo"):
        return Answer(202, request.body, JSON)
    elif status := re.fullmatch(r"/status/(\d{3})", route):
        return Answer(int(status[1]), json.dumps({"status": int(status[1])}), JSON)
    elif delay := re.fullmatch(r"/delay/(\d+)", route):
        return Answer(200, json.dumps({"delay": int(delay[1])}), JSON, took=min(int(delay[1]), 600) * SECOND)
    elif route == "/metrics":
        return Answer(200, f'http_requests_total{{status="200"}} {site.served}\n', TEXT)
    elif route != "/" and not route.startswith("/api/info"):
        return Answer(404, "404 page not found\n", TEXT)
    return Answer(200, json.dumps(found, indent=2), JSON)


def _validated(request: HTTPRequest, site: Site) -> Answer:
    """Validate a request's bearer token. A simulated podinfo token is the hex-encoded name it was issued for."""
    try:
        name = bytes.fromhex(request.header("Authorization").removeprefix("Bearer ")).decode()
    except ValueError:
        name = ""
    if not name:
        return Answer(401, "authorization bearer header required", TEXT)
    return Answer(200, json.dumps({"token_name": name, "expires_at": rfc3339(site.wall + 60 * SECOND)}), JSON)


def _missing() -> str:
    return "<title>404 Not Found</title>\n<h1>Not Found</h1>\n"


def server_address(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as nginxdemos/hello."""
    now = rfc3339(site.wall)
    rows = {
        "Server address": f"{address(site)}:{request.port}", "Server name": site.hostname,
        "Date": f"{now[8:10]}/{now[5:7]}/{now[:4]}:{now[11:19]} +0000", "URI": request.path,
    }  # fmt: skip
    if "plain-text" in origin.tag or not request.header("User-Agent").startswith("Mozilla"):
        text = "".join(f"{name}: {value}\n" for name, value in rows.items())
        return Answer(200, f"{text}Request ID: {site.wall:032x}\n", TEXT)
    body = "".join(f"<p><span>{name}:</span> <span>{value}</span></p>\n" for name, value in rows.items())
    return Answer(
        200, f"<!DOCTYPE html>\n<html>\n<head><title>Hello World</title></head>\n<body>\n{body}</body>\n</html>\n", HTML
    )


def color(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as kodekloud/webapp-color, with a page in the configured colour."""
    tagged = {"v1": "blue", "v2": "green", "v3": "red", "latest": "red", "": "red"}.get(origin.tag, origin.tag)
    chosen = origin.option("color") or site.env.get("APP_COLOR") or tagged
    page = (
        f'<!doctype html>\n<title>Hello from Flask</title>\n<body style="background: {chosen};"></body>\n'
        f"<div>\n    <h1>Hello from {site.hostname}!</h1>\n</div>\n"
    )
    now = rfc3339(site.wall)
    line = f'{request.client} - - [{now[:10]} {now[11:19]}] "{request.method} {request.path} HTTP/1.1" 200 -'
    return Answer(200, page, HTML, (line,))


def hello_kubernetes(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as paulbouwer/hello-kubernetes, with the Pod's name and a message."""
    env = site.env
    message = env.get("MESSAGE") or "Hello world!"
    pod = env.get("KUBERNETES_POD_NAME") or site.hostname
    rows = {
        "pod:": pod,
        "node:": env.get("KUBERNETES_NODE_NAME", "-"),
        "namespace:": env.get("KUBERNETES_NAMESPACE", "-"),
    }
    table = "".join(
        f"    <tr>\n      <th>{name}</th>\n      <td>{value}</td>\n    </tr>\n" for name, value in rows.items()
    )
    page = "<!DOCTYPE html>\n<html>\n<head>\n    <title>Hello Kubernetes!</title>\n</head>\n<body>\n"
    page += f'  <div id="message">\n  {message}\n'
    return Answer(200, f"{page}  </div>\n  <table>\n{table}  </table>\n</body>\n</html>\n", HTML)


def guestbook_page(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as the guestbook front end, which stores messages in the tutorial's Redis Services."""
    path = "/var/www/html/" + (request.route.strip("/") or "index.html")
    if request.route == "/guestbook.php":
        query = {name: each[0] for name, each in parse_qs(request.path.partition("?")[2]).items()}
        answer = _guestbook_script(query, site, origin)
    elif web_pages.wants_html(request) and 'ng-controller="RedisCtrl"' in str(site.files.get(path, "")):
        answer = _guestbook_form(request, site, origin)
    elif path in site.files:
        page = str(site.files[path]).replace("  </body>", f"    <!-- {site.hostname} -->\n  </body>")
        answer = Answer(200, page, (*HTML, ("X-Served-By", site.hostname)))
    else:
        answer = Answer(404, _missing(), HTML)
    return _logged(request, site, answer)


def _guestbook_form(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Do on the server what the guestbook's script does in a browser, because `lab.browser` runs no scripts."""
    reply = _guestbook_script({"cmd": "get"}, site, origin).body
    if reply.startswith("{"):
        messages = list(filter(None, json.loads(reply)["data"].split(",")))
        if request.method != "POST":
            return _guestbook_html(origin, web_pages.listing(messages, "No messages yet."))
        value = ",".join([*messages, web_pages.posted(request, "message")])
        reply = _guestbook_script({"cmd": "set", "value": value}, site, origin).body
    if reply.startswith("{"):
        return web_pages.see_page()
    return _guestbook_html(origin, web_pages.error_box(reply.partition("Exception: ")[2]))


def _guestbook_html(origin: Origin, messages: str) -> Answer:
    form = (
        '<form method="post"><input name="message" placeholder="Messages" aria-label="Message" required>'
        "<button>Submit</button></form>"
    )
    return web_pages.page("Guestbook", origin.tag, "blue", {"Leave a message": form, "Messages": messages})


def _guestbook_script(query: dict[str, str], site: Site, origin: Origin) -> Answer:
    """Answer a request to guestbook.php. As in PHP, an error appears in the page and the status stays 200."""
    from k8slab.programs.plugins.apps.redis.client import asked

    writing, is_old = query.get("cmd") == "set", origin.tag in ("v3", "v4")
    key = query.get("key", "messages") if is_old else "guestbook"
    role = (("slave", "master") if is_old else ("follower", "leader"))[writing]
    by_variable = site.env.get("GET_HOSTS_FROM") == "env"
    host = site.env.get(f"REDIS_{role.upper()}_SERVICE_HOST", "") if by_variable else f"redis-{role}"
    reply = asked(site, host, ["set", key, query.get("value", "")] if writing else ["get", key])
    if reply is None:
        known = site.ask is not None and site.ask(queries.AddressOf(host))
        why = (
            "Connection refused" if known else "php_network_getaddresses: getaddrinfo failed: Name or service not known"
        )
        said = f"Uncaught Predis\\Connection\\ConnectionException: {why} [tcp://{host}:6379]"
        return Answer(200, f"<br />\n<b>Fatal error</b>:  {said}\n", JSON)
    data = reply if isinstance(reply, str) else ""
    return Answer(200, json.dumps({"message": "Updated"} if writing else {"data": data}), JSON)


def plain(text: str) -> Greeter:
    """Return a handler that always responds with the same text."""

    def answer(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
        return Answer(200, text, TEXT)

    return answer


def guestbook_go(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as the Go guestbook, which stores its lists in the Redis Services of its manifests."""
    from k8slab.programs.plugins.apps.redis.client import asked

    parts = [unquote(part) for part in request.route.strip("/").split("/")]
    if parts[0] == "env":
        return Answer(200, json.dumps(dict(sorted(site.env.items())), indent=2), JSON)
    actions = {"lrange": ("redis-slave", ["lrange", *parts[1:2], "-100", "100"]), "info": ("redis-master", ["info"]),
               "rpush": ("redis-master", ["rpush", *parts[1:3]])}  # fmt: skip
    if parts[0] in ("", "index.html") and web_pages.wants_html(request):
        return _guestbook_go_form(request, site, origin)
    if parts[0] not in actions:
        page = (
            "<html>\n  <head>\n    <title>Guestbook</title>\n  </head>\n  <body>\n    <h1>Guestbook</h1>\n  "
            "</body>\n</html>\n"
        )
        return Answer(200, page, HTML) if parts[0] in ("", "index.html") else Answer(404, "404 page not found\n", TEXT)
    host, argv = actions[parts[0]]
    reply = asked(site, host, argv)
    if parts[0] == "rpush" and reply is not None:
        reply = asked(site, host, ["lrange", parts[1], "-100", "100"])
    if reply is None:
        return Answer(500, f"dial tcp: lookup {host}: no such host\n", TEXT, (go_log(site.wall, f"{host}: no answer"),))
    return Answer(200, reply if isinstance(reply, str) else json.dumps(reply or [], indent=2), JSON)


def _guestbook_go_form(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Do on the server what the Go guestbook's script does in a browser."""
    message = web_pages.posted(request, "message")
    path = f"/rpush/guestbook/{quote(message, safe='')}" if message else "/lrange/guestbook"
    reply = guestbook_go(HTTPRequest(path), site, origin)
    if reply.status != 200 or reply.body.startswith("{"):
        return _guestbook_html(origin, web_pages.error_box(reply.body))
    if message:
        return web_pages.see_page()
    return _guestbook_html(origin, web_pages.listing(json.loads(reply.body or "[]"), "No messages yet."))


GREETERS: dict[str, Greeter] = {
    "hello-go": plain('{"message":"Hello"}\n'),
    "bootcamp": bootcamp, "hello-app": hello_app, "node-hello": node_hello, "kubia": kubia, "whoami": whoami,
    "i-am": i_am, "echoserver": echoserver, "http-echo": http_echo, "podinfo": podinfo, "httpbin": httpbin,
    "monolith": monolith, "kuard": kuard, "shop": shop,
    "server-address": server_address, "color": color, "hello-kubernetes": hello_kubernetes, "guestbook": guestbook_page,
    "guestbook-go": guestbook_go, **ECHOES, **SHOPS,
}  # fmt: skip
"""The request handlers, by their names in the image catalogue."""
