"""`k8slab chaos` with fixes, and the check of the project's last milestone, each beside release 1.0 in the same run.

The applications have the images, replicas, probes and volumes of Online Boutique and of Docker's voting application.
"""

from __future__ import annotations

import json
import resource
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from benchmarks.measure import Figure, sized
from benchmarks.release import ROOT, Release, python

VERSION, COMMIT = "1.0.0", "07b70900"
REPEATS = sized(3, 1)
_BOUTIQUE = "us-central1-docker.pkg.dev/google-samples/microservices-demo/{}:v0.10.3"
_PORTS = {
    **{"ad": 9555, "cart": 7070, "checkout": 5050, "currency": 7000, "email": 8080, "payment": 50051},
    **{"productcatalog": 3550, "recommendation": 8080, "shipping": 50051},
}
#: The program that prints the CPU time of checking the reference solution, after the imports.
_CHECK = """
import json, time
from pathlib import Path
from k8slab.course import ProjectExercise

Path("checks.py").write_text('from k8slab import course\\nCHECKS = course.milestone_checks("project-survive")')
exercise = ProjectExercise("project-survive", folder=Path.cwd())
for name, text in json.loads(Path("solution.json").read_text()).items():
    (exercise.path / name).write_text(text)
exercise.lab()
start = time.process_time()
assert "20 of 20" in str(exercise.check())
print(time.process_time() - start)
"""


def figures() -> Iterator[Figure]:
    """Measure the CPU time of all processes, with this checkout and with the release from git's history."""
    with tempfile.TemporaryDirectory() as name:
        # An exercise is loaded from the folder that has its name.
        (folder := Path(name, "project-survive")).mkdir()
        release = Release(VERSION, COMMIT, folder)
        applications = [("Online Boutique", _boutique()), ("the voting application", _voting())]
        for title, objects in sized(applications, applications[1:]):
            (folder / "app.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
            yield release.compare(f"`k8slab chaos` with fixes, on {title}", _chaos, REPEATS)
        (folder / "solution.json").write_text(json.dumps(_solution()))
        yield release.compare("checking `project-survive`", _check, REPEATS)


def _chaos(tree: Path, folder: Path) -> float:
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    if "+  replicas: 2" not in (report := python(tree, folder, "-m", "k8slab", "chaos", "-f", "app.json")):
        sys.exit(f"error: the report has no fix:\n{report}")
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


def _check(tree: Path, folder: Path) -> float:
    return float(python(tree, folder, "-c", _CHECK).split()[-1])


def _solution() -> dict[str, str]:
    cells = json.loads((ROOT / "exercises/project-survive/exercise.ipynb").read_text(encoding="utf-8"))["cells"]
    parts = ("".join(one["source"]).partition("\n") for one in cells)
    return {first.split()[1]: text for first, _newline, text in parts if first.startswith("%%solution")}


def _workload(
    name: str, image: str, port: int = 0, data: str = "", kind: str = "ClusterIP", **container: Any
) -> list[Any]:
    """Return a Deployment with one replica, and a Service if it has a port. ``data`` is the path of an `emptyDir`."""
    labels, main = {"app": name}, {"name": "server", "image": image, **container}
    main |= {"ports": [{"containerPort": port}]} if port else {}
    main |= {"volumeMounts": [{"name": "data", "mountPath": data}]} if data else {}
    pod = {"containers": [main], "volumes": [{"name": "data", "emptyDir": {}}] if data else []}
    spec = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}
    service = {"type": kind, "selector": labels, "ports": [{"port": port}]}
    objects = [("apps/v1", "Deployment", spec), *([("v1", "Service", service)] if port else [])]
    return [
        {"apiVersion": version, "kind": one, "metadata": {"name": name}, "spec": own} for version, one, own in objects
    ]


def _variables(values: dict[str, str]) -> list[dict[str, str]]:
    return [{"name": name, "value": value} for name, value in values.items()]


def _boutique() -> list[Any]:
    addresses = {f"{name.upper()}_SERVICE_ADDR": f"{name}service:{port}" for name, port in _PORTS.items()}
    resources = {"requests": {"cpu": "100m", "memory": "64Mi"}, "limits": {"cpu": "200m", "memory": "512Mi"}}
    found = _workload("redis-cart", "redis:alpine", 6379, "/data", readinessProbe={"tcpSocket": {"port": 6379}})
    for name, port in _PORTS.items():
        calls = {"cart": {"REDIS_ADDR": "redis-cart:6379"}, "checkout": addresses}.get(name, {})
        probes = {one: {"grpc": {"port": port}} for one in ("readinessProbe", "livenessProbe")}
        own = {"env": _variables({"PORT": str(port), **calls}), "resources": resources, **probes}
        found += _workload(f"{name}service", _BOUTIQUE.format(f"{name}service"), port, **own)
    probe = {"httpGet": {"path": "/_healthz", "port": 8080}, "initialDelaySeconds": 10}
    front: dict[str, Any] = {"env": _variables(addresses), "resources": resources, "readinessProbe": probe}
    found += _workload("frontend", _BOUTIQUE.format("frontend"), 8080, kind="LoadBalancer", **front)
    return found + _workload("loadgenerator", _BOUTIQUE.format("loadgenerator"))


def _voting() -> list[Any]:
    image = "dockersamples/examplevotingapp_{}"
    login = _variables({"POSTGRES_USER": "postgres", "POSTGRES_PASSWORD": "postgres"})
    return [
        *_workload("db", "postgres:15-alpine", 5432, "/var/lib/postgresql/data", env=login),
        *_workload("redis", "redis:alpine", 6379, "/data"),
        *_workload("result", image.format("result"), 80, kind="NodePort"),
        *_workload("vote", image.format("vote"), 80, kind="NodePort"),
        *_workload("worker", image.format("worker")),
    ]
