"""The challenge of lesson 15: an update that loses no request."""

from k8slab.course import check, observe


@check(
    "The next update loses no request",
    answers=("journal",),
    hint="Which Pods lose requests now: new ones that do not answer yet, or old ones that go?\n"
    "Old ones. Between 'you are no endpoint any more' and the end of the program there must be some seconds: "
    "kubectl explain pod.spec.containers.lifecycle.preStop\n"
    "Beside image and readinessProbe: lifecycle: {preStop: {sleep: {seconds: 5}}}, then lab.run('90s').",
)
def without_loss(case):
    lab = case.replay()
    lab.run("90s")
    before = {pod.metadata.name for pod in observe.deployed(lab, "shop")}
    case.expect(len(before) >= 3, f"{len(before)} copies of shop are ready, not 3")
    load = lab.traffic("svc/shop", rps=100)
    lab.kubectl("set image deployment shop shop=shop:1.9", echo=False)
    lab.run("3m")
    load.stop()
    left = before & {pod.metadata.name for pod in observe.deployed(lab, "shop")}
    case.expect(not left, "three minutes after the next update old Pods are still there")
    case.expect(not load.lost, f"the next update lost {load.lost} of {load.requests} requests")
