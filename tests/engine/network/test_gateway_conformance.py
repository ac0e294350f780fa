"""The steps of the 37 core conformance tests of the Gateway API v1.6.1 (HTTP profile), with manifests of our own.

Each test is named after one of kubernetes-sigs/gateway-api, and expects what that one expects.
"""

from collections import Counter

import pytest

from tests.engine.network.gateways import (
    ADDRESS,
    ALL,
    GROUP,
    Cluster,
    backend,
    conditions,
    exact,
    filtered,
    gateway,
    grant,
    http,
    https,
    manifest,
    pairs,
    prefix,
    route,
    to,
)

HTTP_ROUTE = [(GROUP, "HTTPRoute")]
WORKING = {"Accepted": "True Accepted", "ResolvedRefs": "True ResolvedRefs"}
FAR = {"name": "far", "namespace": "team"}


def attached(*manifests):
    """Return a cluster with these objects, after checking that every parent accepts its route."""
    cluster = Cluster(*manifests)
    for each in (each for each in manifests if each["kind"] == "HTTPRoute"):
        name = f"{each['metadata'].get('namespace', '')}/{each['metadata']['name']}"
        assert cluster.parents(name) == [WORKING] * len(each["spec"]["parentRefs"])
    return cluster


def expect_listener(cluster, name, listener, routes=0, kinds=HTTP_ROUTE, **wanted):
    assert cluster.listeners(name)[listener].items() >= {"routes": routes, "kinds": kinds, **wanted}.items()


def expect_ready(cluster, name):
    status = cluster.status("gateway", name)
    assert conditions(status) == {"Accepted": "True Accepted", "Programmed": "True Programmed"}
    assert [each["value"] for each in status["addresses"]] == [ADDRESS]


def expect_unresolved(cluster, name, reason):
    assert cluster.parents(name) == [{"Accepted": "True Accepted", "ResolvedRefs": f"False {reason}"}]


def near_misses(source, target, name):
    """Return ReferenceGrants that each differ in one field from the one that a reference to `team` needs."""
    source, target = {"kind": source}, {"kind": target, "name": name}
    sources = ({"group": "other.test"}, {"kind": "GRPCRoute"}, {"namespace": "elsewhere"})
    targets = ({"group": "other.test"}, {"kind": "ConfigMap"}, {"name": "other"})
    return [
        grant("misplaced", source, target),
        *(grant(f"team/from-{number}", source | change, target) for number, change in enumerate(sources)),
        *(grant(f"team/to-{number}", source, target | change) for number, change in enumerate(targets)),
    ]


# -- GatewayClass and Gateway -----------------------------------------------------------------------------------------


def test_gateway_class_observed_generation_bump():
    spec = {"controllerName": "traefik.io/gateway-controller"}
    cluster = Cluster(manifest("GatewayClass", "second", {**spec, "description": "before"}))
    assert "Accepted" in conditions(cluster.status("gatewayclass", "second"))
    cluster.apply(manifest("GatewayClass", "second", {**spec, "description": "after"}))
    assert [each["observedGeneration"] for each in cluster.status("gatewayclass", "second")["conditions"]] == [2]


def test_gateway_observed_generation_bump():
    first = http(hostname="a.test", allowedRoutes=ALL)
    cluster = Cluster(gateway("edge", first))
    expect_ready(cluster, "edge")
    cluster.apply(gateway("edge", first, http("second", hostname="b.test", allowedRoutes=ALL)))
    expect_ready(cluster, "edge")
    assert cluster.get("gateway", "edge").metadata.generation == 2


def test_gateway_listener_unsupported_protocol():
    odd = {"name": "odd", "port": 7000, "protocol": "GOPHER"}
    cluster = Cluster(gateway("none", odd), gateway("some", http(), odd))
    assert conditions(cluster.status("gateway", "none"))["Accepted"] == "False ListenersNotValid"
    assert conditions(cluster.status("gateway", "some"))["Accepted"] == "True ListenersNotValid"
    expect_listener(cluster, "some", "http", Accepted="True Accepted")
    for name in ("none", "some"):
        expect_listener(cluster, name, "odd", kinds=[], Accepted="False UnsupportedProtocol")


