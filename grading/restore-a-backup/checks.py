"""Hidden checks: the objects are those of the snapshot, and the control plane works."""

from k8slab.course import check, observe

#: The scenario creates its objects in the lab's first minute, so a later object is a re-created one.
FIRST_MINUTE = "2026-01-01T00:01"


def restored(case):
    """Return the learner's lab once etcd has had time to restart."""
    lab = case.replay()
    observe.eventually(lab, lambda: lab.kubectl("get namespace shop", echo=False).exit_code == 0, 180)
    answer = lab.kubectl("get namespace shop", echo=False)
    if answer.exit_code:
        case.expect(False, f"kubectl reports: {answer.stderr.strip()}", advice(lab))
    return lab


def advice(lab):
    """Name what is wrong with the static Pod manifest of etcd."""
    manifest = lab.node("control-plane-1").manifests.get("etcd.yaml")
    if manifest is None:
        return "`etcd.yaml` is not in `/etc/kubernetes/manifests`, so etcd is not running."
    if "path: /var/lib/etcd\n" not in manifest:
        return "The `hostPath` must be the directory that you restored into, and `--data-dir` must match `mountPath`."
    if "--data-dir=/var/lib/etcd\n" not in manifest:
        return "`--data-dir` is a path inside the container. Change the `hostPath` of the volume `etcd-data`."
    return "etcd still uses its old data directory. Restore the snapshot with `etcdutl`, and point etcd at the result."


def from_snapshot(case, lab, resource, name):
    found = observe.find(lab, resource, name, "shop")
    is_original = found and found.metadata.creationTimestamp < FIRST_MINUTE
    hint = "Restore the snapshot with `etcdutl`. Objects that you re-create by hand do not count."
    case.expect(is_original, f"`{name}` from the snapshot is not in the namespace `shop`", hint)
    return found


def expect_prices(case, lab):
    prices = from_snapshot(case, lab, "configmaps", "prices")
    case.expect(prices.data == {"apple": "3"}, "the prices differ from those in the snapshot")


def expect_scalable(case, lab):
    replicas = from_snapshot(case, lab, "deployments", "web").spec.replicas
    case.expect(replicas >= 3, f"`web` has {replicas} replicas instead of 3")
    # The revision bump is optional, and without it these components need a restart.
    stop = "crictl stop $(crictl ps -q --name 'kube-controller-manager|kube-scheduler')"
    lab.node("control-plane-1").sh(stop, echo=False)
    for name in ("control-plane-1", "worker-1", "worker-2"):
        lab.node(name).sh("systemctl restart kubelet", echo=False)
    lab.kubectl(f"-n shop scale deployment web --replicas={replicas + 1}", echo=False)
    case.expect(
        observe.eventually(lab, lambda: observe.rolled_out(lab, "web", "shop")),
        "after `web` is scaled up, its new replica does not run",
        "All four static Pod manifests must be in `/etc/kubernetes/manifests`.",
    )


@check("The ConfigMap `prices` is restored", points=2, answers=("journal",))
def prices(case):
    expect_prices(case, case.begin(restored))


@check("The Deployment `web` is restored, runs and can be scaled", points=2, answers=("journal",))
def runs(case):
    expect_scalable(case, case.begin(restored))
