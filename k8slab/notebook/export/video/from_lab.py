"""The video of a lab, which has a frame for each entry of its walkthrough."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import closing
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.i18n import _
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import format_duration
from k8slab.explain.views.svg_page import file_theme
from k8slab.explain.walkthrough import walkthrough
from k8slab.explain.walkthrough.model import FAULT, USER
from k8slab.notebook.export.commands import output_within
from k8slab.notebook.export.masking import ReplayMask
from k8slab.notebook.export.moment import moment_at
from k8slab.notebook.export.options import check_time, time_range
from k8slab.notebook.export.picture import Painter, exported, picture_options
from k8slab.notebook.export.secret_scan import SecretScan
from k8slab.notebook.export.video.entries import ShownEntry, shown_entries
from k8slab.notebook.export.video.frames import (
    LOOK,
    Action,
    Frame,
    Video,
    check_length,
    count_that_fits,
    reading_time,
    times_of_change,
)

if TYPE_CHECKING:
    from k8slab.notebook.export.namespace import Scope
    from k8slab.notebook.export.parts import Lab

#: The most frames of a video that has no walkthrough.
_MAX_PLAIN_FRAMES = 30


class _Planned(NamedTuple):
    """A frame that is neither drawn nor masked yet."""

    time: int
    revision: int | None
    caption: Sequence[str]
    seconds: float
    actions: Sequence[Action] = ()


def lab_video(
    lab: Lab,
    is_still: bool = False,
    start: str | float | None = None,
    end: str | float | None = None,
    title: str = "",
    mask: bool = True,
    **options: Any,
) -> Video:
    """Return a lab's video, or with ``is_still`` its one frame at ``time``. ``Lab.export`` describes the arguments."""
    with lab.lock:
        cluster, options = lab.cluster, picture_options(lab, options)
        options["theme"] = file_theme(options["theme"])
        first, last = time_range(cluster, start, end)
        check_time(options["time"], first, last)
        if options["time"] is not None:
            first, last = (first, options["time"]) if is_still else (options["time"], last)
        replay_mask = ReplayMask(cluster, options["namespace"])
        plan = _plan(lab, first, last, replay_mask, is_still)
        places = [(_place(one.time), text) for one in plan for text in one.caption]
        places += [(_("a command"), action.text) for one in plan for action in one.actions[-1:] if action.is_command]
        scan = SecretScan(replay_mask, (text for _place, text in places))
        hide = scan.masked if mask else str
        frames = [Frame([str(title)], None, reading_time([str(title)]))] if title and not is_still else []
        with closing(Painter(lab, options)) as painter:
            for one in plan:
                picture = exported(painter.paint(one.time, one.revision), replay_mask)
                actions = [action._replace(text=hide(action.text)) for action in one.actions]
                frames.append(Frame([*map(hide, one.caption)], picture, one.seconds, actions, one is plan[-1]))
        return Video(str(title), options["theme"], frames, secrets=scan.findings(places))


def _plan(lab: Lab, first: int, last: int, mask: ReplayMask, is_still: bool) -> list[_Planned]:
    """Return the frames between two lab times. Raises ExportError if they last too long."""
    cluster = lab.cluster
    # The walkthrough of an incident or an exam names its cause.
    is_explained = lab._help.shows_causes
    entries = list(shown_entries(cluster, walkthrough(cluster, first, last), mask)) if is_explained else []
    plan = list(_explained(lab, entries, mask.scope))
    if is_still:
        return [plan[-1]._replace(time=last, revision=None) if plan else _plain(last)]
    if not plan:
        times = times_of_change(cluster, moment_at(cluster, first), moment_at(cluster, last), _MAX_PLAIN_FRAMES)
        plan = [_plain(time) for time in sorted({first, *times} - {last})]
    plan.append(_plain(last)._replace(seconds=2 * LOOK, actions=plan[-1].actions if plan else ()))
    seconds = [one.seconds for one in plan]
    fits = max(first, plan[count_that_fits(seconds[:-1])].time - 1) // SECOND
    check_length(sum(seconds), f'choose a later start, or an earlier end such as end="{fits}s"')
    return plan


def _plain(time: int) -> _Planned:
    return _Planned(time, None, [_("Cluster at {time}").format(time=format_duration(time) if time else "0s")], LOOK)


def _place(time: int) -> str:
    return _("the caption at {time}").format(time=format_duration(time))


def _explained(lab: Lab, entries: list[ShownEntry], scope: Scope) -> Iterator[_Planned]:
    """Yield a frame for each entry, with the latest commands and faults below it."""
    actions: list[Action] = []
    typed = _typed_commands(lab, scope)
    for entry in entries:
        commands = typed.get(entry.start, []) if entry.actor == USER else []
        new = [Action(command) for command in commands if Action(command) not in actions[-len(commands) :]]
        actions = [*actions, *new]
        seconds = reading_time([*entry.caption, *(action.text[:100] for action in new)])
        yield _Planned(entry.time, entry.revision, entry.caption, seconds, actions)
        if entry.actor in (USER, FAULT) and not commands:
            actions = [*actions, Action(entry.caption[0], is_command=False)]


def _typed_commands(lab: Lab, scope: Scope) -> dict[int, list[str]]:
    """Return the commands that an export may show, by the lab times of their inputs."""
    found: dict[int, list[str]] = {}
    cluster = lab.cluster
    for command in lab._command_history:
        text = command.text.strip().removesuffix(" --namespace=default")
        if command.inputs and output_within(scope, cluster.server.scheme, text, "", [command.namespace]) is not None:
            for time in {cluster.journal.entries[position].time for position in command.inputs}:
                found.setdefault(time, []).append(text)
    return found
