"""The `php` command, and PHP pages for web servers."""

from __future__ import annotations

import posixpath
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any
from urllib.parse import parse_qsl

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.plugins.apps.otherlang.perl import given
from k8slab.programs.plugins.apps.php.settings import extensions
from k8slab.programs.plugins.apps.php.state import Page
from k8slab.programs.plugins.apps.php.values import Array, keyed
from k8slab.programs.runtime.appended_files import whole
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

Argv = list[str]
TYPE = "text/html; charset=UTF-8"


def php(shell: JobContext, argv: Argv) -> int:
    """Run `php -r SCRIPT`, `php FILE`, `php -v`, `php -m` or `php -i`."""
    from k8slab.programs.plugins.apps.php.script import BUILTIN, run

    shell.sleep(30 * MILLISECOND)
    version = shell.vars.get("PHP_VERSION") or "8.5.0"
    words = argv[1:]
    if words[:1] == ["-f"]:
        words = words[1:]
    if words[:1] in (["-v"], ["--version"]):
        engine = f"Zend Engine v{int(version[0]) - 4}{version[1:]}"
        shell.write(
            f"PHP {version} (cli) (NTS)\nCopyright (c) The PHP Group\n{engine}, Copyright (c) Zend Technologies\n"
        )
        return 0
    if words[:1] == ["-m"]:
        names = sorted({*BUILTIN, *extensions(shell.vars, shell.files)}, key=str.lower)
        shell.write("[PHP Modules]\n" + "".join(f"{name}\n" for name in names) + "\n[Zend Modules]\n")
        return 0
    if words[:1] == ["-S"] and len(words) > 1:
        from k8slab.programs.plugins.apps.php.dev_server import develop

        return develop(shell, words[1:])
    if words[:1] == ["-i"]:
        words = ["-r", "phpinfo();"]
    if words[:1] == ["-r"] and len(words) > 1:
        return run(shell, words[1], "Command line code", ["Standard input code", *words[2:]], inside=True)[1]
    _, source = given(shell, ["php", *words])
    if source is None:
        if words:
            shell.write(f"Could not open input file: {words[-1]}\n")
        return int(bool(words))
    name = next((word for word in words if word != "-"), "Standard input code")
    return run(shell, source, name, words or ["-"])[1]


def _parsed(text: str) -> Array:
    """Parse the fields of a query string or form. `a[]` and `a[b]` become arrays."""
    found = Array()
    for name, value in parse_qsl(text, keep_blank_values=True):
        head, sign, rest = name.partition("[")
        if not sign:
            found.put(name, value)
            continue
        if not isinstance(found.get(keyed(head)), Array):
            found.put(head, Array())
        inner = found[keyed(head)]
        inner.put(rest.rstrip("]"), value) if rest != "]" else inner.add(value)
    return found


def asked(path: str, request: HTTPRequest, site: Site, root: str, name: str) -> Page:
    """Return the request data that a script sees: server variables, fields and body."""
    query = request.path.partition("?")[2]
    headers = {f"HTTP_{key.upper().replace('-', '_')}": value for key, value in request.headers if key.isascii()}
    route = path.removeprefix(root) if path.startswith(root) else "/" + posixpath.basename(path)
    port = f":{request.port}" if request.port != 80 else ""
    hosts = [line.split() for line in str(site.files.get("/etc/hosts", "")).splitlines()]
    own = next((line[0] for line in hosts if site.hostname in line[1:]), "127.0.0.1")
    server: dict[str, Any] = {
        "HTTP_HOST": f"{request.host}{port}", **headers, "SERVER_SOFTWARE": name, "SERVER_NAME": request.host,
        "SERVER_ADDR": own, "SERVER_PORT": str(request.port), "REMOTE_ADDR": request.client,
        "DOCUMENT_ROOT": root, "SCRIPT_FILENAME": path, "SERVER_PROTOCOL": "HTTP/1.1", "REQUEST_SCHEME": "http",
        "REQUEST_METHOD": request.method, "QUERY_STRING": query, "REQUEST_URI": request.path, "SCRIPT_NAME": route,
        "PHP_SELF": route, "CONTENT_TYPE": request.header("Content-Type"), "CONTENT_LENGTH": str(len(request.body)),
    }  # fmt: skip
    is_form = "json" not in request.header("Content-Type") and request.method == "POST"
    cookies = Array(
        dict(part.strip().partition("=")[::2] for part in request.header("Cookie").split(";") if part.strip())
    )
    fields = {"_GET": _parsed(query), "_POST": _parsed(request.body if is_form else ""), "_COOKIE": cookies}
    return Page(server, fields, request.body)


def _noted(said: str, request: HTTPRequest, site: Site, name: str) -> str:
    """Format a script's log line as its web server writes it."""
    if said.startswith("k8slab: ") or "Development" in name:
        return said
    if not name.startswith("Apache"):
        return f"NOTICE: PHP message: {said}"
    level = "error" if "error:" in said[:20] else "warn" if said.startswith("PHP Warning") else "notice"
    at = datetime.fromtimestamp(site.wall / SECOND, UTC).strftime("%a %b %d %H:%M:%S.%f %Y")
    return f"[{at}] [php:{level}] [pid 17:tid 17] [client {request.peer}] {said}"


def page(path: str, text: str, request: HTTPRequest, site: Site, root: str, name: str) -> Answer:
    """Run a PHP page for a request, and return the response with the lines for the server's log."""
    from k8slab.programs.plugins.apps.php.script import run
    from k8slab.programs.shell.run import Shell

    shell = Shell(dict(site.env), dict(site.files), wall=site.wall, ask=site.ask, cwd=posixpath.dirname(path), raw=True)
    shell.budget = site.budget
    shell.vars.setdefault("PHP_VERSION", "8.3.28")
    kind = "FPM/FastCGI" if name == "PHP" else "Apache 2.0 Handler"
    script, code = run(shell, text, path, [], asked(path, request, site, root, name), server=kind)
    said = "".join(script.said)
    if code == 1 and script.logged and script.logged[-1].startswith("k8slab: "):
        said += script.logged[-1] + "\n"  # the real PHP would continue, so show the notice in the page
    files = tuple((place, whole(value)) for _, effect, place, value in shell.effects if effect == "file")
    printed = [value for _, effect, value, _ in shell.effects if effect in ("out", "err")]
    usual = [("X-Powered-By", f"PHP/{shell.vars['PHP_VERSION']}")]
    if not any(each[0].lower() == "content-type" for each in script.headers):
        usual.append(("Content-Type", TYPE))
    logged = (_noted(each, request, site, name) for each in script.logged)
    log = (*(line for each in logged for line in each.splitlines()), *"".join(printed).splitlines())
    return Answer(script.status, said, (*usual, *script.headers), log, files, None, shell.now)
