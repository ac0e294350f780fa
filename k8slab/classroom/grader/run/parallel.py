"""Grading of many submissions, on this computer or on Dask."""

from __future__ import annotations

import sys
from collections.abc import Callable, Generator, Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import closing
from typing import Any, NamedTuple

from k8slab.base.terminal_escaping import unescaped
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.submission import Submission
from k8slab.classroom.grader.run.dask_cluster import grade_afar
from k8slab.classroom.grader.run.decoded_types import prepare_types
from k8slab.classroom.grader.run.grade import Settings, grade_one
from k8slab.classroom.grader.run.result_cache import ResultCache, key_of
from k8slab.classroom.grader.workers.forks import Template

#: A function that gets the number of graded submissions, and their total.
Progress = Callable[[int, int], None]


class Workers(NamedTuple):
    """Where submissions run: on the Dask cluster at an address, or else ``threads`` at a time in a running template."""

    threads: int
    template: Template | None
    dask: str = ""


def grade_many(
    found: Sequence[Submission], settings: Settings, workers: Workers, cache: ResultCache, progress: Progress
) -> dict[str, Result]:
    """Return the submissions' results by ``learner``. Their executed notebooks go to the cache's folder."""
    # Only a few exercises have a running check server at a time, so the submissions are grouped by exercise.
    found = sorted(found, key=lambda one: one.exercise)
    keys = {one.learner: key_of(one, settings) if settings.many else "" for one in found}
    results = {name: result for name, key in keys.items() if key and (result := cache.load(key))}
    if found:
        progress(len(results), len(found))
    if waiting := [one for one in found if one.learner not in results]:
        graded = grade_afar(workers.dask, waiting, settings) if workers.dask else _here(waiting, settings, workers)
        with closing(graded):
            for result in graded:
                cache.keep(keys[result.learner], result)
                results[result.learner] = result
                progress(len(results), len(found))
    return results


def _here(found: list[Submission], settings: Settings, workers: Workers) -> Generator[Result]:
    """Yield results as they finish. Threads are enough, because the slow work runs in the template's processes."""
    assert workers.template is not None
    prepare_types()
    with ThreadPoolExecutor(max(workers.threads, 1)) as pool:
        futures = [pool.submit(grade_one, one, settings, workers.template) for one in found]
        try:
            for future in as_completed(futures):
                yield future.result()
        except BaseException:
            pool.shutdown(wait=False, cancel_futures=True)
            workers.template.close()
            raise


class ProgressBar:
    """A `Progress` for the terminal. With ``leave``, each finished bar stays on the screen."""

    def __init__(self, leave: bool = True) -> None:
        self._leave = leave
        self._bar: Any = None

    def __call__(self, done: int, total: int) -> None:
        """Show the progress. A new bar begins after one has finished."""
        from tqdm import tqdm

        if self._bar is None:
            stream = unescaped(sys.stderr)
            self._bar = tqdm(
                initial=done, total=total, desc="grading", unit="submission", leave=self._leave, file=stream
            )
        self._bar.update(done - self._bar.n)
        if done == total:
            self.close()

    def close(self) -> None:
        """End the present bar, so that an error gets a line of its own."""
        if self._bar is not None:
            self._bar.close()
        self._bar = None
