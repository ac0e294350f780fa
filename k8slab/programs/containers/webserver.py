"""The generic web server: responses by path, or from the files of a root directory."""

from __future__ import annotations

import posixpath
import re
from functools import partial
from typing import TYPE_CHECKING

from k8slab.base.lazy import lazy_imports
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.bitnami import settled
from k8slab.programs.runtime.budget import Budget
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Site
from k8slab.programs.runtime.host_barrier import as_server
from k8slab.programs.runtime.mounts import MARK, mount_of
from k8slab.programs.runtime.origin import Origin, own_address, versions
from k8slab.programs.runtime.servers import server_of

with lazy_imports(globals()):
    from html import escape

if TYPE_CHECKING:
    from k8slab.programs.containers.file_history import FileHistory
    from k8slab.programs.containers.placeholder_page import PlaceholderPage
    from k8slab.programs.containers.process import Process
    from k8slab.programs.runtime.program import Program

Files = dict[str, str]
REMOVED_DIRECTORY = "/" + MARK
"""The end of the path of a directory's whiteout."""
PLAIN = "Client sent an HTTP request to an HTTPS server.\n"
"""The response of Go's HTTPS server to a plain HTTP request."""
CLEAR = (
    "apache", "bootcamp", "color", "echoserver", "guestbook", "guestbook-go", "hello-app", "hello-kubernetes",
    "http-echo", "httpbin", "kubia", "node-hello",
)  # fmt: skip
"""Servers that do not support TLS, except on ports 443 and 8443."""
_ONLY_HEAD = re.compile(r"</head>\s*</html>\s*$")
_TITLE = re.compile(r"<title>([^<]*)</title>")
_REDIRECTING = re.compile(r"Redirecting to (\S+)$")
"""The body of a redirect from Express, which names its target."""
_HTML = ("Content-Type", "text/html; charset=utf-8")


def respond(process: Process, program: Program, request: HTTPRequest, now: int, budget: Budget) -> Answer:
    """Return a running program's response to a request."""
    answer = _response(process, program, request, now, budget)
    if process.page is None or request.protocol != "http" or request.method != "GET":
        return answer
    is_empty = not answer.body and program.server is None and request.route == "/" and answer.status in (200, 403)
    return _with_card(answer, process.page, request) if is_empty or _ONLY_HEAD.search(answer.body) else answer


def _with_card(answer: Answer, page: PlaceholderPage, request: HTTPRequest) -> Answer:
    """Put the placeholder's page into a response without content. The status and the title stay."""
    if "text/html" in request.header("Accept"):
        title = _TITLE.search(answer.body)
        body = page.html(title[1] if title else "")
    elif answer.body:
        body = answer.body.replace("</head>", f"</head>\n<body><pre>\n{escape(page.text, False)}</pre></body>", 1)
    else:
        return answer._replace(body=page.text)
    headers = (header for header in answer.headers if header[0] not in ("Content-Type", "Content-Length"))
    return answer._replace(body=body, headers=(*headers, _HTML))


def _response(process: Process, program: Program, request: HTTPRequest, now: int, budget: Budget) -> Answer:
    if program.tls and not request.tls and request.protocol == "http":
        return Answer(400, PLAIN, (("Content-Type", "text/plain; charset=utf-8"),))
    if request.tls and not program.tls and program.server in CLEAR and request.port not in (443, 8443):
        return Answer(OTHER)
    server = server_of(program, Origin(process.image, process.line(now, request.port)), process.env)
    if server is not None:
        return as_server(server, server.answer, request, site_of(process, now, budget))
    files = _served_files(process, now)
    if request.protocol != "http":
        return Answer(OTHER)
    status = _declared(program, request.route)
    if request.route in program.pages:
        return _page(process, program.pages[request.route], status or 200)
    if status is None and program.root:
        return _from_files(program.root, request.route, files)
    status = status or program.status or OTHER
    line = f'{request.client} "{request.method} {request.path}" {status}'
    if status == 200 and (page := process.page) is not None and program.body == page.summary:
        if "text/html" in request.header("Accept"):
            return Answer(200, page.html(), (_HTML,), (line,))
        return Answer(200, page.text, log=(line,))
    return Answer(status, program.body if status == 200 else "", log=(line,) if program.stand_in else ())


