"""Every package has a test folder, and `make quick` selects the folders of the changed files."""

import subprocess

from tools.changed_tests import GROUPS, ROOT, cases, changed, folders


def test_every_package_has_a_test_folder_of_its_name():
    files = [file for folder in (".", *GROUPS) for file in (ROOT / "k8slab" / folder).glob("*/__init__.py")]
    packages = [file.parent.relative_to(ROOT / "k8slab") for file in files]
    assert [name for name in packages if not list((ROOT / "tests" / name).rglob("test_*.py"))] == []


def test_files_select_their_test_folders():
    assert folders(["k8slab/kube/etcd/store.py", "./k8slab/kube/etcd/members.py", "tests/base/sim/test_sim.py"]) == [
        "tests/base/sim",
        "tests/kube/etcd",
    ]
    assert folders(["docs/index.md", "grading/keep-three/checks.py"]) == ["tests/classroom/grader", "tests/docs"]
    assert folders(["k8slab/base/lazy.py", "pyproject.toml"]) == ["tests/architecture"]
    assert folders([]) == []


def test_the_files_of_a_lesson_or_exercise_select_its_cases():
    lesson = ["notebooks/en/pods.ipynb", "notebooks/en/support/pods/tasks.yaml", "tests/notebooks/facts/pods.yaml"]
    assert {cases([file]) for file in lesson} == {"[pods]"}
    assert cases(["./exercises/quota", "grading/keep-three/wrong.yaml"]) == "[keep-three] or [quota]"
    assert cases(["k8slab/kube/etcd/store.py", "notebooks/course.yaml"]) == ""


def test_committed_edited_and_untracked_files_count_as_changed(tmp_path):
    def git(*arguments):
        identity = ["-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]
        subprocess.run(["git", *identity, *arguments], cwd=tmp_path, check=True, capture_output=True)

    git("init", "--initial-branch=main")
    for name in ("same", "edited"):
        (tmp_path / name).touch()
    git("add", ".")
    git("commit", "-m", "first")
    git("switch", "-c", "work")
    (tmp_path / "committed").touch()
    git("add", ".")
    git("commit", "-m", "second")
    (tmp_path / "edited").write_text("new")
    (tmp_path / "untracked").touch()
    assert changed(tmp_path) == ["committed", "edited", "untracked"]
