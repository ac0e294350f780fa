"""The kernel's side of **Why?** and of the buttons in its answer. See `frontend/src/scene/requests.ts`."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import TYPE_CHECKING, Any, NamedTuple
from uuid import uuid4

from k8slab.base.i18n import _, translate_engine
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import format_duration
from k8slab.errors import K8sLabError
from k8slab.explain.views.explanations.walkthrough import WalkthroughDisplay
from k8slab.explain.why.watch import with_fix
from k8slab.widgets.answer_steps import answer_steps, watch_label
from k8slab.widgets.object_details import parts_of
from k8slab.widgets.open_scene import OpenScene
from k8slab.widgets.step_through import drawn_objects, steps_data

if TYPE_CHECKING:
    from k8slab.explain.views.explanations.why import WhyDisplay
    from k8slab.explain.why.model import Answer, Cause

Data = dict[str, Any]
#: A widget keeps this many scenes besides its first one, because each may hold a copy of the cluster.
MAX_SCENES = 12


class Question(NamedTuple):
    """The first arguments of ``lab.why``. ``at`` is in seconds."""

    target: str
    namespace: str | None = None
    at: float | None = None
    source: str | None = None


def about_selection(selected: str, time: object = None) -> Question:
    """Return the question about an object as the board's ``selected`` names it, at a lab time in microseconds."""
    target, namespace, _name = parts_of(selected)
    return Question(target, namespace or None, time / SECOND if isinstance(time, int) else None)


class _Asked(NamedTuple):
    """An answer, with its question if its cause is still to be tested."""

    answer: Answer
    untested: Question | None


class WhyScenes:
    """The answers that one widget has shown, and the walkthroughs that their buttons have opened."""

    def __init__(self, lab: Any) -> None:
        self._lab = lab
        self._scenes: dict[str, _Asked | OpenScene] = {}

    def ask(self, question: Question) -> tuple[WhyDisplay, Data]:
        """Return an answer whose cause is not tested yet, and its scene. The front end then requests the test."""
        shown = self._lab._why(*question, verify=False)
        return shown, self.data(shown, question if shown._answer.causes else None)

    def data(self, shown: WhyDisplay, untested: Question | None = None) -> Data:
        """Return the scene of an answer, with the buttons that the help policy allows. Without steps it is empty."""
        if not shown.steps:
            return {}
        answer, story = shown._answer, shown._storyboard()
        if untested is not None:
            story = story._replace(causes=tuple(map(_being_tested, story.causes)))
        data = answer_steps(shown._read_story()[0], story)
        is_free = self._lab._help.shows_causes
        data["answer"] = {
            "awaitsTest": untested is not None,
            "offersEverything": is_free,
            "watchLabel": watch_label(answer.causes[0]) if is_free and answer.causes else "",
        }
        if is_free:
            data["objects"] = drawn_objects(story)
        return data | {"key": self._keep(_Asked(answer, untested))}

    def data_of(self, shown: WalkthroughDisplay | WhyDisplay) -> Data:
        """Return the scene of a walkthrough or of an answer. Without steps it is empty."""
        if not isinstance(shown, WalkthroughDisplay):
            return self.data(shown)
        scene = OpenScene(self._lab, shown._found)
        return scene.steps(shown._read()) | {"key": self._keep(scene)} if shown else {}

    def respond(self, request: Data, send: Callable[[Data], object]) -> None:
        """Send the scene that a button has requested, or the reason why there is none."""
        reply = {"k": "scene", "id": request.get("id")}
        scene = self._scenes.get(str(request.get("key")))
        try:
            with self._lab.lock:
                if request.get("action") == "what-if" and isinstance(scene, OpenScene):
                    scene.respond(request, lambda content: send(content | reply))
                else:
                    send(reply | {"walkthrough": self._requested(request, scene)})
        except K8sLabError as error:
            send(reply | {"error": translate_engine(str(error))})

    def about_object(self, question: Question) -> Data:
        """Return the scene that explains an object. Raises K8sLabError if there is none, with the reason."""
        self._require_free_help()
        shown, data = self.ask(question)
        if not data:
            raise K8sLabError(" ".join(shown._answer.story.remarks).replace("`", ""))
        return data | {"title": _("Why? {object}").format(object=question.target)}

    def _requested(self, request: Data, scene: _Asked | OpenScene | None) -> Data:
        action = request.get("action")
        if action == "why":
            return self.about_object(about_selection(str(request.get("target"))))
        if not isinstance(scene, _Asked):
            raise K8sLabError(_("The kernel no longer has this answer. Ask again."))
        if action == "test" and scene.untested is not None:
            # The untested answer has counted as a hint already.
            return self.data(self._lab._why(*scene.untested, verify=True, is_counted=True))
        self._require_free_help()
        return self._with_fix(scene.answer) if action == "watch" else self._everything(scene.answer)

    def _require_free_help(self) -> None:
        if not self._lab._help.shows_causes:
            raise K8sLabError(_("This is off during an exam or an incident, and where help is limited."))

    def _everything(self, answer: Answer) -> Data:
        found = self._lab._walkthrough(answer.since)
        if not found.entries:
            raise K8sLabError(" ".join(found.remarks))
        scene = OpenScene(self._lab, found)
        return scene.steps() | {"key": self._keep(scene), "title": _title_since(answer.since)}

    def _with_fix(self, answer: Answer) -> Data:
        cluster, found = with_fix(self._lab, answer)
        if not found.entries:
            raise K8sLabError(_("The fix no longer changes anything. Ask again."))
        return steps_data(cluster, found) | {"title": _("With the fix, on a copy of your cluster")}

    def _keep(self, scene: _Asked | OpenScene) -> str:
        """Return a new key for a scene. The first scene stays, because a cell's output keeps showing it."""
        key = uuid4().hex
        self._scenes[key] = scene
        if len(self._scenes) > MAX_SCENES + 1:
            del self._scenes[list(self._scenes)[1]]
        return key


def _title_since(time: int | None) -> str:
    if time is None:
        return _("Everything since the last command")
    if not time:
        return _("Everything since the lab began")
    return _("Everything since lab time {time}").format(time=format_duration(time))


def _being_tested(cause: Cause) -> Cause:
    return replace(cause, test=_("Testing this cause on a copy of your cluster…")) if cause.test else cause
