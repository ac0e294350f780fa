"""A recording as lines that can be compared, although names, addresses, times and the order of lists are random."""

import json
import re
import string
from collections import Counter
from collections.abc import Iterator
from typing import Any

from tests.real_cluster.differential.recording import GENERATED, Answer, Recording
from tests.sequences.placeholders import is_ready
from tests.sequences.steps import Manifest

#: What differs between any two runs. A difference between versions belongs in `differences.yaml`.
RANDOM_VALUES = [
    (r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UID"),
    (r"\d{4}-\d\d-\d\dT[\d:.]+(Z|\+\d\d:00)|\w{3}, \d\d \w{3} \d{4} [\d:]+ \+0000", "TIME"),
    (r"(?<=\btick-)\d{8}\b", "MINUTE"),
    (rf"(?<=-){GENERATED}{{5}}\b", "ID"),
    (r"\b10\.\d+\.\d+\.\d+\b", "IP"),
    (r"\b3[0-2]\d{3}\b", "PORT"),
    (r"\bworker-[12]\b", "WORKER"),
    (r'(resourceVersion\\*":\\*")\d+', r"\1N"),
    (r"0x[0-9a-f]{6,}", "POINTER"),
]
#: What depends on the moment at which kubectl prints it, and the widths of columns.
MOMENTARY_VALUES = [
    (r"(?<![\w.=/:-])((\d+m)?\d+s|(\d+y)?\d+d|\d+y)(?= |$)|(?<= )\d+m(?=$|   )", "AGE"),
    ("ErrImagePull", "ImagePullBackOff"),
    (r"\s+", " "),
]
RANDOM_FIELDS = {
    "resourceVersion",
    "uid",
    "creationTimestamp",
    "lastTransitionTime",
    "lastUpdateTime",
    "lastProbeTime",
    "endpoints.kubernetes.io/last-change-trigger-time",
}
#: The conditions of a Pod that the control plane writes. The stand-in for kubelets has only some of the others.
POD_CONDITIONS = ("PodScheduled", "DisruptionTarget")


def answer_lines(answer: Answer, hashes: list[str]) -> Counter[str]:
    lines = Counter([f"exit code {answer.exit_code}"])
    for line in _without_random_values(answer.output, hashes).splitlines():
        if masked := _replace(line, MOMENTARY_VALUES).strip():
            lines[masked] += 1
    return lines


def object_lines(recording: Recording) -> Counter[str]:
    """Return a line for each object and each of its fields, and one for each kind of Event about it."""
    fields, events = [], []
    for obj in recording.objects:
        if obj["kind"] == "Event":
            events.append(_event_line(obj))
            continue
        name = f"{obj['kind']}/{obj['metadata']['name']}"
        fields.append(f"{name} exists")
        fields += _field_lines(name, obj | {"status": _pod_status(obj)} if obj["kind"] == "Pod" else obj)
    lines = Counter(_without_random_values("\n".join(fields), recording.hashes).splitlines())
    # How often an Event recurs depends on time, so each counts once.
    lines.update(set(_without_random_values("\n".join(events), recording.hashes).splitlines()))
    return lines


def _event_line(event: Manifest) -> str:
    source = event.get("reportingComponent") or event["source"].get("component")
    subject = event["involvedObject"]
    return f"Event {subject['kind']}/{subject['name']} {event['type']} {event['reason']} from {source}"


def _pod_status(pod: Manifest) -> Manifest:
    """Return the part of a Pod's status that does not depend on details of kubelets."""
    status = pod["status"]
    conditions = []
    for condition in status.get("conditions", []):
        if condition["type"] in POD_CONDITIONS:
            conditions.append({key: condition.get(key) for key in ("type", "status", "reason", "message")})
    kept = {key: status.get(key) for key in ("phase", "qosClass", "nominatedNodeName")}
    return kept | {"ready": is_ready(pod), "conditions": conditions}


def _field_lines(path: str, value: Any) -> Iterator[str]:
    if isinstance(value, dict) and value:
        for key, item in value.items():
            if key not in RANDOM_FIELDS:
                yield from _field_lines(f"{path}.{key}", item)
    elif isinstance(value, list) and value and isinstance(value[0], dict):
        for item in value:
            yield from _field_lines(f"{path}[{item.get('type', '')}]", item)
    elif value not in (None, []):
        yield f"{path} = {json.dumps(value)}"


def _without_random_values(text: str, hashes: list[str]) -> str:
    for letter, found in zip(string.ascii_uppercase, hashes, strict=False):
        text = text.replace(found, f"HASH{letter}")
    return _replace(text, RANDOM_VALUES)


def _replace(text: str, masks: list[tuple[str, str]]) -> str:
    for pattern, replacement in masks:
        text = re.sub(pattern, replacement, text)
    return text
