"""The effect of each field of a Gateway and an HTTPRoute, as the Gateway API v1.6.1 specifies it."""

import pytest

from tests.engine.network.gateways import (
    ADDRESS,
    Cluster,
    backend,
    conditions,
    exact,
    filtered,
    gateway,
    grant,
    http,
    https,
    pairs,
    prefix,
    route,
    to,
)

EDGE = [{"name": "edge"}]


def test_a_listener_serves_only_while_its_secret_has_a_certificate_and_its_key():
    listeners = http(), https(certificate={"name": "late"})
    cluster = Cluster(gateway("edge", *listeners), route("shop", to("red"), parents=EDGE))

    def state():
        listener = cluster.listeners("edge")["https"]
        return listener["ResolvedRefs"], listener["Programmed"], cluster.reached("https://www.shop.test/", "-k")

    broken = ("False InvalidCertificateRef", "False Invalid", 404)
    assert state() == broken
    assert conditions(cluster.status("gateway", "edge"))["Accepted"] == "True ListenersNotValid"
    assert cluster.reached("/") == "red"
    for files, wanted in (
        ("--from-file=tls.crt=site.crt --from-file=tls.key=site.key", ("True ResolvedRefs", "True Programmed", "red")),
        ("--from-file=tls.crt=site.crt --from-file=tls.key=far.key", broken),
        ("--from-file=tls.crt=site.crt --from-literal=tls.key=text", broken),
        ("--from-file=tls.crt=site.crt", broken),
    ):
        cluster.sh(
            f"kubectl delete secret late --ignore-not-found; kubectl create secret generic late {files}; sleep 1"
        )
        assert state() == wanted


@pytest.mark.parametrize(
    "spec",
    [
        {"listeners": [https(certificate={"name": "absent"})]},
        {"listeners": [https(certificate={"name": "far", "namespace": "team"})]},
        {"listeners": [https(certificate={"name": "site", "group": "other.test"})]},
        {"listeners": [https(certificate={"name": "site", "kind": "ConfigMap"})]},
        {"listeners": [https(tls={"options": {"other.test/source": "vault"}})]},
        {"listeners": [{"name": "https", "port": 443, "protocol": "HTTPS"}]},
        {"infrastructure": {"parametersRef": {"group": "", "kind": "ConfigMap", "name": "absent"}}},
    ],
)
def test_a_gateway_without_a_working_listener_is_not_programmed_and_serves_nothing(spec):
    edge = gateway("edge", https())
    cluster = Cluster(edge, route("shop", to("red"), parents=EDGE))
    assert cluster.reached("https://www.shop.test/") == "red"
    cluster.apply({**edge, "spec": edge["spec"] | spec})
    assert conditions(cluster.status("gateway", "edge"))["Programmed"] == "False Invalid"
    assert cluster.reached("https://www.shop.test/", "-k") == 404


def test_a_listener_takes_only_its_port_and_protocol_and_a_gateway_needs_its_class():
    cluster = Cluster(route("shop", to("red"), parents=EDGE))
    for edge, wanted in (
        (gateway("edge", http()), ["red", 404]),
        (gateway("edge", https()), [404, "red"]),
        (gateway("edge", http(port=443), https(port=80)), [404, 404]),
        (gateway("edge", http(port=8080)), [404, 404]),
        (gateway("edge", http(), gatewayClassName="other"), [404, 404]),
    ):
        cluster.apply(edge)
        assert [cluster.reached(f"{scheme}://www.shop.test/", "-k") for scheme in ("http", "https")] == wanted


def test_only_the_most_specific_listener_gets_a_request():
    hosts = {"red": {}, "green": {"hostname": "*.shop.test"}, "blue": {"hostname": "a.shop.test"}}
    paths = {"red": "/cart/items", "green": "/cart", "blue": "/cart"}
    routes = [
        route(name, to(name, prefix(paths[name])), parents=[{"name": "edge", "sectionName": name}]) for name in hosts
    ]
    cluster = Cluster(gateway("edge", *(http(name, **host) for name, host in hosts.items())), *routes)
    answers = {"a.shop.test": "blue", "b.shop.test": "green", "blog.test": "red"}
    cluster.expect({f"http://{host}/cart/items": answer for host, answer in answers.items()})
    cluster.sh("kubectl delete httproute blue")
    cluster.expect({"http://a.shop.test/cart/items": 404})


def test_an_exact_host_name_wins_over_a_wildcard_and_then_the_oldest_route_wins():
    cluster = Cluster(route("z", to("red", prefix("/cart")), hostnames=["*.shop.test"]))
    cluster.apply(
        route("exact", to("green"), hostnames=["a.shop.test"]),
        route("a", to("blue", prefix("/cart")), hostnames=["*.shop.test"]),
    )
    cluster.expect({"http://a.shop.test/cart": "green", "http://b.shop.test/cart": "red"})


