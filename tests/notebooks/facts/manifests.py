"""Probes for the lesson on manifests."""

from tests.notebooks.lessons import COURSE, load, source
from tests.notebooks.probes import kubectl


def the_four_mistakes_give_their_errors(lab):
    cells = {cell["id"]: source(cell) for cell in load(COURSE.entry("manifests").path)["cells"]}
    errors = {
        "typo": 'unknown field "spec.containers[0].imgae"',
        "type": "cannot unmarshal number",
        "indentation": "mapping values are not allowed",
        "selector": "`selector` does not match template `labels`",
    }
    for name, error in errors.items():
        assert error in lab.kubectl("create -f -", stdin=cells[f"task-{name}"], echo=False).stderr


def kinds_have_their_api_versions(lab):
    versions = {row.split()[-1]: row.split()[-3] for row in kubectl(lab, "api-resources").splitlines()}
    assert [versions[kind] for kind in ("Pod", "Service", "Deployment")] == ["v1", "v1", "apps/v1"]


def the_map_shows_both_pods(lab):
    text = lab.map().text
    assert "Pod/page" in text
    assert "Pod/help" in text


def apply_leaves_unlisted_fields_alone(lab):
    manifest = kubectl(lab, "create deployment new --image=nginx:1.29 --dry-run=client -o yaml")
    assert "  replicas: 1\n" in manifest
    manifest = manifest.replace("  replicas: 1\n", "")
    kubectl(lab, "apply -f -", manifest)
    kubectl(lab, "scale deployment new --replicas=5")
    kubectl(lab, "apply -f -", manifest)
    assert lab.get("deployment/new").spec.replicas == 5