def test_gateway_invalid_parameters_ref():
    reference = {"group": "other.test", "kind": "Settings", "name": "absent"}
    cluster = Cluster(gateway("edge", http(), infrastructure={"parametersRef": reference}))
    assert conditions(cluster.status("gateway", "edge"))["Accepted"] == "False InvalidParameters"


def test_gateway_invalid_route_kind():
    odd = {"kind": "MailRoute"}
    cluster = Cluster(
        gateway("none", http(allowedRoutes={**ALL, "kinds": [odd]})),
        gateway("some", http(allowedRoutes={**ALL, "kinds": [odd, {"kind": "HTTPRoute"}]})),
    )
    expect_listener(cluster, "none", "http", kinds=[], ResolvedRefs="False InvalidRouteKinds")
    expect_listener(cluster, "some", "http", ResolvedRefs="False InvalidRouteKinds")


def test_gateway_invalid_tls_configuration():
    references = {
        "absent": {"name": "absent"},
        "group": {"name": "site", "group": "other.test"},
        "kind": {"name": "site", "kind": "Vault"},
        "malformed": {"name": "text"},
    }
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "text"}, "type": "kubernetes.io/tls"}
    secret["stringData"] = {"tls.crt": "no certificate", "tls.key": "no key"}
    cluster = Cluster(secret, *(gateway(name, https(certificate=each)) for name, each in references.items()))
    for name in references:
        expect_listener(cluster, name, "https", ResolvedRefs="False InvalidCertificateRef")


def test_gateway_modify_listeners():
    secure, plain = https(hostname="pay.shop.test", allowedRoutes=ALL), http(hostname="a.test", allowedRoutes=ALL)
    routes = (route(name, to("red"), parents=[{"name": name}]) for name in ("growing", "shrinking"))
    cluster = Cluster(gateway("growing", secure), gateway("shrinking", secure, http(allowedRoutes=ALL)), *routes)
    for name in ("growing", "shrinking"):
        expect_ready(cluster, name)
    cluster.apply(gateway("growing", secure, plain), gateway("shrinking", http(allowedRoutes=ALL)))
    for name, listeners in (("growing", ["https", "http"]), ("shrinking", ["http"])):
        expect_ready(cluster, name)
        assert list(cluster.listeners(name)) == listeners
        assert cluster.get("gateway", name).metadata.generation == 2
        for listener in listeners:
            expect_listener(cluster, name, listener, routes=1, **WORKING)


def test_gateway_secret_missing_reference_grant():
    cluster = Cluster(gateway("edge", https(certificate=FAR)))
    expect_listener(cluster, "edge", "https", ResolvedRefs="False RefNotPermitted")


def test_gateway_secret_invalid_reference_grant():
    cluster = Cluster(gateway("edge", https(certificate=FAR)), *near_misses("Gateway", "Secret", "far"))
    expect_listener(cluster, "edge", "https", ResolvedRefs="False RefNotPermitted")


def test_gateway_secret_reference_grant_all_in_namespace():
    allowed = grant("team/secrets", {"kind": "Gateway"}, {"kind": "Secret"})
    cluster = Cluster(gateway("edge", https(certificate=FAR)), allowed)
    expect_listener(cluster, "edge", "https", Programmed="True Programmed", **WORKING)


def test_gateway_secret_reference_grant_specific():
    allowed = grant("team/far", {"kind": "Gateway"}, {"kind": "Secret", "name": "far"})
    cluster = Cluster(gateway("edge", https(certificate=FAR)), allowed)
    expect_listener(cluster, "edge", "https", Programmed="True Programmed", **WORKING)


