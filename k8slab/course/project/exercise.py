"""`ProjectExercise`: a milestone of the project, whose answer is the learner's folder of YAML files."""

from __future__ import annotations

import hashlib
import os
import sys
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import N_, _, translate
from k8slab.course import observe
from k8slab.course.checks.check import Failed, Verdict
from k8slab.course.exercises.errors import ExerciseError
from k8slab.course.exercises.exercise import CHECK_SEED, LATER, Exercise, _runs_for_answers
from k8slab.course.exercises.feedback import Feedback
from k8slab.course.exercises.rehearsal import CannotRehearse, saved_notebook
from k8slab.course.exercises.running_shell import running_shell
from k8slab.course.exercises.solution_quiz import SolutionQuiz
from k8slab.course.exercises.stored_files import Store, cell_source
from k8slab.course.project import experiments, files, shop, views
from k8slab.course.project.files import ANSWER, CELL_ID, CODE, MILESTONES, Files, ProjectError
from k8slab.course.project.progress import chaos_progress, run_with_progress
from k8slab.course.records.missed_questions import Solution
from k8slab.explain.hints.manifest import field, objects_in

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab

STORED = N_("This notebook now has a copy of the files that were checked. After any further edit, check again.")
PASTE = N_(
    "This editor cannot store your files in the notebook. To submit them, paste the text under "
    '"What will be graded" into a code cell, in place of any earlier copy.'
)
#: The progress file lists under this name the digests of the files that were checked in this copy of the course.
_CHECKED = "project/checked"


