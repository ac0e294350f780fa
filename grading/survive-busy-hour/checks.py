"""Hidden checks of the exercise "Survive the busy hour"."""

from public_checks import after_burst, expect_restart_after_hang, expect_survival, expect_survives_deletion

from k8slab.course import check

BURST = "0s=30,6s=32,7s=50,21s=50,22s=32"


@check(
    "It survives a burst within the budget",
    points=2,
    answers=("manifest",),
    hint="Both probes time out while the server is busy.",
)
def burst(case):
    expect_survival(case, case.begin(after_burst, BURST))


@check(
    "It survives the deletion of a Pod within the budget",
    points=2,
    answers=("manifest",),
    hint="The other Pods must carry the traffic until the new Pod has started.",
)
def deletion(case):
    expect_survives_deletion(case, "0s=28,5s=32", -1)


@check(
    "A hung container is restarted within a minute, but a busy one is not",
    points=2,
    answers=("manifest",),
    hint="Keep an `httpGet` liveness probe.",
)
def hang(case):
    expect_restart_after_hang(case, BURST)
