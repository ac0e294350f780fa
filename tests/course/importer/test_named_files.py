"""The files that an imported lab takes along, and those that it cannot reach."""

from pathlib import Path

import pytest

from k8slab.course.importer.markdown_lab import read_lab
from k8slab.course.importer.material import MaterialError

FILES = {
    "repo/labs/one/specs/a.yaml": "",
    "repo/labs/one/specs/deep/b.yaml": "",
    "repo/labs/one/overlay/kustomization.yaml": "resources: [../../../base]",
    "repo/labs/one/run.sh": "kubectl apply -f common/c.yaml",
    "repo/labs/one/data/city": "Oslo",
    "repo/labs/one/data/id_rsa": "-----BEGIN RSA PRIVATE KEY-----",
    "repo/base/kustomization.yaml": "resources:\n- d.yaml",
    "repo/base/d.yaml": "",
    "repo/common/c.yaml": "",
    "repo/pods/e.yaml": "",
    "repo/charts/web/Chart.yaml": "",
    "repo/charts/web/templates/f.yaml": "",
    "repo/.ssh/hidden.txt": "secret",
    "private/notes.txt": "secret",
    "notes.txt": "secret",
}


@pytest.fixture
def home(tmp_path, monkeypatch):
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    for variable in ("HOME", "USERPROFILE"):
        monkeypatch.setenv(variable, str(tmp_path))
    monkeypatch.chdir(tmp_path)
    return tmp_path


def taken(commands, page="repo/labs/one/README.md", mark="repo/.git", workdir=None):
    Path(mark).touch()
    Path(page).write_text(f"```sh\n{commands}\n```")
    return {path.removeprefix("/root/") for path in read_lab(Path(page), "one", workdir).steps[0].scripts.files}


@pytest.mark.parametrize("mark", ["repo/.git", "repo/nothing"])
@pytest.mark.parametrize(
    ("commands", "files"),
    [
        ("kubectl apply -f specs/a.yaml", "specs/a.yaml"),
        ("kubectl apply -f ./labs/one/specs/a.yaml", "labs/one/specs/a.yaml"),
        ("kubectl apply --filename=one/specs/", "one/specs/a.yaml"),
        ("kubectl apply -R -f 'labs/one/specs'", "labs/one/specs/a.yaml labs/one/specs/deep/b.yaml"),
        ("cd labs\nkubectl apply \\\n  -fone/specs/a.yaml", "labs/one/specs/a.yaml"),
        ("cd labs/one && cd specs/deep; cd -; cat specs/*.yaml", "labs/one/specs/a.yaml labs/one/specs/deep/b.yaml"),
        ("(cd labs/one); D=labs/one/specs; kubectl apply -f $D/a.yaml", "labs/one/specs/a.yaml"),
        ("kubectl apply -f ~/repo/labs/one/specs/a.yaml", "repo/labs/one/specs/a.yaml"),
        ("kubectl create cm a --from-file=labs/one/data", "labs/one/data/city"),
    ],
)
def test_files_of_the_labs_folder_are_found_from_any_parent(home, mark, commands, files):
    assert taken(commands, mark=mark) == set(files.split())


@pytest.mark.parametrize("mark", ["repo/.git", "repo/LICENSE"])
@pytest.mark.parametrize(
    ("commands", "files"),
    [
        ("kubectl get pods -f common/c.yaml", "common/c.yaml"),
        (
            "kubectl apply -k labs/one/overlay",
            "labs/one/overlay/kustomization.yaml base/kustomization.yaml base/d.yaml",
        ),
        ("./labs/one/run.sh", "labs/one/run.sh common/c.yaml"),
        ("helm install web charts/web", "charts/web/Chart.yaml charts/web/templates/f.yaml"),
        ("helm install web .", "Chart.yaml templates/f.yaml"),
        ("git clone https://example.org/a/course.git; cd course/common; cat c.yaml", "course/common/c.yaml"),
        ("cat ../../common/c.yaml", "/common/c.yaml"),
    ],
)
def test_files_elsewhere_in_the_repository_are_found(home, mark, commands, files):
    assert taken(commands, mark=mark) == set(files.split())


def test_files_of_a_folded_solution_are_taken_along(home):
    assert taken("ls\n```\n<details>\n\n```sh\ncat specs/a.yaml") == {"specs/a.yaml"}


def test_the_user_can_name_the_folder(home):
    assert taken("cat c.yaml", mark="repo/nothing") == set()
    assert taken("cat c.yaml ../base/d.yaml", mark="repo/nothing", workdir=Path("repo/common")) == {"c.yaml"}


@pytest.mark.parametrize("mark", ["repo/.git", ".git", "LICENSE"])
def test_nothing_outside_the_repository_is_read(home, mark):
    lab = home / "repo/labs/one"
    (lab / "file.txt").symlink_to(home / "notes.txt")
    (lab / "hidden.txt").symlink_to(home / "repo/.ssh/hidden.txt")
    (lab / "specs/deep/folder").symlink_to(home / "private")
    names = f"notes.txt private/notes.txt ../../../notes.txt {home}/notes.txt ~/notes.txt .ssh/hidden.txt file.txt"
    commands = (
        f"cat {names} hidden.txt *.txt\nkubectl apply -R -f private -f specs/deep -f ../../..\ncd private\ncat *.txt"
    )
    assert taken(commands, mark=mark) == {"specs/deep/b.yaml"}


def test_a_page_in_the_home_directory_gets_only_the_files_beside_it(home):
    assert taken("cat private/notes.txt; kubectl apply -R -f .", page="lab.md") == {"notes.txt"}


def test_a_page_that_is_a_link_out_of_its_repository_is_refused(home):
    Path("repo/README.md").symlink_to(home / "notes.txt")
    with pytest.raises(MaterialError, match="files outside it are not read"):
        read_lab(Path("repo/README.md"), "one")
