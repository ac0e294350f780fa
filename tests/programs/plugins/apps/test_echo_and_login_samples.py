"""Samples that tell what they were sent, and who may see what: requests as courses send them."""

import json

from k8slab.programs.plugins.apps.samples.httpbin import httpbin
from k8slab.programs.plugins.apps.samples.monolith import monolith
from k8slab.programs.runtime.exchange import HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin

SITE = Site({"HOSTNAME": "web"}, {}, 10**15, memory={})


def ask(server, path, image="", **fields):
    headers = tuple(fields.pop("headers", {}).items())
    return server(HTTPRequest(path, headers=headers, **fields), SITE, Origin(image))


def test_a_login_opens_what_is_secure():
    image = "kelseyhightower/monolith:1.0.0"
    assert ask(monolith, "/secure", image).status == 401
    assert ask(monolith, "/login", image).body == "authorization failed\n"
    told = ask(monolith, "/login", image, headers={"Authorization": "Basic dXNlcjpwYXNzd29yZA=="})
    token = json.loads(told.body)["token"]
    opened = ask(monolith, "/secure", image, headers={"Authorization": f"Bearer {token}"})
    assert opened.body == '{"message":"Hello"}\n'
    assert ask(monolith, "/secure", image, headers={"Authorization": f"Bearer {token}x"}).status == 401


def test_its_health_can_be_switched():
    codes = [ask(monolith, path, port=81).status for path in ("/readiness", "/readiness/status", "/readiness")]
    assert codes == [200, 200, 503]


def test_httpbin_tells_what_it_was_sent():
    form = {"Content-Type": "application/x-www-form-urlencoded", "Host": "bin:8000"}
    told = json.loads(ask(httpbin, "/post?x=1", method="POST", body="a=b", headers=form, client="10.0.0.9").body)
    assert (told["args"], told["form"], told["data"], told["json"]) == ({"x": "1"}, {"a": "b"}, "", None)
    assert (told["origin"], told["url"]) == ("10.0.0.9", "http://bin:8000/post?x=1")
    in_go = json.loads(ask(httpbin, "/get", "mccutchen/go-httpbin:v2.15.0", headers={"Accept": "*/*"}).body)
    assert in_go["headers"]["Accept"] == ["*/*"]


def test_httpbin_answers_as_its_path_asks():
    found = {path: ask(httpbin, path) for path in ("/status/503", "/redirect/2", "/basic-auth/a/b", "/post", "/nope")}
    assert [answer.status for answer in found.values()] == [503, 302, 401, 405, 404]
    assert found["/redirect/2"].header("Location") == "/relative-redirect/1"
