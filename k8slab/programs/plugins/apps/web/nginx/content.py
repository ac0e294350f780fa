"""Static content of nginx: `root`, `alias`, `index`, `try_files`, `autoindex` and file permissions."""

from __future__ import annotations

import posixpath
from collections.abc import Mapping
from ipaddress import ip_address, ip_network
from typing import TYPE_CHECKING
from urllib.parse import unquote

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.web.nginx.configuration import Entry, placed
from k8slab.programs.plugins.apps.web.nginx.filters import Finished
from k8slab.programs.runtime.filesystem import MARK, Attributes, FileSystem
from k8slab.programs.runtime.origin import time_local, web_date

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.web.nginx.server import Exchange
    from k8slab.programs.runtime.exchange import Site

TYPES = {
    "html": "text/html", "htm": "text/html", "css": "text/css", "js": "application/javascript", "xml": "text/xml",
    "json": "application/json", "txt": "text/plain", "png": "image/png", "jpg": "image/jpeg", "gif": "image/gif",
    "svg": "image/svg+xml", "ico": "image/x-icon", "pdf": "application/pdf",
}  # fmt: skip

SITE = "/usr/share/nginx/html/"
"""The default document root, which counts as existing even if an empty volume hides its files."""


def normal(route: str) -> str:
    """Normalize a URL path: decode percent escapes, and resolve double slashes and dot segments."""
    path = unquote(route)
    found = posixpath.normpath("/" + path.lstrip("/"))
    return found + "/" if path.endswith("/") and found != "/" else found


def within(client: str, rule: str) -> bool:
    """Return whether a client's IP address matches an `allow` or `deny` rule."""
    try:
        return rule == "all" or ip_address(client) in ip_network(rule, strict=False)
    except ValueError:
        return False


def authorized(exchange: Exchange, path: str) -> bool:
    """Return whether the request's basic auth credentials match the password file. Raises Finished."""
    user, _, password = exchange.request.login.partition(":")
    if not user:
        exchange.complain("no user/password was provided for basic authentication", level="info")
        return False
    full = placed(path)
    if full not in exchange.site.files:
        exchange.complain(f'open() "{full}" failed (2: No such file or directory)')
        raise Finished(403)
    _open(exchange, full, 500, "crit")
    lines = [line.split(":") for line in exchange.site.files.get(full, "").splitlines() if ":" in line]
    found = next((line[1] for line in lines if line[0] == user), None)
    if found is None:
        exchange.complain(f'user "{user}" was not found in "{full}"')
        return False
    if fits(password, found):
        return True
    if found.startswith("$") and not found.startswith("$apr1$"):
        exchange.complain(
            not_simulated("k8slab: checking this kind of password hash is not simulated: use `openssl passwd -apr1`")
        )
    exchange.complain(f'user "{user}": password mismatch')
    return False


def fits(password: str, kept: str) -> bool:
    """Return whether a password matches a password file entry from `htpasswd` or `openssl`."""
    from k8slab.programs.plugins.apps.web.nginx.passwords import sha1
    from k8slab.programs.plugins.commands.network.openssl.apr1 import apr1

    if kept.startswith("$apr1$"):
        return apr1(password, kept.split("$")[2]) == kept
    if kept.startswith("{SHA}"):
        return sha1(password) == kept
    return kept.removeprefix("{PLAIN}") == password


def exists(files: Mapping[str, str], path: str, kind: str) -> bool:
    """Return whether a path passes nginx's `-f` (file), `-d` (directory) or `-e` (either) test."""
    folder = path.rstrip("/") + "/"
    is_folder = kind != "f" and any(name.startswith(folder) for name in files)
    return (kind != "d" and path in files) or is_folder


def path_of(exchange: Exchange, uri: str) -> str:
    """Return the file path that a URI maps to, with symbolic links resolved."""
    path, site = _spelt(exchange, uri), exchange.site
    noted = (_attributes(site, path[:end]) for end, letter in enumerate(path + "/") if letter == "/")
    return FileSystem(site.files).real(path) if any(each and each.is_link for each in noted) else path


def _spelt(exchange: Exchange, uri: str) -> str:
    for block in reversed(exchange.chain):
        if block.all("alias"):
            return _aliased(block, exchange.text(block.get("alias")), uri)
        if block.all("root"):
            break
    return placed(exchange.value("root", "html")).rstrip("/") + uri


