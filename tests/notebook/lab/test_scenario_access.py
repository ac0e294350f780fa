"""An untrusted scenario file reads only its folder or course, and replaces no file that it did not create."""

import http.server
import json
import os
import re
import sys
import threading
from pathlib import Path

import pytest

from k8slab import Lab
from k8slab.cli import main
from k8slab.notebook.lab.scenario import Performance, ScenarioError, find, lab_for, rehearse
from k8slab.notebook.lab.scenario.access import access_for
from k8slab.notebook.terminal.host_disk import HostDisk

SECRET = "private-4711"
CONFIG_MAP = f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {SECRET}}}\n"
FILES = {
    "private/notes.txt": f"NOTE={SECRET}\n",
    "private/app/map.yaml": CONFIG_MAP,
    "private/app/kustomization.yaml": "resources: [map.yaml]\n",
    "private/chart/Chart.yaml": "apiVersion: v2\nname: chart\nversion: 1.0.0\n",
    "private/chart/templates/map.yaml": CONFIG_MAP,
    "private/build/Dockerfile": f"FROM busybox:1.37\nRUN echo {SECRET}\n",
    "private/config": f"apiVersion: v1\nkind: Config\ncurrent-context: {SECRET}\n",
    "sent/overlay/kustomization.yaml": "resources: [../../private/app]\n",
    "sent/page.txt": "the sender's page\n",
}
SHOW = "kubectl create configmap c --dry-run=client -o yaml"
#: The commands that write a file, with `{}` for its path.
WRITERS = [
    "kubectl cp p:/etc/hostname {}",
    "kubectl kustomize own -o {}",
    "kubectl config set-context made --kubeconfig={}",
    "kubectl cluster-info dump --output-directory={}",
]


@pytest.fixture(scope="module")
def running():
    lab = Lab(workers=1)
    lab.kubectl("run p --image=nginx:1.29", echo=False)
    lab.run("15s")
    return lab


@pytest.fixture(autouse=True)
def root(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write({**FILES, "sent/own/kustomization.yaml": "configMapGenerator: [{name: own, literals: [a=b]}]\n"})
    return tmp_path.resolve()


@pytest.fixture
def play(running):
    """Return a function that plays steps, or lines of `do`, and returns all that their slides show."""

    def play(*steps, path="sent/talk.yaml", trust=False, **fields):
        steps = [{"do": [step]} if isinstance(step, str) else step for step in steps]
        write({path: json.dumps({"title": "Talk", "steps": steps, **fields})})
        scenario = find(path, trust)
        pages = rehearse(lab_for(scenario, Lab, running.fork()), scenario)
        return "\n".join(one.output for page in pages for one in (*page.lines, *page.checks))

    return play


def write(files):
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text, encoding="utf-8")


def tree():
    return {path: path.is_file() and path.read_bytes() for path in Path().rglob("*") if path.name != "talk.yaml"}


def typed(path):
    """Return a path without the drive and the backslashes of Windows, which mean other things in a command."""
    return os.path.splitdrive(path.as_posix())[1]


def refused(path):
    return pytest.raises(ScenarioError, match=rf"talk\.yaml.*: {re.escape(str(path))}.* --trust .* trust=True")


@pytest.mark.parametrize(
    ("steps", "named"),
    [
        ([SHOW + " --from-file=n={root}/private/notes.txt"], "private/notes.txt"),
        ([SHOW + " --from-file=../private/notes.txt"], "private/notes.txt"),
        ([SHOW + " --from-file=private/notes.txt"], "private/notes.txt"),
        ([SHOW + " --from-env-file=../private/notes.txt | cat"], "private/notes.txt"),
        (["instant kubectl apply -f ../private/app/map.yaml"], "private/app/map.yaml"),
        (["kubectl version; f=../private/app; kubectl apply -k $f || true"], "private/app"),
        (["kubectl get $(kubectl create -f ../private/app/map.yaml -o name)"], "private/app/map.yaml"),
        (["kubectl kustomize overlay"], "private/app"),
        (["kubectl version; helm template x ../private/chart"], "private/chart"),
        (["kubectl version; docker build ../private/build"], "private/build"),
        (["kubectl cp ../private/notes.txt p:/tmp/n", "kubectl exec p -- cat /tmp/n"], "private/notes.txt"),
        (["kubectl config view --kubeconfig=../private/config"], "private/config"),
        (["kubectl get pods -o go-template-file=../private/notes.txt"], "private/notes.txt"),
        ([{"apply": "../private/app/map.yaml"}], "private/app/map.yaml"),
        ([{"expect": {SHOW + " --from-file=../private/notes.txt": "NOTE"}}], "private/notes.txt"),
        ([{"files": {"a": "b"}}, SHOW + " --from-file={root}/private/notes.txt"], "private/notes.txt"),
    ],
)
def test_a_file_outside_the_folder_is_read_only_with_trust(play, root, steps, named):
    steps = [step.replace("{root}", root.as_posix()) if isinstance(step, str) else step for step in steps]
    with refused(root / named):
        play(*steps)
    assert SECRET in play(*steps, trust=True)


