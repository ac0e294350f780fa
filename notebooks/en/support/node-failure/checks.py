"""The challenge: shorten a Deployment's toleration of a failed node."""

from k8slab.course import check, observe

TOLERATIONS = "Add `tolerations` next to `containers`, with `tolerationSeconds` of at most 60, and run the YAML cell."


@check("A Pod of web is replaced within two minutes of a power cut", answers=("journal",))
def quicker(case):
    lab = case.replay()
    pods = observe.deployed(lab, "web")
    case.expect(len(pods) == 3, f"web has {len(pods)} ready replicas instead of 3", hint="Keep `replicas: 3`.")
    known = {pod.metadata.uid for pod in pods}

    def replaced(lab):
        return {pod.metadata.uid for pod in observe.deployed(lab, "web", ready=False)} - known

    def delay_after(wait):
        case.labs.append(fork := lab.fork())
        fork.run(wait)
        start = fork.now
        fork.fail_node(pods[0].spec.nodeName)
        case.expect(fork.run_until(replaced, "10m"), "no Pod was replaced within ten minutes", hint=TOLERATIONS)
        return fork.now - start

    # The delay depends on how long ago the node's last heartbeat was. The controllers get a second to react.
    took = observe.longest_delay(delay_after, period=15, limit=121)
    case.expect(took <= 121, f"the Pod was replaced after {took:.0f} seconds", hint=TOLERATIONS)
