"""Grading on a Dask cluster: the workers run notebooks and checks, and the client gets the results.

Workers need the same k8slab release but no shared disk, because exercises, checks and submissions are sent to them.
They run notebooks and checks in the same jail as local grading.
"""

from __future__ import annotations

import atexit
import tempfile
import threading
from collections.abc import Generator, Sequence
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple
from uuid import uuid4

import msgspec

from k8slab.base.installer import install_command
from k8slab.classroom.grader.checks.rubric import Rubric
from k8slab.classroom.grader.intake.entries import NoRoomError
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.submission import Submission, handed_in, read_bytes
from k8slab.classroom.grader.run.grade import Settings, failure, grade_one, task_for
from k8slab.classroom.grader.workers.forks import Template
from k8slab.classroom.grader.workers.papermill_import import load_papermill
from k8slab.engine.cluster.build import version
from k8slab.errors import K8sLabError

#: The number of submissions in flight per Dask thread, enough to keep all threads busy.
AHEAD = 3
#: The timeout in seconds for connecting to the Dask scheduler.
ANSWERING = 15

#: The contents of files, by their relative paths with forward slashes.
Files = dict[str, bytes]


class Course(NamedTuple):
    """The data that all submissions share: the files of each exercise and its checks, and the settings.

    ``release`` is the client's k8slab version, and ``number`` is a unique ID of this course.
    """

    number: str
    release: str
    exercises: dict[str, Files]
    checks: dict[str, Files]
    settings: Settings


def grade_afar(address: str, found: Sequence[Submission], settings: Settings) -> Generator[Result]:
    """Grade submissions on the Dask cluster whose scheduler is at ``address``, and yield results as they finish.

    Raises K8sLabError if Dask is not installed or the scheduler does not respond.
    """
    try:
        import distributed
    except ModuleNotFoundError:
        raise K8sLabError(f"grading on a Dask cluster needs Dask: {install_command('k8slab[dask]')}") from None
    try:
        client = distributed.Client(address, timeout=ANSWERING, set_as_default=False)
    except (OSError, ValueError) as error:
        raise K8sLabError(f"no Dask scheduler answers at {address}: {error}") from None
    with client:
        # Sending the course as a task also works on a cluster that starts its workers on demand.
        course = client.submit(_itself, _course(settings), pure=False)
        room = AHEAD * max(sum(client.nthreads().values()), 1)
        asked: dict[Any, Submission] = {}
        coming = distributed.as_completed(loop=client.loop)
        for one in found:
            try:
                task_for(one, settings)
                notebook = read_bytes(one.path)
            except K8sLabError as error:
                yield failure(one, settings, error)
                continue
            future = client.submit(_grade, course, one, notebook, list(handed_in(one)), pure=False)
            asked[future] = one
            coming.add(future)
            if len(asked) >= room:
                yield _received(next(coming), asked, settings)
        while asked:
            yield _received(next(coming), asked, settings)


def _course(settings: Settings) -> Course:
    exercises = {name: _files(rubric, settings.exercises / name) for name, rubric in settings.rubrics.items()}
    checks = {name: _files(rubric, rubric.folder) for name, rubric in settings.rubrics.items()}
    return Course(uuid4().hex, version(), exercises, checks, settings._replace(many=True))


def _files(rubric: Rubric, folder: Path) -> Files:
    """Return the files of a folder, and those of the subfolders that the rubric's checks may read."""
    folder, files = folder.resolve(), {}
    readable, _listable = rubric.access()
    for path in rubric.files_in(folder):
        name = path.relative_to(folder)
        # A subfolder may hold submissions or grades, and a worker's jail does not know which paths those are.
        if path.parent == folder or str((folder / name.parts[0]).resolve()) in readable:
            files[name.as_posix()] = path.read_bytes()
    return files


def _received(future: Any, asked: dict[Any, Submission], settings: Settings) -> Result:
    """Return the result of a finished future."""
    one = asked.pop(future)
    try:
        return msgspec.json.decode(future.result(), type=Result)
    except NoRoomError:
        raise
    except Exception as error:
        return failure(one, settings, error)


# --- on a worker of the cluster

_LOCK = threading.Lock()


def _itself(course: Course) -> Course:
    return course


def _grade(course: Course, one: Submission, notebook: bytes, handed: list[tuple[str, bytes | str]]) -> bytes:
    """Grade a submission on a Dask worker, and return its result as JSON."""
    if course.release != version():
        raise K8sLabError(f"a worker of the Dask cluster has a different release of k8slab: {version()}")
    with _LOCK:
        template, place = _template(), _place(course)
    with tempfile.TemporaryDirectory(prefix="k8slab-") as folder:
        out = Path(folder)
        path = out / "notebook" / one.path.name
        path.parent.mkdir()
        path.write_bytes(notebook)
        files, left_out = [], []
        for number, (name, data) in enumerate(handed):
            if isinstance(data, str):
                left_out.append((name, data))
                continue
            (out / str(number)).write_bytes(data)
            files.append((name, out / str(number)))
        one = one._replace(path=path, files=tuple(files), left_out=tuple(left_out))
        rubrics = {
            name: rubric._replace(folder=place / "checks" / name, public=place / "exercises" / name, private=())
            for name, rubric in course.settings.rubrics.items()
        }
        settings = course.settings._replace(exercises=place / "exercises", rubrics=rubrics)
        return msgspec.json.encode(grade_one(one, settings, template))


@cache
def _template() -> Template:
    """Return this Dask worker's template process, which runs until the worker exits."""
    template = Template()
    atexit.register(template.close)
    load_papermill()
    return template.__enter__()


#: The temporary folders of the most recent courses, by ID. Several are kept because batches may overlap.
_PLACES: dict[str, tempfile.TemporaryDirectory[str]] = {}
MAX_PLACES = 4


def _place(course: Course) -> Path:
    """Return the folder with a course's files, and write them on first use."""
    if course.number not in _PLACES:
        _PLACES[course.number] = tempfile.TemporaryDirectory(prefix="k8slab-")
        while len(_PLACES) > MAX_PLACES:
            del _PLACES[next(iter(_PLACES))]
        for part, exercises in (("exercises", course.exercises), ("checks", course.checks)):
            for exercise, files in exercises.items():
                folder = Path(_PLACES[course.number].name, part, exercise)
                folder.mkdir(parents=True)
                for name, data in files.items():
                    (folder / name).parent.mkdir(parents=True, exist_ok=True)
                    (folder / name).write_bytes(data)
    return Path(_PLACES[course.number].name)
