"""Missing Secrets, ConfigMaps and volume claims that Pods need, which users normally create manually."""

from __future__ import annotations

import base64
from collections.abc import Iterator
from typing import NamedTuple

from k8slab.engine.cluster.standins.generated_secrets import contents, wanted
from k8slab.notebook.lab import Lab
from k8slab.programs.containers.images.existence import slipped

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
    """A missing Secret, ConfigMap or PersistentVolumeClaim, and the keys that Pods reference."""

    resource: str
    namespace: str
    name: str
    keys: tuple[str, ...]
    mounted: bool

    @property
    def command(self) -> str:
        """The kubectl command that creates the object, or "" if it needs a manifest."""
        if self.mounted:
            return ""
        kind = "secret generic" if self.resource == "secrets" else "configmap"
        literals = "".join(f" --from-literal={key}={VALUE}" for key in self.keys)
        return f"create {kind} {self.name} -n {self.namespace}{literals}"

    def manifest(self, now: int) -> str:
        """Return YAML for the claim, or for a Secret with a certificate and key. `now` is in Unix seconds."""
        if self.resource == CLAIMS:
            return CLAIM.format(self.name, self.namespace)
        data = contents(self.name, self.namespace, self.name, now, set(self.keys))
        rows = "".join(f"  {key}: {base64.b64encode(text.encode()).decode()}\n" for key, text in data.items())
        head = f"apiVersion: v1\nkind: Secret\nmetadata: {{name: {self.name}, namespace: {self.namespace}}}\n"
        return f"{head}data:\n{rows}"


def missing(lab: Lab) -> Iterator[Missing]:
    """Yield the missing objects that Pods need, except names that look like typos of existing ones.

    Files in ConfigMaps are not created, because their content cannot be guessed.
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
