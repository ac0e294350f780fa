"""The challenge: end a restart cascade, and survive the next deleted Pod."""

from k8slab.course import check, observe


@check(
    "With a liveness probe and at most four replicas, the shop survives a deleted Pod",
    answers=("journal",),
    hint="Patch the probe's `timeoutSeconds`, as in the section Rewind and change one thing.",
)
def survives(case):
    lab = case.replay()
    for load in lab.loads:
        load.stop()
    spec = lab.get("deployment/shop").spec
    case.expect(spec.replicas <= 4, f"the shop has {spec.replicas} replicas")
    case.expect(spec.template.spec.containers[0].livenessProbe, "the shop has no liveness probe")
    observe.eventually(lab, lambda: observe.rolled_out(lab, "shop"), 120)
    pods = observe.deployed(lab, "shop")
    case.expect(pods, "the shop has no ready Pod")
    load = lab.traffic("svc/shop", rps=34, timeout="8s")
    lab.run("10s")
    lab.kubectl(f"delete pod {pods[0].metadata.name}", echo=False)
    lab.run("40s")
    case.expect(load.success >= 0.99, f"after a Pod was deleted, {load.lost} of {load.requests} requests were lost")
