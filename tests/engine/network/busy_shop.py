"""A shop under load, and three outages of it."""

from functools import cache, wraps

from k8slab import Lab, Program

HTTP, TCP = {"httpGet": {"path": "/", "port": 80}}, {"tcpSocket": {"port": 80}}


def forked(build):
    """Build a lab once for each set of arguments, and return a fork of it."""
    built = cache(build)
    return wraps(build)(lambda *args, **options: built(*args, **options).fork())


def shop(replicas=1, limit=None, probes=None, seed=1, **program):
    """Return a lab whose Service `shop` has ready replicas of a program with these fields."""
    lab, labels = Lab(workers=2, seed=seed), {"app": "shop"}
    lab.images["shop"] = Program(ports=(80,), **program)
    resources = {"requests": {"cpu": "100m"}, "limits": {"cpu": limit}} if limit else {}
    container = {"name": "shop", "image": "shop", "resources": resources, "readinessProbe": TCP | {"periodSeconds": 2}}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [container | (probes or {})]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": labels}, "template": template}
    lab.apply({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "shop"}, "spec": spec}, echo=False)
    lab.kubectl("expose deployment shop --port=80", echo=False)
    lab.run("90s")
    return lab


def pods(lab):
    return lab.list("pods", namespace="default")


def restarts(lab):
    return sum(pod.status.containerStatuses[0].restartCount for pod in pods(lab))


def recent_success(load, seconds):
    recent = load.seconds[-seconds:]
    return sum(one.answered for one in recent) / sum(one.answered + one.lost for one in recent)


@forked
def lost_replica(handler="httpGet", seed=1):
    """Four replicas at 80% of their capacity lose one of them."""
    liveness = (HTTP if handler == "httpGet" else TCP) | {
        "initialDelaySeconds": 25,
        "periodSeconds": 5,
        "failureThreshold": 2,
    }
    lab = shop(4, "500m", {"livenessProbe": liveness}, seed, ready_after="20s", cpu_per_request="50ms", backlog=100)
    lab.traffic("svc/shop", rps=32, timeout="5s")
    lab.run("20s")
    lab.kubectl(f"delete pod {pods(lab)[0].metadata.name} --wait=false", echo=False)
    lab.run("2m")
    return lab


@forked
def short_spike(limit="200m", retries=2, seed=1):
    """A load of two thirds of the capacity exceeds it for ten seconds."""
    lab = shop(2, limit, seed=seed, cpu_per_request="20ms", backlog=50)
    lab.traffic("svc/shop", rps="0s=13,10s=13,11s=26,20s=26,21s=13", retries=retries)
    lab.run("80s")
    return lab


@forked
def late_autoscaler(least=2, seed=1):
    """The load on Pods that need a minute to start grows fivefold."""
    lab = shop(least, "500m", seed=seed, ready_after="60s", cpu_per_request="50ms", backlog=50)
    lab.kubectl(f"autoscale deployment shop --min={least} --max=8 --cpu=300%", echo=False)
    lab.traffic("svc/shop", rps="0s=6,10s=6,20s=30", timeout="2s")
    lab.run("70s")
    return lab
