"""The replays of failed checks in a feedback zip, in the form that reaches the learner through each learning system."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Sequence
from html import escape
from pathlib import Path
from urllib.parse import quote

from k8slab.classroom.grader.export import replays
from k8slab.classroom.grader.export.feedback import with_replay_links
from k8slab.classroom.grader.intake.systems import SYSTEMS, nbgrader
from k8slab.classroom.grader.model.replay_recording import has_marks, page_name, recording_in
from k8slab.classroom.grader.model.result import Result


def with_replays(page: Path, title: str, one: Result, parts: Sequence[Result], is_hub: bool) -> dict[str, Path | str]:
    """Return the zip's entries for the replays of a feedback page, and for the page itself if its links must change.

    ``title`` is the page's name in the zip, without the suffix. ``parts`` are the results of its exercises.
    """
    html = page.read_text(encoding="utf-8", errors="replace")
    names = (Path(page_name(part, test)).name for part in parts for test in part.tests)
    # The folder can have replays from an earlier grading, to which the page no longer links.
    files = {name: page.with_name(name) for name in names if f'href="{quote(name)}"' in html}
    files = {name: file for name, file in files.items() if file.is_file()}
    if not files:
        return {}
    back = next(system.back for system in SYSTEMS if system.name == one.origin.system)
    place, is_nbgrader = one.origin.place, one.origin.system == nbgrader.SYSTEM.name
    if is_nbgrader and is_hub:
        # The hub builds the pages itself, so that it never serves an uploaded script.
        recordings = {replays.recording_name(name): _recording(file) for name, file in files.items()}
        return {back(place, name): recording for name, recording in recordings.items() if recording}
    if is_nbgrader:
        # nbgrader delivers no saved lab, so a learner gets a replay only if the picture's charts show the past too.
        files = {name: file for name, file in files.items() if has_marks(_recording(file))}
    elif all(Path(back(place, name)).name == name for name in files):
        return {back(place, name): file for name, file in files.items()}
    # nbgrader delivers only the page, and Canvas renames each file. So the link itself holds the replay.
    html = with_replay_links(html, lambda name: _download(files[name]) if name in files else "")
    return {back(place, f"{title}.html"): html}


def _recording(file: Path) -> str:
    return recording_in(file.read_bytes())


def _download(file: Path) -> str:
    return f'download="{escape(file.name)}" href="data:text/html;base64,{b64encode(file.read_bytes()).decode()}"'
