"""Writes that are alike are accounted for once; what each of them changed is told all the same."""

from __future__ import annotations

from random import Random

import pytest

from k8slab.kube.api.core_v1 import ConfigMap, PodStatus
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.apiserver.accounting import UNCHANGED, Writer, account, entries_after
from k8slab.kube.rules.apply import Managers, changes
from k8slab.kube.rules.apply.managers import APPLY, UPDATE, Manager
from tests.kube.apiserver.test_patch_sharing import POD

WHO = Writer(Manager("kube-scheduler", UPDATE, "v1", "status"), "v1", "2026-01-01T00:00:00Z")
MAP = ConfigMap(metadata=ObjectMeta(name="c", namespace="default"), data={"a": "1", "b": "2"})
CHANGES = (
    (POD, POD.replace(status=PodStatus(nominatedNodeName="n1"))),
    (POD, POD.replace(status=PodStatus(nominatedNodeName="n2", message="m"))),
    (POD.replace(status=PodStatus(nominatedNodeName="n1")), POD.replace(status=PodStatus(nominatedNodeName="n2"))),
    (POD.replace(status=PodStatus(nominatedNodeName="n1", reason="r")), POD.replace(status=PodStatus(reason="r"))),
    (MAP, MAP.replace(data={"a": "1", "b": "3"})),
    (MAP, MAP.replace(data={"a": "2", "b": "2"})),
    (MAP, MAP.replace(data={"a": "1", "c": "2"})),
)


@pytest.mark.parametrize("number", range(len(CHANGES)))
def test_only_what_changed_is_owned(number: int):
    old, new = (with_entries(obj) for obj in CHANGES[number])
    assert entries_after(old, new, WHO) == account(Managers.read(()), changes(old, new), WHO)


def with_entries(obj):
    return obj.replace(metadata=obj.metadata.replace(managedFields=()))


def test_when_others_wrote_changes_the_order_alone():
    """Several owners, of whom each write takes something: whatever is remembered, the entries are those worked out."""
    random = Random(5)
    obj = MAP.replace(metadata=MAP.metadata.replace(managedFields=()))
    for _ in range(300):
        data = {key: random.choice("123") for key in "abcd" if random.random() < 0.8}
        name, operation = random.choice(("kubectl", "helm", "web")), random.choice((APPLY, UPDATE))
        time = f"2026-01-01T00:00:{random.randrange(3):02}Z" if random.random() < 0.9 else None
        who = Writer(Manager(name, operation, "" if operation == APPLY else "v1"), "v1", time)
        new, known = obj.replace(data=data), obj.metadata.managedFields
        entries = entries_after(obj, new, who)
        assert entries == account(Managers.read(known), changes(obj, new), who)
        kept = known if entries is UNCHANGED else entries or ()
        obj = new.replace(metadata=new.metadata.replace(managedFields=kept))