def _aliased(location: Entry, alias: str, uri: str) -> str:
    return alias if location.args[0] in ("~", "~*") else alias + uri[len(location.args[-1]) :]


def serve(exchange: Exchange) -> None:
    """Serve the static file for a request. Raises Finished with the response."""
    tries = next(iter(exchange.chain[-1].all("try_files")), None)  # try_files is not inherited from outer blocks
    if exchange.chain[-1].all("stub_status"):
        counts = f" {exchange.site.served + 1}" * 3
        text = (
            f"Active connections: 1 \nserver accepts handled requests\n{counts} \nReading: 0 Writing: 1 Waiting: 0 \n"
        )
        raise Finished(200, text, (("Content-Type", "text/plain"),))
    if tries is not None:
        _try(exchange, tries.args)
    if exchange.request.method not in ("GET", "HEAD", "POST"):
        raise Finished(405)
    _file(exchange, exchange.uri)


def tried(exchange: Exchange) -> None:
    """Apply `try_files $uri =404` before a script request goes to its backend. Raises Finished."""
    tries = exchange.setting("try_files")
    if tries is not None and tries.args[-1].startswith("=") and not _is_vacant(exchange):
        _try(exchange, tries.args)


def _is_vacant(exchange: Exchange) -> bool:
    """Return whether the document root is in an empty volume that a placeholder app would have filled."""
    site, root = exchange.site, path_of(exchange, "/")
    volume = next((each for each in site.volumes if root.startswith(each)), "")
    return bool(volume) and not any(name != volume and name.startswith(volume) for name in site.files)


def _try(exchange: Exchange, names: tuple[str, ...]) -> None:

    files = exchange.site.files
    for name in names[:-1]:
        uri, folder = exchange.text(name.removesuffix("/")) or "/", name.endswith("/")
        if exists(files, path_of(exchange, uri), "d" if folder else "f") and (folder or not uri.endswith("/")):
            exchange.uri = normal(uri)
            return
    last = exchange.text(names[-1])
    if last.startswith("="):
        raise Finished(int(last[1:]))
    exchange.redirect(last)


def named(exchange: Exchange, name: str) -> None:
    """Handle the request in a named location, such as `@fallback`. Raises Finished."""
    from k8slab.programs.plugins.apps.web.nginx import upstream

    found = next((each for each in exchange.chain[1].all("location") if each.args[-1] == name), None)
    if found is None:
        exchange.complain(f'could not find named location "{name}"')
        raise Finished(500)
    exchange.chain = [*exchange.chain[:2], found]
    exchange._rewrite(found)
    if exchange.known.pop("moved", False):
        exchange.redirect(exchange.uri)
    upstream.pass_on(exchange)
    serve(exchange)


def _attributes(site: Site, path: str) -> Attributes | None:
    """Return a file's mode, owner and modification time, or None if they are the defaults."""
    noted = site.files.get(path + MARK)
    return Attributes.parse(noted) if noted else None


def _may(exchange: Exchange, path: str) -> bool:
    """Return whether the worker processes may traverse a file's parent directories and read it."""
    uid, *groups = exchange.nginx.worker
    above = [(path[:end], 1) for end, letter in enumerate(path) if letter == "/"]
    for name, bit in (*above, (path, 4)) if uid else ():
        own = _attributes(exchange.site, name)
        if own is not None and not own.mode >> (6 if uid == own.uid else 3 if own.gid in groups else 0) & bit:
            return False
    return True


def _open(exchange: Exchange, path: str, status: int = 403, level: str = "error") -> None:
    """Raise Finished with an error status if the worker processes may not read a file."""
    if not _may(exchange, path):
        exchange.complain(f'open() "{path}" failed (13: Permission denied)', level=level)
        raise Finished(status)


