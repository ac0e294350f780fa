"""Kubeconfigs, credential plugins, proxies and retries, against local test servers."""

import base64
import json
import os
import socket
import sys
import threading
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
import yaml

pytest.importorskip("httpx2")

from k8slab import Lab
from k8slab.notebook.lab.real_cluster import transport
from k8slab.notebook.lab.real_cluster.inventory import RealClusterError
from k8slab.notebook.lab.real_cluster.opening import connect
from tests.real_cluster.control_plane import eventually

VERSION = "client.authentication.k8s.io/v1"
#: A plugin that records its input, and returns its argument as the status, with the number of the run for RUN.
PLUGIN = """
import json, os, sys
with open(os.environ["RECORD"], "a+") as record:
    print(os.environ["KUBERNETES_EXEC_INFO"], file=record)
    record.seek(0)
    status = json.loads(sys.argv[1].replace("RUN", str(len(record.readlines()))))
print(json.dumps(json.loads(os.environ["KUBERNETES_EXEC_INFO"]) | {"status": status}))
"""


class Handler(BaseHTTPRequestHandler):
    """An API server without objects, which first gives its scripted answers. It also acts as its own SOCKS5 proxy."""

    def handle(self):
        if self.rfile.peek(1)[:1] == b"\5":
            self.rfile.read(3)
            self.wfile.write(b"\5\0")
            self.server.tunnels.append(self.rfile.read(10))
            self.wfile.write(b"\5\0\0\1" + bytes(6))
        super().handle()

    def do_GET(self):
        self.server.seen.append(self.headers)
        code, wait = self.server.script.pop(0) if self.server.script else (200, None)
        if code:
            self.send_response(code)
            if wait is not None:
                self.send_header("Retry-After", wait)
            self.end_headers()
            self.wfile.write(b'{"metadata": {"resourceVersion": "1"}, "items": []}')

    def log_message(self, *_):
        pass


@pytest.fixture
def server():
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.script, server.seen, server.tunnels = [], [], []
        server.url = f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()


def write(path, cluster=None, user=None, **more):
    config = {"clusters": [{"name": "c", "cluster": cluster}], "users": [{"name": "u", "user": user}]}
    config["contexts"] = [{"name": "x", "context": {"cluster": "c", "user": "u", "namespace": ""}}]
    path.write_text(json.dumps(config | more))
    return str(path)


def plugin(folder, status, **more):
    env = [{"name": "RECORD", "value": str(folder / "record")}]
    args = ["-S", "-c", PLUGIN, json.dumps(status)]
    return {"exec": {"apiVersion": VERSION, "command": sys.executable, "args": args, "env": env, **more}}


def tokens(server):
    return [headers["Authorization"] for headers in server.seen]


@pytest.mark.parametrize(
    ("script", "requests", "error"),
    [
        ([(429, "0"), (503, "0"), (0, None)], 4, ""),
        ([(429, "0")] * 10, 11, ""),
        ([(429, "0")] * 11, 11, "429.*Try again later"),
        ([(429, None)], 1, "429"),
        ([(500, "soon")], 1, "500"),
        ([(400, "0")], 1, "400"),
    ],
)
def test_requests_are_repeated_as_in_client_go(server, tmp_path, monkeypatch, script, requests, error):
    monkeypatch.setattr(transport, "RESET_WAIT", 0)
    server.script += script
    path = write(tmp_path / "config", {"server": server.url})
    if error:
        with pytest.raises(RealClusterError, match=error):
            connect(path, "x", None)
    else:
        connect(path, "x", None).close()
    assert len(server.seen) == requests


def test_a_list_of_kubeconfigs_is_merged_and_paths_are_relative_to_their_file(server, tmp_path):
    (tmp_path / "more").mkdir()
    (tmp_path / "more/token").write_text("from-file\n")
    (tmp_path / "empty").touch()
    first = write(tmp_path / "first", {"server": server.url.removeprefix("http://")}, users=None, contexts=None)
    user = {"tokenFile": "token", "as": "a", "as-uid": "7", "as-user-extra": {"a.io/b": ["c"]}}
    second = write(tmp_path / "more/second", {"server": "unused"}, user)
    listed = os.pathsep.join([str(tmp_path / "absent"), "", str(tmp_path / "empty"), first, second])
    connect(listed, "x", None).close()
    assert tokens(server) == ["Bearer from-file"]
    assert (server.seen[0]["Impersonate-Uid"], server.seen[0]["Impersonate-Extra-a.io%2Fb"]) == ("7", "c")


def test_empty_fields_count_as_absent(server, tmp_path):
    cluster = {"server": server.url, "proxy-url": "", "certificate-authority": "", "tls-server-name": None}
    user = {"token": "", "tokenFile": "", "client-key": "", "auth-provider": None} | plugin(tmp_path, {"token": "t"})
    connect(write(tmp_path / "config", cluster, user), "x", None).close()
    assert tokens(server) == ["Bearer t"]


