"""Docker's commands for images, and the ways of an image to the nodes.

Pull policies follow "Images" on kubernetes.io, and the commands' output follows Docker's reference.
"""

import gzip
import hashlib
import io
import json
import tarfile

import pytest

from k8slab.engine.cluster import built_images
from k8slab.programs.plugins.nodetools.docker import archive
from tests.programs.plugins.nodetools.images import BUILDER, SITE, build, outcome, run, sh, with_site


@pytest.fixture(scope="module")
def built():
    return with_site()


@pytest.fixture
def lab(built):
    return built.fork()


def identity(lab, name):
    return sh(lab, f"docker inspect -f '{{{{.Id}}}}' {name}").strip()


def test_tags_share_an_image_until_the_last_is_removed(lab):
    image = identity(lab, "site:1")
    sh(lab, f"docker image tag {image[7:13]} me/site")
    assert sh(lab, "docker images --format '{{.Repository}}:{{.Tag}} {{.ID}}' | sort").splitlines() == [
        f"me/site:latest {image[7:19]}",
        f"site:1 {image[7:19]}",
    ]
    assert sh(lab, "docker images").splitlines()[0].split() == "REPOSITORY TAG IMAGE ID CREATED SIZE".split()
    assert "must be forced" in sh(lab, f"docker rmi {image[7:19]}", 1)
    assert sh(lab, "docker rmi me/site") == "Untagged: me/site:latest\n"
    assert sh(lab, "docker image rm site:1") == f"Untagged: site:1\nDeleted: {image}\n"
    assert sh(lab, "docker images -q") == ""


def test_a_rebuild_leaves_the_old_image_without_a_name(lab):
    build(lab, "site:1", "two")
    assert sh(lab, r"docker images --format 'table {{.Repository}}\t{{.Tag}}'").split() == (
        "REPOSITORY TAG site 1 <none> <none>".split()
    )


def test_inspect_and_history_show_the_dockerfile(lab):
    build(lab, "app", dockerfile=f'{SITE}LABEL team=a\nEXPOSE 81\nUSER 101\nCMD ["a", "b c"]\n')
    config = json.loads(sh(lab, "docker image inspect app"))[0]["Config"]
    assert (config["User"], config["Cmd"], config["Labels"]["team"]) == ("101", ["a", "b c"], "a")
    template = '{{.Config.ExposedPorts}} {{json .Config.Cmd}} {{join .RepoTags ","}}'
    assert sh(lab, f"docker inspect --format '{template}' app") == 'map[80/tcp:{} 81/tcp:{}] ["a","b c"] app:latest\n'
    rows = [line.split() for line in sh(lab, "docker history --format '{{.Size}} {{.CreatedBy}}' app").splitlines()]
    assert [row[1] for row in rows] == ["CMD", "USER", "EXPOSE", "LABEL", "COPY", "FROM"]
    assert [row[0] for row in rows[:5]] == ["0B", "0B", "0B", "0B", "3B"]


@pytest.mark.parametrize(
    ("line", "error"),
    [
        ("docker tag other a", "Error response from daemon: No such image: other:latest"),
        ("docker tag site:1 Site", "must be lowercase"),
        ("docker tag site:1", "requires 2 arguments"),
        ("docker inspect other", "Error: No such object: other"),
        ("docker inspect -f '{{.Name}}' site:1", 'map has no entry for key "Name"'),
        ("docker inspect -f '{{join 1 2}}' site:1", "template parsing error"),
        ("docker images --filter a=b", "k8slab: `docker images --filter` is not simulated"),
        ("docker push me/other", "An image does not exist locally with the tag: me/other"),
        ("docker push site:1", "denied: requested access to the resource is denied"),
        ("docker pull site:1", "pull access denied for site, repository does not exist"),
        ("docker pull nginx:9.99", "manifest for nginx:9.99 not found"),
        ("docker save site:1", "cowardly refusing to save to a terminal"),
        ("docker save -o /a/b.tar site:1", "no such file or directory"),
        ("docker load -i none.tar", "open none.tar: no such file or directory"),
        ("docker run -d -p 80:80 site:1", "kind load docker-image site:1\n  kubectl run site --image=site:1"),
        ("kind load docker-image site:1 site:2", 'ERROR: image: "site:2" not present locally'),
        ("kind load docker-image site:1 --nodes kind-worker", 'there is no node "kind-worker"'),
        ("ssh worker-1 kind load docker-image site:1", "not present locally"),
        ("minikube image build -t site:1 site", "k8slab: `minikube image build` is not simulated"),
        ("docker save -o a.tar site:1; ctr images import a.tar", "k8slab: `ctr images import` is not simulated"),
    ],
)
def test_a_mistake_is_an_error_and_loads_nothing(lab, line, error):
    assert error in sh(lab, line, 1)
    assert "site" not in sh(lab, "ssh worker-1 crictl images")


