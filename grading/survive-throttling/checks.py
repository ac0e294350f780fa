"""Hidden checks of the exercise "Survive a burst with the same CPU budget"."""

from public_checks import expect_fast, expect_survival

from k8slab.course import check


@check(
    "The median response time is at most 100 ms, within the budget",
    points=2,
    answers=("manifest",),
    hint="Fewer and larger replicas are throttled less.",
)
def fast(case):
    expect_fast(case, "0s=18,2s=20")


@check(
    "Two or more replicas survive a burst, within the budget",
    points=3,
    answers=("manifest",),
    hint="Give the CPU to the container that uses it.",
)
def burst(case):
    expect_survival(case, "0s=16,8s=20,9s=60,23s=60,24s=20")
