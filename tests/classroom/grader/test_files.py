"""A file's name in an answer means a file of the learner's, never one on the grader's disk."""

import pytest

from k8slab.classroom.grader.export import feedback
from k8slab.classroom.grader.jail import submitted_files
from tests.classroom.grader.submitting import GOOD, grade, lost, notebook


@pytest.fixture
def solution(tmp_path):
    path = tmp_path / "solution.yaml"
    path.write_text(GOOD + "# of the grader")
    return path


def test_a_path_to_the_solution_gives_nothing(template, settings, solution):
    result = grade(template, settings, notebook(f"manifest = fast_manifest = {str(solution)!r}"))
    assert result.score == 0
    assert lost(result)["three_copies_run"] == f'the path "{solution}" does not exist'
    assert "of the grader" not in feedback.page(result, "")


def test_a_file_that_the_notebook_wrote_is_its_answer(template, settings):
    cells = f"%%writefile web.yaml\n{GOOD}", "manifest = 'web.yaml'"
    assert grade(template, settings, notebook(*cells)).score == 6


ROUTES = {
    "apply": "Lab(workers=1).apply(case.answer('manifest'), echo=False)",
    "a command": "case.expect(not Lab(workers=1).kubectl('apply -f ' + case.answer('manifest')).exit_code, 'refused')",
    "a quoted command": "case.expect(not Lab(workers=1).kubectl(case.answer('command')).exit_code, 'refused')",
    # The reference's answer is a text, which these two leave alone: what fails on it too is the check's own mistake.
    "a Path": "'kind:' in case.answer('manifest') or Lab(workers=1).apply(Path(case.answer('manifest')), echo=False)",
    "Python": "'kind:' in case.answer('manifest') or open(case.answer('manifest')).read()",
}


@pytest.mark.parametrize("route", ROUTES)
def test_no_check_opens_what_a_learner_names(template, rubric, solution, route):
    quoted = str(solution).replace("solution", 'sol""ution')
    cell = f"manifest = {str(solution)!r}\ncommand = {'apply -f ' + quoted!r}"
    result = grade(template, rubric(ROUTES[route]), notebook(cell))
    assert (result.score, result.max_score) == (0, 1)


def test_a_check_opens_files_of_its_own(template, rubric, solution):
    line = f"Lab(workers=1).apply({str(solution)!r}, echo=False); open({str(solution)!r}).close()"
    assert grade(template, rubric(line), notebook("manifest = 'x'")).score == 1


def test_only_files_of_the_home_are_read(tmp_path, monkeypatch):
    home = tmp_path / "home"
    home.mkdir()
    (home / "marked.yaml").write_bytes(GOOD.encode("utf-16"))
    (tmp_path / "secret.yaml").write_text(GOOD)
    (home / "link.yaml").symlink_to(tmp_path / "secret.yaml")
    monkeypatch.chdir(home)
    answers = {"a": "marked.yaml", "b": ["../secret.yaml", "link.yaml", "none.yaml"]}
    assert submitted_files.read_named(answers, str(home)) == {"marked.yaml": GOOD}


def test_what_a_worker_sends_as_files_is_checked():
    assert submitted_files.checked({"a.yaml": "x"}) == {"a.yaml": "x"}
    for odd in (None, [], {"a.yaml": 5}, {"a.yaml": "x" * (submitted_files.MAX_TEXT + 1)}):
        assert submitted_files.checked(odd) == {}


def test_a_folder_in_a_command_line_opens_nothing(template, rubric, tmp_path):
    folder = tmp_path / "solutions"
    folder.mkdir()
    (folder / "web.yaml").write_text(GOOD)
    line = "case.expect(not Lab(workers=1).kubectl(case.answer('command')).exit_code, 'refused')"
    result = grade(template, rubric(line), notebook(f"manifest = 'x'\ncommand = 'apply -f {folder}'"))
    assert (result.score, result.max_score) == (0, 1)
