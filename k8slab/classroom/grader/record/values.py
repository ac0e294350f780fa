"""The kinds of values in a gradebook. They are stored as JSON, so a new field needs a default."""

from __future__ import annotations

from datetime import datetime

from msgspec import Struct

from k8slab.classroom.grader.checks.rubric import Outline
from k8slab.classroom.grader.intake.assignment_rules import Assignment
from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.model.origin import Terms
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.record.database import Kind
from k8slab.classroom.grader.record.manual_points import Entry

#: The sources of assignments and results.
PAGE, COURSE, COMMAND = "page", "course.toml", "command"
#: The folders beside the database with the uploaded files, and with the grader's cache for them.
UPLOADS, RUNS = "uploads", "runs"


class Definition(Struct):
    """An assignment, and its source: `PAGE`, `COURSE`, or "" for an exercise that has work but no assignment."""

    assignment: Assignment
    source: str = ""

    @property
    def subjects(self) -> list[str]:
        """The names of the exercises, and then that of the assignment."""
        return list(dict.fromkeys([*self.assignment.weights, self.assignment.name]))


class Version(Struct):
    """A version that a learner has handed in on a hub. ``folder`` is its path below `submissions/`."""

    login: str
    number: int
    time: datetime
    folder: str


class Automatic(Struct, omit_defaults=True):
    """A result without the late penalty and manual points, which can therefore change without a regrade.

    ``details`` is the file with its `Details`. ``late``, ``unlimited`` and ``before_penalty`` are options of the
    command that graded it. ``decided`` has the decisions that it was graded with. If the learner has other versions,
    ``cutoff`` is the time that selected this one ("none" without a cutoff). An imported result still has its penalty.

    A download has only the newest version, so ``earlier`` keeps those of earlier downloads, oldest first.
    ``has_old_time`` means that the work has changed while its submission time has not.
    """

    result: Result
    details: str = ""
    source: str = COMMAND
    late: Rule | None = None
    unlimited: bool = False
    before_penalty: bool = False
    decided: str = ""
    cutoff: str = ""
    is_imported: bool = False
    earlier: list[Automatic] = []
    has_old_time: bool = False

    @property
    def time(self) -> datetime | None:
        """The submission time, if it is known."""
        return datetime.fromisoformat(self.result.origin.when) if self.result.origin.when else None


class Text(Struct):
    """A file or a cell of a learner. It is an answer if it was graded, or differs from the handout."""

    name: str
    text: str
    is_answer: bool


class Details(Struct):
    """The large parts of a result: the work, and the files with the picture and the saved lab of each failed check.

    ``translations`` has the result's texts in the learner's language, so that feedback does not need the course.
    ``replays`` has the files with the recordings, without the front end that plays them.
    """

    work: list[Text] = []
    pictures: dict[str, str] = {}
    labs: dict[str, str] = {}
    language: str = "en"
    translations: dict[str, str] = {}
    replays: dict[str, str] = {}


class Run(Struct):
    """The last grading of an exercise: its uploads and versions, its warnings, and the file with its class report."""

    inputs: list[str] = []
    warnings: list[str] = []
    report: str = ""


class Mark(Struct):
    """A person's points and comment. ``submission`` identifies the work that they saw."""

    points: float | None = None
    comment: str = ""
    submission: str = ""


class Table(Struct):
    """A table that the instructor edits: its file, and its manual points or its answered rows."""

    file: str
    marks: list[Entry] = []
    answers: list[tuple[str, ...]] = []


class Upload(Struct):
    """A file that was dropped on an assignment's page. Its content is in `uploads/DIGEST`.

    A later upload has a higher ``number``. ``participants`` are the numbers in a worksheet of Moodle.
    """

    digest: str
    size: int
    is_roster: bool
    number: int = 0
    participants: list[str] = []


class Published(Struct):
    """What a learner was given. ``files`` has the feedback page first, and ``versions`` the graded hub folders.

    ``digest`` identifies the grade and its texts. It is empty for feedback that was made elsewhere and uploaded.
    """

    score: float | None
    max_score: float | None
    files: dict[str, str]
    versions: list[str] = []
    digest: str = ""

    def is_for(self, counted: list[str]) -> bool:
        """Return whether this is the mark for some versions. Uploaded feedback names at most one of them."""
        return set(self.versions) == set(counted) if self.digest else set(self.versions) <= set(counted)


# Each comment names the parts of the kind's key.
LEARNER = Kind("learner", str)  # learner; the value is the name
ALIAS = Kind("alias", str)  # item: an ID of an earlier release; the value is the current ID
REPOSITORY = Kind("repository", str)  # exercise, item: its name; the value is the ID, which outlasts the result
EXERCISE = Kind("exercise", Outline)  # exercise
ASSIGNMENT = Kind("assignment", Definition)  # assignment
EXTENSION = Kind("extension", Terms)  # assignment, learner
GROUP = Kind("group", str)  # assignment, learner
UPLOAD = Kind("upload", Upload)  # assignment, item: the file's name
VERSION = Kind("version", Version)  # exercise, learner, item: the number
RESULT = Kind("result", Automatic)  # exercise, learner
RUN = Kind("run", Run)  # exercise, item: the source
PATHS = Kind("paths", list[str])  # exercise, learner
LOGIN = Kind("login", bool)  # learner, item: a login; the value says whether it is theirs
MARK = Kind("mark", Mark)  # exercise or assignment, learner, item: a check, or "" for the total
TABLE = Kind("table", Table)  # item: the file's name
PUBLISHED = Kind("published", Published)  # assignment, learner
