"""The chaos experiments of the project, and its objectives."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from k8slab.base.i18n import N_
from k8slab.course.checks.check import Case
from k8slab.course.project.shop import HOST, Shop
from k8slab.explain.chaos.options import OUTAGES, parse_options

if TYPE_CHECKING:
    from k8slab.explain.chaos.suite import Suite
    from k8slab.notebook.lab import Lab

#: Each part gets its own requests, because the page fails for as long as the database may be down.
TARGETS = ["http://web/healthz", "http://api/healthz", "svc/db"]
UPDATES, FAILURES = ["rollout", "bad-rollout", "delete-pod"], ["drain", "node-failure", "zone-failure"]
#: A single database cannot serve while it restarts, or while its node is down.
OBJECTIVES: dict[str, dict[str, str | bool]] = {
    "databases": {"downtime": "1m"},
    "bad-rollout databases": {"downtime": "10m"},
    # A StatefulSet's Pod leaves a failed node only if an administrator confirms that it has stopped.
    **{f"{name} databases": {"downtime": "10m", "force_delete": True} for name in ("node-failure", "zone-failure")},
}
RPS = 10
_CUSTOMER, _PAGE = "loyal-customer", f"http://{HOST}/"
#: The latest prepared shops by their journals, with and without loading the whole page. Several checks use each.
_PREPARED: dict[tuple[str, bool], dict[bool, Suite]] = {}


def targets(lab: Lab, experiments: Sequence[str]) -> list[str]:
    """Return the URL at which customers enter, and those of the parts.

    Unlike kube-proxy, the Ingress controller sends no request to a terminating Pod. The whole page costs three times as
    much to simulate as `/healthz`, so only the shortest experiment loads it, unless there is no route to `/healthz`.
    """
    return [_PAGE if "delete-pod" in experiments else _cheapest_entry(Shop(Case({}), lab.fork())), *TARGETS]


def _cheapest_entry(shop: Shop) -> str:
    return f"{_PAGE}healthz" if "<main>ok</main>" in shop.visit("/healthz") else _PAGE


def expect_survival(shop: Shop, *experiments: str) -> None:
    """Fail unless the shop meets the objectives in these experiments, and keeps an order that was placed before."""
    needs_page = not {*experiments} <= {*OUTAGES}
    key = shop.lab.cluster.dump_journal(), needs_page
    # A failed check does not put its shop back, so that the next one can show its own failed run.
    suites = _PREPARED.pop(key, None) or _prepared(shop, needs_page)
    shop.case._expect_passed(shop.lab, suites["delete-pod" in experiments], experiments)
    for old in list(_PREPARED)[:-1]:
        del _PREPARED[old]
    _PREPARED[key] = suites


def _prepared(shop: Shop, needs_page: bool) -> dict[bool, Suite]:
    """Place an order, and prepare the shop once for both sets of `targets`."""
    from k8slab.explain.chaos.suite import Suite
    from k8slab.notebook.lab.chaos_report import prepared

    shop.order(_CUSTOMER)
    shop.expect_visible(_CUSTOMER)
    entry = _cheapest_entry(shop)
    page = _PAGE if needs_page else entry
    options = parse_options([*dict.fromkeys((page, entry)), *TARGETS], None, OBJECTIVES, _has_order, rps=RPS)
    app = prepared(shop.lab, options).app
    return {True: Suite(app.without({entry} - {page})), False: Suite(app.without({page} - {entry}))}


def _has_order(lab: Lab) -> bool | str:
    return Shop(Case({}), lab).shows(_CUSTOMER) or N_("the page no longer shows an earlier order")
