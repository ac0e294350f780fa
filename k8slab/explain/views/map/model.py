"""The content of the map: a card for each object, the links between cards, and the problems."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from k8slab.base.i18n import _
from k8slab.explain.analysis import fields
from k8slab.explain.analysis.findings import Finding
from k8slab.explain.analysis.graph import POD_SPECS, Graph, Key, key_of, named_by, selector_of
from k8slab.explain.analysis.settings import data_of
from k8slab.explain.diagnosis.broken_references import name_error, selector_error
from k8slab.explain.views.diagram.model import in_order, is_system
from k8slab.explain.views.map.kinds import CUSTOM, ENTRY, LOOKS, OTHER, USED, VOLUME, WORKLOAD, Look, readiness, status
from k8slab.explain.views.state import is_ready

#: A link is idle if no Pod at its end is ready, or if its target is optional and absent.
WORKING, IDLE, BROKEN = "", "idle", "broken"
#: The kind of a card that stands for several Pods without a workload, or for those that a selector does not find.
PODS = "Pods"
#: The value of ``hide`` that leaves out the objects that no problem concerns.
HEALTHY = "healthy"
#: A namespace with more Pods that have no workload gets one card for each set of labels.
MAX_SINGLE_PODS = 12


@dataclass
class Card:
    """An object on the map. A workload's card also holds its Pods.

    ``group`` is a namespace and a Helm release, which may be empty. ``problems`` are the numbers of the problems that
    this object causes, and ``is_affected`` says that it suffers from another object's.
    """

    key: Key
    look: Look
    group: tuple[str, str]
    obj: Any = None
    status: str = ""
    pods: list[Any] = field(default_factory=list)
    is_missing: bool = False
    is_affected: bool = False
    problems: list[int] = field(default_factory=list)


class Link(NamedTuple):
    """A reference between two cards. ``reason`` says why a broken one leads nowhere."""

    source: Key
    target: Key
    field: str = ""
    state: str = WORKING
    reason: str = ""


class Problem(NamedTuple):
    """An entry in the map's list of problems: the object and field to change, and the explanation."""

    key: Key
    field: str
    text: str


