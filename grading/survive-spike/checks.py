"""Hidden checks of the exercise "Survive the ticket sale"."""

from public_checks import after_sale, expect_maximum, expect_survival, expect_survival_after_quiet

from k8slab.course import check

SALE = (6, "0s=6,5s=6,95s=50", "135s")


@check(
    "It survives a sale, with at most 3 replicas before it",
    points=4,
    answers=("manifest",),
    hint="The autoscaler acts too late, and the readiness probe waits too long.",
)
def survives(case):
    expect_survival(case, case.begin(after_sale, *SALE))
    expect_survival_after_quiet(case)


@check("It survives with at most 8 replicas, and scales down afterwards", points=1, answers=("manifest",))
def bounded(case):
    expect_maximum(case, case.begin(after_sale, *SALE))
