"""kubectl cluster-info dump: cluster state and logs for troubleshooting."""

from __future__ import annotations

import json
from typing import Any

from k8slab.errors import ApiError
from k8slab.programs.kubectl import goyaml
from k8slab.programs.kubectl.disk import disk_of
from k8slab.programs.kubectl.failure import CommandError, system_reason


class Dump:
    """The destination of a dump: standard output, or a directory with a file for each list and each Pod's logs."""

    def __init__(self, inv: Any) -> None:
        self.inv = inv
        self.folder = inv.flags["output-directory"].rstrip("/") if inv.flags["output-directory"] != "-" else ""

    def write(self, name: str, text: str) -> None:
        """Write one part."""
        if not self.folder:
            self.inv.write(text)
            return
        path = f"{self.folder}/{name}"
        folder = path.rpartition("/")[0]
        try:
            disk_of(self.inv.session).make_folder(folder)
            self.inv.session.write_file(path, text.encode("utf-8", "surrogateescape"))
        except OSError as error:
            raise CommandError(f"mkdir {folder}: {system_reason(error)}") from None

    def list(self, plural: str, namespace: str | None) -> list[dict[str, Any]]:
        """Write all objects of a kind, and return them."""
        inv, found = self.inv, self.inv.access.scheme.resource(plural)
        items: list[dict[str, Any]] = inv.access.list(found, namespace)
        body = {"kind": found.list_kind, "apiVersion": found.api_version, "metadata": {}, "items": items}
        form = "yaml" if inv.flags["output"] == "yaml" else "json"
        name = _FILES.get(plural, plural)
        text = goyaml.dump(body) if form == "yaml" else json.dumps(body, indent=4) + "\n"
        self.write(f"{namespace}/{name}.{form}" if namespace else f"{name}.{form}", text)
        return items

    def logs(self, pod: dict[str, Any]) -> None:
        """Write the logs of all containers of a Pod."""
        metadata, spec, texts = pod["metadata"], pod["spec"], []
        for container in (*(spec.get("initContainers") or ()), *spec["containers"]):
            about = f"logs for container {container['name']} of pod {metadata['namespace']}/{metadata['name']} ====\n"
            try:
                said = self.inv.access.logs(metadata["name"], metadata["namespace"], {"container": container["name"]})
            except ApiError as error:
                said = f"Request log error: {error.message}\n"
            texts.append(f"==== START {about}{said}==== END {about}")
        self.write(f"{metadata['namespace']}/{metadata['name']}/logs.txt", "".join(texts))


_FILES = {"replicationcontrollers": "replication-controllers"}
"""The file names that differ from the resource's plural name."""


def dump(inv: Any) -> None:
    """Dump the cluster."""
    namespaces = inv.flags["namespaces"] or ["kube-system", inv.namespace]
    if inv.all_namespaces:
        namespaces = [each["metadata"]["name"] for each in inv.access.list(inv.access.scheme.resource("namespaces"))]
    kinds = ("events", "replicationcontrollers", "services", "daemonsets", "deployments", "replicasets", "pods")
    target = Dump(inv)
    target.list("nodes", None)
    for namespace in namespaces:
        pods = [target.list(kind, namespace) for kind in kinds][-1]
        for pod in pods:
            target.logs(pod)
    if target.folder:
        inv.print(f"Cluster info dumped to {inv.flags['output-directory']}")
