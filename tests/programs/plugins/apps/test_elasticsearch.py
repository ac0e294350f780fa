"""Requests to Elasticsearch that are written wrong, and many documents at once."""

import json
from base64 import b64encode

import pytest

from k8slab.programs.plugins.apps.nosql.elasticsearch.server import web
from k8slab.programs.runtime.exchange import HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin
from tests.programs.runtime.sandbox import WALL

FILLED = '{"index":{"_index":"a","_id":"1"}}\n{"n":1}\n{"index":{"_index":"a","_id":"2"}}\n{bad\n'


def ask(files, method, path, body="", login="", **env):
    site = Site({"discovery.type": "single-node", **env}, files, WALL, WALL, 0, None)
    headers = (("Authorization", "Basic " + b64encode(login.encode()).decode()),) if login else ()
    request = HTTPRequest(method=method, path=path, body=body, host="localhost", port=9200, headers=headers)
    answer = web(request, site, Origin("elasticsearch:8.15.0"))
    files.update(answer.files)
    return answer.status, json.loads(answer.body)


def test_a_document_that_is_none_fails_alone():
    files = {}
    status, told = ask(files, "POST", "/_bulk", FILLED)
    assert (status, told["errors"], [each["index"]["status"] for each in told["items"]]) == (200, True, [201, 400])
    assert ask(files, "GET", "/a/_count")[1]["count"] == 1


@pytest.mark.parametrize(
    ("method", "path", "body", "kind"),
    [
        ("POST", "/_bulk", '{"index":5}\n{}', "illegal_argument_exception"),
        ("PUT", "/a/_doc/3", "{bad", "x_content_parse_exception"),
        ("POST", "/a/_search", "{bad", "x_content_parse_exception"),
        ("POST", "/a/_search", "[1]", "parsing_exception"),
        ("POST", "/a/_search", '{"query":5}', "parsing_exception"),
        ("POST", "/a/_search", '{"aggs":{"x":{"terms":3}}}', "parsing_exception"),
        ("POST", "/a/_search", '{"size":"x"}', "illegal_argument_exception"),
        ("PUT", "/b", '{"settings":{"number_of_replicas":"x"}}', "illegal_argument_exception"),
    ],
)
def test_what_makes_no_sense_is_refused_and_changes_nothing(method, path, body, kind):
    files = {}
    ask(files, "POST", "/_bulk", FILLED)
    before = dict(files)
    status, told = ask(files, method, path, body)
    assert (status, told["error"]["type"], files) == (400, kind, before)


def test_settings_of_the_cluster_are_kept_until_they_are_taken_away():
    files, path, name = {}, "/_cluster/settings", "cluster.routing.allocation.enable"
    told = {"acknowledged": True, "persistent": {"cluster": {"routing": {"allocation": {"enable": "none"}}}}}
    assert ask(files, "PUT", path, json.dumps({"persistent": {name: "none"}})) == (200, {**told, "transient": {}})
    assert ask(files, "GET", path)[1]["persistent"] == {name: "none"}
    ask(files, "PUT", path, json.dumps({"persistent": {name: None}}))
    assert ask(files, "GET", path)[1] == {"persistent": {}, "transient": {}}


@pytest.mark.parametrize(
    ("login", "status", "said"),
    [
        ("", 401, "missing authentication credentials for REST request [/_count]"),
        ("elastic:no", 401, "unable to authenticate user [elastic] for REST request [/_count]"),
        ("elastic:pw", 200, ""),
    ],
)
def test_with_a_password_it_asks_who_somebody_is(login, status, said):
    found = ask({}, "GET", "/_count", login=login, ELASTIC_PASSWORD="pw")
    assert found[0] == status and said in str(found[1])
    assert ask({}, "GET", "/_count", ELASTIC_PASSWORD="pw", **{"xpack.security.enabled": "false"})[0] == 200
