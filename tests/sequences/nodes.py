"""Commands that change a node or fill it. They concern all Pods in the cluster."""

from tests.sequences.draft import IMAGE, Draft
from tests.sequences.policies import budgets
from tests.sequences.steps import manifest, send


def nodes(draft: Draft) -> None:
    draft.pick(*[_change_node] * 6, _preempt, budgets, _place_pods)(draft)


def _change_node(draft: Draft) -> None:
    flags = draft.pick("", " --ignore-daemonsets", " --ignore-daemonsets --force")
    drain = f"drain worker-1 --timeout=4s --pod-selector=app={draft.name}{flags}"
    draft.add(
        "cordon worker-1",
        "uncordon worker-1",
        "label node worker-1 disk=ssd",
        "label node worker-1 disk-",
        drain,
        drain,
        "taint node worker-1 k=v:NoSchedule",
        "taint node worker-1 k=v:NoExecute",
        "taint node worker-1 k-",
        "taint node worker-1 k=v",
    )


def _preempt(draft: Draft) -> None:
    containers = [{"name": "c", "image": IMAGE, "resources": {"requests": {"cpu": "6"}}}]
    draft.add("create priorityclass NS-high --value=100")
    draft.add(send("apply", manifest("v1", "Pod", "low", spec={"containers": containers})))
    urgent = {"containers": containers, "priorityClassName": "NS-high"}
    draft.add(send("apply", manifest("v1", "Pod", "high", spec=urgent)))


def _place_pods(draft: Draft) -> None:
    if draft.may_be_suspended:
        return
    toleration = {"key": "k", "operator": "Exists"}
    draft.patch_pod_spec(draft.pick({"nodeSelector": {"disk": "ssd"}}, {"tolerations": [toleration]}))
