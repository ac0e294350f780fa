"""The copy of a folder that cells and the terminal share, and the hints in a lab without one."""

import base64
import os
import shutil
from pathlib import Path
from types import SimpleNamespace

import pytest

from k8slab import Lab
from k8slab.errors import CommandError
from k8slab.explain.views.charts.marks import marks_of
from k8slab.kernel.node_magics import MachineMagics
from k8slab.notebook.sandbox import added_files, share_link
from k8slab.notebook.terminal.command_line import run_script
from tests.notebook.terminal.terminal_user import User

BINARY = bytes(range(256))


def config_map(name):
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {name}\n"


def write(files):
    for name, content in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_bytes(content.encode() if isinstance(content, str) else content)


def sh(lab, script):
    return run_script(lab, script).text


@pytest.fixture(autouse=True)
def course(tmp_path, monkeypatch):
    write({tmp_path / "course/web.yaml": config_map("web"), tmp_path / "course/app/db.yaml": config_map("db")})
    monkeypatch.chdir(tmp_path / "course")
    return tmp_path / "course"


def test_cells_and_the_terminal_see_one_set_of_files():
    lab = Lab(files=".")
    user = User(lab)
    assert user.type("ls").split() == ["app", "web.yaml"]
    user.type("vim web.yaml")
    user.edit("name: web", "name: edited")
    assert "configmap/edited" in user.type("kubectl apply -f .")
    for command in ("apply -f .", ["apply", "-f", "web.yaml"], "apply -f web.yaml && true", "apply -f *.yaml"):
        assert lab.kubectl(command).text == "configmap/edited unchanged\n"
    assert lab.apply(Path("web.yaml"))[0].metadata.name == "edited"
    assert "does not exist" in user.type("rm web.yaml; kubectl apply -f web.yaml")
    assert "does not exist" in lab.kubectl("apply -f web.yaml").stderr
    assert Path("web.yaml").read_text() == config_map("web")


def test_a_cell_writes_to_the_copy():
    write({"kustomization.yaml": "resources: [web.yaml]\nnamePrefix: my-\n"})
    lab = Lab(files=".")
    lab.kubectl("kustomize . -o all.yaml")
    assert "name: my-web" in sh(lab, "cat all.yaml") and not Path("all.yaml").exists()
    assert lab.kubectl("kustomize . -o web.yaml/all.yaml").exit_code


def test_the_settings_of_the_node_are_not_among_the_files():
    write({"Dockerfile": "FROM busybox\nCOPY . /src\nRUN test -e /src/app -a ! -e /src/.kube\n"})
    lab = Lab(files=".")
    sh(lab, "mkdir .docker; echo '{}' > .docker/config.json")
    assert lab.kubectl("apply -Rf .").text == "configmap/db created\nconfigmap/web created\n"
    assert lab.kubectl("docker build .").exit_code == 0


def test_ls_in_a_cell_lists_the_copy():
    magics = MachineMagics(SimpleNamespace(user_ns={"lab": (lab := Lab())}))
    assert magics.redirect_automagic(["ls -l\n"]) == ["ls -l\n"]
    lab.add_files(".")
    assert magics.redirect_automagic(["ls -l\n"]) == ["%%terminal\n", "ls -l\n"]
    assert magics.redirect_automagic(["ls = 1\n"]) == ["ls = 1\n"]


def test_the_copy_outlives_its_folder(course):
    write({"logo.png": BINARY})
    lab = Lab(files=course)
    assert marks_of(lab.cluster) == ()
    os.chdir("..")
    shutil.rmtree(course)
    write({"web.yaml": config_map("other")})
    lab.run("2s")
    lab.save("saved.k8slab")
    assert course.parent.name not in lab.cluster.journal.dumps()
    for copy in (Lab.load("saved.k8slab"), lab.fork(at=0), share_link.open_link(share_link.create_link(lab))[0]):
        assert copy.kubectl("apply -f web.yaml").text == "configmap/web created\n"
        assert base64.b64decode(sh(copy, "base64 logo.png")) == BINARY


def test_files_are_read_as_people_save_them(capsys):
    write({"run.sh": "#!/bin/bash\r\necho ran\r\n", "我的 map.yaml": config_map("wide").encode("utf-16")})
    write({"big.jar": BINARY * 300, "._web.yaml": BINARY, ".git/HEAD": "", ".kube/config": "", "lab.ipynb": ""})
    write({"app/old.yaml": "name: café".encode("cp1252")})
    Path("run.sh").chmod(0o755)
    lab = Lab(files=".")
    assert "without their contents: big.jar" in capsys.readouterr().out
    assert sh(lab, "true; ./run.sh; test -s .kube/config && echo ok") == "ran\nok\n"
    assert sh(lab, "find . -name HEAD -o -name '*.ipynb'") == ""
    assert lab.kubectl("apply -f .").text == "configmap/web created\nconfigmap/wide created\n"
    assert "save the file as UTF-8" in lab.kubectl("apply -f app/old.yaml").stderr
    assert "contents were not copied" in lab.kubectl("create configmap big --from-file=big.jar").stderr
    User(lab).session.upload("big.jar", BINARY)
    assert sh(lab, "stat -c %s big.jar*") == "256\n"


