"""A hold of the cluster's own controllers ends when its cause does, because the outcome is made from the open ones."""

import pytest

from k8slab.base.sim.activity import HOLD
from tests.explain.walkthrough.rules import cases_credentials as credentials
from tests.explain.walkthrough.rules import cases_deletion as deletion
from tests.explain.walkthrough.rules import cases_devices as devices
from tests.explain.walkthrough.rules import cases_node_controllers as nodes
from tests.explain.walkthrough.rules import cases_storage as storage
from tests.explain.walkthrough.rules.labs import patched, thing

UNFINALIZED = {"metadata": {"finalizers": None}}


def kept_owner(_):
    kept = patched("configmaps", "child", {"metadata": {"finalizers": ["example.com/keep"]}}, "default")
    return deletion.family(deletion.child("a"), kept, "1s", "delete configmap a --cascade=foreground --wait=false")


def recover(lab):
    lab.recover_node("worker-1")


#: The rule's key, its situation and that situation's value, the fix, and the time that the fix needs.
ENDS = [
    ("garbage-collector/has-dependents", kept_owner, None, patched("configmaps", "child", UNFINALIZED, "default"), 1),
    ("garbage-collector/has-dependents", kept_owner, None, patched("configmaps", "a", UNFINALIZED, "default"), 1),
    (
        "namespace/finalizers-remain",
        deletion.with_finalizers,
        ["a.io/b"],
        patched("configmaps", "keep", UNFINALIZED, "shop"),
        9,
    ),
    ("namespace/api-unavailable", deletion.with_api, "nowhere", "delete apiservice v1.shop.example.com", 9),
    ("node-lifecycle/small-zone-unhealthy", nodes.with_threshold, 0.55, recover, 40),
    ("node-lifecycle/all-zones-down", nodes.all_fail, True, recover, 40),
    ("taint-eviction/stays-on-failed-node", nodes.failed_for, None, recover, 30),
    ("taint-eviction/stays-on-failed-node", nodes.failed_for, None, "delete node worker-1", 1),
    ("taint-eviction/stays-on-failed-node", nodes.failed_for, None, "delete pod app --wait=false", 1),
    ("node-ipam/exhausted", nodes.with_range, "10.244.0.0/23", "delete node ghost", 1),
    ("volume-binder/nearest-too-small", storage.asking, "10Gi", storage.volume("new", "10Gi"), 1),
    ("volume-binder/nearest-too-small", storage.asking, "10Gi", "delete pvc data", 1),
    (
        "volume-binder/class-missing",
        storage.of_class,
        "slow",
        thing("StorageClass", "slow", storage.API, provisioner=storage.DISK),
        1,
    ),
    ("volume-binder/next-check", storage.late_volume, "15s", "get pvc", 15),
    (
        "volume-binder/retained",
        storage.reclaiming,
        "Retain",
        patched("persistentvolumes", "disk", {"spec": {"claimRef": None}}),
        1,
    ),
    ("volume-binder/undeletable", storage.reclaiming_path, "/data", "delete pv disk", 1),
    ("volume-protection/claim-in-use", storage.used_claim, storage.CLAIM_KEPT, "delete pod app", 1),
    ("provisioner/not-running", storage.with_driver, "example.com/disks", "delete pvc data", 1),
    ("attach-detach/attached-elsewhere", storage.shared, storage.ONCE, "delete pod app", 15),
    ("attach-detach/still-mounted", storage.stranded_briefly, "worker-1", storage.OUT_OF_SERVICE, 1),
    ("resizer/file-system-pending", storage.growing, "2Gi", storage.user(), 30),
    ("resizer/class-missing", storage.modifying, "silver", storage.attributes("silver"), 1),
    ("ephemeral-volume/name-taken", storage.beside_a_claim, "files", "delete pod app --force", 1),
    ("csr-signing/unapproved", credentials.requested, credentials.CLIENT, "certificate approve new", 1),
    ("csr-approving/unauthorized", credentials.requested_by, "jane", "certificate deny new", 1),
    ("resourceclaim/template-missing", devices.naming, "typo", "delete pod app", 1),
    ("device-taint-eviction/tolerating", devices.tainted, devices.MINUTE, devices.devices(), 1),
]


def open_holds(lab):
    waits = lab.cluster.trace.log.waits.values()
    return {one.decision.rule.key for one in waits if one.what == HOLD and one.subject[1] != "kube-system"}


@pytest.mark.parametrize(("key", "situation", "value", "fix", "seconds"), ENDS, ids=[one[0] for one in ENDS])
def test_a_hold_ends_with_its_cause(key, situation, value, fix, seconds):
    lab = situation(value)
    assert key in open_holds(lab)
    if callable(fix):
        fix(lab)
    elif isinstance(fix, dict):
        lab.apply(fix, echo=False)
    else:
        lab.kubectl(fix, echo=False)
    lab.run(seconds)
    assert key not in open_holds(lab)