def test_only_a_name_that_nobody_built_has_a_placeholder(lab):
    assert run(lab, "a", "site:1", "Never") == "ErrImageNeverPull"
    assert run(lab, "b", "site:1") == "ErrImagePull"
    assert "k8slab: other:1 was not loaded" in sh(lab, "kind load docker-image other:1")
    assert "other:1" in run(lab, "c", "other:1", "Never")
    build(lab, "other:1")
    assert run(lab, "d", "other:1", "Never") == "ErrImageNeverPull"
    assert "other:1" in outcome(lab, "c")


@pytest.mark.parametrize(
    "line",
    [
        "kind load docker-image site:1",
        "minikube image load site:1",
        "k3d image import site:1 -c demo",
        "docker save -o a.tar site:1; docker rmi site:1; kind load image-archive a.tar",
        "docker save site:1 | gzip > a.tgz; minikube image load a.tgz",
        "eval $(minikube docker-env); docker build -t site:1 site",
    ],
)
def test_a_loaded_image_runs(lab, line):
    sh(lab, line)
    assert run(lab, "a", "site:1", "Never") == "one"


def test_a_load_on_another_node_does_not_count(lab):
    sh(lab, f"kind load docker-image site:1 --nodes {BUILDER}")
    assert run(lab, "a", "site:1", "Never") == "ErrImageNeverPull"


def test_a_pulled_image_can_be_loaded_and_stays_in_the_registry(lab):
    assert 'not yet present on node "worker-1"' in sh(lab, "docker pull nginx:1.29; kind load docker-image nginx:1.29")
    assert "already present on all nodes" in sh(lab, "kind load docker-image nginx:1.29")
    assert all("Welcome to nginx" in run(lab, name.lower(), "nginx:1.29", name) for name in ("Never", "Always"))


def test_nothing_is_loaded_while_a_node_is_down(lab):
    lab.fail_node("worker-1")
    assert "worker-1 or its containerd is down" in sh(lab, "kind load docker-image site:1", 1)
    assert sh(lab, "crictl images -q site") == ""


def test_the_tag_latest_is_pulled_even_after_a_load(lab):
    sh(lab, "docker tag site:1 site; kind load docker-image site")
    assert (run(lab, "a", "site"), run(lab, "b", "site", "IfNotPresent")) == ("ErrImagePull", "one")


def test_a_reload_changes_only_new_containers_and_all_ids_agree(lab):
    sh(lab, "kind load docker-image site:1")
    run(lab, "a", "site:1")
    old = identity(lab, "site:1")
    build(lab, "site:1", "two")
    assert run(lab, "b", "site:1") == "one"
    sh(lab, "kind load docker-image site:1")
    assert (run(lab, "c", "site:1"), outcome(lab, "a")) == ("two", "one")
    new = identity(lab, "site:1")
    digests = [lab.get(f"pod/{name}").status.containerStatuses[0].imageID for name in "ac"]
    assert digests == [f"docker.io/library/site@{each}" for each in (old, new)]
    assert (digests[1], "docker.io/library/site:1") in [each.names for each in lab.get("node/worker-1").status.images]
    assert sh(lab, "ssh worker-1 crictl images -q site") == f"{new}\n"


def test_a_second_push_reaches_only_pods_that_pull(lab):
    name = "registry.example.com/site:1"
    sh(lab, f"docker tag site:1 {name}")
    assert run(lab, "early", name) == "ErrImagePull"
    first = identity(lab, name)
    assert f"1: digest: {first}" in sh(lab, f"docker push {name}")
    assert run(lab, "a", name) == "one"
    build(lab, name, "two")
    sh(lab, f"docker push {name}")
    assert (run(lab, "b", name), run(lab, "c", name, "Always")) == ("one", "two")
    assert run(lab, "d", f"registry.example.com/site@{first}") == "one"


def test_a_pushed_image_in_a_private_registry_needs_a_pull_secret(lab):
    name = "registry.example.com/site:1"
    sh(lab, f"docker tag site:1 {name}; docker push {name}")
    lab.images.protect("registry.example.com", "me", "right")
    assert "k8slab: `docker login` is not simulated" in sh(lab, "docker login -u me -p right registry.example.com")
    assert "k8slab: a push to a private repository is not simulated" in sh(lab, f"docker push {name}", 1)
    assert "access denied" in sh(lab, f"docker pull {name}", 1)
    assert run(lab, "a", name) == "ErrImagePull"
    account = "--docker-server=registry.example.com --docker-username=me --docker-password=right"
    sh(lab, f"kubectl create secret docker-registry r {account}")
    sh(lab, """kubectl patch sa default -p '{"imagePullSecrets":[{"name":"r"}]}'""")
    assert run(lab, "b", name) == "one"


