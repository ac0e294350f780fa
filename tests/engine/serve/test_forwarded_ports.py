"""What real clients send through forwarded ports reaches the programs whole, and their answers the clients."""

import asyncio
import ssl
from concurrent.futures import ThreadPoolExecutor

import pytest

pytest.importorskip("wsproto", reason="the extra `serve` is not installed")

from k8slab import Lab
from k8slab.engine.serve.forwarded_connection import MOST, Conversation
from k8slab.programs.runtime.exchange import Answer


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.kubectl("run who --image=traefik/whoami --port=80", echo=False)
    lab.kubectl("run web --image=nginx --port=80", echo=False)
    assert lab.run_until_ready("2m")
    return lab


def run(work):
    """What a coroutine returns; in a thread, since a test of the browser may have left a loop running in this one."""
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(asyncio.run, work).result()


class Client:
    """Speaks to a port of a Pod over one connection."""

    def __init__(self, lab, pod, port=80):
        forward = lab.cluster.sessions.open("portforward", "default", pod, {}, None)

        async def ask(method, *args):
            return getattr(forward, method)(*args)

        self.conversation = Conversation(ask, port)

    def say(self, data):
        return run(self.conversation.receive(data))

    def __call__(self, text, body=""):
        raw = self.say(f"{text}\r\n\r\n{body}".encode()).decode()
        head, _, said = raw.partition("\r\n\r\n")
        return head, said


def test_headers_and_paths_arrive(lab):
    _, said = Client(lab, "who")("GET /a?b=1 HTTP/1.1\r\nHost: shop.example:8080\r\nX-Test: 1")
    assert "GET /a?b=1 HTTP/1.1\r\nHost: shop.example:8080\r\nX-Test: 1\r\n" in said


def test_bodies_arrive_and_are_heard_again_in_a_stored_lab(lab, tmp_path):
    client = Client(lab, "web")
    head, _ = client("HEAD / HTTP/1.1\r\nHost: x")
    assert head.startswith("HTTP/1.1 200 OK\r\nServer: nginx/")
    assert "\r\nContent-Length: 615" in head
    assert client("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 3", "a=b")[0].startswith("HTTP/1.1 405 Not Allowed")
    log = lab.kubectl("logs web --tail=2", echo=False).stdout
    assert '"HEAD / HTTP/1.1" 200' in log
    assert '"POST / HTTP/1.1" 405' in log
    lab.save(tmp_path / "lab")
    assert Lab.load(tmp_path / "lab").kubectl("logs web --tail=2", echo=False).stdout == log


def test_what_is_too_long_is_refused(lab):
    said = Client(lab, "web")(f"POST / HTTP/1.1\r\nHost: x\r\nContent-Length: {MOST + 1}", "x" * (MOST + 1))[0]
    assert said.startswith("HTTP/1.1 413 ")


def test_clients_may_speak_tls(lab):
    server = Client(lab, "who")
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    incoming, outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
    client = context.wrap_bio(incoming, outgoing, server_hostname="localhost")
    while True:
        try:
            client.do_handshake()
            break
        except ssl.SSLWantReadError:
            incoming.write(server.say(outgoing.read()))
    client.write(b"GET / HTTP/1.1\r\nHost: x\r\n\r\n")
    incoming.write(server.say(outgoing.read()))
    assert b"Hostname: who" in client.read(4096)


@pytest.mark.parametrize(
    ("answer", "said"),
    [
        (Answer(204), b"HTTP/1.1 204 No Content\r\n\r\n"),
        (
            Answer(302, "", (("Location", "/home"),)),
            b"HTTP/1.1 302 Found\r\nLocation: /home\r\nContent-Length: 0\r\n\r\n",
        ),
        (Answer(200, "x", (("Bad", "a\nb"),)), b""),
    ],
)
def test_answers_travel_as_they_are(answer, said):
    async def ask(method, *args):
        return answer

    assert run(Conversation(ask, 80).receive(b"GET / HTTP/1.1\r\nHost: x\r\n\r\n")) == said
