"""Kustomizations: what kubectl v1.36 prints for the folders in `kustomize/` stands in their `expected.yaml`."""

from __future__ import annotations

from pathlib import Path

import pytest

from k8slab import Lab
from k8slab.notebook.terminal.host_disk import HostDisk

FOLDERS = Path(__file__).parent / "kustomize"
EXPECTED = sorted(path.parent.relative_to(FOLDERS).as_posix() for path in FOLDERS.rglob("expected.yaml"))
POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: c, image: i}]}\n"


@pytest.fixture(scope="module")
def lab():
    return Lab(workers=1)


@pytest.mark.parametrize("name", EXPECTED)
def test_what_is_built(lab, name):
    found = lab.kubectl(["kustomize", str(FOLDERS / name)], echo=False)
    assert found.stdout == (FOLDERS / name / "expected.yaml").read_text(encoding="utf-8")


def test_outdated_fields_are_named(lab):
    found = lab.kubectl(["kustomize", str(FOLDERS / "legacy/overlay")], echo=False).stderr.splitlines()
    assert [line.split("'")[1] for line in found] == ["bases", "imageTags", "patchesJson6902", "patchesStrategicMerge"]


@pytest.mark.parametrize(
    ("content", "problem"),
    [
        ("", "kustomization.yaml is empty"),
        ("resurces: [a.yaml]", 'invalid Kustomization: json: unknown field "resurces"'),
        ("resources: [a.yaml", "invalid Kustomization: yaml: line 1: did not find expected ',' or ']'"),
        ("resources: a.yaml", "invalid Kustomization: resources: expected list, got text"),
        (
            "resources: [a.yaml]\nreplicas: [{name: b, count: 2}]",
            "resource with name b does not match a config with the following GVK [Deployment.[noVer].[noGrp] "
            "StatefulSet.[noVer].[noGrp] ReplicaSet.[noVer].[noGrp] ReplicationController.[noVer].[noGrp]]",
        ),
        (
            "resources: [a.yaml]\npatches: [{patch: '{apiVersion: v1, kind: Pod, metadata: {name: b}}'}]",
            'no resource matches strategic merge patch "Pod.v1.[noGrp]/b.[noNs]": no matches for Id '
            "Pod.v1.[noGrp]/b.[noNs]; failed to find unique target for patch Pod.v1.[noGrp]/b.[noNs]",
        ),
        (
            "resources: [a.yaml]\nreplacements: [{source: {kind: Pod}, targets: [{select: {}, fieldPaths: [x.y]}]}]",
            'unable to find field "x.y" in replacement target',
        ),
        ("configMapGenerator: [{name: x, literals: [a=1, a=2]}]", "configmap x illegally repeats the key `a`"),
        (
            "resources: ['https://a.example/a.yaml']",
            "accumulating resources from 'https://a.example/a.yaml': k8slab: remote resources are not simulated. "
            "Download the files with `curl -LO`, and list their names",
        ),
        ("vars: [{name: A}]", "k8slab: vars in a kustomization is not simulated: use replacements"),
    ],
)
def test_what_is_wrong(lab, tmp_path, content, problem):
    (tmp_path / "kustomization.yaml").write_text(content, encoding="utf-8")
    (tmp_path / "a.yaml").write_text(POD, encoding="utf-8")
    found = lab.kubectl(["kustomize", str(tmp_path)], echo=False)
    assert (found.stdout, found.stderr, found.exit_code) == ("", f"error: {problem}\n", 1)


def test_files_outside_are_refused_unless_allowed(lab, tmp_path):
    (tmp_path / "in").mkdir()
    (tmp_path / "in/kustomization.yaml").write_text("resources: [../a.yaml]", encoding="utf-8")
    (tmp_path / "a.yaml").write_text(POD, encoding="utf-8")
    folder = str(tmp_path / "in")
    assert "security; file" in lab.kubectl(["kustomize", folder], echo=False).stderr
    allowed = lab.kubectl(["kustomize", folder, "--load-restrictor=LoadRestrictionsNone"], echo=False)
    assert allowed.stdout.startswith("apiVersion: v1\nkind: Pod\n")


def test_folders_kept_from_a_grader_stay_closed(lab, monkeypatch):
    def read(name):
        raise FileNotFoundError(name)

    monkeypatch.setattr(HostDisk, "reader", read)
    found = lab.kubectl(["kustomize", str(FOLDERS / "merging")], echo=False)
    assert (found.stdout, found.exit_code) == ("", 1)
    assert "not a valid directory" in found.stderr


def test_a_kustomization_lives_in_the_cluster():
    lab, folder = Lab(workers=1), str(FOLDERS / "components/with")

    def ask(*command):
        return lab.kubectl([*command, "-k", folder], echo=False)

    assert ask("diff").exit_code == 1
    assert ask("apply").stdout == "secret/c-mail-ht28g67h7c created\ndeployment.apps/c-web created\n"
    assert ask("apply").stdout == "secret/c-mail-ht28g67h7c unchanged\ndeployment.apps/c-web unchanged\n"
    assert ask("diff").text == ""
    assert ask("get", "-o", "name").stdout == "secret/c-mail-ht28g67h7c\ndeployment.apps/c-web\n"
    assert lab.run_until_ready("1m")
    assert ask("delete").stdout.count("deleted from default namespace") == 2
    assert ask("get").stderr.count("NotFound") == 2
    assert ask("apply", "-f", folder).stderr == "error: only one of -f or -k can be specified\n"


def test_a_diff_tells_no_secrets(tmp_path):
    lab, path = Lab(workers=0), tmp_path / "s.yaml"
    lab.kubectl("create secret generic s --from-literal=a=x --from-literal=b=x", echo=False)
    path.write_text("apiVersion: v1\nkind: Secret\nmetadata: {name: s}\ndata: {a: eA==, b: eQ==}\n", encoding="utf-8")
    shown = lab.kubectl(["diff", "-f", str(path)], echo=False).stdout
    assert "   a: '***'\n-  b: '*** (before)'\n+  b: '*** (after)'\n" in shown
