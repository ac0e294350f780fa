"""Public checks of the exercise "A blue-green switch"."""

from k8slab.course import check, observe, replay_without_own_loads, replicas

OLD, NEW = "shop:1.0", "shop:2.0"
AGAIN = "Run the set-up cell to start again."
#: The lab time in seconds at which the scenario's replicas are ready.
SHOP_OPENS = 60


def switched(case):
    """Return the learner's lab, or fail the check unless the Service sends all requests to version 2.0."""
    lab = replay_without_own_loads(case)
    green = {pod.metadata.name for pod in observe.deployed(lab, "shop-green") if observe.uses(pod, NEW)}
    case.expect(green, "there is no ready Pod of a Deployment `shop-green` that runs `shop:2.0`")
    endpoints = observe.sent_to(lab, "shop")
    case.expect(
        endpoints and endpoints <= green,
        "the Service `shop` does not send all requests to `shop-green`",
        hint="`kubectl set selector service shop LABELS` switches the Service to the Pods with those labels.",
    )
    return lab


def belongs_to_shop(endpoint_slice):
    """Return whether an EndpointSlice lists endpoints of the Service `shop`."""
    return (endpoint_slice.metadata.labels or {}).get("kubernetes.io/service-name") == "shop"


def served_images(lab):
    """Yield the images of the Service's ready endpoints, after each change to its EndpointSlices."""
    images = {}
    for change in lab.history.changes():
        if change.write.key.startswith("/registry/pods/default/"):
            images[change.object.metadata.name] = {image for image in (OLD, NEW) if observe.uses(change.object, image)}
        elif change.write.key.startswith("/registry/endpointslices/default/") and belongs_to_shop(change.object):
            ready = [one for one in change.object.endpoints or () if one.targetRef and one.conditions.ready]
            yield {image for one in ready for image in images.get(one.targetRef.name, ())}


@check("The Service has switched to `shop-green`, and never had both versions", points=3, answers=("journal",))
def never_both(case):
    lab = case.begin(switched)
    observe.expect_lasting_selector(case, lab, "shop", observe.deployed(lab, "shop-green"))
    case.expect(
        {OLD, NEW} not in served_images(lab),
        "for a while, the Service sent requests to both versions",
        hint=f"The selector `app=shop` matches green Pods too. Narrow it before you create them.\n{AGAIN}",
    )


@check("The switch lost no requests", points=3, answers=("journal",))
def no_loss(case):
    lab = case.begin(switched)
    # Only the scenario's own load counts, because one that started later may have missed the switch.
    case.expect(lab.cluster.senders.loads[0].ended is None, "the load generator was stopped", hint=AGAIN)
    load = lab.loads[0]
    case.expect(
        not load.lost,
        f"{load.lost} requests failed",
        hint="Switch only when three green Pods can answer. Without a readiness probe, a Pod is ready before the "
        f"shop has started.\n{AGAIN}",
    )


@check(
    "`shop-blue` is ready for a switch back",
    answers=("journal",),
    hint="Keep `shop-blue` at three replicas of `shop:1.0`.",
)
def blue_kept(case):
    lab = case.begin(switched)
    blue = [pod for pod in observe.deployed(lab, "shop-blue") if observe.uses(pod, OLD)]
    case.expect(len(blue) >= 3, f"{len(blue)} of 3 replicas of `shop-blue` are ready and run `shop:1.0`")
    fewest = replicas.fewest_ready(lab, OLD, lab.at(SHOP_OPENS).revision)
    case.expect(fewest >= 3, f"for a while, {fewest} of 3 replicas of `shop-blue` were ready", hint=AGAIN)
