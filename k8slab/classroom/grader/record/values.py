"""The kinds of values in a gradebook. They are stored as JSON, so a new field needs a default."""

from __future__ import annotations

from datetime import datetime
from typing import Any, NamedTuple

from msgspec import Struct, field

from k8slab.classroom.grader.checks.rubric import Outline
from k8slab.classroom.grader.intake.assignment_rules import Assignment
from k8slab.classroom.grader.intake.people import Person, Proposal
from k8slab.classroom.grader.lms.identifiers import IdKind
from k8slab.classroom.grader.model.origin import Terms
from k8slab.classroom.grader.model.warning import GradingWarning
from k8slab.classroom.grader.record.database import Kind
from k8slab.classroom.grader.record.manual_points import ManualRow
from k8slab.classroom.grader.run.graded_batch import COMMAND as COMMAND
from k8slab.classroom.grader.run.graded_batch import PAGE as PAGE
from k8slab.classroom.grader.run.graded_batch import StoredResult
from k8slab.explain.quiz import model as quiz

#: The source of an assignment, besides `PAGE`.
COURSE = "course.toml"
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


class Run(Struct):
    """The last grading of an exercise: its uploads and versions, its warnings, and the file with its `ReportData`.

    A gradebook of k8slab 1.2 has its warnings as ``texts``, and the file with the rendered class ``report``. The pages
    show those until the exercise is graded again.
    """

    inputs: list[str] = []
    warnings: list[GradingWarning] = field(default_factory=list, name="typed_warnings")
    report_data: str = ""
    texts: list[str] = field(default_factory=list, name="warnings")
    report: str = ""


class ManualPoints(Struct):
    """A person's points and comment. ``submission`` identifies the work that they saw, and ``verdict`` its verdict."""

    points: float | None = None
    comment: str = ""
    submission: str = ""
    verdict: str = ""


class SupervisedQuiz(Struct):
    """The settings of an assignment's quiz on a hub. Learners can begin from ``opens`` until ``last_start``.

    Pages show these times in the time ``zone``. ``is_closed`` is set when no attempt can begin or is running.
    """

    points: float
    minutes: int
    opens: datetime
    last_start: datetime
    code: str
    zone: str = ""
    is_closed: bool = False


class QuizAttempt(Struct):
    """A learner's attempt at a supervised quiz. Its replies are with its questions, which are about ``exercises``.

    The numbers of questions that were ``answered`` and ``right`` are counted when it has ``ended``.
    """

    began: datetime
    exercises: list[str]
    asked: int
    ended: datetime | None = None
    answered: int = 0
    right: int = 0


class QuestionSet(Struct, omit_defaults=True):
    """A learner's questions about an exercise. ``items`` is the file that has them, with their keys.

    ``ideas`` has the idea of each question. ``seed``, ``kinds`` and the file ``evidence`` made them, and make their
    scenes. ``work`` identifies the hand-in, and ``language`` is that of its notebook. The questions at the indexes
    ``borrowed`` are about the reference solution, and ``fallback`` says why. ``replies`` is empty until an attempt
    begins. A verdict is None while its question is not marked.
    """

    items: str
    ideas: list[str]
    seed: int = 0
    kinds: tuple[quiz.Kind, ...] = quiz.WRITTEN_KINDS
    evidence: str = ""
    work: str = ""
    language: str = "en"
    borrowed: list[int] = []
    fallback: str = ""
    replies: list[quiz.Reply | None] = []
    verdicts: list[bool | None] = []

    @property
    def is_begun(self) -> bool:
        """Whether the learner has been asked, so that the questions must stay."""
        return bool(self.replies or self.verdicts)


class MergedEntry(NamedTuple):
    """The values that two learners had under one key before their merge, and the merged one, each as JSON or ""."""

    kind: str
    subject: str
    item: str
    of_source: str
    of_target: str
    merged: str


class Merged(Struct):
    """A learner as they were before they were merged into another, so that the two can be separated again."""

    name: str
    person: Person
    entries: list[MergedEntry] = []
    name_of_target: str = ""


class Table(Struct):
    """A table that the instructor edits: its file, and its manual points or its answered rows."""

    file: str
    marks: list[ManualRow] = []
    answers: list[tuple[str, ...]] = []


