"""Hidden checks of the exercise "Survive the loss of a zone", with a higher load and other zones."""

from public_checks import expect_repair, expect_serving, maintenance  # noqa: F401

from k8slab.course import check


@check("The shop serves its load without one zone", points=2, answers=("manifest",))
def serves(case):
    expect_serving(case, "c", 90)


@check("A drain of the failed zone brings back six replicas", points=2, answers=("manifest",))
def repairs(case):
    expect_repair(case, "bac")
