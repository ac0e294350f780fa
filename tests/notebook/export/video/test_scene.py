"""The scene in a video: its steps at rest, the motion between them, and the frames that store only changes."""

from io import BytesIO
from itertools import islice

import pytest
from PIL import Image, ImageChops, ImageSequence

from k8slab import Lab
from k8slab.explain.views.scene.shapes import Drawing, Phase, Shape
from k8slab.explain.views.scene.svg import shapes_svg
from k8slab.notebook.export.video.encoding import encode, pixels_of
from k8slab.notebook.export.video.frames import Frame, SceneStep, Video
from k8slab.notebook.export.video.from_lab import lab_video
from k8slab.notebook.export.video.layout import images_of

PANEL = Shape("panel", "rect", 0, 0, 400, 200, "panel")
CARD = Shape("card", "rect", 250, 100, 90, 50, "green", origin=(-200, 0))
ARROW = Shape("act", "line", stroke="accent", has_arrow=True, points=(9, 9, 9, 99, 240, 99), phase=Phase.WATCH)
DRAWING = Drawing(400, 200, [[PANEL], [PANEL, ARROW, CARD]], [(0, 0)] * 2)


def images(theme):
    frames = [Frame(["Step"], SceneStep(DRAWING, number, 0), 2) for number in range(2)]
    return list(images_of(Video("", theme, frames)))


def differing(one, other):
    return sum(ImageChops.difference(one, other).convert("L").histogram()[30:])


@pytest.mark.parametrize(("theme", "paper"), [("light", (255, 255, 255)), ("dark", (0x20, 0x23, 0x29))])
def test_a_gif_moves_between_steps_and_leaves_no_trail(theme, paper):
    shown = images(theme)
    assert shapes_svg(DRAWING.steps[0], theme) in shown[0].svg and shapes_svg(DRAWING.steps[1], theme) in shown[-1].svg
    with Image.open(BytesIO(encode(shown, ".gif"))) as gif:
        frames = [(one.convert("RGB"), one.info["duration"]) for one in ImageSequence.Iterator(gif)]
    assert sum(duration for _frame, duration in frames) == 4000
    # The progress bar is left out, because it differs between any two steps.
    first, *moving, last = (frame.crop((0, 0, 1280, 700)) for frame, _duration in frames)
    assert sum(differing(one, first) > 100 and differing(one, last) > 100 for one in moving) >= 5
    assert last.getpixel((0, 0)) == paper
    (resting,) = pixels_of(shown[-1:])
    assert differing(last, resting.crop((0, 0, 1280, 700))) == 0
    # The card is within a few pixels of its place in the last frame of the motion, so more would be a trail.
    assert differing(moving[-1], last) < 1200


def test_the_mode_decides_between_the_scene_and_the_cluster():
    lab = Lab(workers=1)
    lab.kubectl("run web --image=nginx", echo=False)
    lab.run("5s")
    steps = [frame.picture for frame in lab_video(lab).frames[:-1]]
    assert [step.number for step in steps] == list(range(len(steps[0].drawing.steps)))
    assert any(image.boxes for image in islice(images_of(lab_video(lab)), 40))
    assert {frame.picture.mode for frame in lab_video(lab, mode="map").frames} == {"map"}
    assert lab_video(lab, True).frames[0].picture.board
    assert lab_video(lab, True, mode="walkthrough").frames[0].picture == steps[-1]
