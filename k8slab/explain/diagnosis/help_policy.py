"""A lab's help policy, which decides which hints, advice and diagnoses are shown (`docs/reference/help-policy.md`).

Views get findings only from here, and pass data that contains advice through it before they draw.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, Literal, TypeVar

from msgspec import structs

from k8slab.base.lazy import lazy_imports
from k8slab.errors import K8sLabError

with lazy_imports(globals()):
    from k8slab.base.i18n import _

if TYPE_CHECKING:
    from k8slab.engine.network.request_trace import Journey
    from k8slab.engine.scheduler.counterfactual import Counterfactual
    from k8slab.engine.scheduler.explanation import Explanation
    from k8slab.explain.analysis.findings import Diagnosis
    from k8slab.explain.analysis.graph import Key
    from k8slab.explain.analysis.observer import Subject
    from k8slab.explain.diagnosis.complaint.report import Complaint

T = TypeVar("T")
Mode = Literal["on", "counted", "off"]
_STRICTNESS = ("on", "counted", "off")


def _unrecorded(target: str) -> None:
    """Count a diagnosis on a lab that no incident or exercise keeps a record of."""


@dataclass(frozen=True)
class HelpPolicy:
    """The help that a lab gives. Copies of the lab share it, and so count their diagnoses in the same record.

    Attributes:
        mode: With ``"counted"``, a diagnosis must be requested, and other advice is left out.
        counter: Records a requested diagnosis. It gets the object's name, or "" for the cluster.
    """

    mode: Mode = "on"
    counter: Callable[[str], object] | None = None

    #: `sim.deep_copy` shares such objects, so a fork does not copy the incident that counts.
    unchanging = True

    def __deepcopy__(self, memo: object) -> HelpPolicy:
        return self

    def __reduce__(self) -> tuple[Any, ...]:
        # The counter belongs to a notebook, so a pickle keeps only the fact that diagnoses count.
        return HelpPolicy, (self.mode, self.counter and _unrecorded)

    def switched(self, is_enabled: bool) -> HelpPolicy:
        """Return this policy turned off, or turned on again. A policy that has counted continues to count."""
        return replace(self, mode="off" if not is_enabled else "counted" if self.counter else "on")

    def counted(self, counter: Callable[[str], object] = _unrecorded) -> HelpPolicy:
        """Return a policy that counts diagnoses. It is off if this one is."""
        return HelpPolicy(counter=counter).switched(self.gives_hints)

    def stricter(self, other: HelpPolicy) -> HelpPolicy:
        """Return the policy that gives less help, or this one if they give the same."""
        return max(self, other, key=lambda one: _STRICTNESS.index(one.mode))

    @property
    def gives_hints(self) -> bool:
        """Whether mistakes in the learner's own commands and manifests get hints, and a diagnosis can be requested."""
        return self.mode != "off"

    @property
    def counts(self) -> bool:
        """Whether a view should offer a diagnosis that counts as a hint."""
        return self.mode == "counted"

    @property
    def shows_causes(self) -> bool:
        """Whether advice and causes may be shown without a request."""
        return self.mode == "on"

    def advice(self, advice: T, otherwise: T) -> T:
        """Return advice on the cluster's state if it may be shown without a request, or else the replacement."""
        return advice if self.shows_causes else otherwise

    def journey(self, journey: Journey) -> Journey:
        """Return a packet's path, with its fix only if advice may be shown."""
        return journey._replace(hops=tuple(hop._replace(remedy=self.advice(hop.remedy, "")) for hop in journey.hops))

    def explanation(self, explanation: Explanation) -> Explanation:
        """Return a scheduling decision, with the fixes for rejected nodes only if advice may be shown."""
        nodes = [one if one.feasible else structs.replace(one, advice="") for one in explanation.nodes]
        return self.advice(explanation, structs.replace(explanation, nodes=nodes))

    def counterfactual(self, found: Counterfactual) -> Counterfactual:
        """Return the analysis of one node, with the fixes and winning weights only if advice may be shown."""
        obstacles = [structs.replace(one, advice="") for one in found.obstacles]
        rivals = [structs.replace(one, weight=None) for one in found.rivals]
        return self.advice(found, structs.replace(found, obstacles=obstacles, rivals=rivals))

    def find(
        self, lab: Subject, key: Key | None = None, is_counted: bool = False, preferred: Collection[Key] = ()
    ) -> Diagnosis | None:
        """Diagnose an object or the cluster quickly, or return None if the result must not be shown.

        ``is_counted`` says that the learner has requested this diagnosis, and that `count` has recorded it.
        A cause with several symptoms is explained from one of the ``preferred`` objects.
        """
        from k8slab.explain.diagnosis.twin import find

        return find(lab, key, preferred) if self.advice(True, is_counted and self.counts) else None

    def diagnose(
        self,
        lab: Subject,
        target: str | None,
        namespace: str | None,
        verify: bool,
        is_counted: bool = False,
        complaint: Complaint | None = None,
    ) -> Diagnosis:
        """Diagnose on request, and count that unless ``is_counted``. Raises K8sLabError if help is off."""
        from k8slab.explain.diagnosis.twin import diagnose

        if not self.gives_hints:
            raise K8sLabError(_("The diagnosis is off during an exam, and where your instructor has turned it off."))
        found = diagnose(lab, target, namespace, verify, complaint)
        if not is_counted:
            self.count(found.target)
        return found

    def request_what_if(self) -> None:
        """Raise K8sLabError unless help is free, because a what-if can try a fix without counting as one."""
        if not self.shows_causes:
            raise K8sLabError(_("A what-if is not available during an exam or an incident, or where help is limited."))

    def request_quiz(self) -> None:
        """Raise K8sLabError unless help is free, because a quiz's explanations may name the fault to be found."""
        if not self.shows_causes:
            raise K8sLabError(_("A quiz is not available during an exam or an incident, or where help is limited."))

    def request_walkthrough(self) -> None:
        """Count a walkthrough, which may name the fault of an incident. Raises K8sLabError if help is off."""
        if not self.gives_hints:
            raise K8sLabError(
                _("The walkthrough is off during an exam, and where your instructor has turned help off.")
            )
        self.count("")

    def count(self, target: str) -> None:
        """Record that the learner has requested the diagnosis of an object, or with "" of the cluster."""
        if self.counts and self.counter:
            self.counter(target)
