"""The shapes of a storyboard."""

from __future__ import annotations

from k8slab.explain.views.scene.shapes import Drawing, Form, Phase, Shape
from k8slab.explain.views.scene.storyboard import Storyboard


def lay_out(story: Storyboard, form: Form) -> Drawing:
    """Return the shapes of all steps."""
    width, steps = 1240 if form == "wide" else 360, []
    for index, entry in enumerate(story.found.entries):
        name = " ".join(name for _kind, _namespace, name in entry.objects[:1])
        top = 100 + 80 * (index % 4)
        steps.append(
            [
                Shape("panel", "rect", 8, 60, width - 16, 420, "panel", radius=12),
                Shape("actor", "text", 20, 20, 7 * len(entry.actor), 16, "ink", text=entry.actor, phase=Phase.WATCH),
                Shape(
                    f"act/{index}",
                    "line",
                    stroke="accent",
                    line=2.5,
                    radius=10,
                    has_arrow=True,
                    phase=Phase.ACT,
                    points=(30, 44, 30, top + 20, 80, top + 20),
                ),
                Shape(
                    "flow",
                    "line",
                    stroke="green-line",
                    line=2,
                    has_flow=True,
                    has_arrow=True,
                    points=(20, 460, 300, 460),
                ),
                Shape(f"card/{index}", "rect", 80, top, 260, 50, "card", "accent", 2, 10, origin=(-60, -40)),
                Shape(f"name/{index}", "text", 90, top + 16, 7 * len(name), 16, "ink", text=name, origin=(-60, -40)),
                Shape(
                    "timer",
                    "arc",
                    300,
                    14,
                    30,
                    30,
                    stroke="orange-line",
                    line=5,
                    share=1 - index / len(story.found.entries),
                ),
                Shape("chapter/0", "rect", 20, 520, 16, 16, "accent", radius=8, step=0, title="First"),
            ]
        )
    return Drawing(width, 560, steps, [(0, 480)] * len(steps))
