"""Hidden checks of the exercise "Survive the nightly report", with a higher load."""

from public_checks import expect_serving, payments_first, takes_room  # noqa: F401

from k8slab.course import check


@check("The shop keeps serving when the report starts", points=2, answers=("manifest",))
def serves(case):
    expect_serving(case, 90)
