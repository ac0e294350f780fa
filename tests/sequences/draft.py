"""A sequence while it is being generated."""

import random
from collections.abc import Callable
from typing import TypeVar

from tests.sequences.steps import Kubectl, Manifest, Step, nested, patch, send

T = TypeVar("T")

IMAGE, OTHER_IMAGE, MISSING_IMAGE = "nginx:1.29", "nginx:1.28", "nginx:no-such-tag"
SHELL_IMAGE = "busybox:1.37"
#: The name of the workload of each kind.
NAMES = {
    "Deployment": "web",
    "ReplicaSet": "rep",
    "StatefulSet": "db",
    "DaemonSet": "agent",
    "Job": "work",
    "CronJob": "tick",
    "Pod": "solo",
}
KINDS = (*["Deployment"] * 4, *["StatefulSet"] * 2, *["Job"] * 3, *["CronJob"] * 2, "ReplicaSet", "DaemonSet", "Pod")
#: What precedes `metadata` and `spec` of a Pod in each kind that does not have it in `spec.template`.
POD_PREFIXES = {"Pod": "", "CronJob": "spec.jobTemplate.spec.template."}


class Draft:
    """The steps so far, and what they have tried to create.

    A draft never sees a cluster, so its commands may fail, as a learner's do.

    Attributes:
        has_kubelets: whether the steps may depend on running containers and on simulated time.
        kind: the kind of the sequence's workload.
        topics: the functions that add steps about other objects than the workload.
        made: the last manifest of each object, by `kind/name`.
        probes: the kinds of probes that the workload's container has.
    """

    def __init__(self, seed: int, has_kubelets: bool) -> None:
        self.random = random.Random(seed)
        self.has_kubelets = has_kubelets
        self.kind = self.pick(*KINDS)
        self.name = NAMES[self.kind]
        self.target = f"{self.kind.lower()}/{self.name}"
        self.labels = {"app": self.name}
        self.pod_prefix = POD_PREFIXES.get(self.kind, "spec.template.")
        self.topics: list[Callable[[Draft], None]] = []
        self.steps: list[Step] = []
        self.made: dict[str, Manifest] = {}
        self.probes: list[str] = []

    @property
    def may_be_suspended(self) -> bool:
        """Whether the workload may be a suspended Job.

        Since v1.36, the resources, placement and labels in the template of such a Job can change (the feature gates
        MutablePodResourcesForSuspendedJobs and MutableSchedulingDirectivesForSuspendedJobs). The real control plane is
        older, and all later steps would differ, so a sequence leaves these fields as they are.
        """
        return self.kind == "Job" and any('"suspend": true' in str(step) for step in self.steps)

    def pick(self, *choices: T) -> T:
        return self.random.choice(choices)

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def add(self, *choices: Step | str) -> None:
        """Add one of the given steps. A string is a kubectl command."""
        step = self.pick(*choices)
        self.steps.append(Kubectl(step) if isinstance(step, str) else step)

    def submit(self, obj: Manifest, is_new: bool = False) -> None:
        """Create or update an object, with one of the commands that can."""
        target = f"{obj['kind'].lower()}/{obj['metadata']['name']}"
        verbs = ["apply", "apply", "apply --server-side"]
        if is_new or target not in self.made:
            verbs.append("create")
        else:
            verbs += ["replace", "apply --server-side --force-conflicts", "apply --server-side --field-manager=other"]
        self.made[target] = obj
        self.add(send(self.pick(*verbs), obj))

    def patch(self, target: str, body: Manifest) -> None:
        """Add a strategic merge patch or a JSON merge patch."""
        self.add(patch(target, body), patch(target, body, "--type=merge"))

    def patch_pod_spec(self, fields: Manifest) -> None:
        self.add(patch(self.target, nested(f"{self.pod_prefix}spec", fields)))

    def delete(self, target: str) -> None:
        """Delete an object, and often create it again."""
        self.add(f"delete {target} --wait=false --cascade={self.pick('background', 'foreground', 'orphan')}")
        if self.chance(0.6):
            self.submit(self.made[target], is_new=True)
