"""Public checks of the exercise "Fix an autoscaler"."""

from k8slab.course import check, observe


def autoscalers(lab):
    found = lab.list("horizontalpodautoscalers", namespace="default")
    return [one for one in found if one.spec.scaleTargetRef.name == "shop"]


def quiet(case):
    """Return the learner's cluster on a normal day."""
    lab = case.replay()
    case.expect(autoscalers(lab), "shop has no HorizontalPodAutoscaler, so it cannot scale automatically")
    pods = observe.deployed(lab, "shop", ready=False)
    case.expect(pods and all(observe.uses(pod, "shop:1.0") for pod in pods), "shop does not run the image shop:1.0")
    for load in lab.loads:
        load.stop()  # a test that is still running would add to the sale
    lab.run("30s")
    # Replicas that are left from a test would hide an autoscaler that scales up too slowly.
    observe.eventually(lab, lambda: len(observe.deployed(lab, "shop")) <= 2, 720)
    # A scaling policy still counts the replicas that were removed during its period.
    rules = [one.spec.behavior.scaleUp for one in autoscalers(lab) if one.spec.behavior]
    lab.run(max((policy.periodSeconds for one in rules if one for policy in one.policies or ()), default=0))
    return lab


def on_sale(case, wait=0, duration="4m"):
    """Return the learner's cluster after the sale traffic, and the last second in which a request failed."""
    lab = quiet(case)
    lab.run(wait)
    sale = lab.traffic("svc/shop", rps=100, duration=duration)
    return lab, max((number for number, second in enumerate(sale.seconds) if second.lost), default=0)


def expect_in_time(case, lab, last_failure):
    """Expect that no request fails after four minutes, also if the sale starts just after the autoscaler has run."""
    load = lab.traffic("svc/shop", rps=100, duration="1m")
    replicas = len(observe.deployed(lab, "shop"))
    case.expect(
        not load.lost,
        f"after four minutes, the shop has {replicas} replicas, and {load.lost} of {load.requests} requests fail",
        hint="The autoscaler has reached its `maxReplicas`."
        if replicas == autoscalers(lab)[0].spec.maxReplicas
        else "",
    )
    seconds = observe.longest_delay(lambda wait: on_sale(case, wait, "5m")[1] if wait else last_failure, 30, 240)
    case.expect(
        seconds <= 240,
        f"if the sale starts at another moment, requests still fail after {seconds} seconds",
        hint="The autoscaler gets new metrics only at intervals. Let it scale up sooner.",
    )


@check(
    "The shop scales between 2 and 8 replicas, and keeps up with the sale",
    answers=("journal",),
    hint="The autoscaler compares CPU usage with the Pods' CPU request. It does not scale up if the request is "
    "missing, or far above the usage that `kubectl top pods` shows under load.\n"
    "Run `kubectl set resources deployment shop --requests=cpu=200m`. A `maxReplicas` of 8 leaves some spare "
    "capacity.",
)
def grows(case):
    lab, last_failure = case.begin(on_sale)
    expect_in_time(case, lab, last_failure)
    maximum = max(one.spec.maxReplicas for one in autoscalers(lab))
    case.expect(
        maximum <= 8,
        f"under heavier traffic, the autoscaler would start up to {maximum} replicas",
        hint="`maxReplicas` must not be more than 8.",
    )
    lab.run("12m")
    left = len(observe.deployed(lab, "shop"))
    case.expect(
        left == 2,
        f"12 minutes after the traffic stopped, the number of replicas is {left}, not 2",
        hint="`minReplicas` must be 2, and an idle Pod must use much less CPU than it requests.",
    )
