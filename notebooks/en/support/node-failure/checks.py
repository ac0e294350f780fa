"""The challenge of lesson 11: a Deployment with less patience."""

from k8slab.course import check


@check(
    "A copy of web is replaced within two minutes after its worker lost its power",
    answers=("journal",),
    hint="The time that a Pod waits on a silent node is one of its tolerations: kubectl describe pod web shows two.\n"
    "Give spec.template.spec.tolerations of the Deployment your own for both keys, with tolerationSeconds.\n"
    "30 seconds for not-ready and unreachable, effect NoExecute; then lab.run('1m') for the rollout.",
)
def quicker(case):
    lab = case.replay()
    pods = lab.list("pods", namespace="default", selector="app=web")
    running = [pod for pod in pods if pod.metadata.deletionTimestamp is None and pod.spec.nodeName]
    case.expect(len(running) == 3, f"{len(running)} copies of web run, not 3")
    victim = running[0].spec.nodeName
    known = {pod.metadata.uid for pod in running}
    cut = lab.now
    lab.fail_node(victim)

    def replaced(lab):
        return {pod.metadata.uid for pod in lab.list("pods", namespace="default", selector="app=web")} - known

    case.expect(lab.run_until(replaced, "10m"), "ten minutes after the power cut nothing had been replaced")
    took = lab.now - cut
    case.expect(took <= 120, f"the replacement came {took:.0f} s after the power cut")
