"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

WORKERS = ("worker-1", "worker-2", "worker-3")


def tills(lab):
    """Return the name of the ready `till` Pod on each node."""
    return {pod.spec.nodeName: pod.metadata.name for pod in observe.pods(lab, selector="app=till", ready=True)}


def is_stable(lab):
    found = observe.find(lab, "daemonsets", "till")
    return observe.rolled_out(lab, "prices") and (
        not found or found.status.updatedNumberScheduled == found.status.numberReady == len(tills(lab))
    )


def on_every_worker(case):
    lab = case.replay()
    observe.eventually(lab, lambda: is_stable(lab) and set(WORKERS) <= set(tills(lab)), 180)
    for worker in WORKERS:
        hint = "Repair the node instead of avoiding it."
        case.expect(worker in tills(lab), f"no `till` Pod is running on `{worker}`", hint)
    return lab


def expect_responses(case, lab, service, when=""):
    proxies = {pod.spec.nodeName for pod in observe.pods(lab, "k8s-app=kube-proxy", "kube-system", ready=True)}
    for node, till in sorted(tills(lab).items()):
        answer = lab.kubectl(f"exec {till} -- wget -T 3 -qO- http://{service}", echo=False)
        case.expect(
            answer.exit_code == 0,
            f"{when}the `till` Pod on `{node}` gets no response from `http://{service}`",
            "" if node in proxies else "The Service rules on that node are out of date. Which component writes them?",
        )


def served(case):
    lab = on_every_worker(case)
    expect_responses(case, lab, "prices")
    return lab


def expect_after_update(case, lab):
    lab.kubectl("rollout restart deployment prices", echo=False)
    observe.eventually(lab, lambda: observe.rolled_out(lab, "prices"), 120)
    lab.run("10s")
    expect_responses(case, lab, "prices", "after the next update, ")


def expect_new_service(case, lab):
    lab.kubectl("expose deployment prices --name=created-later --port=80", echo=False)
    lab.run("5s")
    expect_responses(case, lab, "created-later", "after a new Service is created, ")


@check(
    "Every `till` Pod reaches `prices`, even after an update, and reaches new Services",
    points=4,
    answers=("journal",),
    hint="kube-proxy writes the rules. Does it run on that node? Check `kubectl -n kube-system get pods -o wide`.\n"
    "Compare NODE SELECTOR in `kubectl -n kube-system get daemonsets` with `kubectl get nodes --show-labels`.\n"
    "Restore the missing label: `kubectl label node NAME kubernetes.io/os=linux`.",
)
def answered(case):
    lab = served(case)
    expect_after_update(case, lab)
    expect_new_service(case, lab)


@check("A `till` Pod runs on each worker", answers=("journal",))
def everywhere(case):
    on_every_worker(case)
