"""The facts about a container's real image, and the container's settings in the form that those facts are about."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.graph import Graph
from k8slab.explain.analysis.settings import arguments, mounted_files, values
from k8slab.explain.analysis.template import Template
from k8slab.kube.api import quantity
from k8slab.kube.api.volumes import PROVISIONED_BY
from k8slab.programs.containers.assumptions import is_described
from k8slab.programs.containers.catalog import REPOSITORIES, facts_of
from k8slab.programs.containers.images.facts import Facts
from k8slab.programs.containers.images.fatal_conditions import Start
from k8slab.programs.containers.images.misspelled_variables import misspelled
from k8slab.programs.containers.images.reference import parse_reference
from k8slab.programs.containers.images.repository import Image
from k8slab.programs.containers.images.variables import variables

if TYPE_CHECKING:
    from k8slab.kube.api.core_v1 import Container, Pod


class Server(NamedTuple):
    """A container that runs the server of an image about which the catalogue has facts."""

    template: Template
    pod: Any
    container: Any
    facts: Facts

    @property
    def path(self) -> str:
        """The container's path in the Pod template."""
        return self.template.at(self.container.name)

    @property
    def image(self) -> Image:
        """The catalogue's description of the image."""
        reference = parse_reference(self.container.image)
        repository = REPOSITORIES[reference.repository]
        return repository.expect(reference.tag) or repository.image

    @property
    def runs_entrypoint(self) -> bool:
        """Whether the image's entry script runs, which reads most of the variables."""
        return self.facts.runs_entrypoint(self.container.command or (), self.container.args or ())

    @property
    def has_unknown_variables(self) -> bool:
        """Whether `envFrom` names an object that cannot be read."""
        graph, namespace = self.template.view.graph, self.template.namespace
        sources = (
            graph.get("Secret", namespace, one.secretRef.name)
            if one.secretRef
            else graph.get("ConfigMap", namespace, field(one, "configMapRef.name", ""))
            for one in self.container.envFrom or ()
        )
        return not all(map(self.template.view.knows_keys, sources))

    def start(self) -> Start:
        """Return the settings that the manifest and the namespace's Services give the container."""
        view, container = self.template.view, self.container
        env: dict[str, str | None] = dict(self._service_links())
        env |= {one.name: None if one.valueFrom else "" for one in container.env or ()}
        for one in (one for one in values(self.template, container) if one.name):
            # A twin does not have the real values of Secrets.
            env[one.name] = one.text if view.is_live or one.source.kind != "Secret" else None
        words = [*(container.command or ()), *(container.args or ())]
        memory = quantity.value(field(container, "resources.limits.memory", 0))
        return Start(env, words, [one.mountPath for one in container.volumeMounts or ()], memory)

    def _service_links(self) -> Iterator[tuple[str, str]]:
        services = self.template.view.graph.all("Service", self.template.namespace)
        for one in services if self.pod.spec.enableServiceLinks is not False else ():
            if one.spec.clusterIP not in (None, "", "None") and one.spec.ports:
                name = one.metadata.name.upper().replace("-", "_")
                yield f"{name}_PORT", f"tcp://{one.spec.clusterIP}:{one.spec.ports[0].port}"

    def data_directory(self) -> str:
        """Return the server's data directory, or "" if it has none or the manifest does not show it."""
        data, env = self.facts.data, self.start().env
        if data is None or env.get(data.variable, "") is None:
            return ""
        own = variables(self.image, self.container.image) | {name: text for name, text in env.items() if text}
        line = " ".join(one.text for one in values(self.template, self.container) if not one.name)
        files = [one.text for one in mounted_files(self.template, self.container)]
        path = data.path(own, [*files, f" {line}"], self.container.workingDir or self.image.workdir or "/")
        return "" if "$" in path else path

    def misspelled(self) -> dict[str, str]:
        """Return the right variable or option for each variable that the real image ignores and nothing refers to."""
        container = self.container
        names = [*(one.name for one in values(self.template, container)), *(one.name for one in container.env or ())]
        found = misspelled(self.facts, [*dict.fromkeys(filter(None, names))]) if self.runs_entrypoint else {}
        if not found:
            return {}
        files = [one.text for one in mounted_files(self.template, container)]
        line = " ".join(one.text for one in arguments(self.template, container))
        text = " ".join((*files, line, *(one.value or "" for one in container.env or ())))
        used = set(re.findall(r"\w+", text))
        # A configuration file, which may come from a Secret, can set an option too.
        given = {right for right in found.values() if right.startswith("-") and (right in line or ".conf" in line)}
        return {name: right for name, right in found.items() if name not in used and right not in given}


def server_in(template: Template, pod: Pod, container: Container) -> Server | None:
    """Return a container as a `Server`, or None if it runs a client, a script, or an image that the user has made."""
    view, name = template.view, container.image or ""
    facts = facts_of(name)
    if facts is None or not facts.starts_server(container.command or (), container.args or ()):
        return None
    known = view.knowledge(pod, container.name or "")
    if known is not None and (known.image.built or is_described(name, known.image, view.cluster.images)):
        return None
    return Server(template, pod, container, facts)


def servers_in(template: Template, pod: Any) -> list[Server]:
    """Return the servers among a Pod's main containers."""
    return [server for one in pod.spec.containers if (server := server_in(template, pod, one))]


def mount_at(container: Any, directory: str) -> Any:
    """Return the volume mount that holds a directory, or None."""
    found = (one for one in container.volumeMounts or () if f"{directory}/".startswith(f"{one.mountPath.rstrip('/')}/"))
    return max(found, key=lambda one: len(one.mountPath), default=None) if directory else None


def location(graph: Graph, pod: Any, container: Any, directory: str) -> tuple[str, str] | None:
    """Return a name for a directory that is the same in all Pods that share it, or None if it is the Pod's own."""
    mount = mount_at(container, directory)
    if mount is None or mount.subPathExpr or mount.readOnly:
        return None
    volume = next((one for one in pod.spec.volumes or () if one.name == mount.name), None)
    name = field(volume, "persistentVolumeClaim.claimName", "")
    claim = graph.get("PersistentVolumeClaim", pod.metadata.namespace, name)
    bound = graph.get("PersistentVolume", "", field(claim, "spec.volumeName", ""))
    is_provisioned = PROVISIONED_BY in field(bound, "metadata.annotations", {})
    source = bound.spec if bound is not None and not is_provisioned else volume
    if on_node := field(source, "hostPath.path") or field(source, "local.path"):
        storage, root = f"node {pod.spec.nodeName}", on_node
    elif nfs := field(source, "nfs"):
        storage, root = f"nfs {nfs.server}", nfs.path
    elif name:
        storage, root = f"claim {pod.metadata.namespace}/{name}", "/"
    else:
        return None
    below = posixpath.relpath(directory, mount.mountPath)
    return storage, posixpath.normpath(posixpath.join(root, mount.subPath or "", below))