def test_gateway_with_attached_routes():
    selector = {"matchLabels": {"kubernetes.io/metadata.name": "default"}}
    allowed = {"kinds": [{"kind": "HTTPRoute"}], "namespaces": {"from": "Selector", "selector": selector}}
    cluster = Cluster(
        gateway("one", http(allowedRoutes=allowed)),
        gateway("two", http(hostname="a.test", allowedRoutes=allowed)),
        gateway("broken", https(certificate={"name": "absent"}, allowedRoutes=allowed)),
        route("first", to("red"), parents=[{"name": "one"}]),
        route("second", to("red"), parents=[{"name": "two"}]),
        route("third", to("red"), parents=[{"name": "two"}]),
        route("other-host", to("red"), parents=[{"name": "two"}], hostnames=["b.test"]),
        route("broken", to("absent"), parents=[{"name": "broken", "sectionName": "https"}]),
    )
    expect_listener(cluster, "one", "http", routes=1, **WORKING)
    expect_listener(cluster, "two", "http", routes=2, **WORKING)
    assert cluster.parents("other-host")[0]["Accepted"] == "False NoMatchingListenerHostname"
    broken = {"Programmed": "False Invalid", "ResolvedRefs": "False InvalidCertificateRef"}
    expect_listener(cluster, "broken", "https", routes=1, **broken)
    assert cluster.parents("broken")[0]["ResolvedRefs"] == "False BackendNotFound"


# -- attachment of routes ---------------------------------------------------------------------------------------------


def test_http_route_simple_same_namespace():
    attached(route("shop", to("red"))).expect({"/": "red"})


def test_http_route_cross_namespace():
    attached(route("team/shop", to("cart"), parents=[{"name": "labelled", "namespace": "default"}])).expect(
        {"/": "cart"}
    )


def test_http_route_invalid_cross_namespace_parent_ref():
    cluster = Cluster(route("team/shop", to("cart"), parents=[{"name": "local", "namespace": "default"}]))
    assert cluster.parents("team/shop") == [{**WORKING, "Accepted": "False NotAllowedByListeners"}]
    expect_listener(cluster, "local", "http", routes=0)


def test_http_route_invalid_parent_ref_not_matching_section_name():
    cluster = Cluster(route("shop", to("red"), parents=[{"name": "local", "port": 80, "sectionName": "web"}]))
    assert [each["Accepted"] for each in cluster.parents("shop")] == ["False NoMatchingParent"]
    expect_listener(cluster, "local", "http", routes=0)


def test_http_route_observed_generation_bump():
    cluster = attached(route("shop", to("red")))
    cluster.apply(route("shop", to("green")))
    assert cluster.parents("shop") == [WORKING]
    assert cluster.get("httproute", "shop").metadata.generation == 2


@pytest.mark.xfail(strict=True, raises=AssertionError, reason="Traefik serves all of its Gateways at one address")
def test_http_route_multiple_gateways():
    local, shared = {"name": "local"}, {"name": "shared"}
    cluster = attached(
        route("both", to("red", prefix("/common")), parents=[local, shared]),
        route("local", to("green", prefix("/")), parents=[local]),
        route("shared", to("blue", prefix("/")), parents=[shared]),
    )
    for name, own in (("local", "green"), ("shared", "blue")):
        address = cluster.status("gateway", name)["addresses"][0]["value"]
        assert [cluster.reached(path, address=address) for path in ("/common", "/")] == ["red", own]


# -- host names -------------------------------------------------------------------------------------------------------


def test_http_route_https_listener():
    cluster = attached(
        route("www", to("red"), parents=[{"name": "secure"}], hostnames=["www.shop.test"]),
        route("pay", to("green"), parents=[{"name": "secure", "sectionName": "pay"}]),
    )
    cluster.expect({"https://www.shop.test/": "red", "https://old.shop.test/": 404, "https://pay.shop.test/": "green"})


