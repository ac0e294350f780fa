"""Small applications for the chaos tests. Without arguments, each part is hardened."""

from k8slab import Lab

PRE_STOP = {"preStop": {"sleep": {"seconds": 5}}}
#: A single database cannot avoid a downtime.
DOWNTIME = {"databases": {"downtime": "10m"}}
SERVERS = {
    "redis:7": (6379, "/data", {}),
    "postgres:16": (5432, "/var/lib/postgresql/data", {"POSTGRES_USER": "shop", "POSTGRES_PASSWORD": "secret"}),
    "mysql:8.4": (3306, "/var/lib/mysql", {"MYSQL_ROOT_PASSWORD": "secret"}),
    "mariadb:11": (3306, "/var/lib/mysql", {"MARIADB_ROOT_PASSWORD": "secret"}),
    "mongo:7": (27017, "/data/db", {"MONGO_INITDB_ROOT_USERNAME": "a", "MONGO_INITDB_ROOT_PASSWORD": "secret"}),
    "rabbitmq:3": (5672, "/var/lib/rabbitmq", {}),
}
CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}


def manifest(version, kind, name, **spec):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, "labels": {"app": name}}, "spec": spec}


def server(name="web", kind="Deployment", port=80, container=None, pod=None, **spec):
    """Return a workload and its Service. A value of None removes a default."""
    labels = {"app": name}
    main = {"name": name, "image": "nginx:1.28", "readinessProbe": {"tcpSocket": {"port": port}}, "lifecycle": PRE_STOP}
    pod = {"containers": [main | (container or {})], **(pod or {})}
    spec = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}} | spec
    spec = spec if kind == "DaemonSet" else {"replicas": 3} | spec
    workload = manifest("v1", kind, name, **pod) if kind == "Pod" else manifest("apps/v1", kind, name, **spec)
    return [workload, manifest("v1", "Service", name, selector=labels, ports=[{"port": port}])]


def budget(name="web", **spec):
    return [manifest("policy/v1", "PodDisruptionBudget", name, selector={"matchLabels": {"app": name}}, **spec)]


def database(image="redis:7", volume="claim", path=None, replicas=1, **container):
    port, directory, env = SERVERS[image]
    container = {
        "image": image,
        "lifecycle": None,
        "env": [{"name": k, "value": v} for k, v in env.items()],
    } | container
    container["volumeMounts"] = [{"name": "data", "mountPath": path or directory}] if volume else []
    pod = {"volumes": [{"name": "data", **volume}]} if isinstance(volume, dict) else {}
    claims = [{"metadata": {"name": "data"}, "spec": CLAIM}] if volume == "claim" else []
    return server("db", "StatefulSet", port, container, pod, replicas=replicas, volumeClaimTemplates=claims)


def proxy(location, **spec):
    """Return the workload web with an nginx configuration."""
    data = {"default.conf": f"server {{ listen 80; location / {{ return 200 ok; }} location /api {{ {location} }} }}"}
    mounts = {"volumeMounts": [{"name": "conf", "mountPath": "/etc/nginx/conf.d"}]}
    pod = {"volumes": [{"name": "conf", "configMap": {"name": "conf"}}]} | spec.pop("pod", {})
    config = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "conf"}, "data": data}
    return [config, *server(container=mounts, pod=pod, **spec)]


def affinity(kind, name="web", topology="kubernetes.io/hostname"):
    term = {"labelSelector": {"matchLabels": {"app": name}}, "topologyKey": topology}
    return {"affinity": {kind: {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}}


def deployed(objects, **setup):
    lab = Lab(**setup)
    lab.apply(objects, echo=False)
    lab.run("1m")
    return lab
