"""Milestone 1: the three parts run the given code, work together and are replaced when deleted."""

# i18n: results

from __future__ import annotations

import posixpath
from typing import TYPE_CHECKING, Any

from k8slab.course.checks.check import Case, check
from k8slab.course.project.files import ANSWER, CODE, reference
from k8slab.course.project.shop import Shop, files_of, kept, started
from k8slab.explain.hints.manifest import objects_in

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab


def running(case: Case) -> Shop:
    """Return the started shop, and fail unless it runs the given code. Any other code could fake the results."""
    return started(case, _expect_given_code)


def with_order(case: Case) -> Shop:
    """Return the running shop after it has confirmed an order from `first-customer`."""

    def ordered() -> Lab:
        shop = running(case)
        shop.order("first-customer")
        return shop.lab

    return Shop(case, kept("ordered", (case.seed, files_of(case)), ordered))


def _expect_given_code(shop: Shop) -> None:
    code = objects_in(reference(0)[CODE])[0]["data"]
    for part in ("web", "api"):
        for pod, port in shop.endpoints(part):
            shop.case.expect(
                _script(shop, pod, port).strip() == code[f"{part}.py"].strip(),
                f"the Service `{part}` leads to `{pod.metadata.name}`, which does not run the original `{part}.py`",
                "Check the selector and the command. If you edited `code.yaml`, delete it and run the first cell.",
            )


def _script(shop: Shop, pod: Any, port: int) -> str:
    """Return the source of the script that serves a port, or "" for any other server."""
    server = shop.server(pod, port)
    path = next((word for word in getattr(server, "argv", ())[1:] if not word.startswith("-")), "")
    if not path:
        return ""
    path = posixpath.join(server.start.cwd, path)
    return str(shop.execute(pod, shop.container(pod, port).name, "cat", path).stdout)


@check("The front end, the API and the database run", points=6, answers=(ANSWER,))
def parts_run(case: Case) -> None:
    """Check what is behind each Service."""
    running(case)


@check("An order reaches the database and appears on the page", points=8, answers=(ANSWER,))
def takes_orders(case: Case) -> None:
    """Place an order, and look for it in Redis itself."""
    shop = with_order(case)
    (stored,) = shop.redis(["LRANGE", "orders", "0", "-1"], shop.password())
    case.expect("first-customer" in stored, "the order is not in the database behind the Service `db`")


@check(
    "The shop comes back after its Pods are deleted",
    points=6,
    answers=(ANSWER,),
    hint="Nothing replaces a Pod that you created directly. Let a Deployment create it.",
)
def comes_back(case: Case) -> None:
    """Delete all Pods, and order again."""
    shop = running(case)
    shop.replace()
    shop.order("next-customer")
