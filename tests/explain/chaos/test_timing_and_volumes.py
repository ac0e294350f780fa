"""No run passes by luck of timing, or because the lab's volumes allow more than real ones."""

from copy import deepcopy

import pytest

from tests.explain.chaos.applications import CLAIM, DOWNTIME, database, deployed, manifest, server

DATA = {"volumeMounts": [{"name": "data", "mountPath": "/data"}]}
REDIS = {"image": "redis:7", "lifecycle": None, **DATA}
ON_CLAIM = {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}
CLAIMED = manifest("v1", "PersistentVolumeClaim", "data", **CLAIM)
ON_HOST = [
    manifest(
        "v1",
        "PersistentVolume",
        "data",
        accessModes=["ReadWriteOnce"],
        capacity={"storage": "1Gi"},
        hostPath={"path": "/srv/db"},
    ),
    manifest("v1", "PersistentVolumeClaim", "data", **CLAIM, storageClassName=""),
]
ON_NFS = deepcopy(ON_HOST)
ON_NFS[0]["spec"] |= {"hostPath": None, "nfs": {"server": "files", "path": "/srv"}}
FOR_EVER = [{"key": "node.kubernetes.io/unreachable", "operator": "Exists"}]


def redis(pod=(), volumes=(CLAIMED,), **spec):
    spec = {"replicas": 1, "strategy": {"type": "Recreate"}} | spec
    return [*volumes, *server("db", port=6379, container=REDIS, pod=ON_CLAIM | dict(pod), **spec)]


def row(objects, experiment, objectives=DOWNTIME):
    return deployed(objects).chaos(experiments=experiment, objectives=objectives, rps=5, fixes=False).rows[0]


def test_an_autoscaler_scales_down_first():
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    behaviour = {"scaleDown": {"policies": [{"type": "Pods", "value": 1, "periodSeconds": 400}]}}
    scaler = manifest(
        "autoscaling/v2", "HorizontalPodAutoscaler", "web", scaleTargetRef=target, maxReplicas=5, behavior=behaviour
    )
    found = row([*server(container={"resources": {"requests": {"cpu": "500m"}}}), scaler], "node-failure")
    assert "one replica" in found["cause"] and "minReplicas" in found["cause"]


@pytest.mark.thorough(keep_every=4)
@pytest.mark.parametrize(
    ("objects", "objective", "cause"),
    [
        (redis(), {"downtime": "10m"}, ""),
        (redis({"tolerations": FOR_EVER}), {"downtime": "10m"}, "tolerates"),
        (redis({"tolerations": FOR_EVER}), {"lost": 1_000_000}, "tolerates"),
        (redis({"tolerations": FOR_EVER}), {"downtime": "10m", "force_delete": True}, "tolerates"),
        (database(), {"downtime": "10m"}, "waits for the node"),
        (database(), {"downtime": "10m", "force_delete": True}, ""),
        (database(), {"downtime": "any"}, ""),
    ],
)
def test_a_failed_node_outlasts_the_objective(objects, objective, cause):
    found = row(objects, "node-failure", {"databases": objective})
    assert found["passed"] == (not cause) and cause in found["cause"], found


@pytest.mark.parametrize("delay", [10, 100])
def test_a_late_probe_that_checks_nothing_lets_a_hanging_version_in(delay):
    probe = {"exec": {"command": ["true"]}, "initialDelaySeconds": delay}
    assert (
        "probe of `deployment/web` succeeds" in row(server(container={"readinessProbe": probe}), "bad-rollout")["cause"]
    )


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize(
    ("objects", "experiment", "cause"),
    [
        (redis(), "rollout", ""),
        (redis(strategy={"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}), "rollout", "second server"),
        (redis(replicas=2), "delete-pod", "share one data directory"),
        (redis(volumes=ON_HOST), "drain", "`hostPath` volume, which stays behind"),
        ([CLAIMED, *server(container=DATA, pod=ON_CLAIM)], "delete-pod", "ReadWriteOnce"),
        ([*ON_HOST, *server(container=DATA, pod=ON_CLAIM)], "delete-pod", "each node has other files"),
        ([*ON_NFS, *server(container=DATA, pod=ON_CLAIM)], "delete-pod", ""),
        (database("postgres:16", path="/var/lib/postgresql"), "delete-pod", "`VOLUME`"),
    ],
)
def test_a_volume_is_judged_by_what_it_is(objects, experiment, cause):
    found = row(objects, experiment)
    assert found["passed"] == (not cause) and cause in found["cause"], found


@pytest.mark.parametrize(
    ("image", "mount"),
    [
        ("postgres:16", {"mountPath": "/var/lib/postgresql/data", "subPath": "data"}),
        ("postgres:18", {"mountPath": "/var/lib/postgresql"}),
    ],
)
def test_a_new_volume_suits_the_real_image(image, mount):
    container = {"image": image, "lifecycle": None, "env": [{"name": "POSTGRES_PASSWORD", "value": "secret"}]}
    lab = deployed(server("db", port=5432, container=container, replicas=1))
    report = lab.chaos(experiments="delete-pod", objectives=DOWNTIME, rps=5)
    assert report.weaknesses[0].fix.verified, report.text
    assert all(f"{name}: {value}\n" in report.diff for name, value in mount.items())
    assert ("subPath" in report.diff) == ("subPath" in mount)


def test_podinfo_needs_no_hook():
    container = {"image": "stefanprodan/podinfo:6.7.1", "lifecycle": None}
    assert row(server(port=9898, container=container, replicas=2), "rollout")["passed"]
