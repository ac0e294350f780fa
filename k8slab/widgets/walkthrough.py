"""The widgets that show a scene without a board, one step at a time: a walkthrough, and an answer to "why?"."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING, Any

import anywidget
import traitlets

from k8slab.explain.views.explanations.walkthrough import WalkthroughDisplay
from k8slab.widgets.embeddable import Embeddable, SequenceWithTraits
from k8slab.widgets.frontend_bundles import WALKTHROUGH, loader_text, module_message
from k8slab.widgets.open_scene import OpenScene
from k8slab.widgets.options import THEMES
from k8slab.widgets.static_fallback import Kept
from k8slab.widgets.step_through import drawn_steps
from k8slab.widgets.traits import checked_traits

if TYPE_CHECKING:
    from k8slab.explain.views.explanations.why import WhyDisplay
    from k8slab.widgets.why_scenes import WhyScenes


class SceneWidget(Embeddable, anywidget.AnyWidget):
    """Base class of the widgets whose front end is ``frontend/src/scene/widget.ts``."""

    _esm = loader_text(WALKTHROUGH)

    step = traitlets.Int(0).tag(sync=True)
    theme = traitlets.Enum(THEMES, "auto").tag(sync=True)
    #: The steps and their drawings. They are made only when the widget is shown.
    scene_data = traitlets.Dict().tag(sync=True)
    #: The marker of the output with the static form, which the scene hides. In a layout, `fallback` has that form.
    kept = traitlets.Unicode("").tag(sync=True)
    fallback = traitlets.Unicode("").tag(sync=True)
    intent = traitlets.Dict().tag(sync=True)

    _scene: OpenScene | None = None

    def __init__(self, lab: Any, shown: Any, **traits: Any) -> None:
        self._lab, self._plain = lab, shown
        anywidget.AnyWidget.__init__(self, **traits)
        self.on_msg(SceneWidget._on_message)

    @cached_property
    def _why_scenes(self) -> WhyScenes:
        from k8slab.widgets.why_scenes import WhyScenes

        return WhyScenes(self._lab)

    def _on_message(self, content: Any, _buffers: Any) -> None:
        if isinstance(content, dict) and content.get("k") == "module":
            self.send(module_message(WALKTHROUGH))

    @traitlets.observe("intent")
    def _on_intent(self, change: Any) -> None:
        verb, args = change["new"].get("verb"), change["new"].get("args")
        if verb == "what-if" and self._scene and isinstance(args, dict):
            self._scene.respond(args, self.send)
        elif verb == "scene" and self._lab is not None and isinstance(args, dict):
            self._why_scenes.respond(args, self.send)
        else:
            self._on_message({"k": verb}, None)

    def display_with_static_form(self, form: dict[str, str]) -> None:
        """Display the static form, which a saved notebook keeps, and then the scene that replaces it."""
        from IPython.display import display

        self.kept = self.model_id
        bundle: Any = anywidget.AnyWidget._repr_mimebundle_(self)
        data, metadata = bundle if isinstance(bundle, tuple) else (bundle, {})
        data.pop("text/plain", None)
        Kept(self).display(form)
        display(data, metadata=metadata, raw=True)


class AnswerScene(SceneWidget):
    """The scene that a notebook shows for the result of ``lab.why``."""

    _plain: WhyDisplay

    def _fill(self) -> None:
        self.scene_data = self._why_scenes.data(self._plain)


class WalkthroughView(WalkthroughDisplay, SceneWidget, metaclass=SequenceWithTraits):
    """What ``lab.walkthrough`` returns in a notebook: its entries, and a widget that shows their scene.

    These traits, and ``layout``, can be passed to ``lab.walkthrough``, set, observed and linked:

    - ``step``: the index of the entry that is shown, from 0. A value out of range becomes the first or last.
    - ``theme``: ``"auto"``, ``"light"`` or ``"dark"``.
    """

    def __init__(self, lab: Any, shown: WalkthroughDisplay, **traits: Any) -> None:
        checked_traits(type(self), traits)
        # A copy of a walkthrough has no lab that could run another history.
        self._scene = None if lab is None else OpenScene(lab, shown._found)
        self.__dict__.update(vars(shown))
        SceneWidget.__init__(self, lab, shown, **traits)

    @traitlets.validate("step")
    def _limit_step(self, proposal: Any) -> int:
        return max(0, min(int(proposal["value"]), len(self) - 1))

    def _fill(self) -> None:
        self.scene_data = self._scene.steps(self._read()) if self._scene else drawn_steps(*self._read())
        self.fallback = self.html

    def still(self) -> WalkthroughDisplay:
        """Return the list of entries, which a notebook shows when it has no kernel."""
        plain: WalkthroughDisplay = self._plain
        return plain

    def _ipython_display_(self, **_: Any) -> None:
        from IPython.display import display

        if self:
            self.display_with_static_form(self._repr_mimebundle_())
        else:
            display(self._repr_mimebundle_(), raw=True)
