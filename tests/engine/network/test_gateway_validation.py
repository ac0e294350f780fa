"""The API server rejects what the standard channel of the Gateway API v1.6.1 rejects, with the same messages."""

import json

import pytest

from k8slab import Lab
from tests.engine.network.gateways import (
    GROUP,
    backend,
    exact,
    filtered,
    gateway,
    http,
    https,
    manifest,
    pairs,
    prefix,
    route,
    to,
)

REDIRECT, REWRITE = filtered("requestRedirect", scheme="https"), filtered("urlRewrite", hostname="a.test")
NEW_PREFIX = {"type": "ReplacePrefixMatch", "replacePrefixMatch": "/b"}
SET = filtered("requestHeaderModifier", set=pairs(A="b"))


def listening(*listeners, **more):
    return gateway("a", *(listeners or [http()]), **more)


def rule(*rules, **more):
    return route("a", *(rules or [to("red")]), **more)


def filtering(*filters, matches=({},)):
    return rule({"filters": list(filters), "matches": list(matches)})


def mirror(**more):
    return filtering(filtered("requestMirror", backendRef=backend("red"), **more))


INVALID = [
    (listening(http(tls=https()["tls"])), "tls must not be specified for protocols"),
    (listening(https(tls={"mode": "Passthrough"})), "tls mode must be Terminate for protocol HTTPS"),
    (listening(https(tls={"certificateRefs": []})), "certificateRefs or options must be specified"),
    (listening(http(protocol="TLS")), "tls mode must be set for protocol TLS"),
    (listening(http(protocol="TCP", hostname="a.test")), "hostname must not be specified for protocols"),
    (listening(http("a"), http("b")), "Combination of port, protocol and hostname must be unique"),
    (listening(http(), http(port=81)), "Listener name must be unique within the Gateway"),
    (listening(http("Web")), "spec.listeners[0].name in body should match"),
    (listening(http(hostname="a.test:80")), "spec.listeners[0].hostname in body should match"),
    (listening(addresses=[{"value": "a.test"}]), '"spec.addresses[0]" must validate one and only one schema'),
    (listening(addresses=[{"value": "192.0.2.1"}] * 2), "IPAddress values must be unique"),
    (listening(addresses=[{"type": "Hostname", "value": "a_b"}]), "Hostname value must be empty or contain only"),
    (listening(infrastructure={"labels": {"a b": "c"}}), "Label keys must be in the form"),
    (rule(hostnames=["http://a.test"]), "spec.hostnames[0] in body should match"),
    (rule(hostnames=[f"a{number}.test" for number in range(17)]), "must have at most 16 items"),
    (rule(parents=[{"name": "a"}, {"name": "a", "sectionName": "b"}]), "sectionName must be specified when"),
    (rule(parents=[{"name": "a", "sectionName": "b"}] * 2), "sectionName must be unique when"),
    (rule(to("red", prefix("api"))), "value must be an absolute path and start with '/'"),
    (rule(to("red", prefix("/a//b"))), "must not contain '//'"),
    (rule(to("red", exact("/a/.."))), "must not end with '/..'"),
    (rule(to("red", exact("/a?b"))), "must only contain valid characters"),
    (rule(to("red", {"headers": pairs(A="b") + pairs(A="c")})), "Duplicate value"),
    (rule(to("red", {"headers": pairs(**{"A:": "b"})})), "headers[0].name in body should match"),
    (rule(*[to("red", *[{}] * 43)] * 3), "the total number of matches across all rules"),
    (rule({"backendRefs": [{"name": "red"}]}), "Must have port for Service reference"),
    (rule({"backendRefs": [backend("red", weight=1_000_001)]}), "should be less than or equal to 1"),
    (rule({"backendRefs": [backend("red", filters=[SET, SET])]}), "RequestHeaderModifier filter cannot be repeated"),
    (rule(to("red", filters=[REDIRECT])), "RequestRedirect filter must not be used together with backendRefs"),
    (rule(to("red", timeouts={"request": "5"})), "timeouts.request in body should match"),
    (rule(to("red", timeouts={"request": "1s", "backendRequest": "2s"})), "backendRequest timeout cannot be longer"),
    (filtering(REDIRECT, REWRITE), "May specify either httpRouteFilterRequestRedirect or"),
    (filtering({"type": "URLRewrite"}), "filter.urlRewrite must be specified for URLRewrite filter.type"),
    (filtering({**SET, **REWRITE}), "filter.requestHeaderModifier must be nil if the filter.type is not"),
    (filtering(filtered("requestRedirect", statusCode=200)), "Unsupported value: 200"),
    (filtering(filtered("urlRewrite", path={"type": "ReplaceFullPath"})), "replaceFullPath must be specified when"),
    (filtering(filtered("urlRewrite", path=NEW_PREFIX), matches=[exact("/a")]), "exactly one PathPrefix match"),
    (filtering(filtered("requestRedirect", path=NEW_PREFIX), matches=[{}, {}]), "exactly one PathPrefix match"),
    (filtering(filtered("cors", allowOrigins=["*", "https://a.test"])), "AllowOrigins cannot contain '*'"),
    (mirror(percent=5, fraction={"numerator": 1}), "Only one of percent or fraction may be specified"),
    (mirror(fraction={"numerator": 101}), "numerator must be less than or equal to denominator"),
    (manifest("GatewayClass", "a", {"controllerName": "traefik"}), "spec.controllerName in body should match"),
    (manifest("GatewayClass", "old", {"controllerName": "a.test/new"}), "Value is immutable"),
    (manifest("ReferenceGrant", "a", {"from": [], "to": []}), "spec.from in body should have at least 1 items"),
]
VALID = [
    listening(http("a"), http("b", hostname="*.a.test"), http("c", protocol="TLS", tls={"mode": "Passthrough"})),
    listening(addresses=[{"value": "2001:db8::1"}, {"type": "Hostname"}], infrastructure={"labels": {"a.test/b": "c"}}),
    listening(allowedListeners={"namespaces": {"from": "Same"}}, tls={"frontend": {"default": {}}}),
    {**listening(), "apiVersion": f"{GROUP}/v1beta1"},
    rule(parents=[{"name": "a"}, {"name": "a", "namespace": "b", "sectionName": "c"}]),
    rule(to("red", {"path": {"type": "RegularExpression", "value": ".*//"}})),
    rule(*[to("red", *[{}] * 64)] * 2),
    rule({"backendRefs": [{"name": "a", "group": "other.test", "kind": "Service"}]}),
    rule(to("red", timeouts={"request": "0s", "backendRequest": "1m30s"})),
    mirror(fraction={"numerator": 100}),
]


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.install("gateway-api", echo=False)
    lab.apply(manifest("GatewayClass", "old", {"controllerName": "a.test/old"}), echo=False)
    return lab


def error_of(lab, obj):
    return lab.kubectl("apply --dry-run=server -f -", stdin=json.dumps(obj), echo=False).stderr


@pytest.mark.parametrize(("obj", "message"), INVALID, ids=range(len(INVALID)))
def test_an_invalid_manifest_is_rejected(lab, obj, message):
    assert message in error_of(lab, obj)


@pytest.mark.parametrize("obj", VALID, ids=range(len(VALID)))
def test_a_valid_manifest_is_accepted(lab, obj):
    assert error_of(lab, obj) == ""
