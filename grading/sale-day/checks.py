"""Hidden checks of the exercise "Fix an autoscaler"."""

from public_checks import autoscalers, expect_in_time, on_sale

from k8slab.course import check, observe


@check(
    "The shop scales up until no requests fail",
    points=2,
    answers=("journal",),
    hint="The autoscaler will not scale up if the CPU request is missing or far above real usage, and it stops at "
    "maxReplicas. See `kubectl describe hpa shop`.",
)
def grows(case):
    expect_in_time(case, *case.begin(on_sale))


@check(
    "It never exceeds 8 replicas, and returns to 2",
    points=2,
    answers=("journal",),
    hint="minReplicas and maxReplicas set the autoscaler's bounds.",
)
def shrinks(case):
    lab, _ = case.begin(on_sale)
    case.expect(len(observe.deployed(lab, "shop")) > 2, "the shop did not scale up")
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
