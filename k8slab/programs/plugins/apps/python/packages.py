"""`pip`, and the simulated packages that it can install, such as `flask`, `requests` and `redis`."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.python.limits import UnknownPackage
from k8slab.programs.plugins.apps.python.pypi import (
    databases,
    fastapi,
    flask,
    kubernetes_client,
    prometheus_client,
    redis_client,
    requests,
    small_packages,
)
from k8slab.programs.plugins.apps.python.values import Module
from k8slab.programs.runtime.options import no_effect
from k8slab.programs.runtime.program import EVERY_LIBRARY

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session
    from k8slab.programs.runtime.context import Context

Argv = list[str]
PLACE = "/usr/local/lib/python3/site-packages"
PIP = "25.3"
BRINGS = {
    "psycopg2": ("psycopg2-binary",), "psycopg": ("psycopg-binary",), "mysql": ("mysql-connector-python",),
    "MySQLdb": ("mysqlclient",), "bson": ("pymongo",), "yaml": ("pyyaml",), "prometheus_client": ("prometheus-client",),
    "dotenv": ("python-dotenv",), "flask_cors": ("flask-cors",), "pydantic": ("fastapi",), "starlette": ("fastapi",),
    "urllib3": ("requests",), "werkzeug": ("flask",), "jinja2": ("flask",),
}  # fmt: skip
"""The PyPI packages that provide each importable module."""
INSTALLED = "/var/lib/dpkg/installed"
"""The same path as in `runtime/packages.py`, which depends on this module and so cannot be imported here."""
BRINGING = ("flask", "gunicorn", "uvicorn", "celery", "jupyter", "locust", "mlflow", "pytest", "streamlit")
"""The packages that install a command. Most of these commands only report that they are not simulated."""
VERSIONS = {
    "gunicorn": "23.0.0", "flask": "3.1.2", "requests": "2.32.5", "redis": "7.1.0", "fastapi": "0.124.4",
    "uvicorn": "0.38.0", "psycopg2-binary": "2.9.11", "pymongo": "4.15.5", "kubernetes": "34.1.0", "pyyaml": "6.0.3",
    "prometheus-client": "0.23.1", "prometheus_client": "0.23.1", "pymysql": "1.1.2", "mysql-connector-python": "9.5.0",
    "numpy": "2.3.5", "pandas": "2.3.3", "boto3": "1.42.9", "pika": "1.3.2", "pytest": "9.0.2", "django": "6.0",
}  # fmt: skip
NEEDED = {"flask": ("blinker-1.9.0", "click-8.3.1", "itsdangerous-2.2.0", "jinja2-3.1.6", "markupsafe-3.0.3",
"werkzeug-3.1.4"),
          "requests": ("certifi-2025.11.12", "charset_normalizer-3.4.4", "idna-3.11", "urllib3-2.6.1")}  # fmt: skip


def pip(shell: Context, argv: Argv) -> int:
    """Run `pip install NAME...`, `pip install -r FILE`, `pip list` or `pip --version`."""
    words = argv[1:]
    if words[:1] in (["--version"], ["-V"]):
        shell.write(f"pip {PIP} from /usr/local/lib/python3/site-packages/pip (python 3)\n")
        return 0
    there = sorted({path[len(PLACE) + 1 :].partition("/")[0] for path in shell.files if path.startswith(PLACE + "/")})
    if words[:1] in (["list"], ["freeze"]):
        versions = {name: VERSIONS.get(name, "1.0.0") for name in there}
        if words[0] == "freeze":
            shell.write("".join(f"{name}=={version}\n" for name, version in versions.items()))
            return 0
        rows = sorted({**versions, "pip": PIP}.items())
        width = max(len("Package"), *(len(name) for name, _ in rows))
        rows = [
            ("Package", "Version"),
            ("-" * width, "-" * max(len("Version"), *(len(each) for _, each in rows))),
            *rows,
        ]
        shell.write("".join(f"{name:<{width}} {version}\n" for name, version in rows))
        return 0
    if words[:1] == ["show"]:
        for name in words[1:]:
            if name.lower() not in there:
                shell.complain(f"WARNING: Package(s) not found: {name}")
                return 1
            shell.write(f"Name: {name}\nVersion: {VERSIONS.get(name.lower(), '1.0.0')}\nLocation: {PLACE}\n")
        return 0
    if words[:1] != ["install"]:
        shell.complain(f'ERROR: unknown command "{"".join(words[:1])}"')
        return 1
    names: Argv = []
    rest = words[1:]
    while rest:
        word = rest.pop(0)
        if word in ("-r", "--requirement") and rest:
            path = shell.path(rest.pop(0))
            if path not in shell.files:
                shell.complain(
                    f"ERROR: Could not open requirements file: [Errno 2] No such file or directory: '{path}'"
                )
                return 1
            text = re.sub("[\0\ufeff\udcff\udcfe]", "", str(shell.files[path]))  # PowerShell writes UTF-16.
            names.extend(line.split("#")[0].strip() for line in text.splitlines())
        elif word in ("-t", "--target", "-i", "--index-url", "--root-user-action", "--timeout"):
            del rest[:1]
        elif not word.startswith("-"):
            names.append(word)
    quiet = {"-q", "--quiet", "-qq"} & {*words}
    done = []
    for each in filter(None, names):
        if each.startswith((".", "/", "-")) or "://" in each:  # A local project, a URL or a file's option.
            no_effect(shell, ["pip", "install", each])
            continue
        found = re.match(r"([\w.-]+)(?:\[.*?\])?\s*(?:==\s*([\w.]+))?", each)
        if found is None:
            continue
        name = found[1].lower()
        shell.write("" if quiet else f"Collecting {each}\n")
        shell.command(["mkdir", "-p", f"{PLACE}/{name}"])
        shell.store(f"{PLACE}/{name}/__init__.py", "")
        if name in BRINGING:
            shell.change(f"{INSTALLED}/{name}", "")
        done.extend([*NEEDED.get(name, ()), f"{name}-{found[2] or VERSIONS.get(name, '1.0.0')}"])
        shell.sleep(SECOND)
    if done and not quiet:
        shell.write(f"Installing collected packages: {', '.join(item.rpartition('-')[0] for item in done)}\n")
        shell.write(f"Successfully installed {' '.join(done)}\n")
    return 0


def has_package(shell: Context, top: str) -> bool:
    """Return whether a package that provides this module is installed."""
    names = (top, top.replace("_", "-"), *BRINGS.get(top, ()))
    return any(f"{PLACE}/{each}/__init__.py" in shell.files for each in names)


def installed(session: Session, name: str) -> Module | None:
    """Return an installed package's module, or None if it is not installed.

    Raises Unfollowed if it is not simulated.
    """
    top = name.partition(".")[0]
    if EVERY_LIBRARY in session.shell.files:
        if top not in MODULES:
            raise UnknownPackage(f"the package {name}")
    elif not has_package(session.shell, top):
        return None
    if name not in MODULES and top in MODULES and top != name:
        found = session.load(top).names.get(name.partition(".")[2])
        if isinstance(found, Module):
            return found
    if name not in MODULES:
        raise UnknownPackage(f"the package {name}")
    return MODULES[name](session)


MODULES: dict[str, Callable[[Session], Module]] = {
    "flask": flask.module, "requests": requests.module, "redis": redis_client.module, **databases.MODULES,
    **prometheus_client.MODULES, **fastapi.MODULES, **small_packages.MODULES, **kubernetes_client.MODULES,
}  # fmt: skip