def current_files(process: FileHistory, now: int) -> Files:
    """Return a process's files, with what other Pods have written to its volumes by now."""
    files, main = process.files_at(now), process.neighbour or process
    is_current = main.mounts and main.ask and now == main.clock.now
    foreign = main.ask(queries.FromProcess(main, queries.SharedFiles())) if is_current else None
    return {path: text for path, text in {**files, **foreign}.items() if text is not None} if foreign else files


def _served_files(process: FileHistory, now: int) -> Files:
    """Return a server's files. It would mistake the whiteout of a removed directory for a file in that directory."""
    files = current_files(process, now)
    if REMOVED_DIRECTORY not in "\n".join(files):  # This is much faster than a loop, and runs for every request.
        return files
    return {path: text for path, text in files.items() if not path.endswith(REMOVED_DIRECTORY)}


def site_of(process: FileHistory, now: int, budget: Budget | None = None) -> Site:
    """Return a server's environment (`Site`) for handling a request."""

    def versions(path: str) -> list[tuple[int, str | None]]:
        return process.versions(path, now)

    def before(wall: int) -> Files:
        return process.files_at(process.started + wall - process.wall)

    def read_only(path: str) -> bool:
        mount = mount_of(process.mounts, path)
        return mount.read_only if mount is not None else process.identity.read_only

    wall, files = process.wall + now - process.started, _served_files(process, now)
    ask = partial(process.ask_with, files) if process.ask else None
    env = settled(process.env, process.image, files)
    volumes = tuple(mount.path.rstrip("/") + "/" for mount in process.mounts if mount.whole)
    return Site(
        env, files, wall, process.wall, process.served, ask, process.kept, versions, volumes, before, read_only, budget
    )


def _page(process: FileHistory, text: str, status: int) -> Answer:
    """Return a program's page, with placeholders such as `{hostname}` filled in."""
    tag = Origin(process.image).tag
    hostname = process.env.get("HOSTNAME", "localhost")
    known = versions(tag, "") | {f"${name}": value for name, value in process.env.items()}
    known |= {"hostname": hostname, "suffix": hostname[-5:], "address": own_address(process.image_files()), "tag": tag}
    for name, value in known.items():
        text = text.replace("{" + name + "}", value)
    kind = "application/json" if text[:1] in "{[" else "text/html" if text[:1] == "<" else "text/plain"
    moved = _REDIRECTING.search(text) if 300 <= status < 400 else None
    return Answer(status, text, (("Content-Type", kind), *([("Location", moved[1])] if moved else [])))


def unhidden(files: Files, mounts: tuple[str, ...]) -> Files:
    """Return an image's files without those that a volume mount hides.

    Lazily generated files, such as certificates, come from the node through volumes and are kept.
    """
    roots = tuple(mount.rstrip("/") + "/" for mount in mounts)
    if not roots:
        return files
    return {path: text for path, text in files.items() if not (isinstance(text, str) and path.startswith(roots))}


def _declared(program: Program, path: str) -> int | None:
    """Return the status that a program's `paths` assign to a path, or None."""
    if path in program.paths:
        return program.paths[path]
    for pattern, status in program.paths.items():
        if pattern.endswith("*") and path.startswith(pattern[:-1]):
            return status
    return None


def _from_files(root: str, path: str, files: Files) -> Answer:
    """Serve a path from files: the file, a directory's index, a redirect to it, or an error status."""
    full = root + posixpath.normpath("/" + path.lstrip("/"))
    if full in files:
        return Answer(200, files[full])
    folder = full.rstrip("/") + "/"
    if folder + "index.html" in files:
        if not path.endswith("/"):
            return Answer(301, "", (("Location", path + "/"),))
        return Answer(200, files[folder + "index.html"])
    exists = folder == root + "/" or any(name.startswith(folder) for name in files)
    return Answer(403 if exists else 404)
