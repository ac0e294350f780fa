"""Recorded drawings of the views other than the board, which the kernel draws for a live view."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from k8slab.explain.views.interactive import CHOICES, INTERACTIVE, ViewInput, draw_mode
from k8slab.notebook.export.findings import PublicFindings
from k8slab.notebook.export.masking import drawn_texts, mapped
from k8slab.notebook.export.moment import Moment, changes_between
from k8slab.notebook.export.options import ExportError
from k8slab.widgets.diagram_modes import Stage
from k8slab.widgets.encoder import EVENTS
from k8slab.widgets.options import BOARD, DIAGRAMS, OWNERS

if TYPE_CHECKING:
    from k8slab.explain.views.display import Display
    from k8slab.notebook.export.masking import ReplayMask
    from k8slab.notebook.export.namespace import Scope
    from k8slab.notebook.export.parts import Lab

#: The modes that depend only on objects, so that they can be drawn for any past time.
RECORDED_MODES = (BOARD, OWNERS, "map")
#: The maximum number of instants at which such a mode is drawn.
MAX_DRAWINGS = 2000
#: The width in pixels for which a drawing is laid out. It fits into a frame of 800 pixels.
WIDTH = 760

Drawing = dict[str, Any]
"""A message of the live view that shows a diagram, an interactive mode's picture, or moving requests."""


class Drawer:
    """Draws one mode of a lab with fixed options. Like a live view, it keeps the layout between drawings."""

    def __init__(self, lab: Lab, options: Mapping[str, Any]) -> None:
        self._lab, self._options, self._mode = lab, options, options["mode"]
        self._memory: dict[str, Any] = {}
        self._stage = Stage(lab)
        self._stage.enter(self._mode if self._mode in DIAGRAMS else BOARD)

    def close(self) -> None:
        """Stop collecting the requests of the traffic diagram."""
        self._stage.leave()

    def picture(self, past: int | None) -> Display:
        """Draw an interactive mode at a past lab time, or with None in the present."""
        traits = {name: self._options[name] for name in (*CHOICES, "namespace", "system", "theme")}
        public = PublicFindings(self._lab.cluster, self._options["namespace"])
        view = ViewInput(self._lab, past, width=WIDTH, memory=self._memory, public_findings=public, **traits)
        return draw_mode(self._mode, view)

    def draw(self, past: int | None) -> Drawing | None:
        """Return the message that shows the mode, or None for the board."""
        if self._mode in INTERACTIVE:
            return {"k": "drawing", "mode": self._mode, "html": self.picture(past).html}
        message = self._stage.picture(self._options["namespace"], past)
        return message and {key: message[key] for key in ("k", "mode", "diagram")}

    def draw_present(self) -> list[Drawing]:
        """Return the messages that show the mode now, with the requests since the last call."""
        # The requests come first, because the traffic diagram learns its connections from them.
        flights = self._stage.flights()
        return [message for message in (self.draw(None), flights) if message]


def drawings_over_time(lab: Lab, options: Mapping[str, Any], start: Moment, end: Moment) -> list[tuple[int, Drawing]]:
    """Return each different drawing of a mode with the lab time from which it holds. The board needs none."""
    mode = options["mode"]
    if mode not in RECORDED_MODES:
        raise ExportError(
            f"a replay of a lab cannot show the mode {mode}: choose from {', '.join(RECORDED_MODES)}, "
            "or export a scenario whose step names that view"
        )
    if mode == BOARD:
        return []
    changes = changes_between(lab.cluster, start, end)
    times = sorted({start.time, *(time for time, one in changes if not one.kv.key.startswith(EVENTS))})
    if len(times) > MAX_DRAWINGS:
        raise ExportError(
            f"a replay holds at most {MAX_DRAWINGS:,} drawings of the mode {mode}, and this one needs {len(times):,}: "
            "choose a later start or an earlier end, or the mode board"
        )
    drawer = Drawer(lab, options)
    found: list[tuple[int, Drawing]] = []
    for time in times:
        if (drawing := drawer.draw(time)) and (not found or found[-1][1] != drawing):
            found.append((time, drawing))
    return found


def mentions_other(drawing: Drawing, scope: Scope) -> bool:
    """Return whether a drawing names a namespace that is not exported, or one of its objects."""
    texts = [text for key in ("html", "lanes") for text in drawn_texts(drawing.get(key, ""))]
    mapped([drawing.get("diagram"), drawing.get("flights")], texts.append)
    return any(map(scope.mentions_other, texts))


def masked(drawing: Drawing, mask: ReplayMask) -> Drawing:
    """Return a drawing whose texts have passed the mask."""
    html = {key: mask.html(drawing[key]) for key in ("html", "lanes") if key in drawing}
    if "flights" in drawing:
        drawing = drawing | {"flights": [one | {"title": mask.request(one["title"])} for one in drawing["flights"]]}
    return drawing | html | {key: mask.data(drawing[key]) for key in ("diagram", "flights") if key in drawing}
