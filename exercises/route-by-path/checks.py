"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

NOT_FOUND = "404 page not found"
HINTS = {
    "api": "Use `pathType: Prefix`, and the port that `kubectl get service api` shows.",
    "shop": "The path `/` with `pathType: Prefix` matches everything. Use `Prefix` for `/api` too.",
}


def given_certificate(lab):
    """Return the scenario's certificate. It is read from the past, because the learner can replace the file."""
    return lab.fork(at="10s").node("control-plane-1").sh("cat ~/tls.crt", echo=False).stdout


def installed(case):
    """Return the learner's lab, once Traefik runs. HTTPRoutes are removed, because the task asks for an Ingress."""
    lab = case.replay()
    case.expect(observe.deployed(lab, "traefik", "traefik"), "Traefik is not running", 'Run `lab.install("traefik")`.')
    lab.kubectl("delete httproutes --all -A", echo=False)
    return lab


def published(case):
    """Return the learner's lab, once an Ingress answers for the shop's host."""
    lab = case.begin(installed)
    case.expect(lab.list("ingresses", namespace="default"), "there is no Ingress in the namespace `default`")
    case.expect(
        any(observe.proxy_response(lab, f"http://shop.example.com{path}") != NOT_FOUND for path in ("/", "/api")),
        "Traefik has no rule for `shop.example.com`",
        "Check the `host`, and compare `ingressClassName` with `kubectl get ingressclasses`.",
    )
    return lab


def expect_paths(case, paths, service):
    lab = case.begin(published)
    named = [path for host, path in observe.routed_paths(lab) if host == "shop.example.com"]
    for path in dict.fromkeys((*paths, *(one for one in named if (one.split("/")[1] == "api") == (service == "api")))):
        observe.expect_response(case, lab, f"http://shop.example.com{path}", service, HINTS[service])


@check("An Ingress controller is running", answers=("journal",))
def controller(case):
    case.begin(installed)


@check("`/api` and the paths under it go to `api`", points=2, answers=("journal",))
def api(case):
    expect_paths(case, ("/api", "/api/orders/17"), "api")


@check("All other paths go to `shop`", answers=("journal",))
def shop(case):
    expect_paths(case, ("/", "/cart", "/apiary"), "shop")


@check("Other hosts get the status 404", answers=("journal",))
def other_hosts(case):
    lab = case.begin(published)
    hint = "A rule without a `host`, and a `defaultBackend`, match every host."
    named = [f"http://{host}{path}" for host, path in observe.routed_paths(lab) if host != "shop.example.com"]
    for url in ("http://blog.example.com/", "http://blog.example.com/api", *named):
        observe.expect_response(case, lab, url, NOT_FOUND, hint)


@check("HTTPS works with the given certificate", points=2, answers=("journal",))
def https(case):
    lab = case.begin(published)
    certificate = given_certificate(lab)
    answer = observe.proxy_response(lab, "https://shop.example.com/", certificate=certificate)
    case.expect(
        not answer.startswith("curl:"),
        f"`https://shop.example.com/` fails: {answer}",
        "Under `spec.tls`, list the host and name your Secret. `kubectl get secrets` must show it in `default`. "
        "If you replaced `tls.crt` with a new certificate, run the set-up cell to start again.",
    )
    hint = "Put all paths into the Ingress that has `spec.tls`."
    for path in ("/", "/cart", "/api", "/api/orders/17"):
        observe.expect_same_over_https(case, lab, f"http://shop.example.com{path}", hint, certificate)