class Map:
    """The cards, links and problems of one namespace, or of all.

    Args:
        graph: The cluster's objects.
        namespace: The namespace, or "" for all except those of Kubernetes itself.
        findings: The diagnosis. With None, as in an exam, nothing is marked as broken.
        hidden: The layers that are switched off, and `HEALTHY` for the problems filter.
        is_confined: Whether to leave out the objects of other namespaces that a reference leads to.
    """

    def __init__(
        self,
        graph: Graph,
        namespace: str = "",
        findings: list[Finding] | None = None,
        hidden: Collection[str] = (),
        is_confined: bool = False,
    ) -> None:
        self.graph, self.namespace = graph, namespace
        self.shows_problems, self.hidden = findings is not None, hidden
        self.cards: dict[Key, Card] = {}
        self.links: dict[tuple[Key, Key], Link] = {}
        self.problems: list[Problem] = []
        #: The card that holds each Pod, ReplicaSet or Job that has none of its own.
        self.holders: dict[Key, Key] = {}
        self._add_objects()
        for card in list(self.cards.values()):
            self._add_links(card)
        self._add_problems(findings or [])
        self._arrange_routing()
        self.cards = {key: card for key, card in self.cards.items() if card.look.layer not in hidden}
        if is_confined and namespace:
            self.cards = {key: card for key, card in self.cards.items() if key.namespace in ("", namespace)}
        causes = {key for key, card in self.cards.items() if card.problems or card.is_missing}
        #: The cards that cause a problem, and their neighbours.
        self.broken = causes.union(*(ends for ends in self.links if causes.intersection(ends)))
        #: The names in each column, which must stay distinct when they are shortened.
        self.names = [
            frozenset(key.name for key, card in self.cards.items() if card.look.column == column)
            for column in range(VOLUME + 1)
        ]
        total = len(self.cards)
        if HEALTHY in hidden and self.shows_problems:
            self.cards = {key: card for key, card in self.cards.items() if key in self.broken or _is_unhealthy(card)}
        #: The number of cards that the problems filter leaves out.
        self.filtered = total - len(self.cards)
        self.links = {ends: link for ends, link in self.links.items() if all(end in self.cards for end in ends)}

    def card_of(self, key: Key) -> Card | None:
        """Return an object's card, or that of the workload which holds it."""
        return self.cards.get(self.holders.get(key, key))

    @property
    def is_empty(self) -> bool:
        """Whether there is no object to draw, even without the problems filter."""
        return not self.cards and not self.filtered

    def to_networkx(self) -> Any:
        """Return the references of the objects on the map, including their Pods, as a ``networkx.DiGraph``."""
        keys = [key for key in {**self.cards, **self.holders} if key in self.graph.objects and self.card_of(key)]
        graph = self.graph.to_networkx(keys)
        if not self.shows_problems:
            graph.remove_nodes_from([key for key, missing in graph.nodes(data="missing") if missing])
        return graph

    def _is_in_scope(self, obj: Any) -> bool:
        namespace = obj.metadata.namespace or fields.field(obj, "spec.claimRef.namespace")
        if is_system(obj) and self.namespace != "kube-system":
            return False
        if self.namespace:
            # A volume that is reserved for a claim belongs to that claim's namespace, even before it is bound.
            return namespace == self.namespace or (obj.kind == "PersistentVolume" and not namespace)
        return not (namespace or "").startswith("kube-")

    def _add_objects(self) -> None:
        objects = [obj for obj in self.graph.objects.values() if _is_drawn(obj) and self._is_in_scope(obj)]
        single: dict[str, list[Any]] = defaultdict(list)
        for obj in sorted(in_order(objects), key=lambda obj: obj.metadata.creationTimestamp or ""):
            key, top = key_of(obj), self.graph.workload(obj) if obj.kind in POD_SPECS else obj
            if top is not obj and self.graph.workload(top) is top:
                self.holders[key] = key_of(top)
            elif obj.kind == "Pod":
                single[key.namespace].append(obj)
            else:
                self._add(key)
        for namespace, pods in single.items():
            for pod in pods:
                key = key_of(pod)
                if len(pods) > MAX_SINGLE_PODS:
                    labels = ",".join(map("=".join, sorted((pod.metadata.labels or {}).items())))
                    self.holders[key] = key = Key(PODS, namespace, labels or _("no labels"))
                self._add(key)
        for key in (*self.cards, *self.holders):
            if key.kind == "Pod" and (card := self.card_of(key)):
                card.pods.append(self.graph.objects[key])
        for card in self.cards.values():
            card.status = status(card.obj, card.pods) if card.obj else readiness(card.pods, len(card.pods))

    def _add(self, key: Key, beside: Card | None = None) -> Card:
        """Return the card of an object, which is created if necessary. ``beside`` is a card that refers to it."""
        if key in self.cards:
            return self.cards[key]
        obj = self.graph.objects.get(key)
        look = LOOKS.get("Pod" if key.kind == PODS else key.kind, CUSTOM if hasattr(obj, "content") else OTHER)
        group = key.namespace, fields.field(obj, "metadata.annotations", {}).get("meta.helm.sh/release-name", "")
        if beside and (obj is None or not key.namespace):
            group = beside.group
        card = self.cards[key] = Card(key, look, group, obj, is_missing=bool(beside) and self.graph.is_missing(key))
        if beside:
            card.status = _("does not exist") if card.is_missing else status(obj, self.graph.pods(obj)) if obj else ""
        return card

    def _add_links(self, card: Card) -> None:
        # Pods of one owner name the same objects, except that each may have claims of its own.
        samples = {_sample_id(pod): pod for pod in card.pods}.values()
        for obj in (card.obj, *samples) if card.obj else samples:
            self._add_names(card, obj)
        if card.obj is not None and selector_of(card.obj) is not None:
            self._add_selection(card)
        for owned in self.graph.owned(card.obj) if card.obj else ():
            if (target := self.card_of(key_of(owned))) and target is not card:
                self._link(Link(card.key, target.key, "metadata.ownerReferences"))

    def _add_names(self, card: Card, obj: Any) -> None:
        for reference in named_by(obj):
            key, is_absent = reference.target, reference.target not in self.graph.objects
            reason = name_error(self.graph, obj, reference) if self.shows_problems else ""
            is_optional = is_absent and reference.optional and self.shows_problems and self.graph.knows(key.kind)
            if not reason and not _is_linked(self.graph, obj, key) and not is_optional:
                continue
            is_new = key not in self.cards and key not in self.holders
            target = self.card_of(key) or self._add(key, card)
            if is_optional and is_new:
                target.is_missing, target.status = False, _("absent")
            state = BROKEN if reason else IDLE if is_optional else WORKING
            # A StatefulSet names its Service, but the map draws only the Service's selector unless the name is wrong.
            if reason or reference.field != "spec.serviceName":
                self._link(Link(card.key, target.key, reference.field, state, reason))
            if not target.group[0] and not key.namespace:
                target.group = card.group
            if is_new and target.obj is not None and key.kind == "PersistentVolume":
                self._add_names(target, target.obj)

    def _add_selection(self, card: Card) -> None:
        selector, namespace = selector_of(card.obj), card.key.namespace
        path = "spec.podSelector" if card.key.kind == "NetworkPolicy" else "spec.selector"
        serves: dict[Key, bool] = defaultdict(bool)
        for pod in self.graph.pods(card.obj):
            if holder := self.card_of(key_of(pod)):
                serves[holder.key] |= card.key.kind != "Service" or is_ready(pod)
        # A workload that has no Pods yet is linked by the labels of its template.
        for other in () if serves else self.cards.values():
            if other.obj is not None and other.key.namespace == namespace and other.key.kind in POD_SPECS:
                labels = fields.field(other.obj, POD_SPECS[other.key.kind].removesuffix("spec") + "metadata.labels")
                if selector.matches(labels):
                    serves[other.key] = False
        for key, is_serving in serves.items():
            self._link(Link(card.key, key, path, WORKING if is_serving else IDLE))
        if not serves and self.shows_problems and not selector.is_empty and not self.graph.pods(card.obj):
            nothing = self._add(Key(PODS, namespace, str(selector)), card)
            nothing.is_missing, nothing.status = True, _("no Pod matches")
            self._link(Link(card.key, nothing.key, path, BROKEN, selector_error(self.graph, card.obj)))

    def _link(self, link: Link) -> None:
        known = self.links.get(link[:2])
        if known is None or (link.reason and not known.reason):
            self.links[link[:2]] = link

    def _add_problems(self, findings: Iterable[Finding]) -> None:
        """List the findings that concern the map, and then the broken references that no finding explains."""
        for finding in findings:
            affected = [card for key in finding.affected if (card := self.card_of(key))]
            card = self.card_of(finding.key)
            is_elsewhere = self.namespace and finding.namespace not in ("", "kube-system", self.namespace)
            if card is None and not affected and is_elsewhere:
                continue
            if card is None and affected:
                card = self._add_cause(finding.key, affected[-1])
            for one in affected:
                one.is_affected = True
            self._report(card, Problem(finding.key, finding.field, _explanation(self.graph, finding)))
            if finding.key.kind == "Service" and finding.field.startswith("spec.ports"):
                links = self.links.items()
                self.links |= {ends: link._replace(state=BROKEN) for ends, link in links if link.source == finding.key}
        for link in self.links.values():
            if link.reason and not self._is_explained(link):
                target = self.cards[link.target]
                # A missing object is listed once, however many objects refer to it.
                cause = target if target.is_missing and target.key.kind != PODS else self.cards[link.source]
                self._report(cause, Problem(cause.key, link.field, link.reason))

    def _is_explained(self, link: Link) -> bool:
        """Check whether a listed problem is about the field or the target of a broken link."""
        source, target = self.cards[link.source], self.cards[link.target]
        if link.field.startswith("spec.parentRefs") and (source.problems or target.problems):
            return True
        # A name and the key or port beside it belong to the same reference.
        parent = link.field.rpartition(".")[0] if link.field.count(".") > 1 else link.field
        return any(self.problems[one - 1].field.startswith(parent) for one in source.problems) or any(
            target.is_missing or self.problems[one - 1].field.startswith(("data", "spec.ports"))
            for one in target.problems
        )

    def _add_cause(self, key: Key, affected: Card) -> Card:
        """Add a card for a cause that no reference on the map leads to, such as a node or a deleted workload."""
        card = self._add(key, affected)
        card.group = affected.group
        for link in [*self.links.values()] if card.is_missing and card.look.column == WORKLOAD else ():
            if link.source == affected.key and link.target.kind == PODS and link.reason:
                # The deleted workload takes the place of the Pods that the selector does not find.
                del self.links[link[:2]]
                if not any(link.target in ends for ends in self.links):
                    del self.cards[link.target]
        self._link(Link(affected.key, key, state=BROKEN))
        return card

    def _arrange_routing(self) -> None:
        """Let links follow the traffic from a Gateway to its routes, and keep TLS Secrets and classes beside them."""
        users: dict[Key, set[int]] = defaultdict(set)
        for link in [*self.links.values()]:
            users[link.target].add(self.cards[link.source].look.column)
            if link.field.startswith("spec.parentRefs"):
                del self.links[link[:2]]
                self._link(link._replace(source=link.target, target=link.source))
        for key, columns in users.items():
            if columns == {ENTRY} and self.cards[key].look.column == USED:
                self.cards[key].look = self.cards[key].look._replace(column=ENTRY)

    def _report(self, card: Card | None, problem: Problem) -> None:
        self.problems.append(problem)
        if card is not None:
            card.problems.append(len(self.problems))