class ProjectExercise(Exercise):
    """A milestone of the course project. It takes the same arguments as ``Exercise``.

    All milestones and languages share the folder ``shop`` in the learner's copy of the course. Without such a copy, the
    folder is next to the notebook. If the folder is missing, it is created with the copy of your files that ``check``
    stored in the notebook. Without that copy, it gets the reference solution of the previous milestone.

    Attributes:
        path (Path): The folder.

    Examples:
        >>> sorted(path.name for path in ProjectExercise("project-run").path.iterdir())
        ['code.yaml', 'web.yaml']
    """

    # Only the folder `shop` is graded, so the other files that the notebook reads are not stored.
    _stores_files = False

    def __init__(self, name: str, folder: str | Path | None = None, learner: str = "", language: str = "") -> None:
        if name not in MILESTONES:
            raise ExerciseError(f"the project has no milestone {name!r}: choose one of {', '.join(MILESTONES)}")
        super().__init__(name, folder, learner, language)
        self.path = (self._progress.root or Path.cwd()) / "shop"
        self._index = MILESTONES.index(name)
        self._start = files.reference(self._index)
        self._solution: Files = {}
        self._applied: set[tuple[str, str, str]] = set()
        if (shell := running_shell()) is not None:
            shell.register_magic_function(self._add_solution, "cell", "solution")
        if not _runs_for_answers():
            self._prepare_folder()

    @property
    def _store(self) -> Store:
        shell = running_shell()
        return Store(shell, lambda: saved_notebook(self.folder, getattr(shell, "user_ns", {})), CELL_ID)

    def _carried(self) -> Files:
        """Return the files in the saved notebook; none if it has no valid copy."""
        with suppress(ProjectError):
            return files.from_stored(self._store.read())
        return {}

    def _prepare_folder(self) -> None:
        """Create missing files. Back up those that a notebook brings from elsewhere, as a check replaces them."""
        found, carried = files.read_folder(self.path), self._carried()
        if not found:
            files.write_folder(self.path, carried or self._start, expected={})
        elif carried and carried != found and _digest(carried) not in self._progress.met(_CHECKED):
            message = _("This notebook came with other files than those in your folder. They are now in {folder}.")
            print(message.format(folder=files.back_up(self.path, carried).name))
        if found and CODE not in found and ("ConfigMap", "shop-code", "default") not in _objects(found):
            files.write_folder(self.path, {CODE: self._start[CODE]})

    def _add_solution(self, line: str, cell: str) -> None:
        """Run ``%%solution FILE``. The file stays in memory, so that an instructor's solution is never released."""
        self._solution[line.strip()] = cell
        running_shell().user_ns[ANSWER] = self._read()

    def _read(self) -> Files:
        return self._start | self._solution if self._solution else files.read_folder(self.path)

    def lab(self, seed: int = CHECK_SEED) -> Lab:
        """Create an empty cluster like that of the checks: four workers in three zones, and Traefik.

        Args:
            seed: The lab's seed.
        """
        self._applied = set()
        return shop.new_lab(seed)

    def files(self, *new: str) -> views.FileList | None:
        """Show links that open your files in the editor.

        Args:
            *new: The names of empty files to create, unless they exist. The first opens beside the notebook.

        Raises:
            K8sLabError: A name is invalid, or the folder cannot be read or written.
        """
        if _runs_for_answers():
            return None
        wanted = files.validated(dict.fromkeys(map(str, new), ""))
        files.write_folder(self.path, {name: "" for name in wanted if not (self.path / name).exists()})
        first = str(new[0]) if new else ""
        return views.FileList(_relative(self.path), files.read_folder(self.path), self._ignored(), first)

    def _ignored(self) -> list[str]:
        """Return a note that names what is in the folder, but is not applied."""
        others = [one for one in sorted(self.path.glob("[!.]*")) if one.suffix.lower() not in (*files.SUFFIXES, ".md")]
        note = _("Ignored, because only YAML and JSON files directly in the folder count: {names}")
        return [note.format(names=", ".join(f"`{one.name}`" for one in others))] if others else []

    def start_from_reference(self) -> views.FileList | None:
        """Replace your files with a solution of the previous milestone, after saving them in ``shop-backup-N``.

        Raises:
            K8sLabError: The files cannot be read or written.
        """
        if _runs_for_answers():
            return None
        found, notes = files.read_folder(self.path), []
        if found and found != self._start:
            backup = files.back_up(self.path, found)
            notes.append(_("Your earlier files are in `{folder}`.").format(folder=backup.name))
        files.write_folder(self.path, self._start, expected=found)
        notes.append(_("Close any open editor tabs of these files. Delete this call, so that it does not run again."))
        return views.FileList(_relative(self.path), sorted(self._start), notes)

    def apply(self, lab: Lab) -> None:
        """Apply your files as ``kubectl apply -f`` does, and delete the objects that you have removed from them.

        If the cluster rejects a file, the error is printed and nothing is applied.

        Args:
            lab: The lab.
        """
        if _runs_for_answers():
            return
        found = self._read()
        try:
            shop.apply(lab.fork(), found)
        except Failed as error:
            again = _("Nothing was applied. If a field cannot be changed, run the first cell to get a new cluster.")
            lines = (str(error), *error.hint.splitlines(), again)
            print(*map(translate, lines), sep="\n", file=sys.stderr)
            return
        print(shop.apply(lab, found), end="")
        for kind, name, namespace in sorted(self._applied - _objects(found)):
            lab.kubectl(["delete", kind, name, f"--namespace={namespace}", "--ignore-not-found", "--wait=false"])
        self._applied = _objects(found)

    def chaos(self, lab: Lab, *names: str) -> Any:
        """Run ``lab.chaos`` with the project's objectives, and return its scorecard.

        Args:
            lab: The lab on which the shop runs.
            *names: The experiments. The default is those that this milestone adds.

        Raises:
            K8sLabError: The shop has not been applied, or an experiment is unknown.
        """
        if _runs_for_answers():
            return None
        if not all(observe.find(lab, "services", part) for part in shop.PORTS):
            raise ProjectError(_("the shop is not in this cluster yet: run the cell with `exercise.apply(lab)` first"))
        chosen = list(names) or (experiments.FAILURES if self.name == MILESTONES[-1] else experiments.UPDATES)
        with chaos_progress() as progress:
            return lab.chaos(
                experiments.targets(lab, chosen),
                experiments=chosen,
                objectives=experiments.OBJECTIVES,
                rps=experiments.RPS,
                fixes=False,
                progress=progress,
            )

    def check(self, lab: Any = None, task: int | None = None, yaml: str = "", **answers: Any) -> Feedback:
        """Check your saved files on new clusters, and store a copy of them in the notebook for grading.

        Args:
            lab: Not used, because only the files count.
            task: Not used.
            yaml: Not used.
            **answers: Not used.

        Raises:
            K8sLabError: The files cannot be read.
        """
        if _runs_for_answers():
            return Feedback([], {}, LATER)
        if not (found := self._read()):
            raise ProjectError(_("the project's folder has no files: run the first cell to restore them"))
        if not self._solution:
            self._store.write(files.to_stored(found))
        self._progress.note(_CHECKED, [_digest(found)])
        verdicts = run_with_progress(self._checks, lambda one: self._run([one], {ANSWER: found}, None)[0], self.folder)
        is_stored = not self._solution and self._store.can_write
        feedback = self._feedback(verdicts, STORED if is_stored else "", self._ignored())
        feedback.header = views.scorecard(self._states(verdicts))
        if not is_stored and not self._solution and self._carried() != found:
            feedback.warning, feedback.manifests = PASTE, {ANSWER: cell_source(files.to_stored(found), CELL_ID)}
        if self._may_offer_quiz(feedback):
            SolutionQuiz(self.name, self._progress.root, partial(_solution_of, found)).offer_below(feedback)
        return feedback

    def _states(self, verdicts: list[Verdict]) -> list[bool | None]:
        """Return each milestone's result for the checked files, and None for the later milestones."""
        own = len(verdicts) - self._index
        later = [None] * len(MILESTONES[self._index + 1 :])
        return [*(one.passed for one in verdicts[own:]), all(one.passed for one in verdicts[:own]), *later]

    def rehearse(self) -> Feedback:
        """Grade your saved notebook with the public checks, once it has the current files of your folder.

        Returns:
            The results. Their attribute ``submission`` has the bytes of the notebook, or None if it cannot be sent.
        """
        return super().rehearse()

    def _store_files(self) -> None:
        if self._solution:
            return
        found = self._read()
        if found:
            self._store.write(files.to_stored(found), wait=True)
        carried = self._carried()
        names = ", ".join(f"`{one}`" for one in sorted(found | carried) if found.get(one) != carried.get(one))
        if carried and not names:
            return
        warning = _(
            "Do not submit yet: the saved notebook lacks your current version of {names}. Run `exercise.check()`, "
            "save the notebook, and run this cell again."
        )
        raise CannotRehearse(warning.format(names=names))

    def _compare_with_session(self, answers: dict[str, Any], verdicts: list[Verdict]) -> tuple[list[str], set[str]]:
        # Only the files count, and `rehearse` has compared them.
        return [], set()


def _solution_of(found: Files) -> Solution:
    """Return a new cluster with the learner's files. The shop's code is given, so no question is about it."""
    lab = shop.new_lab(CHECK_SEED)
    shop.apply(lab, {name: text for name, text in found.items() if name == CODE})
    start = len(lab.cluster.journal)
    shop.apply(lab, {name: text for name, text in found.items() if name != CODE})
    return Solution(lab, start)


def _objects(found: Files) -> set[tuple[str, str, str]]:
    """Return the kind, name and namespace of each object in the files."""
    return {
        (str(one.get("kind")), str(name), str(field(one, "metadata", "namespace") or "default"))
        for text in found.values()
        for one in objects_in(text)
        if (name := field(one, "metadata", "name"))
    }


def _digest(found: Files) -> str:
    return hashlib.sha256(ascii(sorted(found.items())).encode()).hexdigest()[:16]


def _relative(path: Path) -> str:
    with suppress(ValueError):  # On Windows, there is no relative path to another drive.
        path = Path(os.path.relpath(path))
    return path.as_posix()
