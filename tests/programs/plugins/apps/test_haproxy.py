"""HAProxy passes requests on as its configuration says. Expected texts are those of HAProxy 2.6 for the same files."""

import pytest

from k8slab import Lab
from k8slab.programs.plugins.apps.web.haproxy.command import haproxy
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import EMPTY, Answer, HTTPRequest, Site
from tests.programs.runtime.sandbox import WALL, Sandbox

NOBODY = (
    "<html><body><h1>503 Service Unavailable</h1>\nNo server is available to handle this request.\n</body></html>\n"
)
SITE = r"""
global
  log stdout format raw local0
defaults
  mode http
  log global
  option httplog
frontend f
  bind *:80
  monitor-uri /mon
  acl api path_beg /api
  acl shop hdr(host) -i shop.example
  http-request deny if { path /deny } !{ src 10.1.0.0/16 }
  http-request redirect location /new if { path /old }
  http-request return status 200 content-type text/plain string ok if { path /ret }
  use_backend dead if { path /dead }
  use_backend checked if { path /checked }
  use_backend spare if { path /spare }
  use_backend weighed if { path /w }
  use_backend b if api || shop
  stats enable
  stats uri /stats
backend dead
  server s 10.0.0.1:9
backend checked
  option httpchk GET /health
  server a 10.0.0.1:1 check
  server b 10.0.0.1:2 check
backend spare
  server s 10.0.0.1:9 check
  server b 10.0.0.1:2 backup
backend weighed
  server a 10.0.0.1:1 weight 3
  server b 10.0.0.1:2
backend b
  option forwardfor
  cookie ID insert
  http-request replace-path /api(/.*) \1
  http-response set-header X-B hi
  server a web:1 cookie one
  server b "${OTHER}:2" cookie two
listen raw
  mode tcp
  bind :81
  server s 10.0.0.1:9
"""


def world(query):
    """Ports 1 and 2 answer, the first of them is not healthy."""
    if isinstance(query, queries.AddressOf):
        return "" if query.host == "nowhere" else "10.0.0.1"
    if isinstance(query, queries.Ports):
        return [("*", 8080, "nginx", 1)]
    if query.port not in (1, 2):
        return Answer(0)
    if isinstance(query, queries.Connect):
        return 1, ""
    request = query.request
    body = f"{query.port} {request.path} {request.header('X-Forwarded-For')}"
    return Answer(500 if (query.port, request.path) == (1, "/health") else 200, body.strip())


def start(text, *options, version="2.6.12"):
    box = Sandbox({"/h.cfg": text}, {"OTHER": "web", "HAPROXY_VERSION": version}, world)
    return box, *box.run(haproxy, "haproxy", *options, "-f", "/h.cfg")


@pytest.fixture
def get():
    server, site = start(SITE)[0].served.server, Site({}, {}, WALL, ask=world, memory={})
    return lambda path, **more: server.answer(HTTPRequest(path, **more), site)


def test_rules_answer_by_themselves(get):
    assert get("/mon").body == "<html><body><h1>200 OK</h1>\nService ready.\n</body></html>\n"
    assert [get("/deny", client=client).status for client in ("10.2.0.1", "10.1.0.1")] == [403, 503]
    assert (get("/old").status, get("/old").header("location"), get("/ret").body) == (302, "/new", "ok")
    assert get("/x").body == get("/dead").body == NOBODY
    assert get("/", port=81).status == EMPTY


def test_servers_take_turns_by_weight_and_health(get):
    assert "".join(get("/w").body[0] for _ in range(8)) == "11121112"
    assert {get(path).body[0] for path in ("/checked", "/checked", "/checked", "/spare")} == {"2"}
    rows = [line.split(",") for line in get("/stats;csv").body.splitlines()]
    assert [(row[1], row[7], row[17]) for row in rows if row[0] == "checked"] == [
        ("a", "0", "DOWN"), ("b", "3", "UP"), ("BACKEND", "3", "UP"),
    ]  # fmt: skip


