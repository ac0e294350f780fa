"""Kubeconfigs, credential plugins, proxies and retries, against local test servers."""

import base64
import json
import os
import socket
import ssl
import sys
import threading
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
import yaml

pytest.importorskip("httpx2")

from k8slab import Lab
from k8slab.base.pki.serving import serving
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
            if self.server.location:
                self.send_header("Location", self.server.location)
            self.end_headers()
            self.wfile.write(b'{"metadata": {"resourceVersion": "1"}, "items": []}')

    def log_message(self, *_):
        pass


@pytest.fixture
def server():
    with listening() as server:
        yield server


@pytest.fixture
def secure(tmp_path):
    issued, context = serving(1, ["localhost"], 0), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    (tmp_path / "server.pem").write_text(issued.certificate + issued.key)
    context.load_cert_chain(tmp_path / "server.pem")
    with listening(context) as server:
        server.cluster = {"server": server.url, "insecure-skip-tls-verify": True}
        yield server


@contextmanager
def listening(tls=None):
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.script, server.seen, server.tunnels, server.location = [], [], [], ""
        server.url = f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}"
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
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


def test_a_list_of_kubeconfigs_is_merged_and_paths_are_relative_to_their_file(secure, tmp_path):
    (tmp_path / "more").mkdir()
    (tmp_path / "more/token").write_text("from-file\n")
    (tmp_path / "empty").touch()
    first = write(tmp_path / "first", secure.cluster, users=None, contexts=None)
    user = {"tokenFile": "token", "as": "a", "as-uid": "7", "as-user-extra": {"a.io/b": ["c"]}}
    second = write(tmp_path / "more/second", {"server": "unused"}, user)
    listed = os.pathsep.join([str(tmp_path / "absent"), "", str(tmp_path / "empty"), first, second])
    connect(listed, "x", None).close()
    assert tokens(secure) == ["Bearer from-file"]
    assert (secure.seen[0]["Impersonate-Uid"], secure.seen[0]["Impersonate-Extra-a.io%2Fb"]) == ("7", "c")


def test_empty_fields_count_as_absent(secure, tmp_path):
    cluster = secure.cluster | {"proxy-url": "", "certificate-authority": "", "tls-server-name": None}
    user = {"token": "", "tokenFile": "", "client-key": "", "auth-provider": None} | plugin(tmp_path, {"token": "t"})
    connect(write(tmp_path / "config", cluster, user), "x", None).close()
    assert tokens(secure) == ["Bearer t"]


@pytest.mark.parametrize("scheme", ["http://", "HTTP://", ""])
@pytest.mark.parametrize(
    "user",
    [
        {"token": "t"},
        {"tokenFile": "absent"},
        {"username": "a", "password": "b"},
        {"auth-provider": {"name": "oidc", "config": {"id-token": "t"}}},
        {"exec": {"apiVersion": VERSION, "command": "./absent"}},
    ],
)
def test_no_credential_is_read_or_sent_without_tls(server, tmp_path, capsys, scheme, user):
    """kubectl 1.33 sent only the impersonation headers for these users, whatever the cluster's TLS settings were."""
    cluster = {"server": server.url.replace("http://", scheme), "insecure-skip-tls-verify": True}
    connect(write(tmp_path / "config", cluster, user | {"as": "other"}), "x", None).close()
    assert (tokens(server), server.seen[0]["Impersonate-User"]) == ([None], "other")
    assert "credentials are not sent" in capsys.readouterr().out


def test_a_redirect_does_not_take_the_token_to_a_server_without_tls(secure, server, tmp_path):
    secure.script, secure.location = [(308, None)], server.url
    with pytest.raises(RealClusterError, match="308"):
        connect(write(tmp_path / "config", secure.cluster, {"token": "t"}), "x", None)
    assert (tokens(secure), server.seen) == (["Bearer t"], [])


def test_a_stopped_mirror_sends_no_further_request(secure, tmp_path):
    secure.socket.listen(64)  # All watches connect at once.
    earlier = set(threading.enumerate())
    Lab.watch(write(tmp_path / "config", secure.cluster, {"token": "t"}), context="x").stop()
    count = len(secure.seen)
    for thread in set(threading.enumerate()) - earlier:
        thread.join()
    assert len(secure.seen) == count


def test_no_message_has_the_password_in_a_servers_url(server, tmp_path, capsys):
    server.script += [(400, None)]
    cluster = {"server": server.url.replace("//", "//admin:private-4711@")}
    with pytest.raises(RealClusterError, match=f"at {server.url} answered"):
        connect(write(tmp_path / "config", cluster), "x", None)
    assert capsys.readouterr().out == f"Connecting to {server.url} (context x), read-only.\n"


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


def test_a_plugin_runs_again_when_its_token_is_rejected_or_has_expired(secure, tmp_path):
    secure.script += [(401, None)]
    connect(write(tmp_path / "a", secure.cluster, plugin(tmp_path, {"token": "RUN"})), "x", None).close()
    expired = plugin(tmp_path, {"token": "RUN", "expirationTimestamp": "2001-01-01T00:00:00Z"})
    connect(write(tmp_path / "b", secure.cluster, expired), "x", None).close()
    assert tokens(secure) == ["Bearer 1", "Bearer 2", "Bearer 4"]


@pytest.mark.parametrize(
    ("status", "more", "error"),
    [
        ({"clientKeyData": "private"}, {}, "neither a token nor"),
        ({"token": "t"}, {"interactiveMode": "Always"}, "needs a terminal"),
        ({}, {"command": "./absent", "installHint": "Install it with brew."}, "absent.*Install it with brew"),
        ({}, {"args": ["-S", "-c", "raise SystemExit('Log in first.')"]}, "exit code 1. Log in first"),
    ],
)
def test_a_plugin_that_fails_says_why(secure, tmp_path, status, more, error):
    with pytest.raises(RealClusterError, match=error):
        connect(write(tmp_path / "config", secure.cluster, plugin(tmp_path, status, **more)), "x", None)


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
