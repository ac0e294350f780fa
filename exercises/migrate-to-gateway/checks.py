"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

BETA = "X-Version: beta"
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


def expect_same(case, answers):
    lab, _ = case.begin(migrated)
    for path, service in answers.items():
        observe.expect_response(case, lab, f"http://shop.example.com{path}", service, SAME)
    listeners = [one for gateway in lab.list("gateways") for one in gateway.spec["listeners"]]
    has_http = any((one["protocol"], one["port"]) == ("HTTP", 80) for one in listeners)
    case.expect(has_http, "the Gateway's listener on port 80 must have the protocol `HTTP`")
    hint = "A route without `hostnames` matches every host."
    observe.expect_response(case, lab, "http://blog.example.com/", "404 page not found", hint)
    for host, path in observe.routed_paths(lab):
        if host != "shop.example.com":
            observe.expect_response(case, lab, f"http://{host}{path}", "404 page not found", hint)
        elif path not in answers:
            service = "api" if path.split("/")[1] == "api" else "status" if path == "/status" else "shop"
            observe.expect_response(case, lab, f"http://{host}{path}", service, SAME)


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


@check("Only API requests with the header `X-Version: beta` go to `api-beta`", points=2, answers=("journal",))
def beta(case):
    lab, _ = case.begin(migrated)
    hint = "This request had the header `X-Version: beta`. Put `path` and `headers` in the same item under `matches`."
    for path, service in (("/api", "api-beta"), ("/api/orders", "api-beta"), ("/cart", "shop")):
        observe.expect_response(case, lab, f"http://shop.example.com{path}", service, hint, header=BETA)
    hint = "This request had the header `X-Version: stable`. Match only the value `beta`."
    observe.expect_response(case, lab, "http://shop.example.com/api", "api", hint, header="X-Version: stable")


@check("The Ingress is deleted", answers=("journal",), hint="Run `kubectl delete ingress shop`.")
def deleted(case):
    _, has_ingress = case.begin(migrated)
    case.expect(not has_ingress, "the cluster still has an Ingress")