def test_podman_names_its_images_localhost(lab):
    build(lab, "tool:1", "mine", command="podman build")
    assert sh(lab, "podman images tool --format '{{.Repository}}'") == "localhost/tool\n"
    sh(lab, "podman save --format oci-archive -o a.tar tool:1; kind load image-archive a.tar")
    assert (run(lab, "a", "localhost/tool:1"), run(lab, "b", "tool:1")) == ("mine", "ErrImagePull")
    assert "k8slab: podman named this image localhost/tool:1" in sh(lab, "kind load docker-image tool:1")
    assert run(lab, "c", "tool:1") == "mine"


def test_a_desktop_node_sees_its_own_builds(lab):
    lab.images.desktop = True
    build(lab, "app:1")
    assert sh(lab, "crictl images -q app:1") == identity(lab, "app:1") + "\n"
    assert sh(lab, "docker rmi app:1 > /dev/null; crictl images -q app:1") == ""


@pytest.fixture(scope="module")
def saved(built):
    """The files in the archive of `site:1`."""
    data = sh(built.fork(), "docker save site:1 | cat").encode(errors="surrogateescape")
    with tarfile.open(fileobj=io.BytesIO(data)) as found:
        return {member.name: found.extractfile(member).read() for member in found}


def packed(files):
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as made:
        for name, data in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(data)
            made.addfile(member, io.BytesIO(data))
    return buffer.getvalue()


def load(lab, data, code):
    lab.faults.write_file(BUILDER, "/root/a.tar", data.decode(errors="surrogateescape"))
    return sh(lab, "docker rmi site:1 > /dev/null; docker load -i a.tar", code)


def test_an_archive_has_dockers_layout_and_keeps_the_id(lab, saved):
    (entry,) = json.loads(saved["manifest.json"])
    assert entry["RepoTags"] == ["site:1"]
    assert entry["Config"] == "blobs/sha256/" + hashlib.sha256(saved[entry["Config"]]).hexdigest()
    with tarfile.open(fileobj=io.BytesIO(saved[entry["Layers"][-1]])) as layer:
        assert layer.extractfile("usr/share/nginx/html/index.html").read() == b"one"
    before = identity(lab, "site:1")
    assert load(lab, packed(saved), 0) == "Loaded image: site:1\n"
    assert identity(lab, "site:1") == before


def with_image(image, tag="a:1"):
    manifest = [{"Config": "c.json", "RepoTags": [tag]}]
    return packed({"manifest.json": json.dumps(manifest).encode(), "c.json": json.dumps({"k8slab": image}).encode()})


def with_file(path, text):
    return with_image({"base": "nginx", "layers": [{"created_by": "", "files": {path: text}}]})


DAMAGED = {
    "not a tar": lambda files: b"text",
    "cut off": lambda files: packed(files)[:1500],
    "a changed blob": lambda files: packed(files).replace(b"one", b"two"),
    "no manifest": lambda files: packed({"a": b""}),
    "a deep manifest": lambda files: packed({"manifest.json": b"[" * 100_000}),
    "of a real Docker": lambda files: packed({"manifest.json": b'[{"Config": "c"}]', "c": b"{}"}),
    "a wrong type": lambda files: with_image({"base": 1}),
    "a wrong base": lambda files: with_image({"base": "Not A Name"}),
    "a wrong port": lambda files: with_image({"base": "nginx", "config": {"ports": ["x"]}}),
    "a relative path": lambda files: with_file("../a", ""),
    "wrong attributes": lambda files: with_file("/a\0", "rwx"),
    "too large": lambda files: gzip.compress(bytes(300_000)),
}


@pytest.mark.parametrize("damage", DAMAGED)
def test_a_damaged_archive_is_refused(lab, saved, damage, monkeypatch):
    monkeypatch.setattr(archive, "MAX_SIZE", 200_000)
    assert load(lab, DAMAGED[damage](saved), 1).startswith("k8slab: ")
    assert sh(lab, "docker images -q") == ""


@pytest.mark.parametrize(("limit", "value"), [("MAX_SIZE", 5000), ("MAX_IMAGES", 1), ("MAX_CACHED", 1)])
def test_a_lab_stores_only_so_much(lab, monkeypatch, limit, value):
    monkeypatch.setattr(built_images, limit, value)
    assert "k8slab: a lab stores at most" in sh(lab, "seq 2000 > site/index.html; docker build -t big site", 1)
    assert list(lab.cluster.built_images()) == ["site:1"]
