"""Checks for the mistakes that a manifest shows by itself, without a symptom and without knowledge of the image.

A check reads only objects: it makes no fork and sends no request. It must stay silent on correct manifests.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

from k8slab.explain.analysis.graph import POD_SPECS, key_of
from k8slab.explain.analysis.observer import Observer
from k8slab.explain.analysis.template import Template, containers
from k8slab.explain.diagnosis.rules.manifest_checks import (
    addresses,
    command_lines,
    containers_and_mounts,
    environment,
    networking,
    workloads,
)
from k8slab.explain.diagnosis.rules.manifest_checks.mistake import ContainerSpec, Mistake

__all__ = ["CHECKS", "Mistake", "mistakes_of"]

#: The checks for each kind. Those for "Container" get a `ContainerSpec`, and the others an `Observer` and the object.
CHECKS: dict[str, tuple[Callable[..., Iterable[Mistake]], ...]] = {
    "Container": (
        command_lines.unsplit_command,
        command_lines.split_script,
        command_lines.operator_without_shell,
        command_lines.shell_without_option,
        command_lines.option_with_value,
        command_lines.skipped_entry_script,
        environment.shell_variable,
        environment.late_reference,
        environment.service_link,
        environment.duplicate_variable,
        environment.env_file_as_key,
        environment.quoted_value,
        environment.unencoded_secret,
        environment.secret_with_newline,
        environment.secret_encoded_twice,
        addresses.database_on_localhost,
        addresses.database_with_http,
        addresses.service_in_browser,
        addresses.pod_ip,
        addresses.loopback_listener,
        addresses.development_server,
        addresses.mongod_without_address,
        addresses.port_variable,
        containers_and_mounts.memory_unit,
        containers_and_mounts.shared_port,
        containers_and_mounts.liveness_port_name,
        containers_and_mounts.file_without_sub_path,
        containers_and_mounts.unknown_sub_path,
        containers_and_mounts.hidden_program,
        containers_and_mounts.hidden_application,
        containers_and_mounts.unmounted_volume,
    ),
    "Workload": (workloads.every_minute, workloads.unused_account),
    "Ingress": (
        networking.split_ingress_rule,
        networking.rewrite_drops_path,
        networking.wildcard_path,
        networking.foreign_annotation,
        networking.https_backend,
        networking.tls_for_other_host,
    ),
    "NetworkPolicy": (networking.split_peer, networking.split_policy_rule, networking.egress_without_dns),
}


def mistakes_of(view: Observer, obj: Any) -> list[Mistake]:
    """Return the mistakes in an object's manifest, at most one for each field. A Pod has those of its workload."""
    obj = view.graph.workload(obj) if obj.kind in POD_SPECS else obj
    key = "mistakes", key_of(obj)
    if key not in view.cache:
        first: dict[tuple[Any, str], Mistake] = {}
        for one in _checked(view, obj):
            first.setdefault((one.finding.key, one.finding.field), one)
        view.cache[key] = list(first.values())
    return list(view.cache[key])


def _checked(view: Observer, obj: Any) -> list[Mistake]:
    # The cluster's own components are not the user's to correct.
    if obj.metadata.namespace == "kube-system":
        return []
    if obj.kind not in POD_SPECS:
        return [one for check in CHECKS.get(obj.kind, ()) for one in check(view, obj)]
    template = Template(view, obj)
    specs = [ContainerSpec(template, path, container) for path, container in containers(template.spec)]
    found = [one for spec in specs for check in CHECKS["Container"] for one in check(spec)]
    return found + [one for check in CHECKS["Workload"] for one in check(view, obj)]