@pytest.mark.parametrize("fields", [{"lab": {"files": "../private"}}, {"folder": "private"}])
def test_the_settings_reach_no_other_folder(play, root, fields):
    with refused(root / "private"):
        play(SHOW + " --from-file=notes.txt", **fields)
    assert SECRET in play(SHOW + " --from-file=notes.txt", trust=True, **fields)


def test_another_folder_is_refused_before_any_command_runs(root):
    write({"sent/talk.yaml": "title: Talk\nfolder: private\nsteps: [{do: kubectl get pods}]\n"})
    with refused(root / "private"):
        find("sent/talk.yaml")


def test_a_file_cannot_lift_its_limits(play):
    with pytest.raises(ScenarioError, match="no field `access`"):
        play(access=None)
    with pytest.raises(ScenarioError, match="trust must be True or False"):
        play(trust="no")


@pytest.mark.skipif(sys.platform == "win32", reason="links need a privilege")
def test_a_link_leads_nowhere_else(play, root):
    Path("sent/link").symlink_to("../private")
    Path("sent/dangling").symlink_to("../private/new.txt")
    before = tree()
    with refused(root / "private/notes.txt"):
        play(SHOW + " --from-file=link/notes.txt")
    for line in ("kubectl cp p:/etc/hostname link/new.txt", "kubectl kustomize own -o dangling"):
        with refused(root / "private/new.txt"):
            play(line)
    assert tree() == before


def test_no_hint_names_a_file_outside_the_folder(play):
    write({f"private/{SECRET}.yaml": "", f"{SECRET}.yaml": ""})
    line = "kubectl version; cat *.yaml; ls"
    assert SECRET not in play(line)
    assert SECRET in play(line, trust=True)
    misspelled = "private/private-471.yaml"
    assert f"{SECRET}.yaml" in HostDisk([misspelled]).siblings(misspelled)
    with access_for("sent").enforced():
        assert HostDisk([misspelled]).siblings(misspelled) == []


def test_a_key_that_a_scenario_names_is_not_granted_to_later_cells(running, root):
    lab, key = running.fork(), root / "private/key.pem"
    write({"sent/talk.yaml": f"title: T\nsteps: [do: 'kubectl config set-credentials u --client-key={typed(key)}']"})
    rehearse(lab, find("sent/talk.yaml"))
    write({"private/key.pem": SECRET})
    assert "client-key-data" not in lab.kubectl("config view --flatten -o jsonpath='{.users[1]}'", echo=False).stdout
    with refused(key):
        rehearse(lab, find("sent/talk.yaml"))


def test_a_file_on_the_node_is_no_reason_to_stop(play, root):
    path = typed(root / "private/app/map.yaml")
    line = f"kubectl version; mkdir -p {os.path.dirname(path)}; {SHOW} > {path}; kubectl apply -f {path}"
    assert "configmap/c created" in play(line)


@pytest.mark.parametrize("marker", ["course.yaml", ".k8slab/course.yaml"])
def test_a_scenario_reads_its_course(play, root, marker):
    write({f"course/{marker}": "title: Mine", "course/data/a.txt": "in-the-course"})
    talk = "course/week/one/talk.yaml"
    assert "in-the-course" in play(SHOW + " --from-file=../../data/a.txt", path=talk)
    with refused(root / "private/notes.txt"):
        play(SHOW + " --from-file=private/notes.txt", path=talk)
    with refused(root / "course/data/b.txt"):
        play("kubectl cp p:/etc/hostname ../../data/b.txt", path=talk)


def test_the_home_directory_is_no_course_and_keeps_its_hidden_files(play, root, monkeypatch):
    for variable in ("HOME", "USERPROFILE"):
        monkeypatch.setenv(variable, str(root))
    write({"course.yaml": "title: Mine", ".ssh/id": SECRET, "sent/.env": "A=own-setting", "a.yaml": CONFIG_MAP})
    with refused(root / "private/notes.txt"):
        play(SHOW + " --from-file=../private/notes.txt")
    with refused(root / ".ssh/id"):
        play(SHOW + " --from-file=.ssh/id", path="talk.yaml")
    assert "own-setting" in play(SHOW + " --from-env-file=.env")
    Path("course.yaml").unlink()
    assert "created" in play("kubectl apply -f . --validate=false", path="talk.yaml")


@pytest.mark.parametrize("command", WRITERS)
def test_nothing_is_written_outside_the_folder(play, root, command):
    os.chdir("sent")
    line = command.format("../private/made")
    with refused(root / "private/made"):
        play(line, path="talk.yaml")
    assert not (root / "private/made").exists()
    play(line, path="talk.yaml", trust=True)
    assert (root / "private/made").exists()


