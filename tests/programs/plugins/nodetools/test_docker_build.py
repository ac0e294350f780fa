"""`docker build`: compared with buildah, on typical projects, and with a context beside the notebook."""

import io
import json
import re
import tarfile
from pathlib import Path

import msgspec
import pytest
import yaml

from k8slab import Lab
from k8slab.programs.runtime.filesystem import MARK, Attributes
from tests.notebook.terminal.terminal_user import User
from tests.programs.plugins.nodetools.images import BUILDER, outcome, sh
from tests.programs.plugins.nodetools.record_buildah import CASES, RECORDING

TYPICAL = yaml.safe_load((Path(__file__).parent / "typical_dockerfiles.yaml").read_text(encoding="utf-8"))
BUSYBOX = "FROM busybox:1.37\n"


@pytest.fixture(scope="module")
def shared():
    return Lab(workers=1)


@pytest.fixture
def lab(shared):
    return shared.fork()


def build(lab, files, options=""):
    for path, text in files.items():
        lab.faults.write_file(BUILDER, f"/root/app/{path}", text)
    return lab.node(BUILDER).sh(f"docker build {options} -t app:1 app", echo=False)


def start(lab, options=""):
    sh(lab, f"kind load docker-image app:1; kubectl run app --image=app:1 {options}; sleep 6")


def files_of(lab):
    changes = lab.cluster.built_images()["app:1"].changes
    return {path: text for path, text in changes.items() if text is not None and path.startswith("/out/")}


def observed(lab, output, fields):
    """Describe a build as `record_buildah` does."""
    if output.exit_code:
        return "fails"
    config, files, described = lab.cluster.built_images()["app:1"].config, files_of(lab), {}
    for path in (path for path in files if path != "/out/" and MARK not in path):
        mode, uid, gid, *_ = Attributes.parse(files[path.rstrip("/") + MARK])
        described[path.rstrip("/")] = f"{mode & 0o7777:o} {uid}:{gid} {files[path]}"
    return {
        "config": json.loads(msgspec.json.encode({name: getattr(config, name) for name in fields})),
        "files": described,
        "cached": re.findall(r"\] ((?:RUN|COPY|ADD) .*)\n#\d+ CACHED", output.stdout),
    }


@pytest.mark.parametrize("name", CASES)
def test_a_build_gives_what_buildah_gives(lab, name):
    for step, expected in zip(CASES[name], json.loads(RECORDING.read_text())["results"][name], strict=True):
        output = build(lab, step.get("files", {}), step.get("options", ""))
        assert observed(lab, output, () if expected == "fails" else expected["config"]) == expected, output.text


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize("name", TYPICAL)
def test_a_typical_project_serves_its_page_or_says_why_not(lab, name):
    case = TYPICAL[name]
    output = build(lab, case["files"])
    assert output.exit_code == ("fails" in case), output.text
    if "fails" in case:
        assert case["fails"] in output.text
        return
    assert ("will run a placeholder" in output.stderr) == ("why" in case), output.text
    start(lab)
    if "crashes" in case:
        assert case["crashes"] in sh(lab, "kubectl logs app")
        return
    assert case.get("page", "placeholder") in sh(lab, f"curl -s {lab.get('pod/app').status.podIP}:{case['port']}")
    if "why" in case:
        assert case["why"] in sh(lab, "kubectl logs app")


@pytest.mark.parametrize(
    ("lines", "line", "said"),
    [
        ("# a comment\n\nRUN echo a \\\n && exit 3", 4, "did not complete successfully: exit code: 3"),
        ("COPPY a b", 2, "unknown instruction: COPPY (did you mean COPY?)"),
        ("COPY nothing /", 2, '"/nothing": not found'),
        ("COPY ../.kube/config /", 2, '"/.kube/config": not found'),
        ("RUN cat /root/app/Dockerfile", 2, "No such file or directory"),
        ("RUN httpd -f", 2, "use CMD instead of RUN"),
        ("RUN while true; do :; done", 2, "does not end"),
        ("RUN wget https://example.com/a\nRUN false", 3, "exit code: 1"),
        ("FROM ngnix", 2, "pull access denied"),
        ("EXPOSE http", 2, "invalid containerPort: http"),
        ("ENV A", 2, "Must be of the form: name=value"),
        ('ENV A="b', 2, "looking for matching"),
        ("COPY --parents a b", 2, "k8slab: COPY --parents is not simulated"),
        ("RUN <<EOF\ntrue\nEOF", 2, "k8slab: here-documents are not simulated"),
        ("ENV A=${B/a/b}", 2, "is not simulated"),
        ("ENV A=aaaaaaaaaa\n" + "ENV A=$A$A$A$A$A$A$A$A$A$A\n" * 9, 6, "k8slab: a value can have at most"),
        ("RUN true\n" * 400, 301, "k8slab: a Dockerfile can have at most 300 instructions"),
    ],
    ids=lambda value: str(value)[:24],
)
def test_a_mistake_fails_with_its_line_and_leaves_no_image(lab, lines, line, said):
    output = build(lab, {"Dockerfile": BUSYBOX + lines})
    assert (output.exit_code, said in output.text, f"Dockerfile:{line}\n" in output.stderr) == (1, True, True)
    assert not lab.cluster.built_images()


def test_what_buildah_does_differently_follows_the_dockerfile_reference(lab):
    build(lab, {"Dockerfile": BUSYBOX + 'EXPOSE 7000-7001\nSHELL ["/bin/sh", "-ec"]\nCMD a\nWORKDIR /out\n'})
    config = lab.cluster.built_images()["app:1"].config
    assert (config.ports, config.cmd) == (("7000/tcp", "7001/tcp"), ("/bin/sh", "-ec", "a"))
    assert "/out/" in files_of(lab)