def _explanation(graph: Graph, finding: Finding) -> str:
    """Return a finding's cause with its nearest effect. Quoted parts of a Secret's value are left out."""
    # The explanation starts at the last effect that names an object, because later clauses may say "it".
    start = max((index for index, clause in enumerate(finding.chain[:-1]) if "`" in clause), default=0)
    text = " ".join((replace(finding, chain=finding.chain[start:]).explanation, *finding.details[:1]))
    data = data_of(graph.objects.get(finding.key)) if finding.key.kind == "Secret" else {}
    value = data.get(finding.field.removeprefix("data."), "")
    return re.sub(r"`([^`:]+)[^`]*`", lambda quoted: "`***`" if quoted[1] in value else quoted[0], text)


def _is_unhealthy(card: Card) -> bool:
    """Check whether a problem affects a card, or a Pod of it is not ready. The past has no diagnosis to say so."""
    return card.is_affected or any(not is_ready(pod) and pod.status.phase != "Succeeded" for pod in card.pods)


def _is_drawn(obj: Any) -> bool:
    """Check whether an object belongs on the map even if nothing refers to it."""
    if _is_implicit(key_of(obj)) or obj.kind in ("StorageClass", "GatewayClass"):
        return False
    if obj.kind == "ReplicaSet" and obj.metadata.ownerReferences:
        return bool(obj.spec.replicas or fields.field(obj, "status.replicas"))
    if obj.kind == "Secret":
        return bool(obj.type != "helm.sh/release.v1")
    return obj.kind in LOOKS or hasattr(obj, "content")


def _is_implicit(key: Key) -> bool:
    """Check whether Kubernetes creates an object in every namespace and gives it to every Pod."""
    return (key.kind, key.name) in (("ConfigMap", "kube-root-ca.crt"), ("ServiceAccount", "default"))


def _is_linked(graph: Graph, obj: Any, target: Key) -> bool:
    """Check whether a reference that works is drawn. A mirror's map also shows names of kinds that it does not read."""
    is_custom = hasattr(graph.objects.get(target), "content") and target.kind != "GatewayClass"
    if not (target.kind in LOOKS or is_custom) or _is_implicit(target) or graph.is_missing(target):
        return False
    # A bound claim reaches its StorageClass through its volume.
    return not (target.kind == "StorageClass" and fields.field(obj, "spec.volumeName"))


def _sample_id(pod: Any) -> tuple[Any, ...]:
    claims = (one.persistentVolumeClaim.claimName for one in pod.spec.volumes or () if one.persistentVolumeClaim)
    return (*(owner.uid for owner in pod.metadata.ownerReferences or ()), *claims)
