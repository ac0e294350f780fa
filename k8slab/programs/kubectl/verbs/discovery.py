"""kubectl api-resources, api-versions, cluster-info and version."""

from __future__ import annotations

import json
from typing import Any

from k8slab.base.kubernetes_version import GIT_VERSION
from k8slab.errors import ApiError
from k8slab.kube.api.scheme import Resource
from k8slab.programs.kubectl import goyaml, tabular
from k8slab.programs.kubectl.builder import preferred
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.flags import ALL_NAMESPACES, PRINT, boolean, period, several, text
from k8slab.programs.kubectl.raw import raw_get
from k8slab.programs.kubectl.verbs.clusterdump import dump

CLIENT_VERSION = GIT_VERSION
KUSTOMIZE_VERSION = "v5.8.1"


_CLUSTER_SERVICES = "kubernetes.io/cluster-service=true"


def _resources(inv: Any) -> None:
    flags = inv.flags
    if flags["output"] not in ("", "wide", "name"):
        raise CommandError(f"--output {flags['output']} is not available")
    if flags["sort-by"] not in ("", "name", "kind"):
        raise CommandError("--sort-by accepts only name or kind")
    if not flags["cached"]:
        inv.access.knock()
    chosen = sorted((each for each in preferred(inv.access.scheme) if _wanted(inv, each)), key=_order(flags["sort-by"]))
    if flags["output"] == "name":
        for each in chosen:
            inv.print(each.group_resource)
        return
    wide = flags["output"] == "wide"
    header = ["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND", *(["VERBS", "CATEGORIES"] if wide else [])]
    rows = [] if flags["no-headers"] else [header]
    inv.write(tabular.table([*rows, *(_row(each, wide) for each in chosen)]))


def _wanted(inv: Any, resource: Resource) -> bool:
    flags, given = inv.flags, inv.given
    if "api-group" in given and resource.group != flags["api-group"]:
        return False
    if "namespaced" in given and resource.namespaced != flags["namespaced"]:
        return False
    if any(verb not in resource.verbs for verb in flags["verbs"]):
        return False
    return all(category in resource.categories for category in flags["categories"])


def _order(field: str) -> Any:
    if field == "name":
        return _by_name
    return _by_kind if field == "kind" else _by_group


def _by_group(resource: Resource) -> tuple[str, str]:
    return resource.group, resource.plural


def _by_name(resource: Resource) -> str:
    return resource.plural


def _by_kind(resource: Resource) -> str:
    return resource.kind


def _row(resource: Resource, wide: bool) -> list[str]:
    row = [
        resource.plural,
        ",".join(resource.short_names),
        resource.api_version,
        "true" if resource.namespaced else "false",
        resource.kind,
    ]
    return [*row, ",".join(resource.verbs), ",".join(resource.categories)] if wide else row


def _versions(inv: Any) -> None:
    try:
        inv.access.knock()
    except ApiError as error:
        asked = f'Get "https://{(error.details or {}).get("name", "")}/api?timeout=32s"'
        raise CommandError(f"couldn't get available api versions from server: {asked}: {error.message}") from None
    versions = {resource.api_version for resource in inv.access.scheme.all_resources()}
    for version in sorted(versions):
        inv.print(version)


_FURTHER = "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'."


def _cluster_info(inv: Any) -> None:
    server = getattr(inv.session, "server", "") or inv.address
    try:
        services = inv.access.list(inv.access.scheme.resource("services"), "kube-system", _CLUSTER_SERVICES)
    except ApiError:
        inv.print(_FURTHER)
        raise
    inv.print(f"Kubernetes control plane is running at {server}")
    for service in services:
        metadata, ports = service["metadata"], service["spec"].get("ports") or ()
        name = metadata["name"]
        if ports:
            scheme = "https:" if ports[0].get("name") == "https" or ports[0]["port"] == 443 else ""
            name = f"{scheme}{name}:{ports[0].get('name', '')}"
        link = f"{server}/api/v1/namespaces/kube-system/services/{name}/proxy"
        inv.print(f"{metadata['labels'].get('kubernetes.io/name') or metadata['name']} is running at {link}")
    inv.print(_FURTHER)


def _version(inv: Any) -> None:
    output = inv.flags["output"]
    if output not in ("", "json", "yaml"):
        raise CommandError("--output must be 'yaml' or 'json'")
    client = getattr(inv.session, "kubectl_version", "") or CLIENT_VERSION
    versions: dict[str, Any] = {"clientVersion": _details(client), "kustomizeVersion": KUSTOMIZE_VERSION}
    lost: Exception | None = None
    if not inv.flags["client"]:
        try:
            versions["serverVersion"] = json.loads(raw_get(inv, "/version"))
        except (ApiError, CommandError) as error:
            lost = error  # the client's version is still printed
    if output == "json":
        inv.print(json.dumps(versions, indent=2))
    elif output == "yaml":
        inv.write(goyaml.dump(versions) + "\n")
    else:
        inv.print(f"Client Version: {client}\nKustomize Version: {KUSTOMIZE_VERSION}")
        if "serverVersion" in versions:
            inv.print(f"Server Version: {versions['serverVersion']['gitVersion']}")
    if lost is not None:
        raise lost
    if "serverVersion" in versions:
        _warn_of_skew(inv, versions["clientVersion"], versions["serverVersion"])


def _warn_of_skew(inv: Any, client: dict[str, str], server: dict[str, str]) -> None:
    """Warn if client and server are more than one minor version apart (`pkg/cmd/version/skew_warning.go`)."""
    minors = client["minor"], server["minor"]
    if all(minor.isdecimal() for minor in minors) and abs(int(minors[0]) - int(minors[1])) > 1:
        inv.warn(
            f"version difference between client (1.{minors[0]}) and server (1.{minors[1]}) exceeds the supported "
            "minor version skew of +/-1"
        )


def _details(version: str) -> dict[str, str]:
    major, minor, *_ = *version.lstrip("v").split("."), ""
    return {"major": major, "minor": minor, "gitVersion": version, "platform": "linux/amd64"}


API_RESOURCES = Command(
    "api-resources",
    _resources,
    (
        text("api-group"),
        boolean("cached"),
        several("categories"),
        boolean("namespaced", default=True),
        boolean("no-headers"),
        text("output", "o"),
        boolean("show-managed-fields"),
        text("sort-by"),
        several("verbs"),
    ),
)
API_VERSIONS = Command("api-versions", _versions)
CLUSTER_INFO = Command(
    "cluster-info",
    _cluster_info,
    commands=(
        Command(
            "dump",
            dump,
            (
                *ALL_NAMESPACES,
                *PRINT[1:],
                several("namespaces"),
                text("output", "o", default="json"),
                text("output-directory"),
                period("pod-running-timeout", "20s"),
            ),
        ),
    ),
)
VERSION = Command("version", _version, (boolean("client"), text("output", "o")))
