"""`helm lint`: the checks of Chart.yaml, the values and the rendered templates."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from k8slab.kube.api import documents
from k8slab.kube.api.scheme import NoMatch
from k8slab.kube.rules.validation import names
from k8slab.programs.helm import charts, dependencies, values
from k8slab.programs.helm.actions import context_without_cluster
from k8slab.programs.helm.charts import Chart
from k8slab.programs.helm.errors import HelmError
from k8slab.programs.helm.go_types import type_of
from k8slab.programs.helm.rendering import render_files

_RBAC = ("Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding")
_NAME_RULES = {"Service": names.dns1035_label, "Namespace": names.dns_label}


def messages(inv: Any, path: str, config: values.Values) -> list[str]:
    """Return the lines that `helm lint` prints for a chart. Raises Unsupported."""
    if not inv.disk.exists(path if path.endswith((".tgz", ".tar.gz")) else f"{path}/Chart.yaml"):
        return [f"Error unable to check Chart.yaml file in chart: stat {path}/Chart.yaml: no such file or directory"]
    try:
        chart = charts.find(inv, path)
    except HelmError as error:
        return [f"[ERROR] : unable to load chart\n\t{error}"]
    found = list(_metadata(chart))
    found += ["[INFO] values.yaml: file does not exist"] * ("values.yaml" not in chart.files)
    present = {each.name for each in chart.subcharts}
    missing = ",".join(each["name"] for each in chart.requirements if each["name"] not in present)
    unlisted = ",".join(sorted(present - {each["name"] for each in chart.requirements}))
    requirements = [each for each in chart.requirements if each["name"] in present]
    try:
        chart = dependencies.resolve(replace(chart, metadata=chart.metadata | {"dependencies": requirements}), config)
        outputs = render_files(chart, config, context_without_cluster(inv, "test-release"), is_lint=True)
        found += (
            _templates(inv, chart, outputs) if chart.templates else ["[WARNING] templates/: directory does not exist"]
        )
    except HelmError as error:
        found.append(f"[ERROR] templates/: {error}")
    found += [f"[ERROR] {path}: chart metadata is missing these dependencies: {unlisted}"] * bool(unlisted)
    return found + [f"[WARNING] {path}: chart directory is missing these dependencies: {missing}"] * bool(missing)


def _metadata(chart: Chart) -> Iterator[str]:
    written = values.parse(chart.files["Chart.yaml"], "")
    for key in sorted(written.keys() - charts.FIELDS.keys())[:1]:
        reason = f'error unmarshaling JSON: while decoding JSON: json: unknown field "{key}"'
        yield f"[WARNING] Chart.yaml: failed to strictly parse chart metadata file\n\t{reason}"
    if not written.get("apiVersion"):
        yield '[ERROR] Chart.yaml: apiVersion is required. The value must be either "v1" or "v2"'
    for key in ("version", "appVersion"):
        if not isinstance(written.get(key, ""), str):
            yield f"[ERROR] Chart.yaml: {key} should be of type string but it's of type {type_of(written[key])}"
    if not all(each.get("name") for each in chart.metadata.get("maintainers", ())):
        yield "[ERROR] Chart.yaml: each maintainer requires a name"
    if not written.get("icon"):
        yield "[INFO] Chart.yaml: icon is recommended"
    if not re.match(r"\d+\.\d+\.\d+", chart.metadata["version"]):
        yield f"[WARNING] Chart.yaml: version '{chart.metadata['version']}' is not a valid SemVerV2"


def _templates(inv: Any, chart: Chart, outputs: dict[str, str]) -> Iterator[str]:
    for path in sorted(chart.templates):
        if not path.endswith((".yaml", ".yml", ".tpl", ".txt")):
            extension = "".join(re.findall(r"\.[^./]*$", path))
            valid = "Valid extensions are .yaml, .yml, .tpl, or .txt"
            yield f"[ERROR] {path}: file extension '{extension}' not valid. {valid}"
        text = outputs.get(f"{chart.name}/{path}", "") if path.endswith((".yaml", ".yml")) else ""
        first = next((line for line in text.splitlines() if line.strip()), "")
        if first.startswith((" ", "\t")):
            reason = f'document starts with an illegal indent: "{first}", which may cause parsing problems'
            yield f"[WARNING] {path}: {reason}"
        try:
            bodies = documents.load_all(text)
        except documents.DocumentError as error:
            yield f"[ERROR] {path}: unable to parse YAML: {error}"
            return
        for body in bodies:
            yield from (f"[{level}] {path}: {message}" for level, message in _object(inv, body, text))


def _object(inv: Any, body: Any, text: str) -> Iterator[tuple[str, str]]:
    if not isinstance(body, dict):
        yield "ERROR", "unable to parse YAML: the document is not a Kubernetes object"
        return
    version, kind = str(body.get("apiVersion")), str(body.get("kind"))
    name = str(documents.map_at(body, "metadata").get("name") or "")
    if kind not in _RBAC and (problems := _NAME_RULES.get(kind, names.dns_subdomain)(name)):
        reason = f'metadata.name: Invalid value: "{name}": {problems[0]}'
        yield "WARNING", f'object name does not conform to Kubernetes naming requirements: "{name}": {reason}'
    try:
        inv.access.scheme.by_kind(version, kind)
    except NoMatch:
        if re.fullmatch(r"(\w+|[\w.]+\.k8s\.io)/v\dbeta\d", version) and "gateway" not in version:
            yield "WARNING", f"{version} {kind} is deprecated, and unavailable in this version of Kubernetes"
    if kind in ("Deployment", "ReplicaSet", "DaemonSet", "StatefulSet") and not re.search(
        "match(Labels|Expressions)", text
    ):
        yield "ERROR", f'a {kind} must contain matchLabels or matchExpressions, and "{name}" does not'
