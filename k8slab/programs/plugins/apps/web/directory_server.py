"""A plain web server for the files of a directory (`python -m http.server`)."""

from __future__ import annotations

import posixpath
from dataclasses import dataclass
from urllib.parse import unquote

from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.filesystem import MARK, STANDARD
from k8slab.programs.runtime.numbers_text import encoded_length
from k8slab.programs.runtime.origin import web_date

TYPES = {"html": "text/html", "txt": "text/plain", "json": "application/json", "css": "text/css", "py": "text/x-python"}
OTHER = "application/octet-stream"
EXPLAINED = {404: "Nothing matches the given URI", 501: "Server does not support this operation"}


@dataclass(frozen=True)
class Folder:
    """A server for the files under `root`."""

    root: str

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Return a file, a directory's index.html, a directory listing, or 404."""
        from k8slab.programs.plugins.apps.python.stdlib.http_server import access_line

        status, body, headers = self.found(request, site)
        line = access_line(request, status, site.wall)
        if status >= 400:
            line = f"{line.partition(chr(34))[0]}code {status}, message {_why(status, request)}\n{line}"
        server = f"SimpleHTTP/0.6 Python/{site.env.get('PYTHON_VERSION') or '3.14.2'}"
        headers = (("Server", server), ("Date", web_date(site.wall)), *headers)
        return Answer(status, body, (*headers, ("Content-Length", str(encoded_length(body)))), tuple(line.split("\n")))

    def found(self, request: HTTPRequest, site: Site) -> tuple[int, str, tuple[tuple[str, str], ...]]:
        """Return the status, body and headers for a request."""
        if request.method not in ("GET", "HEAD"):
            return _error(501, request)
        full = (self.root.rstrip("/") + posixpath.normpath("/" + unquote(request.route).lstrip("/"))).rstrip("/")
        if full in site.files:
            return 200, site.files[full], (("Content-type", TYPES.get(full.rpartition(".")[2], OTHER)),)
        folder = full + "/"
        paths = (*(each for each in site.files if not each.endswith(MARK)), *(each + "/" for each in STANDARD))
        names = sorted({name[len(folder) :].partition("/")[0] for name in paths if name.startswith(folder)} - {""})
        if not names and folder not in site.files and folder != self.root + "/":
            return _error(404, request)
        if not request.route.endswith("/"):
            return 301, "", (("Location", request.route + "/"),)
        if "index.html" in names:
            return 200, site.files[folder + "index.html"], (("Content-type", "text/html"),)
        return 200, self._listing(request.route, folder, names, site), (("Content-type", "text/html; charset=utf-8"),)

    @staticmethod
    def _listing(route: str, folder: str, names: list[str], site: Site) -> str:
        title = f"Directory listing for {route}"
        shown = [name if folder + name in site.files else name + "/" for name in names]
        items = "".join(f'<li><a href="{name}">{name}</a></li>\n' for name in shown)
        return (
            '<!DOCTYPE HTML>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n'
            f"<title>{title}</title>\n</head>\n<body>\n<h1>{title}</h1>\n<hr>\n<ul>\n{items}</ul>\n"
            "<hr>\n</body>\n</html>\n"
        )


def _why(code: int, request: HTTPRequest) -> str:
    return "File not found" if code == 404 else f"Unsupported method ('{request.method}')"


def _error(code: int, request: HTTPRequest) -> tuple[int, str, tuple[tuple[str, str], ...]]:
    page = (
        '<!DOCTYPE HTML>\n<html lang="en">\n    <head>\n        <meta charset="utf-8">\n        <title>Error '
        "response</title>\n"
        f"    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: {code}</p>\n"
        f"        <p>Message: {_why(code, request)}.</p>\n"
        f"        <p>Error code explanation: {code} - {EXPLAINED[code]}.</p>\n    </body>\n</html>\n"
    )
    return code, page, (("Connection", "close"), ("Content-Type", "text/html;charset=utf-8"))