def test_http_route_listener_hostname_matching():
    hosts = {"apex": "shop.test", "www": "www.shop.test", "shops": "*.shop.test", "blogs": "*.blog.test"}
    sections = {"red": ["apex"], "green": ["www"], "blue": ["shops", "blogs"]}
    routes = [
        route(name, to(name), parents=[{"name": "edge", "sectionName": each} for each in names])
        for name, names in sections.items()
    ]
    cluster = attached(gateway("edge", *(http(name, hostname=host) for name, host in hosts.items())), *routes)
    answers = {
        "shop.test": "red", "www.shop.test": "green", "eu.shop.test": "blue", "us.shop.test": "blue",
        "a.b.shop.test": "blue", "a.b.blog.test": "blue", "blog.test": 404, "other.test": 404,
    }  # fmt: skip
    cluster.expect({f"http://{host}/": answer for host, answer in answers.items()})


def test_http_route_hostname_intersection():
    hosts = {"exact": "www.shop.test", "blogs": "*.blog.test", "wikis": "*.wiki.test"}
    edge = [{"name": "edge"}]
    blogs = ["ann.blog.test", "bob.blog.test", "a.b.blog.test"]
    anywhere = ["a.test", "www.a.test", "b.test", "www.b.test"]
    cluster = attached(
        gateway("edge", *(http(name, hostname=host) for name, host in hosts.items())),
        gateway("open", http()),
        route("a", to("red", prefix("/a")), parents=edge, hostnames=["other.test", "*.news.test", "www.shop.test"]),
        route("b", to("green", prefix("/b")), parents=edge, hostnames=["other.test", "blog.test", *blogs]),
        route("c", to("blue", prefix("/c")), parents=edge, hostnames=["other.test", "*.shop.test"]),
        route("d", to("red", prefix("/d")), parents=edge, hostnames=["*.wiki.test"]),
        route("open", to("green"), parents=[{"name": "open"}], hostnames=anywhere),
    )
    cluster.apply(route("e", to("green", prefix("/e")), parents=edge, hostnames=["eu.shop.test", "blog.test"]))
    served = {
        "red": ["www.shop.test/a", "en.wiki.test/d", "de.wiki.test/d", "a.b.wiki.test/d"],
        "green": [*(f"{host}/b" for host in blogs), *(f"{host}/" for host in anywhere)],
        "blue": ["www.shop.test/c"],
        404: """
            other.test/a eu.news.test/a ann.blog.test/a www.shop.test/none other.test/b blog.test/b www.shop.test/b
            ann.blog.test/none other.test/c eu.shop.test/c ann.blog.test/c wiki.test/d ann.blog.test/d www.shop.test/d
            en.wiki.test/none eu.shop.test/e blog.test/e c.test/ www.c.test/
        """.split(),
    }
    cluster.expect({f"http://{url}": answer for answer, urls in served.items() for url in urls})
    assert cluster.reached("/a", Host="www.shop.test:4321") == "red"
    assert cluster.parents("e")[0]["Accepted"] == "False NoMatchingListenerHostname"
    for listener, routes in (("exact", 2), ("blogs", 1), ("wikis", 1)):
        expect_listener(cluster, "edge", listener, routes=routes, **WORKING)


# -- matches ----------------------------------------------------------------------------------------------------------


def having(**headers):
    return {"headers": pairs(**headers)}


def test_http_route_exact_path_matching():
    cluster = attached(route("shop", to("red", exact("/cart")), to("green", exact("/help"))))
    cluster.expect({"/cart": "red", "/help": "green", "/": 404, "/cart/7": 404, "/help/": 404, "/Help": 404})


