"""The challenge of lesson 16: a deleted object comes back from an old revision."""

from k8slab.course import check

LAST = {"apple": "4", "pear": "5", "plum": "7"}
HINT = (
    "lab.why('configmap/prices') has a line for each change, with its revision. Which was the last before the end?\n"
    "lab.etcd.get('/registry/configmaps/default/prices', revision=...).data shows what was there at a revision.\n"
    "Then make it again: kubectl create configmap prices --from-literal=apple=... and so on, with all three prices."
)


@check("The price list is there again, as it was last", answers=("journal",), hint=HINT)
def as_it_was(case):
    found = case.replay().etcd.get("/registry/configmaps/default/prices")
    case.expect(found is not None, "there is no ConfigMap prices in the namespace default")
    prices = found.data or {}
    wrong = sorted(name for name in {*LAST, *prices} if prices.get(name) != LAST.get(name))
    case.expect(not wrong, f"not as it was just before it was deleted: {', '.join(wrong)}")
