"""Public checks of the exercise "Reserve a node"."""

from k8slab.course import check, observe


def on_reserved(pods):
    return [pod for pod in pods if pod.spec.nodeName == "worker-2"]


@check(
    "Other Pods stay off worker-2",
    task=1,
    answers=("journal",),
    hint="A taint has the form `KEY=VALUE:EFFECT`. You choose the key and the value.\n"
    "Run `kubectl taint node worker-2 dedicated=render:NoExecute`.",
)
def web_elsewhere(case):
    lab = case.replay()
    web = observe.deployed(lab, "web")
    case.expect(len(web) == 6, f"`web` needs 6 ready replicas, but has {len(web)}")
    case.expect(
        not on_reserved(web),
        f"`web` still has {len(on_reserved(web))} of its 6 replicas on worker-2",
        hint="The effect `NoSchedule` only keeps new Pods away. `NoExecute` also evicts the Pods that are running.",
    )
    case.expect(
        not lab.get("node/worker-2").spec.unschedulable,
        "worker-2 is cordoned, but only your taint should keep Pods away",
        hint="Taint the node, then run `kubectl uncordon worker-2`.",
    )
    with observe.only_schedulable(lab, "worker-2"):
        lab.kubectl("run newcomer --image=nginx:1.29 -n kube-public", echo=False)
        lab.run("5s")
        case.expect(
            not on_reserved(observe.pods(lab, namespace="kube-public")),
            "when no other node was available, a new Pod without a toleration was scheduled on worker-2",
            hint="Use a taint with the effect `NoSchedule` or `NoExecute`. `PreferNoSchedule` is not enough.",
        )


@check(
    "Both replicas of render run on worker-2",
    task=2,
    answers=("journal",),
    hint="`tolerations` and `nodeSelector` belong in `spec.template.spec`, next to `containers`.\n"
    "`tolerations` is a list. Add an item with the `key`, `value` and `effect` of each taint. Under "
    "`nodeSelector`, write `kubernetes.io/hostname: worker-2`.",
)
def render_there(case):
    lab = case.replay()
    case.expect(observe.find(lab, "deployments", "render"), "there is no Deployment named render")
    render = observe.deployed(lab, "render")
    case.expect(
        len(render) == 2,
        f"`render` needs 2 ready replicas, but has {len(render)}",
        hint="The Pod template needs a toleration for each taint on the node, with the same key, value and effect. "
        "`kubectl describe node worker-2` lists the taints.",
    )
    case.expect(all(observe.uses(pod, "nginx:1.29") for pod in render), "render does not use the image nginx:1.29")
    lab.kubectl(f"delete pod {render[0].metadata.name} --grace-period=1", echo=False)
    lab.run("20s")
    case.expect(
        len(observe.deployed(lab, "render")) == 2,
        "a new replica of render cannot start on worker-2",
        hint="The Pod template needs a toleration for each taint on the node.",
    )
    # Without worker-2, a mere preference for it sends a Pod elsewhere. A cordon would not do: a Pod can tolerate it.
    lab.fail_node("worker-2")
    lab.kubectl("delete node worker-2", echo=False)
    lab.kubectl("uncordon worker-1 worker-3", echo=False)
    lab.kubectl("scale deployment render --replicas=3", echo=False)
    lab.run("5s")
    placed = {pod.spec.nodeName for pod in (*render, *observe.deployed(lab, "render", ready=False))}
    case.expect(
        placed <= {"worker-2", None},
        "a replica of render can be scheduled on a node other than worker-2",
        hint="A toleration allows a Pod on a node, but does not restrict it to that node. Add a `nodeSelector`.",
    )
