"""What nginx packs. The headers are those of the real nginx 1.22 with the same settings."""

import pytest

from tests.programs.containers.scenes import Scene, container, mounts

SETTINGS = """server { gzip on; gzip_vary on; root /etc/nginx/conf.d; }
server { listen 81; location / { proxy_pass http://127.0.0.1:80; } }"""
TEXT = "hello world " * 100
PLAIN = "Server Date Content-Type Content-Length Last-Modified Connection ETag Accept-Ranges"
PACKED = "Server Date Content-Type Last-Modified Connection Vary ETag Content-Encoding"


@pytest.fixture(scope="module")
def scene():
    files = {"a.conf": SETTINGS, "a.html": TEXT, "a.txt": TEXT, "short.html": "hi\n"}
    return Scene(
        container("nginx", **mounts(files="/etc/nginx/conf.d")), container("python", "sleep 999", "d"), files=files
    )


@pytest.mark.parametrize(
    ("words", "names"),
    (
        ("-I --compressed localhost/a.html", PACKED),
        ("-i --compressed localhost/a.html", PACKED.replace("Connection", "Transfer-Encoding Connection")),
        ("-I localhost/a.html", PLAIN.replace("ETag", "Vary ETag")),
        ("-I --compressed -H Via:x localhost/a.html", PLAIN.replace("ETag", "Vary ETag")),
        ("-I --compressed localhost/a.txt", PLAIN),
        ("-I --compressed localhost/short.html", PLAIN),
    ),
)
def test_headers_tell_what_is_packed(scene, words, names):
    head = scene.sh(f"curl -s {words}").partition("\r\n\r\n")[0]
    assert [line.partition(":")[0] for line in head.splitlines()[1:]] == names.split()
    assert ('ETag: W/"' in head) == ("Content-Encoding" in names)


@pytest.mark.parametrize(
    "line",
    (
        "curl -s --compressed localhost/a.html",
        "curl -s --compressed localhost:81/a.html",
        "curl -s -H Accept-Encoding:gzip localhost/a.html | gunzip",
        'pip install -q requests 2> /dev/null; python -c "import requests; '
        'print(requests.get(\\"http://localhost/a.html\\").text)"',
    ),
)
def test_clients_get_the_page_back(scene, line):
    assert scene.sh(line, "d").removesuffix("\n") == TEXT
