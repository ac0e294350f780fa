"""Milestone 3: settings and the password are separate from the workloads, and orders outlive the database's Pod."""

# i18n: results

from __future__ import annotations

import base64
import json
import re

from k8slab.course.checks.check import Case, check
from k8slab.course.project.files import ANSWER
from k8slab.course.project.milestones.run import running, with_order
from k8slab.course.project.shop import Shop
from k8slab.explain.analysis.fields import field


def _edit(shop: Shop, resource: str, old: str, new: str) -> None:
    """Replace a text in all ConfigMaps or Secrets, and restart the shop."""
    is_secret, word = resource == "secrets", re.compile(rb"(?<!\w)%b(?!\w)" % re.escape(old.encode()))
    for one in shop.lab.list(resource, namespace="default"):
        if one.metadata.name in ("shop-code", "kube-root-ca.crt"):
            continue
        body = json.loads(shop.kubectl("get", resource, one.metadata.name, "-o", "json").stdout)
        body["metadata"] = {"name": one.metadata.name}
        for key, value in body.get("data", {}).items():
            edited = word.sub(new.encode(), base64.b64decode(value) if is_secret else value.encode())
            body["data"][key] = (base64.b64encode(edited) if is_secret else edited).decode()
        # An immutable object can only be deleted and created again.
        shop.kubectl("delete", resource, one.metadata.name)
        shop.lab.kubectl(["create", "-f", "-"], json.dumps(body), echo=False)
    shop.replace()


@check("The shop's name comes from a ConfigMap", points=3, answers=(ANSWER,))
def named(case: Case) -> None:
    """Rename the shop without touching a workload."""
    shop = running(case)
    name = shop.environment(*shop.endpoints("web")[0]).get("SHOP_NAME", "")
    case.expect(name.strip(), "the shop has no name", "The front end reads the environment variable `SHOP_NAME`.")
    _edit(shop, "configmaps", name, "Renamed")
    case.expect(
        shop.shows("<h1>Renamed</h1>"),
        "after the name was changed in the ConfigMaps and the Pods were replaced, the page does not show it",
        "Set `SHOP_NAME` with `configMapKeyRef` or `envFrom`.",
    )
    shop.expect_visible("<h1>Renamed</h1>")


@check("The database requires a password, which comes from a Secret", points=5, answers=(ANSWER,))
def password(case: Case) -> None:
    """Connect without the password, and then rotate it."""
    shop = running(case)
    case.expect("PONG" not in shop.redis(["PING"], "")[0], "the database accepts clients without a password")
    shop.order("first-customer")
    _edit(shop, "secrets", shop.password(), "rotated")
    hint = "Give both containers `DB_PASSWORD` with `secretKeyRef`. In `args`, write `$(DB_PASSWORD)`."
    for part, is_new in (("api", shop.password() == "rotated"), ("db", "PONG" in shop.redis(["PING"], "rotated")[0])):
        case.expect(is_new, f"after the password was changed in the Secrets, new `{part}` Pods do not use it", hint)
    shop.order("next-customer")


def _moved(case: Case) -> Shop:
    shop = with_order(case)
    node = shop.pods("db")[0].spec.nodeName
    shop.kubectl("cordon", node)
    shop.replace("db")
    case.expect(shop.pods("db")[0].spec.nodeName != node, f"the database cannot leave the node `{node}`")
    case.expect(
        shop.shows("first-customer"),
        "an order was lost when the database moved to another node",
        "Mount a PersistentVolumeClaim at `/data`. An `emptyDir` ends with its Pod, and a `hostPath` stays behind.",
    )
    return shop


@check("Orders are on disk, and move with the database to another node", points=7, answers=(ANSWER,))
def keeps_orders(case: Case) -> None:
    """Move the database. The simulated Redis saves every change, so its settings decide whether a real one would."""
    shop = _moved(case)
    for setting, wanted in (("appendonly", "yes"), ("appendfsync", "always")):
        case.expect(
            wanted in shop.redis(["CONFIG", "GET", setting], shop.password())[0].split(),
            f"Redis runs without `--{setting} {wanted}`, so a power failure would lose the latest orders",
        )


@check("An update never runs two databases on the same data", points=3, answers=(ANSWER,))
def single_writer(case: Case) -> None:
    """Restart the database's workload, and count its running Pods."""
    shop = _moved(case)
    old, port = shop.endpoints("db")[0]
    before, owner = shop.container(old, port), old.metadata.ownerReferences[0]
    if owner.kind == "ReplicaSet":
        owner = (shop.lab.get(f"replicaset/{owner.name}").metadata.ownerReferences or [owner])[0]
    shop.kubectl("rollout", "restart", f"{owner.kind}/{owner.name}")
    shop.lab.run("1m")
    shop.wait()
    shop.expect_endpoints()
    after = shop.container(*shop.endpoints("db")[-1])
    hint = "A rolling update starts the new Pod first. With `strategy: {type: Recreate}`, the old one stops first."
    case.expect(after is not before, "`kubectl rollout restart` does not replace the database's Pod", hint)
    is_in_turn = before.started_at < before.finished_at <= after.started_at
    case.expect(is_in_turn, "during an update, the new database started before the old one had stopped", hint)
    # The simulated Redis stops within a moment, whereas a real one first saves its data.
    strategy = field(shop.lab.get(f"{owner.kind}/{owner.name}"), "spec.strategy.type", "Recreate")
    case.expect(strategy == "Recreate", "an update creates the new database's Pod while the old one still exists", hint)
