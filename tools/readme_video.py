"""The README's moving picture: the exported videos of a failed node and of one what-if, joined into one GIF."""

from __future__ import annotations

from k8slab import Lab
from k8slab.base.sim.clock import SECOND
from k8slab.explain.walkthrough import walkthrough
from k8slab.explain.what_if.comparison import History, compare
from k8slab.notebook.export.video.encoding import encode
from k8slab.notebook.export.video.frames import Frame, SceneStep, Video, reading_time
from k8slab.notebook.export.video.from_lab import lab_video
from k8slab.notebook.export.video.layout import images_of

FIELD, VALUE = "tolerationSeconds", 30
#: The lab time in seconds at which the README's node fails.
START = 20


def failed_node_gif(lab: Lab) -> bytes:
    """Return the scene of the README's lab, then its what-if from the step that the field decides, and both results."""
    original = _history(lab)
    step, deciding = next(
        (step, one)
        for step, entry in enumerate(original.found.entries)
        for one in entry.decided_by
        if one.field.endswith(FIELD)
    )
    other = lab.what_if(deciding.object, deciding.field, VALUE)
    with lab.lock, other.lock:
        before, after = compare(original, _history(other), lab.clock.now).bars

    question = ["What if…?", f"`{FIELD}: {VALUE}` instead of {deciding.value}"]
    results = [after.result, f"With {deciding.value}: {before.result.lower()}"]
    first, second = _scene(lab), _scene(other)
    frames = [_text(question), *second.frames[step:], _text(results)]
    videos = first._replace(title="A node fails"), second._replace(title=f"What if {FIELD} is {VALUE}?", frames=frames)
    return encode([image for video in videos for image in images_of(video)], ".gif")


def _history(lab: Lab) -> History:
    with lab.lock:
        return History(lab.cluster, walkthrough(lab.cluster, START * SECOND, None))


def _scene(lab: Lab) -> Video:
    """Return a lab's video without the board at its end."""
    video = lab_video(lab, start=START)
    return video._replace(frames=[one for one in video.frames if isinstance(one.picture, SceneStep)])


def _text(paragraphs: list[str]) -> Frame:
    return Frame(paragraphs, None, reading_time(paragraphs))
