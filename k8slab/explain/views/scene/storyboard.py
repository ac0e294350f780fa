"""What each step of a scene shows, read from the cluster at exactly that step's revision."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import N_, _, ngettext
from k8slab.base.sim.activity import ACTION, REFUSAL, Subject
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import format_seconds
from k8slab.base.sim.waits import WAITS
from k8slab.engine.cluster.faults.fault_table import inverse_calls
from k8slab.engine.cluster.faults.wording import fault_label
from k8slab.explain.analysis.graph import named_by, selector_of
from k8slab.explain.views.board.cells import SYSTEM_NAMESPACES
from k8slab.explain.views.scene import fields, paths
from k8slab.explain.views.scene.cards import Cards, endpoints_of
from k8slab.explain.views.scene.machines import CONTAINER_STEPS, Runtime
from k8slab.explain.views.scene.model import (
    Card,
    Chip,
    Link,
    Machine,
    NodePod,
    Page,
    Path,
    Requests,
    Step,
    Storyboard,
    Timer,
    Tone,
)
from k8slab.explain.views.scene.moments import Moment, fault_targets, moments_of
from k8slab.explain.views.scene.pages import Chooser, Chosen, owners_of
from k8slab.explain.views.scene.past import Past, Privacy, subject_of
from k8slab.explain.views.scene.verdicts import explanations, verdicts
from k8slab.explain.views.state import roles
from k8slab.explain.walkthrough.model import API_SERVER, FAULT, REPEAT, USER, Occurrence
from k8slab.explain.walkthrough.names import actor_name, duration_name
from k8slab.explain.walkthrough.sentences import VERBS

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.explain.walkthrough import Walkthrough

MAX_MACHINES = 4
_OUTCOMES = {
    "finished": (N_("Finished"), Tone.GOOD),
    "waiting": (N_("Still waiting"), Tone.WAITING),
    "stuck": (N_("Stuck"), Tone.BAD),
}
_ENDPOINT_STEPS = ("add-endpoint", "remove-endpoint")


def storyboard(cluster: Cluster, found: Walkthrough, privacy: Privacy | None = None) -> Storyboard:
    """Return the storyboard of a walkthrough. The caller holds the lab's lock."""
    past, moments = Past(cluster, privacy or Privacy()), moments_of(found)
    if not moments:
        return Storyboard([], ())
    chosen = Chooser(past).pages(moments)
    story = _Story(past, [moment for page in chosen for moment in page.moments])
    word, tone = _OUTCOMES[found.outcome.state] if found.outcome else ("", Tone.PLAIN)
    if tone == Tone.BAD and moments[-1].first.details.get("sender") == USER:
        word = N_("Refused")
    return Storyboard([_PageReader(story, page).page() for page in chosen], found.chapters, word and _(word), tone)


class _Story:
    """What all pages share."""

    def __init__(self, past: Past, moments: list[Moment]) -> None:
        self.past, self.moments = past, moments
        self.cards, self.runtime = Cards(past), Runtime(past, moments)
        self.explanations = explanations(past, moments)
        self.start = min(one.before for one in moments)
        self._waits = [(one.index, each) for one in moments for each in one.occurrences if each.what in WAITS]

    def timers(self, moment: Moment) -> dict[Subject, Timer]:
        """Return the timers that run at a moment, among those that the story has told."""
        found = {}
        for index, wait in self._waits:
            if index <= moment.index and wait.until and (index == moment.index or moment.time < wait.until):
                # A wait that was cancelled has been shortened, but its timer was set for the whole time.
                deadline = wait.planned or wait.until
                if wait.time <= moment.time < deadline:
                    text = _(WAITS[wait.what].countdown).format(time=duration_name(deadline - moment.time))
                    found[wait.subject] = Timer((deadline - moment.time) / (deadline - wait.time), text)
        return found

    def faults(self, moment: Moment) -> list[Occurrence]:
        """Return the story's faults that are in effect at a moment, and the moment's own."""
        nodes = [one.metadata.name for one in self.past.all("Node", "", moment.revision)]
        active: list[tuple[Occurrence, list[tuple[str, ...]]]] = []
        for fault in (one.first for one in self.moments[: moment.index + 1] if one.first.actor == FAULT):
            verb, targets = fault.details["verb"], fault.details["targets"]
            active = [one for one in active if verb != "heal" and (verb, *targets) not in one[1]]
            if (undoing := inverse_calls(verb, targets, nodes)) or fault is moment.first:
                active.append((fault, undoing))
        return [fault for fault, _undoing in active]


