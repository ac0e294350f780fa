"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

NAMESPACE = "production"


def build(lab, directory):
    return lab.node("control-plane-1").run(f"kubectl kustomize /root/shop/{directory}")


def deployed_anew(case, change=""):
    """Run a command that changes the base, then apply the learner's overlay to a new cluster."""
    own = case.replay()
    own.node("control-plane-1").run(change)
    built = build(own, "production")
    case.expect(
        own.node("control-plane-1").run("test -d /root/shop/production").exit_code == 0,
        "there is no directory ~/shop/production on control-plane-1",
        "Write `shop/production/kustomization.yaml` in the terminal or in a `%%terminal` cell.",
    )
    hint = "Test it with `kubectl kustomize shop/production`. Its `resources` must list `../base`."
    case.expect(built.exit_code == 0, f"the overlay does not build: {built.stderr.strip()}", hint)
    lab = case.lab(workers=2)
    lab.kubectl(f"create namespace {NAMESPACE}", echo=False)
    applied = lab.kubectl("apply -f -", stdin=built.stdout, echo=False)
    case.expect(applied.exit_code == 0, f"a new cluster rejects the overlay: {applied.stderr.strip()}")
    observe.eventually(lab, lambda: observe.rolled_out(lab, "shop", NAMESPACE), 45)
    return lab


def replicas(case, lab):
    pods = observe.deployed(lab, "shop", NAMESPACE)
    case.expect(pods, "the Deployment shop has no ready Pods in the namespace production")
    return pods


def expect_three(case, lab):
    pods = replicas(case, lab)
    case.expect(len(pods) == 3, f"expected 3 ready replicas, found {len(pods)}")
    case.expect(all(observe.uses(pod, "nginx:1.29") for pod in pods), "the replicas do not run nginx:1.29")


def expect_settings(case, lab, **wanted):
    name = replicas(case, lab)[0].metadata.name
    lines = lab.kubectl(f"exec {name} -n {NAMESPACE} -- env", echo=False).stdout.splitlines()
    for key, value in wanted.items():
        case.expect(f"{key}={value}" in lines, f"the container's environment does not have {key}={value}")


def expect_newer_base(case, currency, port):
    """Change each file of the base, add another one, and expect the changes in production."""
    change = rf"""
        cd /root/shop/base
        sed -i 's/CURRENCY=EUR/CURRENCY={currency}\n  - REGION=north/' kustomization.yaml
        sed -i 's/^    spec:/    spec:\n      terminationGracePeriodSeconds: {port}/' deployment.yaml
        sed -i 's/port: 80/port: {port}\n    targetPort: 80/' service.yaml
        sed -i 's/^        envFrom:/        env: [{{name: THEME, value: dark}}]\n        envFrom:/' deployment.yaml
        echo '{{apiVersion: v1, kind: ServiceAccount, metadata: {{name: reports}}}}' > account.yaml
        sed -i 's/^- service.yaml/- service.yaml\n- account.yaml/' kustomization.yaml
    """
    lab = deployed_anew(case, change)
    has_change = replicas(case, lab)[0].spec.terminationGracePeriodSeconds == port
    case.expect(has_change, "a change to the base's Deployment does not reach production")
    case.expect(
        observe.connects(lab, "shop", port, NAMESPACE), "a change to the base's Service does not reach production"
    )
    expect_settings(case, lab, CURRENCY=currency, REGION="north")
    variables = [one.name for container in replicas(case, lab)[0].spec.containers for one in container.env or ()]
    case.expect("THEME" in variables, "a new variable of the base's container does not reach production")
    account = observe.find(lab, "serviceaccounts", "reports", NAMESPACE)
    case.expect(account, "a new object of the base does not reach production")


@check(
    "The overlay runs the shop in the namespace `production`",
    answers=("journal",),
    hint="Set `namespace: production` in the overlay, and do not rename the objects.",
)
def namespace(case):
    lab = case.begin(deployed_anew)
    replicas(case, lab)
    case.expect(observe.connects(lab, "shop", 80, NAMESPACE), "the Service shop does not answer in production")


@check(
    "It has three replicas of `nginx:1.29`",
    points=2,
    answers=("journal",),
    hint="Use the fields `replicas` and `images`, as the lesson's overlay does.",
)
def three(case):
    expect_three(case, case.begin(deployed_anew))


@check(
    "The containers get `LOG_LEVEL=warn` and the base's other settings",
    points=2,
    answers=("journal",),
    hint="Add a `configMapGenerator` with the name `settings` and `behavior: merge`.",
)
def settings(case):
    expect_settings(case, case.begin(deployed_anew), LOG_LEVEL="warn", CURRENCY="EUR")


@check(
    "The base is unchanged, and a newer base reaches production",
    points=2,
    answers=("journal",),
    hint="Refer to `../base` instead of copying or editing it, and list only the differences in the overlay.",
)
def follows_base(case):
    expect_same_base(case)
    expect_newer_base(case, "CHF", 81)


def expect_same_base(case):
    is_same = build(case.replay(), "base").stdout == build(case.prepared(), "base").stdout
    case.expect(is_same, "the base was changed", "Undo your changes, or run the first cell to start again.")


@check("The overlay is applied to your cluster", answers=("journal",), hint="Run `kubectl apply -k shop/production`.")
def applied(case):
    lab = case.replay()
    case.expect(observe.find(lab, "deployments", "shop", NAMESPACE), "there is no Deployment shop in production")
    difference = lab.node("control-plane-1").run("kubectl diff -k /root/shop/production")
    case.expect(difference.exit_code == 0, "the cluster differs from what the overlay describes")