def test_options(lab):
    assert "k8slab: the option --squash of docker build is not simulated" in build(lab, {}, "--squash").stderr
    assert "failed to read dockerfile: open app/Dockerfile" in build(lab, {"a": ""}).stderr
    output = build(lab, {"Dockerfile": BUSYBOX}, "-q -t other:2")
    assert output.stdout == lab.cluster.built_images()["other:2"].id + "\n"
    assert "tag is needed when pushing" in sh(lab, "docker build --push app", 1)
    assert "localhost/tool:1" in sh(lab, "podman build -qt tool:1 app; podman inspect -f '{{.RepoTags}}' tool:1")
    assert "1: digest: sha256:" in sh(lab, "docker build --push -t me/app:1 app")
    assert "naming to docker.io/library/in:1" in sh(lab, "echo FROM app:1 | docker build -t in:1 -")


def test_add_unpacks_an_archive_and_copy_does_not(lab):
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w:gz") as archive:
        member = tarfile.TarInfo("../dir/a")
        member.size = 2
        archive.addfile(member, io.BytesIO(b"hi"))
    text = data.getvalue().decode("utf-8", "surrogateescape")
    build(lab, {"Dockerfile": BUSYBOX + "ADD a.tgz /out\nCOPY a.tgz /out/\n", "a.tgz": text})
    assert (files_of(lab)["/out/dir/a"], files_of(lab)["/out/a.tgz"]) == ("hi", text)


def test_onbuild_runs_in_the_next_image(lab):
    build(lab, {"Dockerfile": BUSYBOX + "ONBUILD COPY a /out/\n", "a": "text"}, "-t parent:1")
    assert not files_of(lab)
    build(lab, {"Dockerfile": "FROM parent:1\n"})
    assert files_of(lab)["/out/a"] == "text"


def test_a_container_has_the_user_and_the_packages_of_its_image(lab):
    lines = "FROM alpine:3.20\nRUN apk add jq && adduser -D -u 1234 web\nUSER web\nCMD sleep 99\n"
    build(lab, {"Dockerfile": lines})
    start(lab)
    assert sh(lab, "kubectl exec app -- sh -c 'id -u; echo $HOME; jq -n 1+1'").split() == ["1234", "/home/web", "2"]


def test_a_container_does_not_start_as_a_user_that_its_image_lacks(lab):
    build(lab, {"Dockerfile": BUSYBOX + "USER ghost\n"})
    start(lab)
    assert outcome(lab, "app") == "CreateContainerError"


def test_a_placeholder_keeps_its_ports_and_runs_as_root(lab):
    build(lab, {"Dockerfile": 'FROM golang:1.22\nRUN go mod tidy\nEXPOSE 81\nCMD ["./app"]\n'})
    start(lab)
    address = lab.get("pod/app").status.podIP
    assert "placeholder" in sh(lab, f"curl -s {address}:81")
    sh(lab, f"curl -s {address}:82", 7)
    overrides = json.dumps({"spec": {"securityContext": {"runAsNonRoot": True}}})
    sh(lab, f"kubectl run safe --image=app:1 --overrides='{overrides}'; sleep 5")
    assert outcome(lab, "safe") == "CreateContainerConfigError"


# -- a context beside the notebook ----------------------------------------------------------------------------------


@pytest.fixture
def project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    files = {
        "Dockerfile": (BUSYBOX + "COPY . /out/\n").encode(), ".dockerignore": b"data\n", "data/unread": b"x",
        "icon.png": b"\x89PNG\0\xff", "app.jar": b"PK\0" * 50_000, ".git/HEAD": b"x",
        "package.json": b'{"dependencies": {"express": "4"}}', "node_modules/express/index.js": b"x",
        "node_modules/other/index.js": b"x",
    }  # fmt: skip
    for name, data in files.items():
        (tmp_path / "app" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "app" / name).write_bytes(data)
    return tmp_path / "app"


def test_a_context_beside_the_notebook_is_saved_with_the_lab(lab, project):
    (project.parent / "private").write_text("private")
    (project / "link").symlink_to("../private")
    output = lab.kubectl("docker build -t app:1 app", echo=False)
    assert "copied without their contents, to save memory: .git, app.jar, node_modules" in output.stdout
    files = files_of(lab)
    assert {path for path in files if path[-1] not in ("/", MARK)} == {
        f"/out/{name}"
        for name in ".dockerignore Dockerfile app.jar icon.png package.json node_modules/express/package.json".split()
    }
    assert files["/out/icon.png"].encode("utf-8", "surrogateescape") == b"\x89PNG\0\xff"
    assert Attributes.parse(files["/out/app.jar" + MARK]).size == 150_000
    lab.save("saved.k8slab")
    (project / "icon.png").unlink()
    assert Lab.load("saved.k8slab").cluster.built_images() == lab.cluster.built_images()


def test_the_terminal_builds_a_typed_context(lab, project):
    User(lab).type("docker build -t app:1 app")
    assert "/out/icon.png" in files_of(lab)


def test_a_path_that_was_not_typed_is_not_read(lab, project):
    lab.faults.write_file(BUILDER, "/root/script", "docker build -t app:1 app")
    for line in ("docker build -t app:1 $(echo app)", "bash script"):
        assert 'path "app" not found' in lab.kubectl(line, echo=False).stderr
    assert not lab.cluster.built_images()


def test_a_large_context_is_refused(lab, project, monkeypatch):
    monkeypatch.setattr("k8slab.programs.plugins.nodetools.docker.context.MAX_FILES", 5)
    assert "List what the image does not need in .dockerignore" in lab.kubectl("docker build app", echo=False).stderr
