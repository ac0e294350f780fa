"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

#: The labels of the Pods differ from the name and the labels of their Deployment. The Pods of `bakery` share each of
#: their labels with other Pods, so only the whole selector identifies them.
SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}, namespace: {namespace}, labels: {labels}}}
spec:
  selector: {{matchLabels: {pods}}}
  template:
    metadata: {{labels: {pods}}}
    spec: {{containers: [{{name: web, image: "nginx:1.29"}}]}}
"""
SHOPS = (
    ("fish", "harbour", "{door: open}", "{sells: herring}"),
    ("bakery", "default", "{door: open}", "{sells: bread, street: high}"),
    ("vault", "default", "null", "{sells: gold, street: high}"),
    ("mill", "default", "null", "{sells: bread, street: low}"),
)


def started(case):
    """Return a lab with the learner's controller and four Deployments, of which two have the label."""
    lab = case.extended(workers=1)
    lab.kubectl("create namespace harbour", echo=False)
    for name, namespace, labels, pods in SHOPS:
        lab.apply(SHOP.format(name=name, namespace=namespace, labels=labels, pods=pods), echo=False)
    lab.run("15s")
    case.expect(service(lab, "bakery"), "the Deployment `bakery` has the label, but gets no Service")
    return lab


def service(lab, name, namespace="default"):
    return observe.find(lab, "services", name, namespace)


def with_service(lab):
    """List the name and namespace of each Deployment that started with the label, and has a Service."""
    return [(name, namespace) for name, namespace, *_ in SHOPS[:2] if service(lab, name, namespace)]


def expect_reachable(case, lab):
    case.expect(
        service(lab, "fish", "harbour"),
        "a Deployment in another namespace gets no Service",
        "`request.namespace` is the namespace of the Deployment.",
    )
    for name, namespace, *_ in SHOPS[:2]:
        own = {pod.metadata.name for pod in observe.deployed(lab, name, namespace)}
        case.expect(
            observe.sent_to(lab, name, namespace) == own,
            f"the Service `{name}` does not select exactly the Pods of its Deployment",
            "Copy the selector from the Deployment: `shop.spec.selector.matchLabels`.",
        )
    case.expect("nginx" in observe.fetch(lab, "http://fish.harbour"), "the Service does not respond on port 80")
    case.expect(not service(lab, "vault"), "a Deployment without the label gets a Service too")


def expect_recreated(case, lab):
    shops = with_service(lab)
    for name, namespace in shops:
        lab.kubectl(f"delete service {name} -n {namespace}", echo=False)
    lab.run("30s")
    hint = 'Your controller is called for changes to its Services only if you add `owns=["services"]`.'
    case.expect(with_service(lab) == shops, "a deleted Service is not re-created", hint)


def expect_follows_label(case, lab):
    shops = with_service(lab)
    hint = "Reconcile in both directions: unless the label has the value `open`, delete the Service."
    for value in ("", "open", "closed", "not-open"):
        for name, namespace in shops:
            change = f"door={value}" if value else "door-"
            lab.kubectl(f"label deployment {name} -n {namespace} {change} --overwrite", echo=False)
        lab.run("15s")
        if value == "open":
            case.expect(with_service(lab) == shops, "the Service does not come back when the label is added again")
        elif value:
            case.expect(
                not with_service(lab), f"the Service remains after the label is changed to `door: {value}`", hint
            )
        else:
            case.expect(not with_service(lab), "the Service remains after the label is removed", hint)


def expect_deleted_with_owner(case, lab):
    for name, namespace in with_service(lab):
        lab.kubectl(f"delete deployment {name} -n {namespace}", echo=False)
    lab.run("30s")
    hint = "Pass `owner=shop` to `client.apply`. The garbage collector then deletes the Service with its owner."
    case.expect(not with_service(lab), "the Service remains after its Deployment is deleted", hint)


@check(
    "Each Deployment with the label has a working Service, which is re-created if it is deleted",
    points=3,
    answers=("journal",),
    hint='`print(lab.controllers["doors"].logs)` shows the errors that your function raised.\n'
    "Apply a Service whose name is `request.name`, with the Deployment's selector and port 80.",
)
def reached(case):
    lab = started(case)
    expect_reachable(case, lab)
    expect_recreated(case, lab)


@check(
    "The Service is deleted when the label or the Deployment is removed",
    points=2,
    answers=("journal",),
    hint='`client.owned(shop, "services")` lists the Services of a Deployment, and `client.delete` deletes one.',
)
def closes(case):
    expect_follows_label(case, started(case))
    expect_deleted_with_owner(case, started(case))
