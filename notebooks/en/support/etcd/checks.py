"""The challenge: recover a deleted object from an earlier revision."""

from k8slab.course import check

LAST = {"apple": "4", "pear": "5", "plum": "7"}


@check("The ConfigMap prices has its last values again", answers=("journal",))
def as_it_was(case):
    found = case.replay().etcd.get("/registry/configmaps/default/prices")
    case.expect(
        found is not None,
        "there is no ConfigMap named prices in the namespace default",
        hint="Read the old prices at the revision before the deletion. Then use `kubectl create configmap`.",
    )
    prices = found.data or {}
    wrong = sorted(name for name in {*LAST, *prices} if prices.get(name) != LAST.get(name))
    case.expect(
        not wrong,
        f"these keys differ from the last version: {', '.join(wrong)}",
        hint="Use the last revision before the deletion. Delete your ConfigMap before you create it again.",
    )