def test_http_route_header_matching():
    rules = (
        to("red", having(plan="free")),
        to("green", having(plan="paid")),
        to("red", having(plan="paid", city="oslo")),
        to("red", having(city="rome"), having(city="bern")),
        to("green", having(city="lima"), having(city="baku")),
    )
    cluster = attached(route("shop", *rules))
    cases = [
        ({"Plan": "free"}, "red"), ({"Plan": "paid"}, "green"), ({"Plan": "paid", "City": "oslo"}, "red"),
        ({"Plan": "paid", "City": "rome"}, "green"), ({"City": "oslo"}, 404), ({"Other": "free"}, 404),
        ({"City": "rome"}, "red"), ({"City": "bern"}, "red"), ({"City": "lima"}, "green"), ({"City": "baku"}, "green"),
        ({"City": "kyiv"}, 404),
    ]  # fmt: skip
    assert [(headers, cluster.reached("/", **headers)) for headers, _ in cases] == cases


OLD, NEW = to("red", prefix("/"), having(plan="free")), to("green", prefix("/new"), having(plan="paid"))


def test_http_route_matching():
    cluster = attached(route("shop", OLD, NEW))
    cluster.expect({"/": "red", "/cart": "red", "/newest": "red", "/shop/new/cart": "red"})
    cluster.expect({"/new": "green", "/new/": "green", "/new/cart": "green"})
    assert [cluster.reached("/", Plan=plan) for plan in ("free", "paid")] == ["red", "green"]


def test_http_route_matching_across_routes():
    cluster = attached(route("a", OLD, hostnames=["a.test", "b.test"]), route("b", NEW, hostnames=["a.test"]))
    cluster.expect({f"http://{url}": "red" for url in ("a.test/", "a.test/cart", "b.test/cart", "b.test/new")})
    cluster.expect({"http://a.test/new": "green", "http://a.test/new/cart": "green"})
    assert cluster.reached("http://a.test/cart", Plan="free") == "red"
    assert cluster.reached("http://a.test/", Plan="paid") == "green"


def test_http_route_path_match_order():
    pages = {"/docs": "red", "/docs/faq": "green", "/docs/faq/1": "blue"}
    folders = {"/docs/": "blue", "/docs/api/": "red", "/docs/api/v1": "green"}
    rules = [to(name, exact(path)) for path, name in pages.items()]
    rules += [to(name, prefix(path)) for path, name in folders.items()]
    cluster = attached(route("shop", *rules))
    cluster.expect({**pages, "/docs/api/v1/x": "green", "/docs/api/x": "red", "/docs/x": "blue"})


# -- filters ----------------------------------------------------------------------------------------------------------


def test_http_route_redirect_host_and_status():
    rules = [
        {"matches": [prefix(path)], "filters": [filtered("requestRedirect", hostname="new.test", **more)]}
        for path, more in (("/today", {}), ("/forever", {"statusCode": 301}))
    ]
    cluster = attached(route("shop", *rules))
    for path, status in (("/today", 302), ("/forever", 301)):
        response = cluster.request(path)
        assert (response.status, response.headers["location"]) == (status, f"http://new.test{path}")


def test_http_route_request_header_modifier():
    changes = {
        "/set": {"set": pairs(Plan="new")},
        "/add": {"add": pairs(Tag="new")},
        "/remove": {"remove": ["Debug"]},
        "/many": {"set": pairs(Plan="new", City="new"), "add": pairs(Tag="new", Age="new"), "remove": ["Debug", "Id"]},
    }
    rules = [
        to("red", prefix(path), filters=[filtered("requestHeaderModifier", **each)]) for path, each in changes.items()
    ]
    cluster = attached(route("shop", *rules))
    many = {"plan": "new", "city": "new", "tag": "old,new", "age": "new"}
    for path, sent, wanted in (
        ("/set", [], {"plan": "new"}),
        ("/set", ["Plan"], {"plan": "new"}),
        ("/add", [], {"tag": "new"}),
        ("/add", ["Tag"], {"tag": "old,new"}),
        ("/remove", ["Debug"], {}),
        ("/many", ["Plan", "Tag", "Debug"], many),
        ("/many", ["plan", "tag", "debug"], many),
    ):
        response = cluster.request(path, Other="kept", **dict.fromkeys(sent, "old"))
        assert (response.pod, response.path, response.seen["other"]) == ("red", path, "kept")
        assert {name: response.seen[name] for name in (*many, "debug", "id") if name in response.seen} == wanted