def test_allowed_routes_select_namespaces_and_kinds():
    cluster = Cluster(route("team/shop", to("cart"), parents=[{"name": "edge", "namespace": "default"}]))

    def selecting(**selector):
        return {"namespaces": {"from": "Selector", "selector": selector}}

    def where(key="routes", operator="In", values=("allowed",)):
        return selecting(matchExpressions=[{"key": key, "operator": operator, "values": list(values)}])

    everywhere = {"namespaces": {"from": "All"}}
    for allowed, wanted in (
        (everywhere, "cart"),
        ({"namespaces": {"from": "Same"}}, 404),
        ({"namespaces": {"from": "Selector"}}, 404),
        (selecting(matchLabels={"routes": "allowed"}), "cart"),
        (selecting(matchLabels={"routes": "denied"}), 404),
        (where(), "cart"),
        (where(key="team"), 404),
        (where(operator="NotIn"), 404),
        (where(values=["denied"]), 404),
        ({**everywhere, "kinds": [{"kind": "GRPCRoute"}, {"kind": "HTTPRoute"}]}, "cart"),
        ({**everywhere, "kinds": [{"kind": "GRPCRoute"}]}, 404),
        ({**everywhere, "kinds": [{"kind": "HTTPRoute", "group": "other.test"}]}, 404),
        (where(operator="Equals"), 404),
    ):
        cluster.apply(gateway("edge", http(allowedRoutes=allowed)))
        assert cluster.reached("/") == wanted, allowed
    assert cluster.listeners("edge")["http"]["Programmed"] == "False Invalid"


def test_every_field_of_a_parent_reference_must_match():
    parent = {"name": "local", "namespace": "default", "sectionName": "http", "port": 80}
    cluster = Cluster(route("shop", to("red"), parents=[parent]))
    assert cluster.reached("/") == "red"
    wrong = {"group": "other.test", "kind": "Service", "name": "a", "namespace": "team", "sectionName": "a", "port": 81}
    for name, value in wrong.items():
        cluster.apply(route("shop", to("red"), parents=[{**parent, name: value}]))
        assert cluster.reached("/") == 404, name


def test_a_method_wins_over_headers_and_headers_over_query_parameters():
    pattern = {"type": "RegularExpression", "value": "v[0-9]"}
    rules = (
        to("red", {"queryParams": pairs(page="1")}, {"queryParams": [{"name": "api", **pattern}]}),
        to(
            "green",
            {"headers": [*pairs(Plan="paid"), *pairs(plan="ignored")]},
            {"headers": [{"name": "Api", **pattern}]},
        ),
        to("blue", {"method": "POST"}, {"path": {"type": "RegularExpression", "value": "/item/[0-9]+"}}),
    )
    cluster = Cluster(route("shop", *rules))
    cluster.expect({"/?page=1": "red", "/?page=2": 404, "/?Page=1": 404, "/?api=v2": "red", "/?api=vx": 404})
    cluster.expect({"/item/7": "blue", "/item/x": 404})
    assert [cluster.reached("/", Api=value) for value in ("v2", "vx")] == ["green", 404]
    assert cluster.reached("/?page=1", Plan="paid") == "green"
    assert cluster.reached("/?page=1", "-X", "POST", Plan="paid") == "blue"


def test_every_field_of_a_backend_reference_must_resolve():
    cluster = Cluster(grant("team/all", {"kind": "HTTPRoute"}, {"kind": "Service"}))
    changes = [{}, {"group": "other.test"}, {"kind": "Pod"}, {"name": "a"}, {"port": 80}, {"namespace": "team"}]
    changes += [{"weight": 0}]
    rules = ({"matches": [exact(f"/{at}")], "backendRefs": [backend("red") | each]} for at, each in enumerate(changes))
    cluster.apply(route("shop", *rules))
    assert [cluster.reached(f"/{at}") for at in range(len(changes))] == ["red", *[500] * 6]
    cluster.sh("kubectl delete pod red --now; sleep 2")
    assert cluster.reached("/0") == 503


def test_backends_that_do_not_resolve_fail_their_share_of_a_load():
    weights = {"red": 600_000, "absent": 300_000, "gone": 100_000}
    cluster = Cluster(route("shop", {"backendRefs": [backend(name, weight=each) for name, each in weights.items()]}))
    statuses = cluster.sh("curl -si " + f"http://{ADDRESS}/ " * 100)
    assert statuses.count("HTTP/1.1 500") == pytest.approx(40, abs=5)
    load = cluster.lab.traffic(f"http://{ADDRESS}/", rps=50)
    cluster.lab.run("10s")
    assert load.success == pytest.approx(0.6, abs=0.05)


#: The request's path, the rule's prefix, its replacement and the result, as the API's table gives them.
PREFIXES = [
    ("/a/x", "/a", "/b", "/b/x"), ("/a/x", "/a", "/b/", "/b/x"), ("/a/x", "/a/", "/b", "/b/x"),
    ("/a", "/a", "/b", "/b"), ("/a/", "/a", "/b", "/b/"), ("/a/x", "/a", "", "/x"), ("/a/", "/a", "", "/"),
    ("/a", "/a", "", "/"), ("/a", "/a", "/", "/"), ("/x?q=1", "/", "/b", "/b/x?q=1"),
]  # fmt: skip


