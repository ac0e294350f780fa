"""The cluster autoscaler's flags and annotations."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import parse_duration
from k8slab.errors import K8sLabError
from k8slab.kube.api.booleans import FALSE, TRUE
from k8slab.programs.runtime.container_arguments import FLAG, split_arguments

MINUTE = 60 * SECOND
PREFIX = "cluster-autoscaler.kubernetes.io/"
SAFE_TO_EVICT = f"{PREFIX}safe-to-evict"
SAFE_VOLUMES = f"{PREFIX}safe-to-evict-local-volumes"
SCALE_DOWN_DISABLED = f"{PREFIX}scale-down-disabled"
#: The flags that are simulated with one value only.
FIXED = {"cloud-provider": "lab", "expander": "least-waste"}


class FlagError(K8sLabError):
    """Raised for a command line with which the cluster autoscaler does not start."""


@dataclass
class Options:
    """The values of the flags, with durations in microseconds.

    Attributes:
        nodes: the minimum and maximum size of each group that ``--nodes`` names.
        ignored: the flags that are not simulated.
    """

    scan_interval: int = 10 * SECOND
    scale_down_enabled: bool = True
    scale_down_utilization_threshold: float = 0.5
    scale_down_unneeded_time: int = 10 * MINUTE
    scale_down_unready_time: int = 20 * MINUTE
    scale_down_delay_after_add: int = 10 * MINUTE
    scale_down_delay_after_failure: int = 3 * MINUTE
    unremovable_node_recheck_timeout: int = 5 * MINUTE
    skip_nodes_with_local_storage: bool = True
    skip_nodes_with_system_pods: bool = True
    expendable_pods_priority_cutoff: int = -10
    max_graceful_termination_sec: int = 600
    ok_total_unready_count: int = 3
    max_total_unready_percentage: float = 45
    nodes: dict[str, tuple[int, int]] = field(default_factory=dict)
    ignored: list[str] = field(default_factory=list)


def _boolean(text: str) -> bool:
    if text not in TRUE and text not in FALSE:
        raise ValueError(text)
    return text in TRUE


def _duration(text: str) -> int:
    if text != "0" and not text[-1:].isalpha():  # Go requires a unit
        raise ValueError(text)
    return parse_duration(text)


PARSERS: dict[str, Callable[[str], Any]] = {
    "scan-interval": _duration,
    "scale-down-enabled": _boolean,
    "scale-down-utilization-threshold": float,
    "scale-down-unneeded-time": _duration,
    "scale-down-unready-time": _duration,
    "scale-down-delay-after-add": _duration,
    "scale-down-delay-after-failure": _duration,
    "unremovable-node-recheck-timeout": _duration,
    "skip-nodes-with-local-storage": _boolean,
    "skip-nodes-with-system-pods": _boolean,
    "expendable-pods-priority-cutoff": int,
    "max-graceful-termination-sec": int,
    "ok-total-unready-count": int,
    "max-total-unready-percentage": float,
}
_SWITCHES = [name for name, parser in PARSERS.items() if parser is _boolean]
_EXPECTED: dict[object, str] = {
    _duration: "a duration such as 10m",
    _boolean: "true or false",
    float: "a number",
    int: "a whole number",
}


def parse(words: Sequence[str], maxima: Mapping[str, int]) -> Options:
    """Parse the arguments, given the cloud's maximum size of each node group. Raises FlagError."""
    options = Options()
    for argument, given in split_arguments(words, _SWITCHES):
        if not FLAG.match(argument):
            continue
        name, value = argument.lstrip("-"), "true" if given is None else given
        invalid = f'invalid argument "{value}" for "--{name}" flag'
        if name == "nodes":
            found = re.fullmatch(r"(\d{1,9}):(\d{1,9}):(.+)", value)
            if found is None or not int(found[1]) <= int(found[2]) <= maxima.get(found[3], -1):
                limits = ", ".join(f"0:{size}:{group}" for group, size in maxima.items())
                raise FlagError(f"{invalid}: expected MIN:MAX:GROUP within {limits}")
            options.nodes[found[3]] = (int(found[1]), int(found[2]))
        elif name in PARSERS:
            try:
                setattr(options, name.replace("-", "_"), PARSERS[name](value))
            except (ValueError, K8sLabError):
                raise FlagError(f"{invalid}: expected {_EXPECTED[PARSERS[name]]}") from None
        elif FIXED.get(name) != value:
            options.ignored.append(f"--{name}={value}")
    return options


def annotation(obj: Any, name: str) -> str:
    """Return the value of an object's annotation, or ""."""
    return str((obj.metadata.annotations or {}).get(name, ""))


def ignored_annotations(obj: Any) -> list[str]:
    """Return the cluster autoscaler's annotations that have no effect on this Pod or Node."""
    honored = (SCALE_DOWN_DISABLED,) if obj.kind == "Node" else (SAFE_TO_EVICT, SAFE_VOLUMES)
    return [name for name in obj.metadata.annotations or () if PREFIX in name and name not in honored]
