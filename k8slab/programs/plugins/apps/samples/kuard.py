"""kuard, the demo from *Kubernetes: Up and Running*.

It shows its environment, and generates keys in lessons on Jobs.
"""

from __future__ import annotations

import json
from base64 import b64encode
from hashlib import sha256

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin, go_log
from k8slab.programs.runtime.program import Program

TEXT = (("Content-Type", "text/plain; charset=utf-8"),)
HTML = (("Content-Type", "text/html; charset=utf-8"),)
JSON = (("Content-Type", "application/json"),)
FOLDERS = (
    "bin",
    "dev",
    "etc",
    "home",
    "lib",
    "media",
    "mnt",
    "proc",
    "root",
    "run",
    "sbin",
    "srv",
    "sys",
    "tmp",
    "usr",
    "var",
)
MOST_KEYS = 1000
PAGE = """\
<!doctype html>

<html lang="en">
<head>
  <title>KUAR Demo</title>
</head>
<body>
<h1>{}</h1>
<p>{}</p>
</body>
</html>
"""


def kuard(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request for kuard's probe endpoints, environment or file browser."""
    log = (go_log(site.wall, f"{request.peer} {request.method} {request.path}"),)
    if request.route in ("/healthy", "/ready"):
        return Answer(200, "ok", TEXT, log)
    if request.route == "/env/api":
        told = {"commandLine": list(origin.argv) or ["/kuard"], "env": dict(sorted(site.env.items()))}
        return Answer(200, json.dumps(told, separators=(",", ":")), JSON, log)
    if request.route.startswith("/fs"):
        return _file("/" + request.route[3:].strip("/"), site)._replace(log=log)
    if request.route == "/":
        return Answer(200, PAGE.format(site.hostname, request.host), HTML, log)
    return Answer(404, "404 page not found\n", TEXT, log)


def _file(path: str, site: Site) -> Answer:
    if path in site.files:
        return Answer(200, str(site.files[path]), TEXT)
    stem = path.rstrip("/") + "/"
    below = {each[len(stem) :].partition("/")[::2] for each in site.files if each.startswith(stem) and "\0" not in each}
    names = {name + _slash(rest) for name, rest in below if name} | (
        {f"{name}/" for name in FOLDERS} if stem == "/" else set()
    )
    if not names:
        return Answer(404, "404 page not found\n", TEXT)
    rows = "".join(f'<a href="{name}">{name}</a>\n' for name in sorted(names))
    return Answer(200, f"<pre>\n{rows}</pre>\n", HTML)


def _slash(rest: str) -> str:
    """Return the slash that marks a directory name, or "" for a file."""
    return "/" if rest else ""


def prepared(program: Program, origin: Origin) -> Program:
    """Return the program with key generation for `--keygen-enable`. With `--keygen-exit-on-complete` it then exits."""
    words = [word.lstrip("-").partition("=")[0] for word in origin.argv]
    if "keygen-enable" not in words:
        return program
    count = origin.option("keygen-num-to-gen")
    most = min(int(count), MOST_KEYS) if count.isdigit() and int(count) else MOST_KEYS
    said = [(SECOND // 5, "{date} {time} (ID 0) Workload starting")]
    for number in range(1, most + 1):
        key = b64encode(sha256(f"{origin.image} {number}".encode()).digest()).decode().rstrip("=")
        said.append((number * SECOND, f"{{date}} {{time}} (ID 0 {number}/{most}) Item done: SHA256:{key}"))
    ends = most * SECOND + 100 * MILLISECOND
    said.append((ends, "{date} {time} (ID 0) Workload exiting"))
    code = origin.option("keygen-exit-code")
    over = {"runs_for": ends + MILLISECOND, "exit_code": int(code) if code.isdigit() else 0}
    return program.but(logs=(*program.logs, *said), **(over if "keygen-exit-on-complete" in words else {}))
