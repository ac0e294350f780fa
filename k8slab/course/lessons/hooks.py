"""The choice of a lesson's IPython hooks: with checkpoints or without."""

from __future__ import annotations

from typing import Any

from k8slab.course.lessons.checkpoints.dock_bar import DockBar
from k8slab.course.lessons.checkpoints.runner import Runner
from k8slab.course.lessons.saved_lesson import code_cells, saved_notebook, steps_of
from k8slab.course.lessons.short_tasks import ShortTask
from k8slab.course.lessons.task_undo import TaskUndo
from k8slab.course.records.results import Records
from k8slab.widgets.dock import dock_of


def attach_hooks(
    shell: Any, lesson: str, tasks: dict[str, ShortTask], records: Records, checkpoints: bool, is_stage: bool
) -> Runner | None:
    """Register a lesson's hooks, and return them if they have checkpoints. Those need the lesson's saved notebook."""
    notebook = saved_notebook(shell.user_ns, lesson)
    cells = code_cells(notebook, as_released=checkpoints)
    steps = steps_of(cells, lesson) if checkpoints else []
    earlier, dock = getattr(shell, "k8slab_tasks", None), dock_of(shell)
    if isinstance(earlier, Runner) and earlier.runs(lesson, tasks, steps):
        return earlier
    runner = Runner(shell, lesson, tasks, records, steps, is_stage, notebook) if steps else None
    (runner or TaskUndo(shell, lesson, tasks, records, cells)).attach()
    if dock is not None:
        if dock._lesson is not None:
            dock._lesson.close()
        dock._lesson = DockBar(runner, dock) if runner else None
    return runner
