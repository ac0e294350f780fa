"""nginx reads its configuration as it does in reality. Expected texts are those of nginx 1.22 for the same files."""

import json
import re
from pathlib import Path

import pytest

from k8slab.programs.plugins.apps.web.nginx.command import nginx
from k8slab.programs.plugins.commands.network.openssl.apr1 import apr1
from k8slab.programs.runtime.exchange import Answer, HTTPRequest
from tests.programs.runtime.sandbox import Sandbox

MAIN = "events {} http { access_log /dev/stdout; include /etc/nginx/conf.d/*.conf; default_type text/plain; }"
SITE = "/etc/nginx/conf.d/default.conf"


def box(text, **options):
    return Sandbox({"/etc/nginx/nginx.conf": MAIN, SITE: text + "\n", **options.pop("files", {})}, **options)


@pytest.mark.parametrize(
    ("text", "complaint"),
    (
        ("server { listen 80 location / { } }", 'directive "listen" is not terminated by ";" in {}:1'),
        ("server { listen 80; locaton / { } }", 'unknown directive "locaton" in {}:1'),
        ("server { listen 80;", 'unexpected end of file, expecting "}" in {}:2'),
        ("server { listen 80; } }", 'unexpected "}" in {}:1'),
        ("server { listen abc; }", 'host not found in "abc" of the "listen" directive in {}:1'),
        ("server { root a b; }", 'invalid number of arguments in "root" directive in {}:1'),
        (
            "server {\n  location / { proxy_pass http://nowhere:80; }\n}",
            'host not found in upstream "nowhere" in {}:2',
        ),
        ("server { location / { proxy_pass backend; } }", "invalid URL prefix in {}:1"),
        ("upstream b { }", "no servers are inside upstream in {}:1"),
        ('server { return 200 "hi; }', 'unexpected end of file, expecting ";" or "}" in {}:2'),
        ("server { listen 80; listen 80; }", "a duplicate listen 0.0.0.0:80 in {}:1"),
        ("listen 80;", '"listen" directive is not allowed here in {}:1'),
        ("server { location / { } location / { } }", 'duplicate location "/" in {}:1'),
        ("server { add_header X $foo; }", 'unknown "foo" variable'),
        ("server { autoindex yes; }", 'invalid value "yes" in "autoindex" directive, it must be "on" or "off" in {}:1'),
        ("server { root /a; root /b; }", '"root" directive is duplicate in {}:1'),
        ("server { listen 99999; }", 'invalid port in "99999" of the "listen" directive in {}:1'),
        ("server;", 'directive "server" has no opening "{" in {}:1'),
        ("limit_req_zone $uri zone=a:1m rate=x/s;", 'invalid rate "rate=x/s" in {}:1'),
        ("split_clients $uri $v { half a; * b; }", 'invalid percent value "half" in {}:1'),
        (
            "server { listen 443 ssl; }",
            'no "ssl_certificate" is defined for the "listen ... ssl" directive in {}:1',
        ),
        ("server { access_log /dev/stdout main; }", 'unknown log format "main" in {}:1'),
    ),
)
def test_mistakes_stop_it_in_its_own_words(text, complaint):
    said = complaint.replace("{}:", SITE + ":")
    code, output = box(text).run(nginx, "nginx", "-g", "daemon off;")
    assert code == 1 and output.endswith(f"nginx: [emerg] {said}\n") and f"[emerg] 1#1: {said}\n" in output
    code, output = box(text).run(nginx, "nginx", "-t")
    assert code == 1 and output.endswith("nginx: configuration file /etc/nginx/nginx.conf test failed\n")


def test_a_right_configuration_passes_its_test():
    code, output = box("server { listen 8080; gzip on; client_max_body_size 10m; }").run(nginx, "nginx", "-t")
    assert code == 0 and output == (
        "nginx: the configuration file /etc/nginx/nginx.conf syntax is ok\n"
        "nginx: configuration file /etc/nginx/nginx.conf test is successful\n"
    )


SERVERS = r"""
upstream group { server 10.0.0.1:9090; server 10.0.0.1:8081; }
map $arg_k $mapped { default no; a yes; ~^b both; }
server {
  listen 8080;
  root /srv;
  location /r { return 302 /x; }
  location /t { return 200 "hi $hostname $uri $args\n"; }
  location /p/ { proxy_pass http://10.0.0.1:8081/q/; }
  location /p2 {
    proxy_pass http://10.0.0.1:8081;
    proxy_set_header Host $host;
    proxy_set_header X-Real-IP $remote_addr;
  }
  location /dead { proxy_pass http://10.0.0.1:9090; }
  location ~ \.txt$ { return 403; }
  location /try { try_files $uri /index.html; }
  location /rw { rewrite ^/rw/(.*)$ /t/$1 last; }
  location /cond { if ($arg_x = 1) { return 200 "one $mapped"; } return 200 other; }
  location ~ ^/old/(.*)$ { return 301 /new/$1; }
  location /deny { deny all; }
  location /auth { auth_basic x; auth_basic_user_file /srv/pw; try_files /index.html =404; }
  location /group { proxy_pass http://group; }
}
server { listen 8081; location / { return 200 "$request_uri $http_host $http_x_real_ip\n"; } }
server { listen 8082; server_name a.test; return 200 a; }
server { listen 8082; server_name b.test; return 200 b; }
"""


