"""Public checks of the exercise "Survive the loss of a zone"."""

from k8slab.course import check, observe, replicas
from k8slab.objects import milli

NODES = {"a": ("worker-1", "worker-2"), "b": ("worker-3",), "c": ("worker-4",)}


def started(case, share=0.7):
    """Return the exercise's lab after the manifest has rolled out, with this share of the zones b and c in use."""
    lab = case.prepared()
    observe.fill(lab, *NODES["b"], *NODES["c"], share=share)
    case.apply(lab)
    await_rollout(case, lab)
    replicas.await_autoscalers(lab)
    pods = replicas.at_full_scale(lab, replicas.application_pods(lab, "shop:1.0"))
    case.expect(pods, "the shop has no Pods")
    case.expect(len(pods) <= 6, f"the shop can have {len(pods)} replicas, but your budget is six")
    for pod in pods:
        shops = [one for one in pod.spec.containers if observe.is_image(one.image, "shop:1.0")]
        requests = [milli((one.resources.requests or {}).get("cpu", "0")) for one in shops]
        case.expect(requests == [500], "the shop's image or CPU request has changed")
    return lab


def await_rollout(case, lab):
    lab.run("10s")
    is_done = observe.eventually(lab, lambda: observe.rolled_out(lab, "shop"), 180)
    case.expect(is_done, "the shop's rollout did not finish")


def forked(case, lab):
    case.labs.append(lab.fork())
    return case.labs[-1]


def failed(case, lab, zone):
    """Return a fork of a lab one minute after a zone has failed."""
    lab = forked(case, lab)
    for node in NODES[zone]:
        lab.fail_node(node)
    lab.run("1m")
    return lab


def pods_in(lab, zone):
    return [pod for pod in observe.pods(lab) if pod.spec.nodeName in NODES[zone]]


def rollouts(case):
    """Yield labs after several rollouts, because a preference or a lucky placement does not last."""
    lab = case.begin(started)
    yield lab
    lab.kubectl("rollout restart deployment shop", echo=False)
    await_rollout(case, lab)
    yield lab
    yield started(case, share=0.82)


def expect_serving(case, zones, rps):
    for lab in rollouts(case):
        # The loss of the zone with the most replicas is the worst case.
        zone = max((*zones, *NODES), key=lambda zone, lab=lab: len(pods_in(lab, zone)))
        load = failed(case, lab, zone).traffic("svc/shop", rps=rps, duration="5s")
        case.expect(
            load.success > 0.99,
            f"without zone `{zone}`, the shop lost {load.lost} of {load.requests} requests",
            hint="Four replicas must survive, so require two in each zone, also during a rollout.",
        )


def expect_repair(case, zones):
    lab = case.begin(started)
    for zone in zones:
        case.expect(pods_in(lab, zone), f"the shop has no Pod in zone `{zone}`", "Spread the replicas first.")
        expect_zone_drain(case, failed(case, lab, zone), zone)


def expect_zone_drain(case, lab, zone):
    lab.kubectl(f"drain {' '.join(NODES[zone])} --pod-selector=app=shop --timeout=5s", echo=False)
    case.expect(
        not pods_in(lab, zone),
        f"the drain could not evict the Pods in zone `{zone}`",
        hint="Let the PodDisruptionBudget allow the eviction of Pods that are not ready.",
    )
    case.expect(
        observe.eventually(lab, lambda: len(observe.deployed(lab, "shop")) == 6, 60),
        f"a minute after the drain of zone `{zone}`, the shop does not have six ready replicas",
        hint="The spread constraint must not count the failed zone. See its `nodeTaintsPolicy`.",
    )


@check("The shop serves its load without one zone", points=2, answers=("manifest",))
def serves(case):
    expect_serving(case, "a", 80)


@check("A drain of the failed zone brings back six replicas", points=2, answers=("manifest",))
def repairs(case):
    expect_repair(case, "a")


@check("A drain of a healthy node evicts one ready Pod at a time, and finishes", points=2, answers=("manifest",))
def maintenance(case):
    lab = case.begin(started)
    for node in sorted({pod.spec.nodeName for pod in observe.pods(lab)}):
        expect_node_drain(case, forked(case, lab), node)


def expect_node_drain(case, lab, node):
    pods = observe.pods(lab)
    lab.kubectl(f"drain {node} --ignore-daemonsets --pod-selector=app=shop --timeout=1s", echo=False)
    evicted = len({pod.metadata.name for pod in pods} - {pod.metadata.name for pod in observe.pods(lab)})
    case.expect(
        evicted == 1,
        f"the drain of `{node}` evicted {evicted} ready Pods at once",
        hint="The PodDisruptionBudget must allow exactly one disruption.",
    )
    drain = lab.kubectl(f"drain {node} --ignore-daemonsets --pod-selector=app=shop --timeout=1m", echo=False)
    case.expect(
        not drain.exit_code,
        f"the drain of `{node}` did not finish",
        hint="The replacements must be able to run in another zone. See the spread constraint's `nodeTaintsPolicy`.",
    )
