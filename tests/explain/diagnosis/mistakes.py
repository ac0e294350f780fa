"""The labs of the entries in ``mistakes.yaml`` and ``debugging_pages.yaml``."""

from pathlib import Path

import yaml

from k8slab import Lab

MISTAKES, DEBUGGING_PAGES = (
    yaml.safe_load(Path(__file__).with_name(name).read_text(encoding="utf-8"))
    for name in ("mistakes.yaml", "debugging_pages.yaml")
)


def manifest(lab, entry):
    """Complete an object that has `name`, `namespace` and `finalizers` at its top level, and no `apiVersion`."""
    metadata = {key: entry[key] for key in ("name", "namespace", "finalizers") if key in entry}
    rest = {key: value for key, value in entry.items() if key not in metadata}
    return {"apiVersion": lab.client.scheme.resource(entry["kind"].lower()).api_version, "metadata": metadata, **rest}


def build(mistake, with_web=True):
    lab = Lab(workers=2, seed=1)
    if "install" in mistake:
        lab.install(mistake["install"], echo=False)
    container = {"name": "web", "image": "nginx:1.29", **mistake.get("container", {})}
    template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [container], **mistake.get("pod", {})}}
    spec = {"replicas": mistake.get("replicas", 1), "selector": {"matchLabels": {"app": "web"}}, "template": template}
    web = [{"kind": "Deployment", "name": "web", "spec": spec}] if with_web else []
    for entry in (*mistake.get("objects", ()), *web):
        lab.apply(manifest(lab, entry), echo=False)
        lab.run("1s")
    for step in mistake.get("steps", ()):
        result = lab.kubectl(step, echo=False)
        assert not result.exit_code, result.stderr
        lab.run("1s")
    lab.run("3m")
    return lab
