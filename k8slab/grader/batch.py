"""Grading a folder of submissions."""

from __future__ import annotations

import sys
import tempfile
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path
from typing import NamedTuple

import msgspec

from k8slab.errors import K8sLabError
from k8slab.grader import gradebook, intake
from k8slab.grader.backends.dask_cluster import grade_afar
from k8slab.grader.backends.papermill_import import load_papermill
from k8slab.grader.backends.storage import fetch, is_address, name_of, send, without_token
from k8slab.grader.checks.broken_checks import report
from k8slab.grader.checks.rubric import load_rubrics
from k8slab.grader.grade import Settings, grade_one
from k8slab.grader.reports import overview
from k8slab.grader.reports.late_penalty import Rule
from k8slab.grader.reports.manual_points import ByHand
from k8slab.grader.reports.plaintext import clean_all
from k8slab.grader.reports.result import Result, best, write_all
from k8slab.grader.sandbox import jail
from k8slab.grader.sandbox.session import Template
from k8slab.grader.submission import Submission, claimed

#: Submissions for each worker from which on that pays.
MANY = 4


def grade_folder(
    submissions: str | Path | Sequence[str | Path],
    exercises: Path,
    rubrics: Path,
    out: Path,
    *,
    exercise: str | None = None,
    workers: int = 1,
    timeout: float = 60,
    trust: bool = False,
    names: str = "",
    rosters: Sequence[Path] = (),
    late: Rule | None = None,
    best_attempt: bool = False,
    dask: str = "",
    upload: str = "",
    template: Template | None = None,
) -> int:
    """Grade every notebook in folders and zips; writes grades.csv, grades.json, feedback/ and executed/ to ``out``.

    Submissions may lie at an address that papermill reads (``storage``), and the results go to ``upload`` as well.

    ``names`` is a regular expression for file names that no learning system writes; ``handed-in.csv`` lists all files,
    and who of the ``rosters`` handed in nothing. Of several attempts the newest counts, or the one with most points.

    ``dask`` is the address of a Dask scheduler, whose workers then do it instead of ``workers`` on this machine.
    ``template`` is for who has started one already; it is closed afterwards.

    Every submission gets a verdict, and none stops another. Returns 0. Raises K8sLabError where there is nothing to
    grade, or nothing to grade it with, or nothing that shuts the notebooks in (unless ``trust``).
    """
    places = [submissions] if isinstance(submissions, (str, Path)) else submissions
    intake.require([Path(one) for one in places if not is_address(one)])  # named as they were typed
    order = Order(
        submissions=[str(one if is_address(one) else Path(one).resolve()) for one in places],
        exercises=str(exercises.resolve()),
        rubrics=str(rubrics.resolve()),
        exercise=exercise,
        timeout=timeout,
        trust=trust,
        names=names,
        rosters=[str(path.resolve()) for path in rosters],
        late=late,
        best_attempt=best_attempt,
    )
    graded = grade_all(order, out, workers, dask, template=template)
    _summary(graded.results, out)
    for line in graded.notes:
        print(line)
    if upload:
        # Who may read the grades must not find in them what opens the submissions.
        has_token = any(is_address(place) and place != without_token(place) for place in order.submissions)
        print(send(out, upload, but=[FILE] if has_token else []))
    return 0


class Order(msgspec.Struct, kw_only=True):
    """What was to be graded, and how: the arguments of ``grade_folder`` as a file keeps them."""

    submissions: list[str]
    exercises: str
    rubrics: str
    exercise: str | None = None
    timeout: float = 60
    trust: bool = False
    names: str = ""
    rosters: list[str] = []
    late: Rule | None = None
    best_attempt: bool = False


#: Where the folder of grades says how they were made.
FILE = "batch.json"


class Graded(NamedTuple):
    """The results in the order of their learners, and lines for the instructor."""

    results: list[Result]
    notes: list[str]


