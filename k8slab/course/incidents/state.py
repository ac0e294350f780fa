"""The health of an incident's lab: whether requests succeed, and how many faults remain."""

from __future__ import annotations

import contextlib
from functools import cached_property
from typing import TYPE_CHECKING

from k8slab.course.checks.task import type_lines
from k8slab.course.incidents import users
from k8slab.course.incidents.plan import Plan
from k8slab.errors import K8sLabError
from k8slab.explain.analysis.forks import internal_fork

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab


class State:
    """The state in which a lab settles without further changes. Creating it advances the lab's time, so pass a copy.

    Attributes:
        rate: The success rate at which the lab settles.
        lacks_data: Whether all requests succeed, but their responses lack stored records.
        works: Whether all requests succeed and show all records.
    """

    def __init__(self, lab: Lab, plan: Plan) -> None:
        self._lab, self._plan = lab, plan
        self.rate = users.eventual_rate(lab, plan.values)
        self.works = self.rate == 1 and set(plan.values["items"].split()) <= set(users.records(lab, plan.values))
        self.lacks_data = self.rate == 1 and not self.works

    @cached_property
    def works_with_new_pods(self) -> bool:
        """Whether the application works after its Pods are replaced."""
        lab = internal_fork(self._lab)
        return users.replace_pods(lab, self._plan.values) and State(lab, self._plan).works

    @cached_property
    def distance(self) -> int:
        """The number of faults whose reference repair is still needed, plus one if all repairs are not enough."""
        if self.works:
            return 0
        repairs = [fault.fill(fault.kind.repair) for fault in self._plan.faults]
        choices = [(1, repair) for repair in repairs] + ([(2, self._plan.solution)] if len(repairs) > 1 else [])
        context = f"kubectl config set-context --current --namespace={self._plan.values['namespace']}"
        for number, repair in choices:
            lab = internal_fork(self._lab)
            with contextlib.suppress(K8sLabError):
                type_lines(lab, f"{context}\n{repair}")
            if State(lab, self._plan).works:
                return number
        return len(repairs) + 1

    @property
    def is_repairable(self) -> bool:
        """Whether the reference repair is enough to make the application work."""
        return self.distance <= len(self._plan.faults)