# -- backends ---------------------------------------------------------------------------------------------------------


def test_http_route_weight():
    weights = {"red": 70, "green": 30, "blue": 0}
    cluster = attached(route("shop", {"backendRefs": [backend(name, weight=each) for name, each in weights.items()]}))
    lines = cluster.sh("curl -s " + f"http://{ADDRESS}/ " * 500).splitlines()
    counts = Counter(line.split()[1] for line in lines if line.startswith("Hostname:"))
    assert counts.total() == 500
    assert counts == {"red": pytest.approx(350, abs=25), "green": pytest.approx(150, abs=25)}


def test_http_route_service_types():
    pod = Cluster(route("shop", to("red"))).get("pod", "red")
    port = {"name": "web", "port": 8080, "targetPort": 80}
    specs = {"manual": {}, "headless": {"clusterIP": "None", "selector": {"run": "red"}}, "both": {"clusterIP": "None"}}
    services = [
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": {"ports": [port], **spec}}
        for name, spec in specs.items()
    ]
    slices = [
        {
            "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": family,
            "metadata": {"name": f"{name}-{family.lower()}", "labels": {"kubernetes.io/service-name": name}},
            "ports": [{"name": "web", "port": 80}],
        }
        for name in ("manual", "both") for family in ("IPv4", "IPv6")
    ]  # fmt: skip
    cluster = attached(*services, *slices, route("shop", *(to(name, exact(f"/{name}")) for name in specs)))
    endpoints = [{"addresses": [pod.status.podIP], "conditions": {"ready": True}}]
    cluster.apply(*({**each, "endpoints": endpoints} for each in slices if each["addressType"] == "IPv4"))
    cluster.expect({f"/{name}": "red" for name in specs})


def test_http_route_no_backend_refs():
    rules = {"matches": [exact("/omitted")]}, {"matches": [exact("/empty")], "backendRefs": []}, to("red", prefix("/"))
    attached(route("shop", *rules)).expect({"/cart": "red", "/omitted": 500, "/empty": 500})


def test_http_route_invalid_non_existent_backend_ref():
    cluster = Cluster(route("shop", to("default/absent")))
    expect_unresolved(cluster, "shop", "BackendNotFound")
    cluster.expect({"/": 500})


def test_http_route_invalid_backend_ref_unknown_kind():
    cluster = Cluster(route("shop", {"backendRefs": [backend("red", group="other.test", kind="Bucket")]}))
    expect_unresolved(cluster, "shop", "InvalidKind")
    cluster.expect({"/cart": 500})


def test_http_route_invalid_cross_namespace_backend_ref():
    cluster = Cluster(route("shop", to("team/cart")))
    expect_unresolved(cluster, "shop", "RefNotPermitted")
    cluster.expect({"/": 500})


CART = grant("team/cart", {"kind": "HTTPRoute"}, {"kind": "Service", "name": "cart"})


def test_http_route_reference_grant():
    cluster = attached(CART, route("shop", to("team/cart")))
    cluster.expect({"/": "cart"})
    cluster.sh("kubectl delete referencegrant cart -n team")
    cluster.expect({"/": 500})


def test_http_route_invalid_reference_grant():
    cluster = Cluster(*near_misses("HTTPRoute", "Service", "cart"), route("shop", to("team/cart")))
    expect_unresolved(cluster, "shop", "RefNotPermitted")
    cluster.expect({"/": 500})


def test_http_route_partially_invalid_via_invalid_reference_grant():
    cluster = Cluster(CART, route("shop", to("team/search", prefix("/search")), to("team/cart")))
    expect_unresolved(cluster, "shop", "RefNotPermitted")
    cluster.expect({"/search": 500, "/": "cart"})