class _PageReader:
    """The maker of one page's steps."""

    def __init__(self, story: _Story, chosen: Chosen) -> None:
        self._story, self._past, self._chosen = story, story.past, chosen
        self._keys = {subject: key for key, members in chosen.cards.items() for subject in members}
        #: The last version of each Pod, whose containers may outlive its record.
        self._pods: dict[Subject, Any] = {}
        self._has_labels = any(map(_concerns_labels, chosen.moments))
        self._nodes, self._more_nodes = self._choose_nodes()

    def page(self) -> Page:
        """Return the page."""
        moments, text = self._chosen.moments, self._past.privacy.text
        actors = {self._past.key(key): paths.actor_of(text(key)) for key in map(paths.actor_key, moments)}
        steps = [self._step(moment) for moment in moments]
        used = {key for step in steps for key in step.cards}
        columns = [kept for column in self._chosen.columns if (kept := [key for key in column if key in used])]
        return Page(columns, actors, [self._machine_key(name) for name in self._nodes], self._more_nodes, steps)

    def _machine_key(self, name: str) -> str:
        return self._past.key(("machine", name))

    def _choose_nodes(self) -> tuple[list[str], int]:
        """Return the nodes to draw, and the number of other workers. Those that the steps name come first."""
        named, hosts = [], []
        workers: dict[str, None] = {}
        for moment in self._chosen.moments:
            nodes = {one.metadata.name: one for one in self._past.all("Node", "", moment.revision)}
            workers |= {name: None for name, node in nodes.items() if "control-plane" not in roles(node)}
            own = [name for kind, _namespace, name in moment.subjects()[:1] if kind == "Node" and name in nodes]
            named += [*own, *paths.kubelets_of(moment)[:1]]
            pods = (self._past.get(one, moment.revision) for one in self._keys if one[0] == "Pod")
            hosts += [pod.spec.nodeName for pod in pods if pod and pod.spec.nodeName in nodes]
        wanted = list(dict.fromkeys([*named, *hosts, *workers]))
        return sorted(wanted[:MAX_MACHINES], key=lambda name: (len(name), name)), len(wanted[MAX_MACHINES:])

    def _step(self, moment: Moment) -> Step:
        past, text = self._past, self._past.privacy.text
        objects = {subject: obj for subject in self._keys if (obj := past.get(subject, moment.revision))}
        chips = list(fields.deciding(past, moment, self._story.start))
        cards = self._cards(moment, objects, chips)
        machines = self._machines(moment, objects)
        settings = [chip for subject, chip in chips if subject is None]
        for fault in self._story.faults(moment):
            label = text(fault_label(fault.details["verb"], fault.details["targets"]))
            names = [name for kind, _namespace, name in fault_targets(fault) if kind == "Node"]
            if names and (machine := machines.get(self._machine_key(names[0]))):
                machine.note = label
            else:
                settings.append(Chip("", label, Tone.BAD))
        seconds = round((moment.time - self._story.moments[0].first.time) / SECOND)
        actor = paths.acting(moment)
        step = Step(
            self._path(moment, cards, machines),
            actor._replace(name=text(actor.name), detail=text(actor.detail)),
            f"+{format_seconds(seconds)}",
            cards,
            list(dict.fromkeys(self._links(moment, objects, cards))),
            machines,
            settings,
            self._requests(moment, objects, machines),
        )
        if count := moment.left_out:
            step.remark = ngettext("and {n} more object", "and {n} more objects", count).format(n=count)
        return step

    def _cards(
        self, moment: Moment, objects: dict[Subject, Any], deciding: list[tuple[Subject | None, Chip]]
    ) -> dict[str, Card]:
        past, made, subjects = self._past, self._story.cards, moment.subjects()
        named = dict.fromkeys([*subjects, *(subject for subject, _chip in deciding if subject), *moment.sources(past)])
        used = {tuple(one.target) for obj in objects.values() if obj.kind == "Pod" for one in named_by(obj)}
        timers, cards = self._story.timers(moment), {}
        for key, members in self._chosen.cards.items():
            shown = next((one for one in named if self._keys.get(one) == key), None) if members[1:] else members[0]
            if present := [objects[one] for one in members if one in objects]:
                card = made.stack(present, shown) if members[1:] else made.single(present[0], moment, self._has_labels)
                card.owner = next((self._keys[one] for one in owners_of(present[0]) if one in self._keys), "")
            elif shown and (shown in named or shown in used):
                card = made.absent(shown, *self._absence(shown, moment))
            else:
                continue
            changes = fields.changed(past, shown, moment) if shown and shown in subjects else []
            _add_chips(card, [*(chip for subject, chip in deciding if subject and subject == shown), *changes])
            card.timer = timers.get(shown) if shown else next((timers[one] for one in members if one in timers), None)
            cards[key] = card
        if subjects and (key := self._keys.get(subjects[0], "")) in cards:
            cards[key].chips += self._refusal(moment, has_fields=bool(deciding))
        return cards

    def _refusal(self, moment: Moment, has_fields: bool) -> Iterator[Chip]:
        """Yield the request that is refused, and Kubernetes' own message if no field shows the cause."""
        first = moment.first
        if first.what == "request" and first.details["verb"] in VERBS:
            request = " ".join((_(first.details["verb"]), first.details["subresource"] or "")).strip()
            sender = actor_name(first.details.get("acts_as") or first.details["sender"])
            yield Chip(request, self._past.privacy.text(_("asked by {sender}").format(sender=sender)), Tone.BAD)
        if (first.kind == REFUSAL or first.what == "warning") and not has_fields and moment.entry.message:
            yield Chip("", fields.brief_message(moment.entry.message), Tone.BAD)

    def _absence(self, subject: Subject, moment: Moment) -> tuple[str, Tone]:
        """Return why the API server does not have an object."""
        is_own = subject in moment.subjects()
        if is_own and moment.first.what == "request":
            return _("refused"), Tone.BAD
        was_stored = any(self._past.get(subject, one.before) for one in self._story.moments[: moment.index + 1])
        return (_("deleted"), Tone.PLAIN) if was_stored or is_own else (_("does not exist"), Tone.BAD)

    def _links(self, moment: Moment, objects: dict[Subject, Any], cards: dict[str, Card]) -> Iterator[Link]:
        pods = {subject: obj for subject, obj in objects.items() if subject[0] == "Pod"}
        for subject, obj in objects.items():
            owners, used = list(owners_of(obj)), []
            if obj.kind == "Service":
                used += endpoints_of(self._past, obj, moment.revision)
            elif (selector := selector_of(obj)) is not None:
                used += [
                    one for one, pod in pods.items() if one[1] == subject[1] and selector.matches(pod.metadata.labels)
                ]
            # A template's references are drawn from its Pods, and a Pod's node is named on its card.
            references = (one for one in named_by(obj) if ".template." not in one.field and one.target.kind != "Node")
            used += [(one.target.kind, one.target.namespace, one.target.name) for one in references]
            for other in (*owners, *used):
                if (key := self._keys.get(other, "")) in cards and key != self._keys[subject]:
                    yield Link(key, self._keys[subject], other in owners)

    def _machines(self, moment: Moment, objects: dict[Subject, Any]) -> dict[str, Machine]:
        past, runtime, subjects = self._past, self._story.runtime, set(moment.subjects())
        power, acting = runtime.power(moment), paths.kubelets_of(moment)
        machines = {
            name: Machine(past.privacy.text(name), power.get(name, (False, 0))[0], is_kubelet_acting=name in acting)
            for name in self._nodes
            if past.get(("Node", "", name), moment.revision) or name in acting
        }
        self._pods |= {subject: obj for subject, obj in objects.items() if subject[0] == "Pod"}
        for subject, pod in self._pods.items():
            machine = machines.get(pod.spec.nodeName)
            if machine is None or machine.is_off:
                continue
            booted = power.get(pod.spec.nodeName, (False, 0))[1]
            containers = runtime.containers(pod, moment, booted, subject in objects)
            # A Pod that is only assigned has not reached its kubelet yet.
            if containers and (pod.status.startTime or (subject in subjects and acting) or containers[0].is_running):
                tone, is_changed = self._story.cards.image_tone(pod), subject in subjects and bool(acting)
                name = self._story.cards.name(subject)
                machine.pods.append(
                    NodePod(past.key(subject), self._keys[subject], name, tone, tuple(containers), is_changed)
                )
        others = Counter(
            pod.spec.nodeName
            for pod in past.all("Pod", "", moment.revision)
            if pod.status.phase == "Running" and pod.metadata.namespace not in SYSTEM_NAMESPACES
            if subject_of(pod) not in self._keys
        )
        found = self._story.explanations.get(moment.index)
        judged = verdicts(past, moment, found, self._nodes) if found else {}
        for name, machine in machines.items():
            machine.others, machine.verdict = 0 if machine.is_off else others[name], judged.get(name)
        return {self._machine_key(name): machine for name, machine in machines.items()}

    def _requests(self, moment: Moment, objects: dict[Subject, Any], machines: dict[str, Machine]) -> Requests | None:
        """Return where the requests to the page's first Service go."""
        service = next(
            (one for one in objects.values() if one.kind == "Service" and selector_of(one) is not None), None
        )
        if service is None:
            return None
        targets = []
        for subject in endpoints_of(self._past, service, moment.revision):
            pod, key = self._past.get(subject, moment.revision) or self._pods.get(subject), self._past.key(subject)
            place = self._machine_key(pod.spec.nodeName) if pod else ""
            machine = machines.get(place)
            containers = [each for one in machine.pods if one.key == key for each in one.containers] if machine else []
            # Of a Pod that is not drawn, nothing says that it fails to answer.
            is_drawn = machine is not None and (subject in self._keys or machine.is_off)
            targets.append((place, key, not is_drawn or any(one.is_running for one in containers)))
        return Requests(self._past.privacy.text(service.metadata.name), tuple(targets))

    def _path(self, moment: Moment, cards: dict[str, Card], machines: dict[str, Machine]) -> Path:
        first, subjects = moment.first, moment.subjects()
        sources = [] if first.actor in (USER, FAULT) else moment.sources(self._past)
        if first.what in _ENDPOINT_STEPS:
            services = [("Service", one.subject[1], one.details["service"]) for one in moment.occurrences]
            sources, subjects = subjects, services
        elif first.decision and first.what != REPEAT:
            # The most telling source is one that has a deciding field and is not the changed object itself.
            read = [subject for subject, _chip in fields.deciding(self._past, moment, self._story.start) if subject]
            sources = [*(one for one in read if one not in subjects), *sources]
        nodes = paths.kubelets_of(moment) if first.what in (*CONTAINER_STEPS, "unhealthy") else []
        if first.actor == FAULT:
            nodes = [name for kind, _namespace, name in subjects if kind == "Node"]
        places = tuple(key for key in map(self._machine_key, nodes) if key in machines)
        watched, changed = (
            [key for one in some if (key := self._keys.get(one, "")) in cards] for some in (sources, subjects)
        )
        verb, tone = paths.verb_of(first)
        if first.actor == FAULT and _is_harm(first):
            tone = Tone.BAD
        return Path(
            self._past.key(paths.actor_key(moment)),
            verb,
            tone,
            next(iter(watched), ""),
            () if places else tuple(dict.fromkeys(changed)),
            places,
            first.kind == ACTION,
            _("checks") if first.actor == API_SERVER else _("watches"),
        )


def _concerns_labels(moment: Moment) -> bool:
    """Return whether a command changes labels, or an object that selects Pods by them."""
    is_selecting = any(kind in ("Service", "NetworkPolicy", "PodDisruptionBudget") for kind, *_ in moment.subjects())
    return moment.first.actor == USER and (is_selecting or "label" in moment.first.details.get("change", ""))


def _is_harm(fault: Occurrence) -> bool:
    return bool(inverse_calls(fault.details["verb"], fault.details["targets"], ["", *fault.details["targets"]]))


def _add_chips(card: Card, chips: list[Chip]) -> None:
    """Put a step's own fields on a card. One that the card shows anyway keeps its place, and a part replaces it."""
    usual = {one.path for one in card.chips}
    for chip in chips:
        wholes = (
            number
            for number, one in enumerate(card.chips)
            if one.path == chip.path or (one.path in usual and chip.path.startswith(one.path + "["))
        )
        if (same := next(wholes, None)) is None:
            card.chips.append(chip)
        else:
            card.chips[same] = chip._replace(is_deciding=chip.is_deciding or card.chips[same].is_deciding)