class Upload(Struct):
    """A file that was dropped on an assignment's page. Its content is in `uploads/DIGEST`.

    A later upload has a higher ``number``. ``participants`` are the numbers in a worksheet of Moodle. ``only_column``
    is the title of a gradebook's column for grades, if it has no other.
    """

    digest: str
    size: int
    is_roster: bool
    number: int = 0
    participants: list[str] = []
    takes_grades: bool = True
    only_column: str = ""


class Published(Struct):
    """What a learner was given. ``files`` has the feedback page first, and ``versions`` the graded hub folders.

    ``digest`` identifies the grade and its texts. It is empty for feedback that was made elsewhere and uploaded.
    ``comment`` goes to an LTI platform with the mark. ``has_quiz`` says whether it includes a supervised quiz.
    """

    score: float | None
    max_score: float | None
    files: dict[str, str]
    versions: list[str] = []
    digest: str = ""
    comment: str = ""
    has_quiz: bool = False

    def is_for(self, counted: list[str]) -> bool:
        """Return whether this is the mark for some versions. Uploaded feedback names at most one of them."""
        return set(self.versions) == set(counted) if self.digest else set(self.versions) <= set(counted)


# Each comment names the parts of the kind's key.
LEARNER = Kind("learner", str)  # learner; the value is the name
PERSON = Kind("person", Person)  # learner
MERGED = Kind("merged", Merged)  # learner, item: the ID that was merged into theirs
OTHER_PERSON = Kind("other person", bool)  # learner, item: an ID that is somebody else's, although it may seem theirs
WITHDRAWN = Kind("withdrawn", bool)  # learner
MEMBER = Kind("member", bool)  # learner, item: an LTI issuer and subject; the value says whether they are enrolled
KEY = Kind("key", IdKind)  # a list's digest or an exercise, learner, item: their row or their participant number there
PROPOSAL = Kind("proposal", Proposal)  # learner, item: the ID of the row or the submission that may be theirs
NO_LEARNER = Kind(
    "no learner", str
)  # item: the ID of a participant whom Moodle's worksheet lacks; the value is the name
EXCUSED = Kind("excused", bool)  # exercise or assignment, learner, item: the source, or "" for the instructor
WEIGHT = Kind("weight", float)  # assignment; the value is its weight in the term's percentage
COLUMN = Kind("column", str)  # assignment; the value is the title of its column in the learning system
ALIAS = Kind("alias", str)  # item: an ID of an earlier release; the value is the current ID
REPOSITORY = Kind("repository", str)  # exercise, item: its name; the value is the ID, which outlasts the result
EXERCISE = Kind("exercise", Outline)  # exercise
ASSIGNMENT = Kind("assignment", Definition)  # assignment
EXTENSION = Kind("extension", Terms)  # assignment, learner
EXAM_OPENED = Kind("exam opened", datetime)  # exercise, learner; the value is when a hub admitted them
QUIZ = Kind("quiz", SupervisedQuiz)  # assignment
QUIZ_ATTEMPT = Kind("quiz attempt", QuizAttempt)  # assignment, learner
QUIZ_POINTS = Kind("quiz points", float)  # assignment, learner; a person's points replace those of the attempt
GROUP = Kind("group", str)  # assignment, learner
UPLOAD = Kind("upload", Upload)  # assignment, item: the file's name
VERSION = Kind("version", Version)  # exercise, learner, item: the number
RESULT = Kind("result", StoredResult)  # exercise, learner
RUN = Kind("run", Run)  # exercise, item: the source
PATHS = Kind("paths", list[str])  # exercise, learner
LOGIN = Kind("login", bool)  # learner, item: a login; the value says whether it is theirs
MARK = Kind("mark", ManualPoints)  # exercise or assignment, learner, item: a check, or "" for the total
ACCEPTED = Kind("accepted", list[str])  # assignment, learner; the value has the IDs of accepted concerns
REPLACE = Kind("replace", list[str])  # assignment, learner; the value has choices from `ReturnedMarks.choice`
QUESTIONS = Kind("questions", QuestionSet)  # exercise, learner, item: the purpose
TABLE = Kind("table", Table)  # item: the file's name
PUBLISHED = Kind("published", Published)  # assignment, learner


#: What people have decided about a learner in an assignment.
DECISIONS: tuple[Kind[Any], ...] = (
    MARK,
    QUESTIONS,
    ACCEPTED,
    PATHS,
    EXTENSION,
    EXAM_OPENED,
    QUIZ_ATTEMPT,
    QUIZ_POINTS,
    EXCUSED,
    GROUP,
    PUBLISHED,
    REPLACE,
)
