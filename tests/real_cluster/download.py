"""The download of "Take it to a real cluster", built from the reference solutions, on a real control plane."""

import re
import shlex
import zipfile

import yaml

from k8slab.course import ManifestDownload
from tests.course.download.solved_copy import solved_afternoon
from tests.real_cluster.control_plane import VERSION, ControlPlane, eventually


def apply_download(root, node):
    """Run the README's commands with the real kubectl on a cluster of one node, and return a summary.

    There is no kubelet, so the Pods are created and scheduled, but do not run.
    """
    with zipfile.ZipFile(ManifestDownload(solved_afternoon(root / "course")).save(root / "download.zip")) as archive:
        archive.extractall(root)
    folder = root / "my-manifests"
    commands = re.findall(r"^   (\w.+)$", (folder / "README.md").read_text(encoding="utf-8"), re.M)
    objects = [one for path in folder.glob("*.yaml") for one in yaml.safe_load_all(path.read_text(encoding="utf-8"))]
    runnable = [one for one in commands if one.startswith("kubectl ") and "port-forward" not in one]
    (root / "plane").mkdir()
    with ControlPlane(root / "plane") as plane:
        plane.add_node(node)
        for command in runnable:
            if command.startswith("kubectl delete "):
                _check_objects(plane, objects, commands)
                # Only a kubelet can end a scheduled Pod, so the namespaces would never go.
                command += " --wait=false"
            done = plane.run(shlex.split(command)[1:], cwd=root)
            assert done.returncode == 0, f"{command}: {done.stderr}"
            assert "Warning" not in done.stderr, f"{command}: {done.stderr}"
    skipped = ", ".join(one for one in commands if one not in runnable)
    return f"Applied the download's {len(objects)} objects to v{VERSION}. Commands not run: {skipped}."


def _check_objects(plane, objects, commands):
    """Check that each Pod gets a node, that each Service selects a Pod, and that the forwarded port exists."""
    pods = sum(one["spec"].get("replicas", 1) for one in objects if one["kind"] in ("Deployment", "Pod"))
    assert pods > 0
    eventually(lambda: sum("nodeName" in pod["spec"] for pod in plane.items("/api/v1/pods")) == pods)
    for service in (one for one in objects if one["kind"] == "Service"):
        selector = ",".join(f"{key}={value}" for key, value in service["spec"]["selector"].items())
        assert plane.kubectl(f"get pods -o name -n {service['metadata']['namespace']} -l {selector}"), service
    namespace, name, port = re.search(r"port-forward -n (\S+) (\S+) \d+:(\d+)", "\n".join(commands)).groups()
    assert port in plane.kubectl(f"get -n {namespace} {name} -o jsonpath={{.spec.ports[*].port}}").split()