def test_a_socks_proxy_is_used(server, tmp_path):
    pytest.importorskip("socksio")
    cluster = {"server": server.url, "proxy-url": server.url.replace("http", "socks5")}
    connect(write(tmp_path / "config", cluster), "x", None).close()
    assert server.tunnels == [b"\5\1\0\1" + socket.inet_aton("127.0.0.1") + server.server_port.to_bytes(2, "big")]


def test_the_proxy_of_the_environment(monkeypatch):
    monkeypatch.setenv("https_proxy", "proxy.test:3128")
    monkeypatch.setenv("no_proxy", "10.0.0.0/8, .inside.test")
    hosts = ("10.1.2.3:6443", "api.inside.test", "localhost", "127.0.0.2", "192.0.2.1")
    assert [transport.environment_proxy(f"https://{host}") for host in hosts] == [None] * 4 + ["http://proxy.test:3128"]


def test_a_plugin_runs_again_when_its_token_is_rejected_or_has_expired(server, tmp_path):
    server.script += [(401, None)]
    connect(write(tmp_path / "a", {"server": server.url}, plugin(tmp_path, {"token": "RUN"})), "x", None).close()
    expired = plugin(tmp_path, {"token": "RUN", "expirationTimestamp": "2001-01-01T00:00:00Z"})
    connect(write(tmp_path / "b", {"server": server.url}, expired), "x", None).close()
    assert tokens(server) == ["Bearer 1", "Bearer 2", "Bearer 4"]


@pytest.mark.parametrize(
    ("status", "more", "error"),
    [
        ({"clientKeyData": "private"}, {}, "neither a token nor"),
        ({"token": "t"}, {"interactiveMode": "Always"}, "needs a terminal"),
        ({}, {"command": "./absent", "installHint": "Install it with brew."}, "absent.*Install it with brew"),
        ({}, {"args": ["-S", "-c", "raise SystemExit('Log in first.')"]}, "exit code 1. Log in first"),
    ],
)
def test_a_plugin_that_fails_says_why(server, tmp_path, status, more, error):
    with pytest.raises(RealClusterError, match=error):
        connect(write(tmp_path / "config", {"server": server.url}, plugin(tmp_path, status, **more)), "x", None)


@pytest.fixture
def served():
    pytest.importorskip("uvicorn")
    lab = Lab(workers=1, network="builtin")
    for command in ("create namespace shop", "run web --image=nginx -n shop"):
        lab.kubectl(command, echo=False)
    with lab.serve(port=0) as server:
        yield server


def test_a_plugin_gets_the_cluster_and_returns_a_certificate(served, tmp_path):
    config = yaml.safe_load(Path(served.kubeconfig).read_text())
    cluster, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
    extension = {"name": "client.authentication.k8s.io/exec", "extension": {"audience": "a"}}
    certificate, key = (base64.b64decode(user[f"client-{name}-data"]).decode() for name in ("certificate", "key"))
    status = {"clientCertificateData": certificate, "clientKeyData": key}
    user = plugin(tmp_path, status, provideClusterInfo=True)
    user["exec"]["args"][-1] = user["exec"]["args"][-1].replace("RUN", r"\u0052UN")  # base64 may contain these letters
    with closing(connect(write(tmp_path / "config", cluster | {"extensions": [extension]}, user), "x", None)) as opened:
        assert opened.namespace == ""
    given = json.loads((tmp_path / "record").read_text())
    assert given["spec"] == {"interactive": False, "cluster": cluster | {"config": {"audience": "a"}}}


def test_a_callback_observes_a_mirror(served):
    mirror, changes = Lab.watch(served.kubeconfig), []
    try:
        mirror.observe(changes.append, "namespaces")
        with served.cluster.gate.lock:
            served.cluster.client.patch("namespaces", "shop", {"metadata": {"labels": {"team": "a"}}})
        eventually(lambda: changes)
        assert (changes[0].type, changes[0].new.metadata.labels["team"]) == ("MODIFIED", "a")
    finally:
        mirror.stop()


def test_a_twin_starts_in_its_namespace_and_a_disconnected_mirror_warns(served, capsys):
    assert Lab.from_cluster(served.kubeconfig, namespace="shop").namespace == "shop"
    mirror = Lab.watch(served.kubeconfig, namespace="shop")
    try:
        assert mirror.twin().namespace == "shop"
        assert mirror.kubectl("get pods").stderr == ""
        mirror.get("pod/web")
        assert "last known state" not in capsys.readouterr().err
        served.stop()
        eventually(lambda: not mirror.connected)
        for ask in (
            lambda: mirror.kubectl("get pods"),
            lambda: mirror.get("pod/web"),
            lambda: mirror.run_until(lambda lab: lab.list("pods")),
            lambda: mirror.history,
            mirror.picture,
            mirror.diagnose,
        ):
            ask()
            assert capsys.readouterr().err.count("last known state") == 1
    finally:
        mirror.stop()
    assert "last known state" in mirror.kubectl("get pods", echo=False).stderr
