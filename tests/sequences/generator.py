"""The generator: it chooses a workload and topics for a seed, and then steps that concern them."""

from collections.abc import Callable

from msgspec import Struct

from tests.sequences import edits
from tests.sequences.disruptions import disrupt
from tests.sequences.draft import Draft
from tests.sequences.jobs import use_cron_job
from tests.sequences.nodes import nodes
from tests.sequences.policies import budgets, config_maps, limit_ranges, priorities, quotas
from tests.sequences.rbac import rbac
from tests.sequences.services import expose_workload, services
from tests.sequences.steps import Fault, Kubectl, Step, Wait
from tests.sequences.volumes import default_class, provisioned_volumes, static_volumes
from tests.sequences.workloads import workload

#: The topics whose sequences can share a cluster. A topic that is listed twice is chosen twice as often.
TOPICS = (
    *[services] * 3,
    *[provisioned_volumes] * 2,
    *[rbac] * 2,
    static_volumes,
    config_maps,
    quotas,
    limit_ranges,
    budgets,
    priorities,
)
#: The topics that change the whole cluster, by the remainder of the seed divided by 20.
EXCLUSIVE_TOPICS = {8: default_class, 9: nodes, 19: nodes}
EDITS = (*[edits.change_workload] * 3, *[edits.change_any_object] * 2, edits.change_pods, edits.read)


class Commands(Struct, frozen=True):
    """A sequence that a control plane without kubelets can run.

    Attributes:
        subjects: the workload's kind, and the names of the topics.
        is_exclusive: whether it must have a cluster to itself.
    """

    steps: tuple[Kubectl, ...]
    subjects: tuple[str, ...]
    is_exclusive: bool


class Scenario(Struct, frozen=True):
    """A sequence with waits and faults, and what its lab needs."""

    steps: tuple[Step, ...]
    namespace: str
    has_cloud: bool


def generate_commands(seed: int) -> Commands:
    """Return a seed's commands. Whoever runs them lets the controllers finish after each one."""
    draft = _begin(seed, has_kubelets=False)
    length = len(draft.steps) + draft.random.randint(4, 11)
    while len(draft.steps) < length:
        _next_action(draft)(draft)
    if draft.chance(0.06):
        draft.add("delete namespace NS --wait=false")
    steps = tuple(step for step in draft.steps if isinstance(step, Kubectl))
    subjects = (draft.kind, *(topic.__name__ for topic in draft.topics))
    return Commands(steps, subjects, is_exclusive=seed % 20 in EXCLUSIVE_TOPICS)


def generate_scenario(seed: int) -> Scenario:
    """Return a seed's commands mixed with faults and waits, so that changes can overlap."""
    draft = _begin(seed, has_kubelets=True)
    if draft.chance(0.6):
        expose_workload(draft)
    draft.add(Wait("115s" if draft.kind == "CronJob" else "15s"))
    actions: list[Callable[[Draft], None]] = [disrupt] * draft.random.randint(3, 5)
    actions += [_next_action(draft) for _ in range(draft.random.randint(1, 3))]
    draft.random.shuffle(actions)
    for action in actions:
        action(draft)
        if draft.chance(0.6):
            draft.add(Wait(draft.pick("1s", "5s", "15s", "40s")))
    if draft.chance(0.5):
        draft.add(Fault("heal"))
    draft.add(Wait("20s"))
    return Scenario(tuple(draft.steps), draft.pick("default", "default", "shop"), has_cloud=draft.chance(0.1))


def _begin(seed: int, has_kubelets: bool) -> Draft:
    """Choose the topics, and create the workload."""
    draft = Draft(seed, has_kubelets)
    if seed % 20 in EXCLUSIVE_TOPICS:
        draft.topics = [EXCLUSIVE_TOPICS[seed % 20]]
    else:
        draft.topics = draft.random.sample(TOPICS, draft.pick(0, 1, 1, 1, 2))
    if nodes in draft.topics:
        # The scheduler chooses at random among equal nodes, so only one stays schedulable.
        draft.add("cordon worker-2")
    elif draft.topics and draft.chance(0.4):
        draft.topics[0](draft)
    draft.submit(workload(draft), is_new=True)
    return draft


def _next_action(draft: Draft) -> Callable[[Draft], None]:
    actions = [*EDITS, *draft.topics * 5]
    if draft.kind == "CronJob":
        actions += [use_cron_job] * 6
    return draft.pick(*actions)
