"""Builders of small manifests, and a lab that applies them."""

from k8slab import Lab

SLEEPER = {"name": "main", "image": "busybox:1.37", "command": ["sleep", "3600"]}
VERSIONS = {"Job": "batch/v1", "CronJob": "batch/v1", "ReplicationController": "v1"}


def manifest(kind, name, version="v1", labels=None, **content):
    """Return a manifest. The name may start with a namespace, as in `team/web`."""
    namespace, _, name = name.rpartition("/")
    metadata = {"name": name, "labels": labels or {}, **({"namespace": namespace} if namespace else {})}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, **content}


def pod(name="web", container=None, labels=None, **spec):
    return manifest("Pod", name, labels=labels, spec={"containers": [SLEEPER | (container or {})], **spec})


def template(container=None, **spec):
    spec = {"containers": [SLEEPER | (container or {})], "terminationGracePeriodSeconds": 1, **spec}
    return {"metadata": {"labels": {"app": "web"}}, "spec": spec}


def workload(kind, pods=None, **spec):
    selector = {} if kind in VERSIONS else {"selector": {"matchLabels": {"app": "web"}}}
    return manifest(
        kind, "web", VERSIONS.get(kind, "apps/v1"), spec={"template": pods or template(), **selector, **spec}
    )


def claim(name="data", **spec):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}, **spec}
    return manifest("PersistentVolumeClaim", name, spec=spec)


def volume(name, labels=None, **spec):
    spec = {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}, **spec}
    return manifest("PersistentVolume", name, labels=labels, spec=spec)


def mounting(name="web", **source):
    """Return a Pod that has a volume at `/data`."""
    return pod(name, {"volumeMounts": [{"name": "data", "mountPath": "/data"}]}, volumes=[{"name": "data", **source}])


def started(*manifests, wait="15s", **options):
    lab = Lab(**{"workers": 1} | options)
    apply(lab, *manifests, wait=wait)
    return lab


def apply(lab, *manifests, wait="15s"):
    for each in manifests:
        lab.apply(each, echo=False)
    lab.run(wait)


def kubectl(lab, command):
    result = lab.kubectl(command, echo=False)
    assert result.exit_code == 0, result.stderr
    return result.stdout.strip()


def inside(lab, script, name="web"):
    return kubectl(lab, ["exec", name, "--", "sh", "-c", script])


def status(lab, name="web"):
    return lab.get(f"pod/{name}").status.containerStatuses[0]


def names(lab, kind="pods"):
    return [each.metadata.name for each in lab.list(kind, namespace="default")]
