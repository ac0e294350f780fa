"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

WORKERS = ("worker-1", "worker-2", "worker-3")


def running(lab, app):
    """Return a ready Pod of an application on each node that has one."""
    return {pod.spec.nodeName: pod for pod in observe.pods(lab, selector=f"app={app}", ready=True)}


def stable(case):
    """Return the learner's lab once rollouts are complete."""
    lab = case.replay()

    def is_stable():
        tills = observe.find(lab, "daemonsets", "till")
        is_updated = not tills or tills.status.updatedNumberScheduled == len(WORKERS)
        return is_updated and observe.rolled_out(lab, "stock") and set(WORKERS) <= set(running(lab, "till"))

    observe.eventually(lab, is_stable, 180)
    return lab


def expect_everywhere(case, lab, app):
    for worker in WORKERS:
        hint = f"Fix the network instead of moving Pods. `kubectl get pods -l app={app} -o wide` shows where they run."
        case.expect(worker in running(lab, app), f"no `{app}` Pod is running on `{worker}`", hint)


def served(case):
    lab = stable(case)
    expect_everywhere(case, lab, "till")
    for node, till in sorted(running(lab, "till").items()):
        load = lab.traffic("svc/stock", source=f"pod/{till.metadata.name}", rps=30, duration="3s")
        case.expect(
            not load.lost,
            f"{load.lost} of {load.requests} requests from the `till` Pod on `{node}` failed",
            f'`lab.packet("pod/{till.metadata.name}", "http://stock")` shows where they end.',
        )
    return lab


def expect_every_replica(case, lab):
    """Send requests to Pod IP addresses, because a Service could hide a broken path."""
    for node, till in sorted(running(lab, "till").items()):
        for other, stock in sorted(running(lab, "stock").items()):
            answer = lab.kubectl(f"exec {till.metadata.name} -- wget -T 3 -qO- http://{stock.status.podIP}", echo=False)
            case.expect(
                answer.exit_code == 0,
                f"the `till` Pod on `{node}` cannot reach the replica of `stock` on `{other}`",
                "Fix the path between the nodes. Sending requests only to local replicas hides the fault.",
            )


@check(
    "No request fails, and every `till` Pod reaches every replica of `stock`",
    points=4,
    answers=("journal",),
    hint="The last lines of the trace say what blocks the packet, and on which node.\n"
    'Open a blocked port with `lab.faults.open_port("NODE", PORT)`, and restore a missing route with '
    "`lab.faults.restore_route`. Correct or delete a NetworkPolicy with `kubectl`.",
)
def answered(case):
    expect_every_replica(case, served(case))


@check("A `till` Pod and a replica of `stock` run on each worker", answers=("journal",))
def everywhere(case):
    lab = stable(case)
    for app in ("till", "stock"):
        expect_everywhere(case, lab, app)
