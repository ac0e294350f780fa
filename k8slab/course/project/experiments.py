"""The chaos experiments of the project, and its objectives."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.course.checks.check import Case
from k8slab.course.project.shop import Shop
from k8slab.i18n import N_

if TYPE_CHECKING:
    from k8slab.lab import Lab

#: Each part gets its own requests, which cost a third as much to simulate as the whole page.
TARGETS = ["http://web/healthz", "http://api/healthz", "svc/db"]
UPDATES, FAILURES = ["rollout", "bad-rollout", "delete-pod"], ["drain", "node-failure", "zone-failure"]
#: A single database cannot serve while it restarts, or while its node is down.
OBJECTIVES = {
    "databases": {"downtime": "1m"},
    **{f"{name} databases": {"downtime": "10m"} for name in ("bad-rollout", "node-failure", "zone-failure")},
}
RPS = 10
_CUSTOMER = "loyal-customer"


def expect_survival(shop: Shop, *experiments: str) -> None:
    """Fail unless the shop meets the objectives in these experiments, and keeps an order that was placed before."""
    shop.order(_CUSTOMER)
    shop.case.chaos(shop.lab, TARGETS, experiments=list(experiments), objectives=OBJECTIVES, rps=RPS, check=_has_order)


def _has_order(lab: Lab) -> bool | str:
    return Shop(Case({}), lab).shows(_CUSTOMER) or N_("the page no longer shows an earlier order")
