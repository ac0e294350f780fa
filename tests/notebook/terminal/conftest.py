import os
import socket

import pytest


@pytest.fixture
def files(monkeypatch):
    """A loopback file server. Every host name resolves to it, so no test can reach another host."""
    from tests.notebook.terminal.file_server import config_map, file_server

    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda _host, *rest, **named: resolve("127.0.0.1", *rest, **named))
    with file_server({"/v1/a.yaml": config_map("a")}) as server:
        server.named = f"http://files.example:{server.server_port}"
        yield server
