"""The words in a step that stand for what only the cluster knows.

| Word | Stands for |
|---|---|
| `NS` | the sequence's namespace; it also starts the names of cluster-scoped objects and of users |
| `POD`, `LASTPOD` | the first and the last Pod in an order that does not depend on random names |
| `VOLUME` | a PersistentVolume of the sequence |
| `NODEPORT` | a node port that no other sequence uses |
"""

import re
from collections.abc import Callable

from tests.sequences.steps import Manifest

PLACEHOLDER = re.compile(r'\b(NS|POD|LASTPOD|VOLUME)\b|"(NODEPORT)"')


def is_ready(pod: Manifest) -> bool:
    conditions = pod["status"].get("conditions", [])
    return any(each["type"] == "Ready" and each["status"] == "True" for each in conditions)


def fill(text: str, namespace: str, objects: Callable[[], list[Manifest]], node_port: int = 30000) -> str:
    """Return a text with its placeholders replaced. `objects` returns those of the sequence."""

    def value(match: re.Match[str]) -> str:
        word = match[1] or match[2]
        if word == "NS":
            return namespace
        if word == "NODEPORT":
            return str(node_port)
        kind, order = ("PersistentVolume", _volume_order) if word == "VOLUME" else ("Pod", _pod_order)
        candidates = sorted((obj for obj in objects() if obj["kind"] == kind), key=order)
        if not candidates:
            return "none"
        return candidates[-1 if word == "LASTPOD" else 0]["metadata"]["name"]

    return PLACEHOLDER.sub(value, text)


def _pod_order(pod: Manifest) -> tuple[object, ...]:
    metadata = pod["metadata"]
    labels = metadata.get("labels", {})
    is_daemon = "pod-template-generation" in labels
    return (
        "deletionTimestamp" in metadata,
        not is_ready(pod),
        not metadata.get("finalizers"),
        not metadata.get("ownerReferences"),
        labels.get("app", ""),
        pod["spec"]["containers"][0]["image"],
        labels.get("apps.kubernetes.io/pod-index", ""),
        labels.get("batch.kubernetes.io/job-name", ""),
        labels.get("batch.kubernetes.io/job-completion-index", ""),
        pod["spec"].get("nodeName", "") if is_daemon else "",
        metadata["creationTimestamp"],
        metadata["name"],
    )


def _volume_order(volume: Manifest) -> tuple[object, ...]:
    path = volume["spec"].get("hostPath", {}).get("path", "")
    return (path, volume["status"].get("phase", ""), volume["metadata"]["creationTimestamp"])