@pytest.fixture(scope="module")
def running():
    found = box(SERVERS, files={"/srv/index.html": "hello\n", "/srv/sub/x": "1", "/srv/pw": "u:" + apr1("p", "salt")})
    code, output = found.run(nginx, "nginx", "-g", "daemon off;")
    assert (code, output) == (None, "")  # without `error_log ... notice` it begins in silence
    assert found.served.ports == (8080, 8081, 8082)
    return found


def get(running, path, port=8080, **more):
    return running.request(HTTPRequest(path, port=port, host="web", client="10.0.0.9", **more))


@pytest.mark.parametrize(
    ("path", "status", "body"),
    (
        ("/", 200, "hello\n"),
        ("/none", 404, None),
        ("/sub/", 403, None),
        ("/t?a=1", 200, "hi web-1 /t a=1\n"),
        ("/p/x?y=1", 200, "/q/x?y=1 10.0.0.1:8081 \n"),
        ("/p2/z", 200, "/p2/z web 10.0.0.9\n"),
        ("/dead", 502, None),
        ("/a.txt", 403, None),
        ("/try/3", 200, "hello\n"),
        ("/rw/x?q=1", 200, "hi web-1 /t/x q=1\n"),
        ("/cond?x=1&k=bc", 200, "one both"),
        ("/cond", 200, "other"),
        ("/deny", 403, None),
        ("/auth", 401, None),
        ("/group", 200, "/group group \n"),
    ),
)
def test_it_answers_by_its_configuration(running, path, status, body):
    answer = get(running, path)
    assert answer.status == status
    if body is None:
        assert f"<center><h1>{status} " in answer.body
    else:
        assert answer.body == body
    assert answer.log[-1].startswith(f'10.0.0.9 - - [18/Dec/2026:02:55:53 +0000] "GET {path} HTTP/1.1" {status} ')


def test_redirections_name_the_whole_address(running):
    assert get(running, "/r").header("Location") == "http://web:8080/x"
    assert get(running, "/sub").header("Location") == "http://web:8080/sub/"
    assert get(running, "/old/a").header("Location") == "http://web:8080/new/a"


def test_servers_are_chosen_by_name_and_files_take_no_posts(running):
    assert get(running, "/", 8082, headers=(("Host", "b.test"),)).body == "b"
    assert get(running, "/", 8082).body == "a"
    assert get(running, "/", method="POST").status == 405
    assert get(running, "/", 9999) == Answer(0)


def test_a_password_file_lets_in(running):
    assert get(running, "/auth", headers=(("Authorization", "Basic dTpw"),)).body == "hello\n"
    assert get(running, "/auth", headers=(("Authorization", "Basic dTp4"),)).status == 401


def test_a_port_that_is_taken_stops_it():
    taken = box("server { listen 80; }", world=lambda query: (1, ""))
    code, output = taken.run(nginx, "nginx")
    assert code == 1 and output.count("bind() to 0.0.0.0:80 failed (98: Address already in use)") == 10
    assert output.endswith("nginx: [emerg] still could not bind()\n")


RECORDED = json.loads(Path(__file__).with_name("nginx.json").read_text(encoding="utf-8"))
FILES = {
    "index.html": "<h1>Home</h1>\n", "about.html": "about\n", "50x.html": "sorry\n", "404.html": "none here\n",
    "app/index.html": "app\n", "img/a.png": "PNG\n", "data/x.json": '{"a":1}\n', "data/y.txt": "0123456789\n",
    "css/s.css": "b{}\n", "js/m.js": "1\n", "sub/deep/f.txt": "f\n", "noext": "n\n", "htpasswd": "bob:{PLAIN}pw\n",
}  # fmt: skip
TYPES = "text/html html; text/css css; text/plain txt; application/json json; image/png png;"
BEHIND = """server { listen 9090; default_type text/plain;
  location / { return 200 "back $request_method $request_uri host=$http_host xff=$http_x_forwarded_for \
real=$http_x_real_ip proto=$http_x_forwarded_proto x=$http_x_test up=$http_upgrade conn=$http_connection\n"; }
  location /missing { return 404; } location /moved { return 302 /to; } location /boom { return 500 oops; } }
"""


@pytest.mark.parametrize("case", RECORDED, ids=lambda case: case["conf"][:60])
def test_whole_servers_answer_as_recorded(case):
    """Each with the requests and answers of nginx 1.22, whose own pages are told by their status alone."""
    files = {f"/srv/{name}": text for name, text in FILES.items()}
    files["/etc/nginx/fastcgi_params"] = "fastcgi_param REQUEST_METHOD $request_method;\n"
    files["/etc/nginx/nginx.conf"] = MAIN.replace("text/plain;", f"application/octet-stream; types {{ {TYPES} }}")
    found = box(BEHIND + case["conf"], files=files)
    _, output = found.run(nginx, "nginx", "-g", "daemon off;")
    for said in case["said"]:
        assert re.sub(r":\d+$", "", said.replace("/etc/nginx/nginx.conf", SITE)) in output
    for method, path, headers, body, status, text, kept in case["requests"]:
        sent = tuple({"Host": "localhost:8080", "User-Agent": "t", **headers}.items())
        request = HTTPRequest(path, method, sent, body, host=sent[0][1].partition(":")[0], port=8080)
        answer = found.request(request)
        assert (answer.status, answer.body if text is not None else None) == (status, text), path
        told = {name.lower(): value for name, value in answer.headers}
        assert {name: told.get(name) for name in kept} == kept, path
