"""The requests of real downloads: what they send, their limits, and the address rule."""

import gzip
import time
import zlib

import pytest

from k8slab.errors import DownloadError
from k8slab.notebook.terminal.downloads import browser, native, rules
from tests.notebook.terminal.file_server import config_map

PUBLIC = "93.184.215.14"
NOT_PUBLIC = """
127.0.0.1 0.0.0.0 10.1.2.3 172.16.0.1 192.168.1.1 169.254.0.1 100.64.0.1 224.0.0.1 ::1 :: fe80::1 fd00::1 fec0::1
::ffff:10.0.0.1 64:ff9b::a00:1 2002:a00:1:: localhost localhost. a.localhost printer nas.local 127.1 0x7f.0x1 2130706433
""".split()


def fetch(url):
    return native.fetch(url, True, False)


@pytest.mark.parametrize("host", NOT_PUBLIC)
def test_a_public_host_cannot_point_to(host):
    with pytest.raises(DownloadError, match="private or local"):
        rules.check_addresses(host, (), True)


def test_a_typed_host_may_be_private_but_not_link_local():
    assert not rules.check_addresses("wiki.example", ["10.0.0.1"], False)
    with pytest.raises(DownloadError, match="link-local"):
        rules.check_addresses("wiki.example", ["169.254.0.1"], False)


@pytest.mark.parametrize("second", [["10.0.0.1"], [PUBLIC, "127.0.0.1"]])
def test_a_name_that_turns_private_after_a_redirect_is_refused(files, monkeypatch, second):
    answers, contacted = iter([[PUBLIC], second]), []
    monkeypatch.setattr(native, "_resolve", lambda *_, **__: next(answers))
    monkeypatch.setattr(native, "_get", lambda _, to, *__: contacted.append(to) or rules.Download(302, b"", "", "/b"))
    with pytest.raises(DownloadError, match="private or local"):
        fetch("http://files.example/a")
    assert contacted == [PUBLIC]


def test_the_connection_uses_the_checked_address(files, monkeypatch):
    asked, resolve = [], native.socket.getaddrinfo
    monkeypatch.setattr(native.socket, "getaddrinfo", lambda *a, **k: asked.append(a[0]) or resolve(*a, **k))
    assert fetch(files.named + "/v1/a.yaml").data == config_map("a")
    assert asked.count("files.example") == 1
    assert files.headers[0]["Host"] == files.named.removeprefix("http://")


def test_no_credentials_or_cookies_are_sent(files, monkeypatch, tmp_path):
    (tmp_path / "netrc").write_text("default login me password secret\n")
    monkeypatch.setenv("NETRC", str(tmp_path / "netrc"))
    files.files["/moved"] = 302, {"Location": "v1/a.yaml", "Set-Cookie": "a=b"}, b""
    assert fetch(files.url + "/moved").data == config_map("a")
    assert [set(each) for each in files.headers] == [{"Host", "User-Agent", "Accept", "Accept-Encoding"}] * 2


def test_the_proxy_of_the_environment_is_used(files, monkeypatch):
    monkeypatch.setenv("http_proxy", files.url)
    files.files[files.named + "/b"] = b"through the proxy"
    assert fetch(files.named + "/b").data == b"through the proxy"
    monkeypatch.setenv("no_proxy", "files.example")
    assert fetch(files.named + "/b").status == 404


@pytest.mark.parametrize(
    ("response", "reason"),
    [
        (b"x" * 1001, "larger than"),
        ((200, {"Content-Length": "5000"}, b""), "larger than"),
        ((200, {"Content-Encoding": "gzip"}, gzip.compress(bytes(100_000), mtime=0)), "larger than"),
        ((200, {"Content-Encoding": "gzip"}, gzip.compress(b"kind: Pod", mtime=0)[:-9]), "invalid gzip"),
        ((200, {"Content-Encoding": "gzip"}, gzip.compress(bytes(600), mtime=0) * 2), "larger than"),
        ((200, {"Content-Encoding": "gzip, gzip"}, gzip.compress(gzip.compress(bytes(2000)))), "larger than"),
        ((200, {"Content-Encoding": "deflate"}, zlib.compress(bytes(100_000))), "larger than"),
        ((200, {"Content-Encoding": "deflate"}, zlib.compress(b"kind: Pod")[:-6]), "invalid deflate"),
        ((200, {"Content-Encoding": "br"}, b"\x0b\x04"), "compressed the file with br"),
        ((200, {"Content-Length": "50"}, b"half"), "request failed"),
        ((302, {"Location": "/bad"}, b""), "more than 10 times"),
        ((302, {"Location": "file:///no-such-file"}, b""), "not a valid HTTP"),
        ((302, {"Location": "http://me:secret@files.example/"}, b""), "no credentials"),
    ],
    ids=range(13),
)
def test_a_bad_response_is_refused(files, monkeypatch, response, reason):
    monkeypatch.setattr(rules, "MAX_BYTES", 1000)
    files.files["/bad"] = response
    with pytest.raises(DownloadError, match=reason):
        fetch(files.url + "/bad")


TEXT = b"kind: Pod\n"
PACKED = gzip.compress(TEXT, mtime=0)


@pytest.mark.parametrize(
    ("path", "coding", "body", "content"),
    [
        ("/b.yaml", "GZIP", PACKED, TEXT),
        ("/b.yaml", "x-gzip", PACKED, TEXT),
        ("/b.yaml", "gzip", PACKED * 2 + bytes(8), TEXT * 2),
        ("/b.yaml", "identity", TEXT, TEXT),
        ("/b.yaml", "UTF-8", TEXT, TEXT),
        ("/b.yaml", "identity,, gzip", PACKED, TEXT),
        ("/b.yaml", "gzip, Deflate", zlib.compress(PACKED), TEXT),
        ("/b.yaml", "deflate", zlib.compress(TEXT, wbits=-15), TEXT),
        ("/b.tgz", "x-gzip", PACKED, PACKED),
        ("/b.tgz", "gzip", gzip.compress(PACKED), PACKED),
    ],
    ids=range(10),
)
def test_content_codings_are_decoded(files, path, coding, body, content):
    files.files[path] = 200, {"Content-Encoding": coding}, body
    assert fetch(files.url + path).data == content


def test_headers_that_trickle_reach_the_time_limit(files, monkeypatch):
    def trickle(stream):
        for byte in b"HTTP/1.0 200 OK\r\nServer: a slow one\r\n\r\n":
            stream.write(bytes([byte]))
            time.sleep(0.05)

    monkeypatch.setattr(rules, "MAX_SECONDS", 0.2)
    files.files["/slow"] = trickle
    with pytest.raises(DownloadError, match="did not finish"):
        fetch(files.url + "/slow")


def test_the_site_takes_examples_from_their_repository():
    assert browser.source_of("https://k8s.io/examples/pods/a.yaml").endswith("/main/content/en/examples/pods/a.yaml")
    assert browser.source_of(other := "https://k8s.io.example/examples/a.yaml") == other
