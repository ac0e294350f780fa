"""What the run stage returns. Gradebooks store these values as JSON, so a new field needs a default."""

from __future__ import annotations

import hashlib
import zlib
from datetime import datetime

from msgspec import Struct, field

from k8slab.classroom.grader.intake.identities import LoginRow
from k8slab.classroom.grader.intake.people import Mention, Proposal
from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.warning import GradingWarning
from k8slab.classroom.grader.run.similarity import Alike

#: The sources of results.
PAGE, COMMAND = "page", "command"


class Files(dict[str, bytes]):
    """Compressed files by the SHA-256 of their content, on their way into a gradebook."""

    def add(self, content: bytes) -> str:
        """Add a file, and return its digest."""
        digest = hashlib.sha256(content).hexdigest()
        if digest not in self:
            self[digest] = zlib.compress(content, 1)
        return digest


class StoredResult(Struct, omit_defaults=True):
    """A result without the late penalty and manual points, which can therefore change without a regrade.

    ``details`` is the file with its `Details`. ``late``, ``unlimited`` and ``before_penalty`` are options of the
    command that graded it. ``decided`` has the decisions that it was graded with. If the learner has other versions,
    ``cutoff`` is the time that selected this one ("none" without a cutoff). An imported result still has its penalty.

    A download has only the newest version, so ``earlier`` keeps those of earlier downloads, oldest first.
    ``has_old_time`` means that the work has changed while its submission time has not. ``unread`` has the files
    that may be the work of a learner who got no points. ``scores_with_login`` has the checks' scores with a login that
    is in doubt. ``own_id``, ``matched_name``, ``is_draft`` and ``is_unlisted`` are as in `RawSubmission`.
    ``is_login_unlisted`` means that no list gives the notebook's login to the learner, and ``is_exercise_assumed`` that
    k8slab has inferred which exercise they had to submit.

    ``is_kept`` means that the downloads no longer have this work, so it cannot be graded again. If the checks have
    changed since it was graded, ``missed_checks`` is the digest of the present ones.

    ``files_sha256`` is the digest of all files of work that was graded without a notebook, and may be empty.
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
    earlier: list[StoredResult] = []
    has_old_time: bool = False
    own_id: str = ""
    matched_name: str = ""
    is_draft: bool = False
    is_unlisted: bool = False
    is_login_unlisted: bool = False
    is_exercise_assumed: bool = False
    unread: list[str] = []
    scores_with_login: dict[str, float] = {}
    is_kept: bool = False
    missed_checks: str = ""
    files_sha256: str = ""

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
    ``replays`` has the files with the recordings, without the front end that plays them. ``evidence`` is the file with
    what the checks received, from which questions about the work are made.
    """

    work: list[Text] = []
    pictures: dict[str, str] = {}
    labs: dict[str, str] = {}
    language: str = "en"
    translations: dict[str, str] = {}
    replays: dict[str, str] = {}
    evidence: str = ""


class ReportData(Struct):
    """The similar submissions by exercise, and the files that were not graded by cause, for the class report."""

    similar: dict[str, list[Alike]] = {}
    ungraded: dict[str, list[str]] = {}


class GradedBatch(Struct, kw_only=True):
    """The result of each submission of a batch, in their order, and all else that grading has found.

    ``downloads`` has the number of each result's download, by its ``learner``. ``missing`` has the learners without a
    submission (ID to name), and ``aliases`` the IDs of earlier releases. ``files`` are `Files`. ``file_table`` is from
    `file_list.table_rows`, and ``routine`` has the ungraded files that cannot be work.
    """

    results: list[StoredResult] = []
    exercises: list[str] = []
    has_every_attempt: bool = False
    downloads: dict[str, int] = {}
    missing: dict[str, str] = {}
    aliases: dict[str, str] = {}
    mentions: list[list[Mention]] = []
    proposals: list[Proposal] = []
    warnings: list[GradingWarning] = []
    questions: list[LoginRow] = []
    report: ReportData = field(default_factory=ReportData)
    file_table: list[list[str]] = []
    routine: dict[str, list[str]] = {}
    files: dict[str, bytes] = {}
