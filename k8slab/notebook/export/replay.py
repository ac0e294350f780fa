"""The replay of a range of a lab's history."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Container
from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import _
from k8slab.notebook.export.causes import present_problems
from k8slab.notebook.export.drawings import drawings_over_time, masked
from k8slab.notebook.export.masking import ReplayMask
from k8slab.notebook.export.moment import moment_at
from k8slab.notebook.export.options import ExportError, board_options, check_namespace, check_time, time_range
from k8slab.notebook.export.page import page_html
from k8slab.notebook.export.recording import MAX_CHANGES, Recorder

if TYPE_CHECKING:
    from k8slab.notebook.export.parts import Lab


def replay_page(
    lab: Lab,
    start: str | float | None = None,
    end: str | float | None = None,
    title: str = "",
    limit: int = MAX_CHANGES,
    **options: Any,
) -> str:
    """Return the HTML page that replays a lab. ``Lab.export`` describes the arguments.

    Raises ExportError if the range has more than ``limit`` objects and changes.
    """
    options = board_options(options)
    with lab.lock:
        cluster = lab.cluster
        first, last = (moment_at(cluster, time) for time in time_range(cluster, start, end))
        check_namespace(lab.cluster, options["namespace"])
        check_time(options["time"], first.time, last.time)
        recorder = Recorder(lab, first, ReplayMask(cluster, options["namespace"]))
        recorder.check_size(last, limit)
        drawings = drawings_over_time(lab, options, first, last)
        parts = [recorder.begin(), recorder.advance(last)]
        problems = present_problems(lab, options["namespace"]) if last.time == cluster.clock.now else {}
        parts[-1]["problems"] = recorder.problems(problems)
        recording = {
            "parts": parts,
            "drawings": [(time, masked(drawing, recorder.mask)) for time, drawing in drawings],
            **recorder.details(),
        }
    if options["selected"]:
        options["selected"] = _target(options["selected"], options["namespace"] or lab.namespace, recording["cards"])
    return page_html(str(title) or _("Replay of a Kubernetes cluster"), {**recording, "options": options})


def _target(selected: str, namespace: str, recorded: Container[str]) -> str:
    """Return the recorded object that ``kind/name`` or ``kind/namespace/name`` selects. Raises ExportError."""
    for target in (selected, selected.replace("/", f"/{namespace}/", 1)):
        if target in recorded:
            return target
    raise ExportError(f'the replay has no object "{selected}": select one as node/NAME or pod/NAMESPACE/NAME')
