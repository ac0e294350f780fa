"""`k8slab chaos --patch` gives each change that depends on a question its own file."""

import yaml

from k8slab import Lab
from k8slab.cli import main
from tests.explain.chaos.applications import server


def test_the_owner_can_drop_a_second_replica_and_keep_the_rest(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    objects = server(replicas=1, container={"image": "example/notes:1", "readinessProbe": None})
    (tmp_path / "app.yaml").write_text(yaml.safe_dump_all(objects))
    main(["chaos", "-f", "app.yaml", "--patch", "out", "--experiments=delete-pod,bad-rollout", "--rps=5"])
    question = tmp_path / "out/question-deployment-web-replicas.yaml"
    assert "run as several replicas" in question.read_text().splitlines()[0]
    whole = built_spec()
    assert whole["replicas"] == 2 and "readinessProbe" in str(whole)

    index = tmp_path / "out/kustomization.yaml"
    kustomization = yaml.safe_load(index.read_text())
    kustomization["patches"] = [one for one in kustomization["patches"] if one["path"] != question.name]
    index.write_text(yaml.safe_dump(kustomization))
    assert built_spec() == whole | {"replicas": 1}


def built_spec():
    objects = yaml.safe_load_all(Lab(workers=1).kubectl("kustomize out", echo=False).stdout)
    return next(one["spec"] for one in objects if one["kind"] == "Deployment")
