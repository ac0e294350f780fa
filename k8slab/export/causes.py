"""The causes that a replay shows for an object: the writes that led to its state, and its diagnosed problems."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from k8slab.cluster.causes import shared_cause_graph
from k8slab.export.moment import Moment, inputs_of
from k8slab.export.objects import target_of
from k8slab.views.causes import step_of
from k8slab.views.diagnosis import cause_lines, prose
from k8slab.views.steps import LANES, actor_label, lane_of

if TYPE_CHECKING:
    from k8slab.analysis.findings import Finding
    from k8slab.cluster.cluster import Cluster
    from k8slab.export.masking import ReplayMask
    from k8slab.lab import Lab


def recorded_causes(cluster: Cluster, keys: Mapping[str, str], end: Moment, mask: ReplayMask) -> dict[str, Any]:
    """Return each object's ``own`` revisions, and the ``writes`` of those revisions and of all their causes.

    The front end follows the causes itself, because a chain for each object would repeat most writes many times.
    """
    own = {
        target: [version.mod_revision for version in cluster.store.versions(key, end.revision)]
        for target, key in keys.items()
    }
    revisions = [revision for each in own.values() for revision in each]
    graph = shared_cause_graph(cluster.history, revisions, inputs_of(cluster)[: end.inputs])
    writes = {}
    for revision, data in graph.nodes(data=True):
        step = step_of(revision, data, tuple(graph.predecessors(revision)))
        texts = [actor_label(step.actor), step.title, mask.text(step.detail), mask.text(step.why)]
        writes[revision] = [step.time, LANES[lane_of(step.actor)], *texts, step.causes]
    return {"own": own, "writes": writes}


def present_problems(lab: Lab) -> dict[str, list[str]]:
    """Return the causes of each broken object as HTML, if the help policy shows them. The rules have no past."""
    diagnosis = lab._help.find(lab) if lab.hints_enabled else None
    found: dict[str, list[Finding]] = defaultdict(list)
    for finding in diagnosis.findings if diagnosis else ():
        for key in dict.fromkeys((finding.key, *finding.affected)):
            found[target_of(key.kind, key.namespace, key.name)].append(finding)
    return {target: [prose(text) for text in cause_lines(findings)] for target, findings in found.items()}
