"""The chaos experiments of the project, and its objectives."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from k8slab.course.checks.check import Case
from k8slab.course.project.shop import HOST, Shop
from k8slab.i18n import N_

if TYPE_CHECKING:
    from k8slab.lab import Lab

#: Each part gets its own requests, because the page fails for as long as the database may be down.
TARGETS = ["http://web/healthz", "http://api/healthz", "svc/db"]
UPDATES, FAILURES = ["rollout", "bad-rollout", "delete-pod"], ["drain", "node-failure", "zone-failure"]
#: A single database cannot serve while it restarts, or while its node is down.
OBJECTIVES = {
    "databases": {"downtime": "1m"},
    **{f"{name} databases": {"downtime": "10m"} for name in ("bad-rollout", "node-failure", "zone-failure")},
}
RPS = 10
_CUSTOMER = "loyal-customer"


def targets(lab: Lab, experiments: Sequence[str]) -> list[str]:
    """Return the URL at which customers enter, and those of the parts.

    Unlike kube-proxy, the Ingress controller sends no request to a terminating Pod. The whole page costs three times as
    much to simulate as `/healthz`, so only the shortest experiment loads it, unless there is no route to `/healthz`.
    """
    is_enough = "delete-pod" not in experiments and "<main>ok</main>" in Shop(Case({}), lab.fork()).visit("/healthz")
    return [f"http://{HOST}/{'healthz' if is_enough else ''}", *TARGETS]


def expect_survival(shop: Shop, *experiments: str) -> None:
    """Fail unless the shop meets the objectives in these experiments, and keeps an order that was placed before."""
    shop.order(_CUSTOMER)
    shop.expect_visible(_CUSTOMER)
    urls = targets(shop.lab, experiments)
    shop.case.chaos(shop.lab, urls, experiments=list(experiments), objectives=OBJECTIVES, rps=RPS, check=_has_order)


def _has_order(lab: Lab) -> bool | str:
    return Shop(Case({}), lab).shows(_CUSTOMER) or N_("the page no longer shows an earlier order")