def test_requests_and_answers_are_changed_on_their_way(get):
    answer = get("/api/users?a=1", client="10.3.0.4")
    assert answer.body == "1 /users?a=1 10.3.0.4"
    assert answer.headers == (("x-b", "hi"), ("set-cookie", "ID=one; path=/"))
    assert " [18/Dec/2026:02:55:53.000] f b/a " in answer.log[0]
    assert answer.log[0].endswith('"GET /api/users?a=1 HTTP/1.1"')
    headers = (("Host", "SHOP.example"), ("Cookie", "ID=one"))
    assert [get("/", headers=headers).body[0] for _ in range(2)] == ["1", "1"]


@pytest.mark.parametrize(
    ("text", "complaint"),
    (
        ("listen a\n bind :80", "[/h.cfg:2]: Missing LF on last line, file might have been truncated at position 10."),
        ("listen a\n bnd :80\n", "[/h.cfg:2] : unknown keyword 'bnd' in 'listen' section; did you mean 'bind' maybe ?"),
        ("frontend a\n bind :80\n default_backend x\n", "Proxy 'a': unable to find required default_backend: 'x'."),
        ("listen a\n bind :80\n use_backend a if foo\n", "while parsing switching rule : no such ACL : 'foo'."),
        ('listen a\n bind :80\n server s "${X}"\n', "'server' expects <name> and <addr>[:<port>] as arguments."),
        ("listen a\n bind :80\n server s nowhere:80\n", "'server a/s' : could not resolve address 'nowhere'."),
        ("listen a\n bind abc\n", "'bind' : missing port specification in 'abc'"),
        ("listen a\n mode foo\n", "unknown proxy mode 'foo'."),
        ("listen a\n bind :8080\n", "cannot bind socket (Address already in use) for [0.0.0.0:8080]"),
        ("foo\n", "unknown keyword 'foo' out of section."),
        ("global\n", "No enabled listener found (check for 'bind' directives) ! Exiting."),
        ("frontend a\n mode http\n bind :80\n default_backend b\nbackend b\n", "use incompatible tcp backend 'b'"),
    ),
)
def test_mistakes_keep_it_from_starting(text, complaint):
    _, code, said = start(text)
    assert code == 1
    assert complaint in said


def test_it_checks_a_file_and_names_what_a_lab_leaves_out():
    assert start("listen a\n bind :80\n", "-c")[1:] == (0, "Configuration file is valid\n")
    assert start("listen a\n bind :80", version="1.7.14")[1] is None
    assert "not simulated in HAProxy, /h.cfg:3: stick on src" in start("listen a\n bind :80\n stick on src\n")[2]


def test_an_ambassador_leads_to_a_service_in_any_protocol():
    lab = Lab(workers=1)
    lab.kubectl("run store --image=redis --port=6379 --expose", echo=False)
    lab.apply(
        """
apiVersion: v1
kind: ConfigMap
metadata: {name: proxy}
data:
  haproxy.cfg: |
    global
      daemon
    listen store
      bind 127.0.0.1:7000
      server store store:6379 check
    listen web
      mode http
      bind *:8080
      server web 127.0.0.1:80
---
apiVersion: v1
kind: Pod
metadata: {name: shop}
spec:
  containers:
  - {name: client, image: redis, args: [sleep, infinity]}
  - {name: web, image: nginx}
  - {name: proxy, image: "haproxy:2.8-alpine", volumeMounts: [{name: proxy, mountPath: /usr/local/etc/haproxy}]}
  volumes: [{name: proxy, configMap: {name: proxy}}]
""",
        echo=False,
    )
    lab.run("1m")
    lab.kubectl("exec shop -c client -- redis-cli -p 7000 set fruit pear", echo=False)
    assert lab.kubectl("exec store -- redis-cli get fruit", echo=False).stdout == "pear\n"
    assert "Welcome to nginx!" in lab.kubectl("exec shop -c proxy -- wget -qO- localhost:8080", echo=False).stdout
