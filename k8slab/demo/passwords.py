"""Secrets, settings and claims that Pods wait for and no manifest has: people make them by hand beforehand."""

from __future__ import annotations

import base64
from collections.abc import Iterator
from typing import NamedTuple

from k8slab.cluster.standins.generated_secrets import contents, wanted
from k8slab.containers.images.existence import slipped
from k8slab.lab import Lab

VALUE = "changeme"
CLAIMS = "persistentvolumeclaims"
KINDS = ("secrets", "configmaps", CLAIMS)
PROMISED = "No manifest defines these objects, so the demo creates them:"


CLAIM = """\
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{name: {}, namespace: {}}}
spec: {{accessModes: [ReadWriteMany], resources: {{requests: {{storage: 1Gi}}}}}}
"""


class Missing(NamedTuple):
    """A Secret, a ConfigMap or a claim that is not there, and the keys that Pods name."""

    resource: str
    namespace: str
    name: str
    keys: tuple[str, ...]
    mounted: bool

    @property
    def command(self) -> str:
        """How kubectl makes it; "" where it takes a file."""
        if self.mounted:
            return ""
        kind = "secret generic" if self.resource == "secrets" else "configmap"
        literals = "".join(f" --from-literal={key}={VALUE}" for key in self.keys)
        return f"create {kind} {self.name} -n {self.namespace}{literals}"

    def manifest(self, now: int) -> str:
        """The claim, or the Secret with a certificate and its key, as YAML; `now` is in Unix seconds."""
        if self.resource == CLAIMS:
            return CLAIM.format(self.name, self.namespace)
        data = contents(self.name, self.namespace, self.name, now, set(self.keys))
        rows = "".join(f"  {key}: {base64.b64encode(text.encode()).decode()}\n" for key, text in data.items())
        head = f"apiVersion: v1\nkind: Secret\nmetadata: {{name: {self.name}, namespace: {self.namespace}}}\n"
        return f"{head}data:\n{rows}"


def missing(lab: Lab) -> Iterator[Missing]:
    """What Pods wait for, apart from slips of the pen: names that are nearly those of others that are there.

    Files that ConfigMaps hold are left to who wrote the application: nobody can guess them.
    """
    there = {(kind, each.metadata.namespace, each.metadata.name) for kind in KINDS for each in lab.list(kind)}
    found: dict[tuple[str, str, str], tuple[set[str], bool]] = {}
    for pod in lab.list("pods"):
        namespace, volumes = pod.metadata.namespace, pod.spec.volumes or ()
        mounted = {("secrets", volume.secret.secretName) for volume in volumes if volume.secret is not None}
        mounted |= {("configmaps", volume.configMap.name) for volume in volumes if volume.configMap is not None}
        claims = [each.persistentVolumeClaim.claimName for each in volumes if each.persistentVolumeClaim is not None]
        mounted |= {(CLAIMS, claim) for claim in claims}
        for (resource, name), keys in {**wanted(pod), **{(CLAIMS, claim): set() for claim in claims}}.items():
            near = any((resource, namespace) == (kind, where) and slipped(name, other) for kind, where, other in there)
            is_mounted = (resource, name) in mounted
            if (resource, namespace, name) in there or near or (is_mounted and resource == "configmaps"):
                continue
            known, before = found.setdefault((resource, namespace, name), (set(), False))
            known.update(keys)
            found[resource, namespace, name] = known, before or is_mounted
    for (resource, namespace, name), (keys, is_mounted) in found.items():
        yield Missing(resource, namespace, name, tuple(sorted(keys)), is_mounted)
