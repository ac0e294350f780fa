"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe


def expect_even(case, lab, when):
    """Expect all replicas of `shop` to run, with a difference of at most one between zones."""
    shop = observe.find(lab, "deployments", "shop")
    case.expect(shop, "there is no Deployment `shop`", "Keep the name `shop`, and do not set a namespace.")
    observe.eventually(lab, lambda: observe.rolled_out(lab, "shop"), 60)
    ready = observe.deployed(lab, "shop")
    case.expect(
        len(ready) == shop.spec.replicas > 0,
        f"{when}, {len(ready)} of {shop.spec.replicas} replicas are running",
        "Your rule leaves some Pods without a node. Spread over zones, not nodes, and use a topology spread "
        "constraint: required anti-affinity allows only one Pod per zone.",
    )
    counts = observe.spread(lab, ready)
    found = ", ".join(f"{count} in `{zone}`" for zone, count in counts.items())
    case.expect(
        max(counts.values()) - min(counts.values()) <= 1, f"{when}, the replicas are uneven: {found}", advice(shop)
    )


def advice(shop):
    """Name the field of the topology spread constraint that is wrong."""
    constraints = shop.spec.template.spec.topologySpreadConstraints or ()
    zonal = next((one for one in constraints if one.topologyKey == "topology.kubernetes.io/zone"), None)
    if not constraints:
        return "Add `topologySpreadConstraints` to the Pod template, at the same level as `containers`."
    if not zonal:
        return "`topologyKey` must be the node label for zones: `topology.kubernetes.io/zone`."
    if zonal.whenUnsatisfiable != "DoNotSchedule":
        return "`ScheduleAnyway` is only a preference, which other scores can outweigh. `DoNotSchedule` is a rule."
    if zonal.maxSkew != 1:
        return "`maxSkew` is the largest allowed difference between two zones."
    return "`labelSelector` selects the Pods that are counted. It must match the labels of the Pod template."


def prefer(lab, zone):
    """Make the scheduler prefer one zone, without excluding the others."""
    others = f"topology.kubernetes.io/zone,topology.kubernetes.io/zone!={zone}"
    lab.kubectl(f"taint nodes -l {others} busy=true:PreferNoSchedule", echo=False)


def run_other_application(lab, node):
    """Start two Pods on a node, which the constraint of `shop` must not count."""
    for _ in range(2):
        pod = observe.trial_pod("default", nodeName=node)
        pod["metadata"]["labels"] = {"app": "blog"}
        lab.client.create(pod)


@check(
    "The replicas are spread evenly over the three zones, even after scaling",
    points=5,
    answers=("manifest",),
    hint="`kubectl explain pod.spec.topologySpreadConstraints` describes the fields of a constraint.\n"
    "Use `maxSkew: 1`, `topologyKey: topology.kubernetes.io/zone`, `whenUnsatisfiable: DoNotSchedule`, and a "
    "`labelSelector` with the `matchLabels` of the Deployment.",
)
def even(case):
    lab = case.lab(workers=[{"zone": zone} for zone in ("north", "north", "north", "south", "harbour")])
    prefer(lab, "north")
    run_other_application(lab, "worker-4")
    case.apply(lab)
    expect_even(case, lab, "when the scheduler prefers `north`")
    replicas = lab.get("deployment/shop").spec.replicas + 7
    lab.kubectl(f"scale deployment shop --replicas={replicas}", echo=False)
    expect_even(case, lab, f"after scaling to {replicas}")
