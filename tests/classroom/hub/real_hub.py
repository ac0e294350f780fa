"""A real JupyterHub on the loopback interface, set up by `k8slab hub`. Its users need no system accounts."""

from __future__ import annotations

import importlib.util
import os
import secrets
import shutil
import signal
import socket
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path
from urllib.parse import quote

from k8slab.base.hub_client.client import Client
from k8slab.base.hub_client.protocol import ACCESS_SCOPE
from k8slab.kernel.hub import CONFIG_FILE, write_hub
from tests.classroom.hub import mount_namespace

ROOT = Path(__file__).parents[3]
PROXY_FOLDER = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "k8slab/hub-proxy/node_modules/.bin")
IS_INSTALLED = bool(importlib.util.find_spec("jupyterhub")) and (PROXY_FOLDER / "configurable-http-proxy").exists()
MISSING = "needs JupyterHub and its proxy: run tests/classroom/hub/proxy/install"
INSTRUCTOR = "teacher"
COURSE = """\
title: Test course
lessons:
- name: pods
  exercises: [one-time-task, self-healing]
"""
#: The lines that follow those of `k8slab hub` in the configuration file.
_SETTINGS = """
c.JupyterHub.bind_url = "http://127.0.0.1:{public}{base}"
c.JupyterHub.hub_bind_url = "http://127.0.0.1:{hub}"
c.ConfigurableHTTPProxy.api_url = "http://127.0.0.1:{proxy}"
c.JupyterHub.authenticator_class = "dummy"
c.DummyAuthenticator.password = "{token}"
c.JupyterHub.spawner_class = "simple"
c.SimpleLocalProcessSpawner.home_dir_template = "{folder}/home/{{username}}"
import os
c.Spawner.pre_spawn_hook = lambda spawner: os.makedirs(spawner.home_dir, 0o700, exist_ok=True)
c.Spawner.env_keep = ["PATH", "PYTHONPATH", "JUPYTER_PATH"]
c.Spawner.start_timeout = c.Spawner.http_timeout = 300
c.Spawner.args += [
    "--allow-root",
    "--LabApp.news_url=",
    "--LabApp.extension_manager=readonly",
    "--LanguageServerManager.autodetect=False",
]
c.JupyterHub.services.append({{"name": "tests", "api_token": "{token}"}})
c.JupyterHub.load_roles.append(
    {{"name": "tests", "scopes": ["admin:users", "admin:groups", "tokens", "read:services"], "services": ["tests"]}}
)
"""


def free_ports(count: int) -> list[int]:
    """Return unused ports below the range that the system assigns, where another test's kernel could take one."""
    ports: set[int] = set()
    while len(ports) < count:
        port = 20_000 + secrets.randbelow(10_000)
        with suppress(OSError), socket.create_server(("127.0.0.1", port)):
            ports.add(port)
    return list(ports)


def new_session():
    """Return an HTTP session that ignores the environment's proxies."""
    import requests

    session = requests.Session()
    session.trust_env = False
    return session


class RealHub:
    """A running hub below the URL path ``base``, with one instructor. Every login has the same ``password``.

    ``with_checks`` lets its service grade. ``course_toml`` is the text of the instructor's ``grading/course.toml``.
    """

    #: Whether the hub creates Unix accounts, which it then does in a namespace of its own.
    creates_accounts = False

    def __init__(
        self,
        folder: Path,
        course: str = COURSE,
        base: str = "/",
        python: str = sys.executable,
        *,
        with_checks: bool = False,
        course_toml: str = "",
    ) -> None:
        (source := folder / "source").mkdir()
        (source / "course.yaml").write_text(course)
        if course_toml:
            (source / "grading").mkdir()
            (source / "grading/course.toml").write_text(course_toml)
        self.folder, self.data, self.password = folder, folder / "hub/class-data", secrets.token_hex()
        config = write_hub(folder / "hub", source, [INSTRUCTOR], with_checks=with_checks)
        public, hub, proxy, service = free_ports(4)
        self.url, self.service_url = f"http://127.0.0.1:{public}{base}", f"http://127.0.0.1:{service}"
        values = {"public": public, "hub": hub, "proxy": proxy, "folder": folder, "token": self.password, "base": base}
        self.configure(config, _SETTINGS.format(**values), service)
        self.pages = f"{self.url}services/k8slab/"
        path = os.pathsep.join([str(Path(python).parent), str(PROXY_FOLDER), os.environ["PATH"]])
        environment = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
        programs = [PROXY_FOLDER.parent, Path(python).parents[1], Path(shutil.which("node")).parents[1]]
        prefix = mount_namespace.command_prefix(folder, *programs) if with_checks or self.creates_accounts else []
        prefix += mount_namespace.with_private_accounts(folder) if self.creates_accounts else []
        with (folder / "hub.log").open("w") as log:
            self._process = subprocess.Popen(
                [*prefix, python, "-m", "jupyterhub", "-f", CONFIG_FILE],
                cwd=config.parent,
                env=environment | {"PATH": path, "PYTHONPATH": str(ROOT) if python == sys.executable else ""},
                stdout=log,
                stderr=log,
            )
        try:
            self.wait_for_service()
        except BaseException:
            self.close()
            raise

    def configure(self, config: Path, settings: str, service_port: int) -> None:
        """Add the tests' settings to the configuration file that `k8slab hub` has written."""
        arguments = f'("course"), {service_port}, grader_account={mount_namespace.ACCOUNT!r})'
        config.write_text(config.read_text().replace('("course"))', arguments) + settings)

    def wait_for_service(self) -> None:
        """Wait until the service answers through the proxy, which sends a visitor to the login."""
        for _ in range(1200):
            with suppress(OSError), new_session() as session:
                if "oauth2" in session.get(self.pages, allow_redirects=False).headers.get("Location", ""):
                    return
            if self._process.poll() is not None:
                break
            time.sleep(0.1)
        raise RuntimeError(self.log())

    def api(self, method: str, path: str, body: object = None):
        """Send a request to the hub's API as an administrator, and return the JSON answer."""
        with new_session() as session:
            headers = {"Authorization": f"token {self.password}"}
            response = session.request(method, f"{self.url}hub/api/{path}", json=body, headers=headers)
        response.raise_for_status()
        return response.json()

    def token(self, login: str, scope: str = ACCESS_SCOPE) -> str:
        """Create a user if needed, and return a token like that of their server."""
        with suppress(OSError):
            self.api("POST", f"users/{quote(login)}")
        return self.api("POST", f"users/{quote(login)}/tokens", {"scopes": [scope]})["token"]

    def client(self, login: str) -> Client:
        return Client(self.service_url, self.token(login))

    def log_in(self, login: str):
        """Return a session with the cookies of a browser that has logged in and visited the service."""
        session = new_session()
        session.headers["Sec-Fetch-Mode"] = "navigate"
        form = session.get(self.pages)
        session.post(form.url, {"username": login, "password": self.password, "_xsrf": session.cookies["_xsrf"]})
        return session

    def kill_service(self) -> None:
        """Kill the service's process. The hub starts a new one within 30 seconds."""
        os.kill(self.api("GET", "services/k8slab")["pid"], signal.SIGKILL)

    def log(self) -> str:
        """Return the end of the hub's log."""
        return (self.folder / "hub.log").read_text()[-6000:]

    def close(self) -> None:
        """Stop the hub, which stops its proxy, its service and the learners' servers."""
        self._process.terminate()
        try:
            self._process.wait(60)
        except subprocess.TimeoutExpired:
            self._process.kill()