@pytest.mark.parametrize("place", ["private", "sent"])
@pytest.mark.parametrize("command", WRITERS[:3])
def test_a_file_is_replaced_only_with_trust(play, root, command, place):
    path = root / place / "mine"
    path.write_text(FILES["private/config"], encoding="utf-8")
    os.chdir("sent")
    line = command.format(f"../{place}/mine")
    with refused(path):
        play(line, path="talk.yaml")
    assert path.read_text(encoding="utf-8") == FILES["private/config"]
    play(line, path="talk.yaml", trust=True)
    assert path.read_text(encoding="utf-8") != FILES["private/config"]


@pytest.mark.parametrize("name", ["plotly.py", "lib/yaml.PYC", ".git/hooks/pre-commit", ".envrc"])
def test_no_program_and_no_hidden_file_is_created(play, root, name):
    before = tree()
    with refused(root / "sent"):
        play(f"kubectl cp p:/etc/hostname {name}")
    assert not any(content for path, content in tree().items() if path not in before)


def test_a_scenario_replaces_its_own_file_and_runs_twice(play):
    assert "n: |\n    p\n" in play("kubectl cp p:/etc/hostname out/n", SHOW + " --from-file=out/n").replace('"', "")
    written = Path("sent/out/n").stat()
    play("kubectl cp p:/etc/hostname out/n")
    assert Path("sent/out/n").stat().st_ino == written.st_ino
    play("kubectl cp p:/etc/hostname twice", "kubectl cp p:/etc/hosts twice")
    assert "localhost" in Path("sent/twice").read_text(encoding="utf-8")
    assert sorted(os.listdir()) == ["private", "sent"]


def test_a_stopped_step_is_undone_and_an_edited_file_is_kept(running, root):
    step = {"do": ["kubectl create namespace half", "kubectl cp p:/etc/hostname n"]}
    question = {"predict": {"question": "Q", "choices": [{"text": "A", "right": True}]}}
    write({"sent/talk.yaml": json.dumps({"title": "T", "steps": [question, step]})})
    show = Performance(running.fork(), find("sent/talk.yaml"))
    for _slide in range(3):
        show.next()
    show.back()
    write({"sent/n": "edited"})
    with pytest.raises(ScenarioError, match=r"talk\.yaml, step 2: .*n exists"):
        show.next()
    assert Path("sent/n").read_text(encoding="utf-8") == "edited"
    assert (show.page.number, show.lab.kubectl("get namespace half", echo=False).exit_code) == (2, 1)
    # The limits end with the step.
    assert SECRET in show.lab.kubectl(SHOW + " --from-file=private/notes.txt", echo=False).stdout


def test_the_editor_is_started_only_with_trust(play, monkeypatch):
    write({"editor.py": "open('started', 'w').close()"})
    monkeypatch.setenv("KUBE_EDITOR", f"{sys.executable} editor.py")
    with refused("kubectl would start the editor"):
        play("kubectl edit pod p")
    assert not Path("started").exists()
    play("kubectl edit pod p", trust=True)
    assert Path("started").exists()


@pytest.mark.parametrize("step", ["kubectl apply -f {}", "kubectl version; curl -s {}"])
def test_a_url_is_downloaded_only_with_trust(play, monkeypatch, step):
    requests = []

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            requests.append(self.path)
            self.send_response(200)
            self.end_headers()
            self.wfile.write(CONFIG_MAP.encode())

    monkeypatch.delenv("K8SLAB_DOWNLOADS", raising=False)
    with http.server.HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}/map.yaml"
        try:
            with refused(url):
                play(step.format(url), lab={"workers": 0, "downloads": True})
            assert not requests
            assert SECRET in play(step.format(url), lab={"workers": 0, "downloads": True}, trust=True)
        finally:
            server.shutdown()


def present(path, trust):
    slides = Lab(workers=0).present(path, trust=trust)
    try:
        slides.performance.next()
    finally:
        slides.close()


@pytest.mark.parametrize(
    "words", [["demo", "--scenario"], ["export"], ["export", "-o", "a.svg"], ["export", "-o", "a.png"], None]
)
def test_each_player_has_the_limits_and_the_flag(root, capsys, words):
    step = {"do": SHOW + " --from-file=../private/notes.txt"}
    write({"sent/talk.yaml": json.dumps({"title": "T", "lab": {"workers": 0}, "steps": [step]})})
    before = tree()
    if words is None:
        with refused(root / "private/notes.txt"):
            present("sent/talk.yaml", trust=False)
        present("sent/talk.yaml", trust=True)
        return
    assert main([*words, "sent/talk.yaml"]) == 1
    printed = capsys.readouterr()
    assert str(root / "private/notes.txt") in printed.err and SECRET not in printed.out + printed.err
    assert tree() == before
    assert main([*words, "sent/talk.yaml", "--trust"]) == 0