def with_filter(place, one, *matches):
    """Return a rule that has a filter of its own, or one on its backend."""
    if place == "backend":
        return {"backendRefs": [backend("red", filters=[one])], "matches": list(matches)}
    return {"filters": [one], **({} if "requestRedirect" in one else to("red")), "matches": list(matches)}


in_both_places = pytest.mark.parametrize("place", ["rule", "backend"])


@in_both_places
def test_a_rewrite_changes_the_host_and_the_path(place):
    whole = filtered("urlRewrite", hostname="inner.test", path={"type": "ReplaceFullPath", "replaceFullPath": "/b"})
    cluster = Cluster(route("shop", with_filter(place, whole, prefix("/"))))
    response = cluster.request("http://www.shop.test/a/x?q=1")
    assert (response.seen["host"], response.path) == ("inner.test", "/b?q=1")
    assert response.seen["x-forwarded-host"] == "www.shop.test"
    for path, matched, replacement, wanted in PREFIXES:
        rewrite = filtered("urlRewrite", path={"type": "ReplacePrefixMatch", "replacePrefixMatch": replacement})
        cluster.apply(route("shop", with_filter(place, rewrite, prefix(matched))))
        assert cluster.request(path).path == wanted


@in_both_places
def test_a_redirect_changes_only_the_parts_that_it_names(place):
    cases = [
        ({"scheme": "https"}, "302 https://a.test/0/x"),
        ({"scheme": "https", "port": 443}, "302 https://a.test/1/x"),
        ({"port": 8443, "statusCode": 308}, "308 http://a.test:8443/2/x"),
        ({"hostname": "b.test", "port": 80}, "302 http://b.test/3/x"),
        ({"path": {"type": "ReplaceFullPath", "replaceFullPath": "/b"}}, "302 http://a.test/b"),
        ({"path": {"type": "ReplacePrefixMatch", "replacePrefixMatch": "/b"}}, "302 http://a.test/b/x"),
    ]
    redirects = (filtered("requestRedirect", **settings) for settings, _ in cases)
    cluster = Cluster(route("shop", *(with_filter(place, one, prefix(f"/{at}")) for at, one in enumerate(redirects))))
    for at, (_, wanted) in enumerate(cases):
        response = cluster.request(f"http://a.test/{at}/x")
        assert f"{response.status} {response.headers['location']}" == wanted


@in_both_places
def test_header_modifiers_set_add_and_remove(place):
    changes = {"set": pairs(Plan="new", **{"X-Forwarded-Proto": "https"}), "add": pairs(Tag="new"), "remove": ["debug"]}
    answers = {
        "/set": ({"set": pairs(**{"content-type": "text/csv"})}, "text/csv"),
        "/add": ({"add": pairs(**{"Content-Type": "text/csv"})}, "text/plain,text/csv"),
        "/remove": ({"remove": ["content-type"]}, None),
    }
    rules = [with_filter(place, filtered("requestHeaderModifier", **changes), prefix("/"))]
    for path, (settings, _) in answers.items():
        rules.append(with_filter(place, filtered("responseHeaderModifier", **settings), prefix(path)))
    cluster = Cluster(route("shop", *rules))
    seen = cluster.request("/", Plan="old", Tag="old", Debug="old").seen
    assert [seen.get(name) for name in ("plan", "tag", "debug", "x-forwarded-proto")] == [
        "new",
        "old,new",
        None,
        "https",
    ]
    for path, (_, wanted) in answers.items():
        assert cluster.request(path).headers.get("content-type") == wanted


def test_the_filters_of_a_backend_apply_only_to_its_requests():
    marked = backend("green", filters=[filtered("requestHeaderModifier", set=pairs(Canary="yes"))])
    cluster = Cluster(route("shop", {"backendRefs": [backend("red"), marked]}))
    responses = [cluster.request("/") for _ in range(10)]
    assert {(each.pod, each.seen.get("canary")) for each in responses} == {("red", None), ("green", "yes")}


def test_an_event_names_the_valid_fields_that_are_not_simulated():
    others = [
        filtered("requestMirror", backendRef=backend("green")),
        filtered("cors", allowOrigins=["*"]),
        filtered("extensionRef", group="traefik.io", kind="Middleware", name="auth"),
    ]
    cluster = Cluster(
        route("shop", to("red", filters=others, timeouts={"request": "5s"})),
        gateway("edge", http(allowedRoutes={"kinds": [{"kind": "GRPCRoute"}]}), addresses=[{"value": "192.0.2.1"}]),
    )
    events = cluster.sh("sleep 2; kubectl get events --field-selector=reason=NotSimulated")
    names = "rules.filters.requestMirror rules.filters.cors rules.filters.extensionRef rules.timeouts addresses"
    assert [name for name in (*names.split(), "listeners.allowedRoutes.kinds") if f"spec.{name}" not in events] == []
    assert cluster.reached("/") == "red"
