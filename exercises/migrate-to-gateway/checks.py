"""Public checks of this exercise. You can run them as often as you like."""

import shlex

from k8slab.course import check, observe

BETA = "X-Version: beta"
SERVICES = ("shop", "api", "api-beta", "status")
SAME = "Give each path of the Ingress a rule with the same type of match, the same Service and the same port."


def given_certificate(lab):
    """Return the scenario's certificate. It is read from the past, because the learner can replace the file."""
    return lab.fork(at="10s").node("control-plane-1").sh("cat ~/tls.crt", echo=False).stdout


def migrated(case):
    """Return the learner's lab without Ingresses, once a route has attached, and whether any Ingress was left."""
    lab = case.replay()
    routes = lab.list("httproutes")
    case.expect(routes, "there is no HTTPRoute")
    case.expect(
        any((route.status or {}).get("parents") for route in routes),
        "your HTTPRoute has not attached to a Gateway",
        "`parentRefs` must name your Gateway, and the Gateway needs `gatewayClassName: traefik`.",
    )
    has_ingress = bool(lab.list("ingresses"))
    lab.kubectl("delete ingresses --all -A", echo=False)
    return lab, has_ingress


def service_for(path, api="api"):
    """Return the Service that must answer for a path."""
    return api if path.split("/")[1] == "api" else "status" if path == "/status" else "shop"


def matches(lab):
    """List the items under `matches` of all HTTPRoutes."""
    rules = (rule for route in lab.list("httproutes") for rule in route.spec.get("rules") or ())
    return [one for rule in rules for one in rule.get("matches") or ()]


def response(lab, url, *options):
    """Return Traefik's response to a request with these options of curl, without verifying its certificate."""
    address = lab.get("service/traefik", namespace="traefik").status.loadBalancer.ingress[0].ip
    host, port = url.split("/")[2], 443 if url.startswith("https") else 80
    curl = ["curl", "-sk", "-m", "5", "--resolve", f"{host}:{port}:{address}", *options, url]
    return lab.node("control-plane-1").sh(shlex.join(curl), echo=False).stdout.strip()


def expect_any_method(case, lab, path, service, *options):
    """Expect a Service to answer other methods than GET too, if a route tells methods apart."""
    if any(one.get("method") for one in matches(lab)):
        for method in ("POST", "PUT", "PATCH", "DELETE", "OPTIONS"):
            case.expect(
                response(lab, f"http://shop.example.com{path}", "-X", method, *options) == service,
                f"a request for `{path}` with the method {method} does not go to `{service}`",
                "An item under `matches` without a `method` matches all methods.",
            )


def expect_same(case, answers):
    lab, _ = case.begin(migrated)
    listeners = [one for gateway in lab.list("gateways") for one in gateway.spec["listeners"]]
    has_http = any((one["protocol"], one["port"]) == ("HTTP", 80) for one in listeners)
    case.expect(has_http, "the Gateway's listener on port 80 must have the protocol `HTTP`")
    for path, service in answers.items():
        observe.expect_response(case, lab, f"http://shop.example.com{path}", service, SAME)
    hint = "A route without `hostnames` matches every host."
    observe.expect_response(case, lab, "http://blog.example.com/", "404 page not found", hint)
    for host, path in observe.routed_paths(lab):
        if host != "shop.example.com":
            observe.expect_response(case, lab, f"http://{host}{path}", "404 page not found", hint)
        elif path not in answers:
            observe.expect_response(case, lab, f"http://{host}{path}", service_for(path), SAME)
    for path in ("/apiary", "/status/"):
        observe.expect_response(case, lab, f"http://shop.example.com{path}", service_for(path), SAME)
    for path, service in answers.items():
        expect_any_method(case, lab, path, service)


@check("HTTP requests get the same answers as with the Ingress", points=2, answers=("journal",))
def same_answers(case):
    expect_same(case, {"/": "shop", "/api": "api", "/api/orders": "api", "/status": "status", "/status/17": "shop"})


@check("HTTPS works with the same certificate", points=2, answers=("journal",))
def https(case):
    lab, _ = case.begin(migrated)
    hint = "Add an HTTPS listener on port 443 with the Secret `shop-tls`, and attach the route to both listeners."
    certificate = given_certificate(lab)
    for path, service in (("/", "shop"), ("/api", "api")):
        observe.expect_response(case, lab, f"https://shop.example.com{path}", service, hint, certificate=certificate)
    named = [path for host, path in observe.routed_paths(lab) if host == "shop.example.com"]
    for path in dict.fromkeys(("/status", "/status/17", "/api/orders", *named)):
        observe.expect_same_over_https(case, lab, f"http://shop.example.com{path}", hint, certificate)
    observe.expect_same_over_https(case, lab, "http://shop.example.com/api/orders", hint, certificate, BETA)
    for host, path in dict.fromkeys((("blog.example.com", "/"), *observe.routed_paths(lab))):
        url = f"https://{host}{path}"
        # A host that is also routed over HTTP loses the points of that check.
        if host != "shop.example.com" and response(lab, url) in SERVICES:
            case.expect(
                response(lab, f"http://{host}{path}") in SERVICES,
                f"`{url}` is routed, but the Ingress did not route that host",
                "A route without `hostnames` matches every host.",
            )


@check("Only API requests with the header `X-Version: beta` go to `api-beta`", points=2, answers=("journal",))
def beta(case):
    lab, _ = case.begin(migrated)
    hint = "This request had the header `X-Version: beta`. Put `path` and `headers` in the same item under `matches`."
    named = [path for host, path in observe.routed_paths(lab) if host == "shop.example.com"]
    for path in dict.fromkeys(("/api", "/api/orders", "/api/v2/items", "/cart", "/apiary", *named)):
        service = service_for(path, "api-beta")
        observe.expect_response(case, lab, f"http://shop.example.com{path}", service, hint, header=BETA)
    expect_any_method(case, lab, "/api/orders", "api-beta", "-H", BETA)
    headers = [("X-Version", value) for value in ("stable", "beta2", "no-beta")]
    headers += [(one["name"], one["value"]) for match in matches(lab) for one in match.get("headers") or ()]
    for header in (f"{name}: {value}" for name, value in headers if (name.lower(), value) != ("x-version", "beta")):
        hint = f"This request had the header `{header}`. Match only the value `beta`."
        observe.expect_response(case, lab, "http://shop.example.com/api", "api", hint, header=header)


@check("The Ingress is deleted", answers=("journal",), hint="Run `kubectl delete ingress shop`.")
def deleted(case):
    _, has_ingress = case.begin(migrated)
    case.expect(not has_ingress, "the cluster still has an Ingress")
