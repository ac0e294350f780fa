"""An author's own scenario or saved lab in an embedded cluster."""

from __future__ import annotations

import json
from base64 import b64encode

import pytest

from k8slab import Lab
from k8slab.errors import K8sLabError
from k8slab.notebook.sandbox import embedding


def encoded(text):
    return b64encode(text.encode()).decode()


def scenario(*steps, **fields):
    return encoded(json.dumps({"title": "Mine", "steps": steps, **fields}))


def config_map(name):
    return encoded(f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\n")


def outputs(content, files):
    slides = embedding.present("mine.yaml", content, files, "light")
    performance, printed = slides.performance, []
    while not performance.ended:
        printed += [line.output for line in performance.next().lines]
    slides.close()
    return performance.lab, printed


def test_a_scenario_gets_its_settings_and_the_files_of_apply_and_of_commands():
    copy = ["kubectl get configmap b -o yaml > copy.yaml", "kubectl delete -f copy.yaml"]
    steps = {"apply": "../shared/a.yaml"}, {"do": ["kubectl apply -f app/b.yaml", *copy]}
    content = scenario(*steps, lab={"workers": 1}, folder="/elsewhere")
    assert embedding.scenario_files("mine.yaml", content) == ["../shared/a.yaml", "app/b.yaml"]
    lab, printed = outputs(content, {"../shared/a.yaml": config_map("a"), "app/b.yaml": config_map("b")})
    assert printed[:2] == ["configmap/a created", "configmap/b created"] and 'configmap "b" deleted' in printed[3]
    assert len(lab.list("nodes")) == 2


def test_a_scenario_reads_and_writes_no_other_file_and_downloads_nothing(tmp_path):
    (tmp_path / "private").write_text("mine")
    lines = [
        f"kubectl create configmap read --from-file={tmp_path.as_posix()}/private",
        f"kubectl config set-cluster a --kubeconfig={tmp_path.as_posix()}/written",
    ]
    lab, _printed = outputs(scenario({"do": lines}, lab={"workers": 1, "downloads": True}), {})
    assert [one.metadata.name for one in lab.list("configmaps", "default")] == ["kube-root-ca.crt"]
    assert not (tmp_path / "written").exists() and not lab.downloads


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (encoded("title: [a"), "mine.yaml: .*line 1"),
        (scenario({"apply": "/etc/web.yaml"}), "cannot read /etc/web.yaml. Name each file"),
        (scenario({"apply": "http://course.test/web.yaml"}), "cannot read http"),
        (scenario({"do": "kubectl apply -f app/"}), "cannot read app/"),
        (scenario(*({"apply": f"{number}.yaml"} for number in range(51))), "more than 50 files"),
        (scenario(lab={"workers": 51}), "more than 50 workers"),
        (scenario(lab={"wokers": 1}), "fix the settings in `lab`.*wokers"),
    ],
    ids=["syntax", "absolute", "url", "directory", "files", "workers", "setting"],
)
def test_an_unusable_scenario_is_explained(content, message):
    with pytest.raises(K8sLabError, match=f"(?s){message}"):
        embedding.present("mine.yaml", content, {}, "light")


def test_a_saved_lab_opens_unless_it_is_cut_off(tmp_path):
    lab = Lab(workers=1)
    lab.kubectl("create configmap mine", echo=False)
    lab.save(tmp_path / "mine.k8slab")
    text = (tmp_path / "mine.k8slab").read_text("utf-8")
    board = embedding.show_saved_lab("mine.k8slab", encoded(text), "dark")
    assert board.lab.history.digest() == lab.history.digest() and board.theme == "dark"
    board.close()
    with pytest.raises(K8sLabError, match=r"mine\.k8slab: The file is damaged or incomplete"):
        embedding.show_saved_lab("mine.k8slab", encoded(text[:-200]), "dark")