def _file(exchange: Exchange, uri: str) -> None:

    files, path = exchange.site.files, path_of(exchange, uri)
    if path in files and not uri.endswith("/"):
        _open(exchange, path)
        raise Finished(*(405,) if exchange.request.method == "POST" else (200, files[path], _about(exchange, path)))
    folder = path.rstrip("/") + "/"
    names = [exchange.text(name) for entry in exchange.settings("index") for name in entry.args] or ["index.html"]
    if not (folder == SITE and SITE in exchange.site.volumes) and not exists(files, path.rstrip("/") or "/", "d"):
        what = f'"{folder}{names[0]}" is not found' if uri.endswith("/") else f'open() "{path}" failed'
        if exchange.value("log_not_found") != "off":
            exchange.complain(f"{what} (2: No such file or directory)")
        raise Finished(404)
    if not uri.endswith("/"):
        query = exchange.known["is_args"] + exchange.known["args"]
        raise Finished(301, None, (("Location", f"{uri}/{query}"),))
    if not _may(exchange, folder):
        exchange.complain(f'"{folder}{names[0]}" is forbidden (13: Permission denied)')
        raise Finished(403)
    for name in names:
        if name.startswith("/") or folder + name in files or (name.endswith(".php") and _is_vacant(exchange)):
            exchange.redirect(name if name.startswith("/") else uri + name)
    if exchange.value("autoindex") == "on":
        if exchange.value("autoindex_format", "html") == "json":
            raise Finished(200, _listed(folder, exchange.site), (("Content-Type", "application/json"),))
        exact = exchange.value("autoindex_exact_size", "on") == "on"
        raise Finished(200, _listing(uri, folder, exchange.site, exact), (("Content-Type", "text/html"),))
    exchange.complain(f'directory index of "{folder}" is forbidden')
    raise Finished(403)


def _about(exchange: Exchange, path: str) -> tuple[tuple[str, str], ...]:
    """Return a static file's response headers. An unmodified file has the container's start time."""
    site = exchange.site
    written = (_attributes(site, path) or Attributes()).at or site.started
    tag = f'"{written // SECOND:x}-{len(site.files[path].encode()):x}"'
    kind, changed = ("Content-Type", kind_of(exchange, path)), ("Last-Modified", web_date(written))
    return kind, changed, *[("ETag", tag)] * (exchange.value("etag") != "off"), ("Accept-Ranges", "bytes")


def kind_of(exchange: Exchange, path: str) -> str:
    """Return the MIME type for a path's file extension."""
    kind = path.rpartition(".")[2] if "." in path.rpartition("/")[2] else ""
    given = {end: line.name for block in exchange.settings("types") for line in block.block for end in line.args}
    # The simulated mime.types is only an excerpt. Without any `types` block, nginx knows three types.
    known = {**TYPES, **given} if "html" in given else given or {end: TYPES[end] for end in ("html", "gif", "jpg")}
    return known.get(kind) or exchange.value("default_type", "text/plain")


def _names(files: Mapping[str, str], folder: str) -> list[str]:
    names = {name[len(folder) :].partition("/")[0] for name in files if name.startswith(folder)}
    shown = (name for name in names if name and name[0] != "." and name[-1] != MARK)
    return sorted(shown, key=lambda name: (folder + name in files, name))


def _listed(folder: str, site: Site) -> str:
    """Return a directory listing in the format of `autoindex_format json`."""
    lines = []
    for name in _names(site.files, folder):
        is_file, date = folder + name in site.files, web_date(site.started)
        size = f', "size":{len(site.files[folder + name].encode())}' if is_file else ""
        lines.append(f'{{ "name":"{name}", "type":"{"file" if is_file else "directory"}", "mtime":"{date}"{size} }}')
    return "[\r\n" + ",\r\n".join(lines) + "\r\n]"


def _sized(size: int) -> str:
    for scale, letter in ((1 << 30, "G"), (1 << 20, "M"), (1 << 10, "K")):
        if size >= scale and size > 9999:
            return f"{round(size / scale)}{letter}"
    return str(size)


def _listing(uri: str, folder: str, site: Site, exact: bool) -> str:
    """Return the HTML directory listing of `autoindex`."""
    files, stamp = site.files, time_local(site.started)
    date = f"{stamp[:2]}-{stamp[3:6]}-{stamp[7:11]} {stamp[12:17]}"
    lines = ""
    for name in _names(files, folder):
        is_file = folder + name in files
        shown, size = (name, len(files[folder + name].encode())) if is_file else (name + "/", "-")
        told = size if exact or not isinstance(size, int) else _sized(size)
        lines += f'<a href="{shown}">{shown}</a>{"":{max(51 - len(shown), 1)}}{date}{told:>{20 if exact else 8}}\r\n'
    title = f"Index of {uri}"
    return (
        f"<html>\r\n<head><title>{title}</title></head>\r\n<body>\r\n<h1>{title}</h1><hr><pre>"
        f'<a href="../">../</a>\r\n{lines}</pre><hr></body>\r\n</html>\r\n'
    )
