"""Typed URLs are downloaded, and nothing else causes a real request."""

import io
import tarfile

import pytest
import yaml

from k8slab import Lab
from k8slab.errors import CommandError
from k8slab.notebook.demo.manifests import gather
from k8slab.notebook.terminal.command_line import run_script
from k8slab.notebook.terminal.downloads import native
from k8slab.notebook.terminal.typed_paths import Composed
from tests.notebook.terminal.file_server import config_map
from tests.notebook.terminal.terminal_user import User


@pytest.fixture
def lab():
    return Lab(workers=1, downloads=True)


@pytest.fixture(params=["terminal", "cell"])
def enter(request, lab):
    def cell(line):
        output = lab.kubectl(line, echo=False)
        return output.stdout + output.stderr

    return cell if request.param == "cell" else User(lab).type


def names(lab):
    return {each.metadata.name for each in lab.list("configmaps", "default")} - {"kube-root-ca.crt"}


@pytest.mark.parametrize(
    "lines",
    [
        ["kubectl create --filename=URL/v1/a.yaml"],
        ["V=v1; kubectl apply \\\n -f URL/$V/a.yaml"],
        ["export BASE=URL", "V=v0", "V=v1", "alias ka='kubectl apply -f'", 'ka "$BASE/${V}/a.yaml"'],
        ["curl -fsSL URL/v1/a.yaml | kubectl apply -f -"],
        ["sudo wget URL/v1/a.yaml && sleep 2 && kubectl apply -f a.yaml"],
        ["curl -O URL/v1/a.yaml & wait", "kubectl apply -f a.yaml"],
    ],
)
def test_a_typed_url_is_downloaded_once(files, lab, enter, lines):
    output = [enter(line.replace("URL", files.named)) for line in lines]
    assert (names(lab), files.paths) == ({"a"}, ["/v1/a.yaml"]), output


def test_python_and_the_command_line_take_urls(files, lab):
    files.files["/b"] = config_map("b").decode().encode("utf-16")
    assert lab.apply(files.url + "/b", echo=False)[0].metadata.name == "b"
    assert gather([files.url + "/b"]) == config_map("b").decode()
    with pytest.raises(CommandError, match="server reported 404 Not Found, status code=404"):
        lab.apply([files.url + "/v1/a.yaml", files.url + "/c"])
    assert names(lab) == {"b"}


def test_nothing_but_a_typed_url_is_requested(files, lab, enter):
    url = files.named + "/v1/a.yaml"
    script = f"curl {url}; kubectl apply -f {url}; helm repo add a {url}; V=secret; f() {{ curl {url}; }}"
    lab.node("control-plane-1").files["/root/s.sh"] = script
    lab.kubectl(f"run web --image=nginx -- sh -c 'curl {url}; sleep 999'", echo=False)
    lab.run_until_ready()
    for line in [
        f'curl "{url}?$(kubectl get ns -o name | head -1)"',
        f"echo curl {url} | sh",
        "bash s.sh",
        f"V=v0; source s.sh; kubectl apply -f {files.named}/$V/a.yaml",
        "f",
        f"kubectl exec web -- curl {url}",
        f"ssh worker-1 curl {url}",
        f"curl -d @/etc/hostname {url}",
        f"curl -G -d a=b {url}",
        f"curl {url.replace('//', '//me:secret@')}",
        f"mkdir k; echo 'resources: [\"{url}\"]' > k/kustomization.yaml; kubectl apply -k k",
        f"kubectl apply -k {url}",
    ]:
        assert "k8slab: " in enter(line), line
        assert files.paths == [], line
    lab.node("worker-1").run(script)
    lab.kubectl(Composed(f"apply -f {url}"), echo=False)
    assert files.paths == []


def test_a_script_cannot_type_at_the_prompt(files, lab):
    node, line = lab.node("control-plane-1"), f"curl {files.named}/v1/a.yaml\n"
    user = User(lab)
    user.session.send_line(line, is_typed=False)
    assert "placeholder" in user.watch(1)
    node.files["/root/lines"], node.files["/root/.bashrc"] = line, "exec < /root/lines"
    assert "placeholder" in User(lab).last.output
    assert files.paths == []


def test_a_downloaded_script_downloads_nothing_and_headers_stay_in_the_lab(files, enter):
    files.files["/run.sh"] = f"echo ran; curl -s {files.named}/v1/a.yaml".encode()
    output = enter(f'curl -s -A $(hostname) -H "Token: $(hostname)" {files.named}/run.sh | bash')
    assert "ran\n" in output and "without these headers: Token" in output
    assert files.paths == ["/run.sh"] and "control-plane" not in str(files.headers)


def test_the_labs_own_servers_and_tools_come_first(files, lab):
    user = User(lab)
    assert "Failed to connect" in user.type(f"curl {files.url}/healthz")
    assert "lab's version" in user.type(f"curl -LO {files.named}/bin/linux/amd64/kubectl")
    user.type(f"k run web --image=nginx; sleep 20; k port-forward web {files.server_port}:80 &")
    assert "nginx" in user.type(f"curl -s {files.url}/v1/a.yaml")
    assert files.paths == []
    assert "your real computer responded" in user.type(f"kill %1; curl -s {files.url}/v1/a.yaml")