def test_no_link_leads_out_of_the_folder(course, capsys):
    write({"../private/key": "secret", ".git/config": "secret"})
    links = {"out": "../private", "key": "../private/key", "git": ".git/config", "app/up": "..", "same": "web.yaml"}
    for name, target in links.items():
        Path(name).symlink_to(target)
    lab = Lab(files=".")
    assert "app/up, git, key, out" in capsys.readouterr().out
    assert sh(lab, "cat same") == config_map("web") and "secret" not in lab.cluster.journal.dumps()
    sh(lab, "mkdir out .git; echo new | tee out/new key .git/hook")
    lab.faults.write_file("control-plane-1", "/root/../private/up", "new")
    lab.save_files(".")
    assert {one.name: one.read_text() for one in Path("../private").iterdir()} == {"key": "secret"}
    assert not Path(".git/hook").exists()


@pytest.mark.parametrize("limit", ["MAX_FILES", "MAX_BYTES", "MAX_DEPTH"])
def test_a_folder_over_a_limit_is_not_copied(monkeypatch, limit):
    monkeypatch.setattr(f"k8slab.notebook.lab.files.folder.{limit}", 1)
    with pytest.raises(CommandError, match="smaller folder"):
        Lab(files=".")


def test_a_wrong_folder_changes_nothing():
    lab = Lab()
    sh(lab, "touch app")
    before = len(lab.cluster.journal)
    for folder in ("missing", "web.yaml", "", ["app"], "."):
        with pytest.raises(CommandError, match=r"a folder|both a file and a directory"):
            lab.add_files(folder)
    assert len(lab.cluster.journal) == before


@pytest.fixture
def diverged():
    """A lab in which files have changed in the lab, on the disk, and in both places."""
    write(dict.fromkeys(("lab", "disk", "both"), "old\n") | {"big.jar": BINARY * 300})
    lab = Lab(files=".")
    sh(lab, "echo lab | tee lab both new; rm web.yaml")
    write(dict.fromkeys(("disk", "both"), "disk\n"))
    return lab


def test_adding_again_loses_no_edit(diverged):
    assert "disk has changed on your computer" in diverged.kubectl("create configmap a --from-file=disk").stderr
    diverged.add_files(".")
    assert sh(diverged, "cat lab disk both both.~1~").split() == ["lab", "disk", "disk", "lab"]


def test_saving_loses_no_edit(diverged):
    diverged.save_files(".")
    sh(diverged, "echo again > lab")
    diverged.save_files(".")
    texts = {one.name: one.read_text().strip() for one in Path().glob("[!aw]*") if one.name != "big.jar"}
    assert texts == {"lab": "again", "disk": "disk", "both": "disk", "both.lab": "lab", "new": "lab"}
    assert Path("web.yaml").exists() and Path("big.jar").read_bytes() == BINARY * 300


def test_the_sandbox_adds_files_to_an_open_terminal():
    user = User(lab := Lab())
    assert added_files.select({".git/HEAD": 5, "bin/run": 18}) == {"bin/run": 18}
    notice = added_files.add(lab, [("bin/run", 18, base64.b64encode(b"#!/bin/sh\necho ran").decode()), ("x", 1, None)])
    assert "bin/\nNot copied" in notice
    assert "run" in str(user.session.complete("cat bin/r", 9))
    assert user.type("bin/run") == "ran\n"


def test_without_a_copy_the_current_directory_is_the_notebooks():
    user = User(Lab())
    assert user.type("kubectl apply -f .") == "configmap/web created\n"
    assert "configmap/db created" in user.type("kubectl apply -Rf .")
    write({"kustomization.yaml": "resources: [web.yaml]\nnamePrefix: my-\n"})
    assert user.type("kubectl apply -k .") == "configmap/my-web created\n"
    assert "error reading" in user.type("cd /tmp; kubectl delete -f .; cd")
    user.type("kubectl create configmap own --dry-run=client -o yaml > own.yaml")
    assert user.type("kubectl apply -f .").startswith("configmap/own created\nHint: kustomization.yaml is on your")


def test_a_command_that_misses_a_real_file_says_how_to_copy_it():
    user = User(lab := Lab())
    for line in ("ls", "ls app", "cd app", "cat web.yaml", "grep name *.yaml", "sed -i s/a/b/ app/db.yaml"):
        assert 'Lab(files=".")' in user.type(line) and 'Lab(files=".")' in sh(lab, line), line
    user.type("vim web.yaml")
    user.session.finish_edit(None)
    assert "web.yaml is on your computer" in user.watch(1)
    for line in ("cat other.yaml", "echo app", "grep app /etc/hosts", "ls /tmp", "touch web.yaml; cat web.yaml"):
        assert "Hint" not in user.type(line), line
    lab._has_cells = False
    assert "click Add files" in user.type("cd app")
    lab.hints_enabled = False
    assert "Hint" not in user.type("cd app")


def test_a_file_that_is_newer_than_the_copy_gets_a_hint():
    lab = Lab(files="app")
    write({"app/new/Dockerfile": "FROM nginx"})
    for line in ("apply -k new", "helm install web ./new", "docker build new"):
        assert 'lab.add_files("app")' in lab.kubectl(line).stderr, line
    assert "web.yaml is beside the notebook" in lab.kubectl("apply -f web.yaml").stderr
