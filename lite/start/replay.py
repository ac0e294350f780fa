"""The replay that the first page shows while Python loads. `frontend/src/site/demo-replay.ts` follows it."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from k8slab import Lab
from k8slab.base.i18n import _
from k8slab.explain.views.board import board_model, board_svg
from k8slab.notebook.export import replay_page
from lite.embed import start

#: Seconds of lab time in one second of the replay.
SPEED = 30
#: The healthy cluster is shown for this many seconds of lab time, so that the visitor sees the failure happen.
LEAD = 60
#: The recording fails if one of its events takes more seconds of lab time than this.
LIMIT = 600


def write(folder: Path) -> list[tuple[float, start.Step]]:
    """Write `replay.html`, and `picture.svg` for browsers without JavaScript. Return the captions with their times."""
    lab = start.demo_lab()
    board = board_model(lab.cluster.snapshot(), show_system=False)
    (folder / "picture.svg").write_text(board_svg(board, width=560), "utf-8")
    first = lab.now
    lab.run(LEAD)
    failed = lab.now
    lab.fail_node(start.NODE)
    captions = [(failed, start.power_step())]
    _run_until(lab, start.is_not_ready)
    captions.append((lab.now, start.not_ready_step(SPEED)))
    _run_until(lab, start.is_healed)
    captions.append((lab.now, start.healed_step(lab.now - failed)))
    lab.run(1)
    page = replay_page(lab, first, title=_("A node fails"), system=False, speed=SPEED, paused=False)
    (folder / "replay.html").write_text(page, "utf-8")
    return captions


def _run_until(lab: Lab, is_reached: Callable[[Lab], bool]) -> None:
    for _second in range(LIMIT):
        if is_reached(lab):
            return
        lab.run(1)
    raise SystemExit(f"error: in the first page's replay, {is_reached.__name__} did not hold within {LIMIT} seconds")