def test_when_downloads_are_off_the_screen_says_so(files, lab, enter):
    lab.downloads = Lab(workers=1).downloads
    for line in ("kubectl apply -f URL", "curl -sO URL 2>/dev/null", "wget -q URL", "helm repo add a URL"):
        assert "Lab(downloads=True)" in enter(line.replace("URL", files.named + "/v1/a.yaml"))
    assert "a.yaml is a placeholder" in enter("echo 'resources: [a.yaml]' > kustomization.yaml; kubectl apply -k .")
    assert files.paths == []


def test_an_exam_cannot_turn_downloads_on(files):
    from k8slab.course.exams.exam import Exam

    lab = Exam("ckad", seed=1).lab
    for each in (lab, lab.fork(), lab.fork(at=0)):
        each.downloads = True
        assert "off in an exam" in each.kubectl(f"apply -f {files.url}/v1/a.yaml", echo=False).stderr
    assert files.paths == []


def test_forks_and_saved_labs_need_no_network(files, lab, tmp_path):
    files.files["/data.bin"] = bytes(range(256))
    User(lab).type(f"curl -O {files.named}/data.bin; kubectl apply -f {files.url}/v1/a.yaml; sleep 1")
    lab.save(tmp_path / "saved.k8slab")
    loaded = Lab.load(tmp_path / "saved.k8slab")
    for copy in (lab.fork(), lab.fork(at=lab.now), loaded):
        assert names(copy) == {"a"} and User(copy).session.read_file("data.bin") == bytes(range(256))
    assert len(files.paths) == 2 and not loaded.downloads


@pytest.fixture
def repository(files):
    entries = []
    for version in ("1.9.0", "1.10.0", "2.0.0-rc.1"):
        metadata, archive = {"apiVersion": "v2", "name": "tiny", "version": version}, io.BytesIO()
        content = {"Chart.yaml": yaml.dump(metadata).encode(), "templates/a.yaml": config_map(f"v{version}")}
        with tarfile.open(fileobj=archive, mode="w:gz") as tar:
            for name, data in content.items():
                member = tarfile.TarInfo(f"tiny/{name}")
                member.size = len(data)
                tar.addfile(member, io.BytesIO(data))
        files.files[f"/charts/{version}.tgz"] = archive.getvalue()
        entries.append({**metadata, "dependencies": [{"version": "9.9.9"}], "urls": [f"{version}.tgz"]})
    entries.append({"name": "tiny", "version": "0.1.0", "urls": ["oci://files.example/tiny"]})
    files.files["/charts/index.yaml"] = yaml.dump({"apiVersion": "v1", "entries": {"tiny": entries}}).encode()
    return files.url + "/charts"


def test_charts_come_from_a_repository_or_a_url(files, repository, lab, enter):
    assert "has been added" in enter(f"helm repo add mine {repository}/")
    assert "Successfully got an update" in enter("helm repo update")
    assert "1.10.0" in enter("helm search repo tiny")
    enter("helm install a mine/tiny")
    enter(f"helm install b tiny --repo {repository} --version '~1.9'")
    enter(f"helm install c {repository}/2.0.0-rc.1.tgz")
    assert names(lab) == {"v1.10.0", "v1.9.0", "v2.0.0-rc.1"}
    assert "OCI registries" in enter("helm pull mine/tiny --version 0.1.0")
    lab.downloads = False
    enter("helm pull mine/tiny")
    assert User(lab).session.read_file("tiny-1.10.0.tgz") == files.files["/charts/1.10.0.tgz"]


def test_helms_files_on_the_node_grant_nothing(files, repository, lab):
    run_script(lab, f"helm repo add mine {repository}")
    for script, typed in [
        ("helm repo update; helm pull mine/tiny; sed -i s/1.10.0.tgz/x/ .cache/helm/*/*.json", "helm pull mine/tiny"),
        ("sed -i s/charts/secret/ .config/helm/repositories.yaml", "helm repo update"),
    ]:
        lab.node("control-plane-1").run(script)
        output = run_script(lab, typed)
        assert output.exit_code and "type `helm repo add`" in output.stdout + output.stderr
    assert files.paths == ["/charts/index.yaml"]


def test_a_public_index_cannot_name_a_local_chart(files, repository, lab, monkeypatch):
    fetch = native.fetch
    monkeypatch.setattr(native, "fetch", lambda *arguments: fetch(*arguments)._replace(is_public=True))
    assert "private or local" in run_script(lab, f"helm install a tiny --repo {repository}").stderr
    assert files.paths == ["/charts/index.yaml"]


@pytest.mark.parametrize("options", ["", "2>&1", "2>/dev/null", "-s"])
def test_each_notice_of_curl_has_its_own_line(files, enter, options):
    lines = enter(f"curl -O -H 'X-Test: 1' {files.url}/v1/a.yaml {options}").splitlines()
    assert [line.index("k8slab:") for line in lines if "k8slab:" in line] == [0, 0]
    assert lines[0]
