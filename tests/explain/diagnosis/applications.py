"""Small labs with clients and servers, for the tests of verdicts."""

from k8slab import Lab
from tests.explain.diagnosis.mistakes import manifest


def deployment(name, image="nginx:1.29", script="", env=(), pod=(), **container):
    """Return a Deployment. A variable's value is a string, or the name and key of a Secret."""
    variables = [
        {"name": key, "value": value}
        if isinstance(value, str)
        else {"name": key, "valueFrom": {"secretKeyRef": {"name": value[0], "key": value[1]}}}
        for key, value in dict(env).items()
    ]
    container |= {"name": "main", "image": image, "env": variables} | (
        {"command": ["sh", "-c", script]} if script else {}
    )
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container], **dict(pod)}}
    return {
        "kind": "Deployment",
        "name": name,
        "spec": {"selector": {"matchLabels": {"app": name}}, "template": template},
    }


def service(name, port=80, app=""):
    return {"kind": "Service", "name": name, "spec": {"selector": {"app": app or name}, "ports": [{"port": port}]}}


def secret(name, **data):
    return {"kind": "Secret", "name": name, "stringData": data}


def caller(name, command, image="busybox:1.37", **rest):
    return deployment(name, image, f"while true; do {command}; sleep 15; done", **rest)


def started(*objects, steps=()):
    lab = Lab(workers=2, seed=1)
    for entry in objects:
        lab.apply(manifest(lab, entry), echo=False)
    for step in steps:
        kubectl(lab, step)
    lab.run("2m")
    return lab


def kubectl(lab, command):
    return lab.kubectl(command, echo=False).stdout.strip()


def apply(lab, fix):
    for command in fix.commands:
        assert lab.node("control-plane-1").run(command).exit_code == 0, command
    lab.run("1m")