def grade_all(
    order: Order,
    out: Path,
    workers: int = 1,
    dask: str = "",
    home: Path | None = None,
    template: Template | None = None,
) -> Graded:
    """Carry out an order; ``home`` is where results and points by hand from before are, if not in ``out``.

    ``template`` has been started already, where there is one; it is closed afterwards.
    """
    intake.require([Path(place) for place in order.submissions if not is_address(place)])
    exercises, rubrics = Path(order.exercises), load_rubrics(Path(order.rubrics), Path(order.exercises))
    if order.exercise and order.exercise not in rubrics:
        raise K8sLabError(f"there is no rubric for {order.exercise!r}: {', '.join(rubrics)}")
    places: list[str | Path] = [out, home or out, *(place for place in order.submissions if not is_address(place))]
    private = tuple(Path(place).resolve() for place in places)
    rubrics = {name: rubric._replace(private=private) for name, rubric in rubrics.items()}
    if not order.trust and not jail.shuts_in():
        raise K8sLabError(jail.WEAK)
    with tempfile.TemporaryDirectory(prefix="k8slab-") as unpacked:
        fetched = Path(unpacked, "fetched")
        paths = [
            fetch(place, fetched / str(number) / name_of(place)) if is_address(place) else Path(place)
            for number, place in enumerate(order.submissions)
        ]
        hand_ins = intake.collect(paths, Path(unpacked), names=order.names, every_attempt=order.best_attempt)
        missing = gradebook.enrol(hand_ins, [Path(path) for path in order.rosters])
        for folder in (out, out / "feedback", out / "executed"):
            folder.mkdir(parents=True, exist_ok=True)
        intake.write_list(hand_ins, out / "handed-in.csv", missing)
        found = intake.submissions(hand_ins)
        by_hand = ByHand.read(home or out)
        settings = Settings(exercises, out, rubrics, order.exercise, order.timeout, trust=order.trust, late=order.late)
        settings = settings._replace(home=home, by_hand=by_hand, many=bool(dask) or len(found) >= MANY * workers)
        claims = {one.learner: "" if order.exercise or len(rubrics) == 1 else claimed(one.path) for one in found}
        settings = settings._replace(usual=_usual(claims.values(), settings), coming=len(found))
        # Only a few exercises have a warm bench at a time, so the submissions of each are graded together.
        queue = sorted(found, key=lambda one: claims[one.learner])
        graded = grade_afar(dask, queue, settings) if dask else _graded(queue, settings, workers, template)
        results = {result.learner: result for result in _progress(graded, len(found))}
    ordered = [results[one.learner] for one in found]
    if order.best_attempt:
        ordered = best(ordered)
    write_all(ordered, out)
    titles = {name: rubric.title for name, rubric in rubrics.items()}
    (out / overview.FILE).write_text(overview.page(ordered, out, titles, clean_all(missing)), encoding="utf-8")
    (out / FILE).write_bytes(msgspec.json.format(msgspec.json.encode(order)))
    absent = [f"not handed in: {', '.join(clean_all(missing))}"] if missing else []
    return Graded(ordered, by_hand.unused() + absent)


def _usual(claimed_names: Iterable[str], settings: Settings) -> str:
    """The exercise that most submissions answer."""
    if settings.exercise or len(settings.rubrics) == 1:
        return settings.exercise or next(iter(settings.rubrics))
    claims = Counter(name for name in claimed_names if name in settings.rubrics)
    return claims.most_common(1)[0][0] if claims else ""


def _graded(
    found: list[Submission], settings: Settings, workers: int, template: Template | None = None
) -> Iterator[Result]:
    """The results as they come. Workers are threads: what takes time happens in processes of the template's."""
    starting = template or Template()
    load_papermill()
    with starting as running, ThreadPoolExecutor(max(workers, 1)) as pool:
        futures = [pool.submit(grade_one, one, settings, running) for one in found]
        try:
            for future in as_completed(futures):
                yield future.result()
        except BaseException:
            pool.shutdown(wait=False, cancel_futures=True)
            running.close()
            raise


def _progress(results: Iterator[Result], total: int) -> Iterator[Result]:
    from tqdm import tqdm

    with tqdm(total=total, desc="grading", unit="notebook", file=sys.stderr) as bar:
        for result in results:
            bar.update()
            yield result


def _summary(results: list[Result], out: Path) -> None:
    width = max(len(result.learner) for result in results)
    for result in results:
        more = f"  {result.message}" if result.verdict != "graded" else ""
        print(f"{result.learner:{width}}  {result.score:5g} / {result.max_score:g}  {result.verdict}{more}")
    for line in report(results):
        print(line)
    print(f"wrote {out / 'grades.csv'}, {out / 'grades.json'} and feedback for {len(results)}")
