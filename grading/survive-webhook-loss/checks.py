"""Hidden checks of the exercise "Survive the loss of a webhook's server", with a larger shop and other drains."""

from itertools import permutations

from public_checks import expect_enforced, expect_maintenance, expect_recovery

from k8slab.course import check


@check("While the server is down, the policy applies everywhere but in kube-system", points=2, answers=("manifest",))
def enforced(case):
    expect_enforced(case, 5, "warehouse")


@check("The policy server and the shop recover from the loss of all their Pods", points=2, answers=("manifest",))
def recovers(case):
    expect_recovery(case, 5)


@check("Drains without a pause finish, and leave the policy server a ready replica", points=2, answers=("manifest",))
def maintenance(case):
    expect_maintenance(case, 5, *permutations((3, 1, 2)))
