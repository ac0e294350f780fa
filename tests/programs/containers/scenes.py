"""Pods in few words, for tests of what happens in their containers."""

import json

from k8slab import Lab


def container(image, script="", name="c", **more):
    """One whose command is a script, or else its image's."""
    return {"name": name, "image": image, **({"command": ["sh", "-c", script]} if script else {}), **more}


def hook(kind, script):
    """What a container has for a hook."""
    return {"lifecycle": {kind: {"exec": {"command": ["sh", "-c", script]}}}}


def mounts(**places):
    """What a container has for volumes at these places; each is an emptyDir unless the Pod has one of its name."""
    return {"volumeMounts": [{"name": name, "mountPath": path} for name, path in places.items()]}


class Scene:
    """A lab with the Pod `p`, which has run for half a minute; `files` are in a volume of that name."""

    def __init__(self, *containers, files=None, mode=0o644, **spec):
        self.lab = Lab(workers=1)
        self.apply("ConfigMap", "files", data=files or {})
        names = dict.fromkeys(mount["name"] for each in containers for mount in each.get("volumeMounts", ()))
        given = {"configMap": {"name": "files", "defaultMode": mode}}
        volumes = [{"name": name, **(given if name == "files" else {"emptyDir": {}})} for name in names]
        self.apply("Pod", "p", spec={"containers": containers, "volumes": volumes, **spec})
        self.lab.run("30s")

    def apply(self, kind, name, **fields):
        """Make an object, or change it."""
        self.lab.apply(json.dumps({"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **fields}), echo=False)

    def kubectl(self, line):
        """All that a command says."""
        result = self.lab.kubectl(line, echo=False)
        return result.stdout + result.stderr

    def sh(self, script, name="c"):
        """All that a script says in a container."""
        return self.kubectl(f"exec p -c {name} -- sh -c '{script}'")

    def log(self, name="c"):
        """A container's log."""
        return self.kubectl(f"logs p -c {name}")

    def restarts(self):
        """How often each container has started again, by their names' order."""
        return self.kubectl("get pod p -o jsonpath={.status.containerStatuses[*].restartCount}")

    def seconds_to_delete(self):
        """How long the Pod takes to go."""
        before = self.lab.now
        self.kubectl("delete pod p")
        return self.lab.now - before
