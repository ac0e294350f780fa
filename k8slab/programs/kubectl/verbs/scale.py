"""kubectl scale and kubectl autoscale."""

from __future__ import annotations

from typing import Any

from k8slab.errors import ApiError
from k8slab.kube.api import quantity
from k8slab.kube.api.request import MERGE_PATCH
from k8slab.programs.kubectl import builder, duration
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import CommandError, raise_all
from k8slab.programs.kubectl.flags import (
    DRY_RUN,
    FILES,
    PRINT,
    RECORD,
    SELECTOR,
    Flag,
    boolean,
    integer,
    manager,
    period,
    text,
)
from k8slab.programs.kubectl.generate.base import without_nulls
from k8slab.programs.kubectl.manifests import Info
from k8slab.programs.kubectl.printers import Printer
from k8slab.programs.kubectl.waiting import Steps

_CPU_PERCENT = Flag(
    "cpu-percent",
    kind="int",
    default=-1,
    deprecated="Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for "
    "milliCPU).",
)
_NOT_EVEN_V1 = (
    "failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: empty input"
)
SCALABLE = ("Deployment", "ReplicaSet", "ReplicationController", "StatefulSet")


def run(inv: Any) -> Steps[None]:
    """Set the number of replicas through the scale subresource."""
    if inv.flags["replicas"] < 0:
        raise CommandError("The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0")
    infos, errors = builder.live(inv)
    if not infos:
        raise_all(errors)
        raise CommandError("no objects passed to scale")
    printer = Printer(inv, "scaled")
    for info in infos:
        try:
            yield from _scale(inv, info)
            printer.show(info.object)
        except (ApiError, CommandError) as error:
            errors.append(error)
    raise_all(errors)


def _scale(inv: Any, info: Info) -> Steps[None]:
    replicas, expected = inv.flags["replicas"], inv.flags["current-replicas"]
    if inv.dry_run == "client":
        info.object = {**info.object, "spec": {**(info.object.get("spec") or {}), "replicas": replicas}}
        return
    access = inv.access
    if expected >= 0 or inv.flags["resource-version"]:
        scale = access.get(info.resource, info.name, info.namespace, "scale")
        _precondition(inv, scale, expected)
    patch = {"spec": {"replicas": replicas}}
    access.patch(info.resource, info.name, info.namespace, patch, MERGE_PATCH, "scale", dry_run=inv.dry_run == "server")
    inv.record(info)
    timeout = duration.parse(inv.flags["timeout"])
    if timeout and not (yield inv.until(_Reached(inv, info, replicas), timeout)):
        raise CommandError("timed out waiting for the condition")


def _precondition(inv: Any, scale: dict[str, Any], expected: int) -> None:
    current = (scale.get("spec") or {}).get("replicas") or 0
    if expected >= 0 and current != expected:
        raise CommandError(f"Expected replicas to be {expected}, was {current}")
    wanted = inv.flags["resource-version"]
    version = scale["metadata"].get("resourceVersion")
    if wanted and wanted != version:
        raise CommandError(f"Expected resource version to be {wanted}, was {version}")


class _Reached:
    """A wait condition that holds when a workload has reached its desired number of replicas."""

    def __init__(self, inv: Any, info: Info, replicas: int) -> None:
        self.inv, self.info, self.replicas = inv, info, replicas

    def __call__(self) -> bool:
        obj = self.inv.access.get(self.info.resource, self.info.name, self.info.namespace)
        status = obj.get("status") or {}
        observed = status.get("observedGeneration", 0) >= obj["metadata"].get("generation", 0)
        return observed and (status.get("replicas") or 0) == self.replicas


def _autoscale(inv: Any) -> None:
    flags = inv.flags
    if flags["max"] < 1:
        raise CommandError(f"--max=MAXPODS is required and must be at least 1, max: {flags['max']}")
    if flags["max"] < flags["min"]:
        raise CommandError(
            f"--max=MAXPODS must be larger or equal to --min=MINPODS, max: {flags['max']}, min: {flags['min']}"
        )
    infos, errors = builder.live(inv)
    printer = Printer(inv, "autoscaled")
    if flags["cpu-percent"] >= 0 and flags["cpu"]:
        raise CommandError("--cpu-percent and --cpu are mutually exclusive")
    metrics = _metrics(inv)
    for info in infos:
        if info.resource.kind not in SCALABLE:
            errors.append(
                CommandError(f"cannot autoscale a {info.resource.kind}.{info.resource.group}: no scale subresource")
            )
            continue
        obj = inv.recorded(_autoscaler(inv, info, metrics))
        resource = inv.access.scheme.of(obj)
        if inv.dry_run == "client":
            printer.show(obj, typed=True)
            continue
        try:
            printer.show(inv.access.create(resource, without_nulls(obj), inv.namespace, **inv.write_options()))
        except ApiError as error:
            # kubectl then falls back to autoscaling/v1, which cannot express the HPA without --cpu.
            errors.append(error if flags["cpu"] else CommandError(_NOT_EVEN_V1))
    raise_all(errors)


def _autoscaler(inv: Any, info: Info, metrics: list[dict[str, Any]]) -> dict[str, Any]:
    flags = inv.flags
    spec: dict[str, Any] = {
        "scaleTargetRef": {
            "kind": info.resource.kind,
            "name": info.name,
            "apiVersion": info.resource.api_version,
        }
    }
    spec |= {"minReplicas": flags["min"]} if flags["min"] > 0 else {}
    spec["maxReplicas"] = flags["max"]
    spec |= {"metrics": metrics} if metrics else {}
    return {
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "metadata": {"name": flags["name"] or info.name},
        "spec": spec,
        "status": {"currentMetrics": None, "desiredReplicas": 0},
    }


def _metrics(inv: Any) -> list[dict[str, Any]]:
    """Build the HPA metrics for `--cpu=50%`, `--cpu=500m` and `--memory`."""
    wanted = {name: inv.flags[name] for name in ("cpu", "memory")}
    if inv.flags["cpu-percent"] >= 0:
        wanted["cpu"] = f"{inv.flags['cpu-percent']}%"
    return [
        {"type": "Resource", "resource": {"name": name, "target": _target(name, amount)}}
        for name, amount in wanted.items()
        if amount
    ]


def _target(name: str, amount: str) -> dict[str, Any]:
    if amount.endswith("%"):
        if not amount[:-1].isdigit():
            raise CommandError(f"invalid percentage value: {amount[:-1]}")
        return {"type": "Utilization", "averageUtilization": int(amount[:-1])}
    try:
        return {"type": "AverageValue", "averageValue": quantity.canonical(amount)}
    except quantity.QuantityError:
        raise CommandError(f"invalid resource {name} value: {amount}") from None


COMMAND = Command(
    "scale",
    run,
    (
        *FILES,
        *PRINT,
        *DRY_RUN,
        *SELECTOR,
        RECORD,
        boolean("all"),
        integer("current-replicas", default=-1),
        integer("replicas", required=True),
        text("resource-version"),
        period("timeout"),
    ),
)
AUTOSCALE = Command(
    "autoscale",
    _autoscale,
    (
        *FILES,
        *PRINT,
        *DRY_RUN,
        manager("kubectl-autoscale"),
        text("cpu"),
        _CPU_PERCENT,
        RECORD,
        integer("max", default=-1, required=True),
        text("memory"),
        integer("min", default=-1),
        text("name"),
        boolean("save-config"),
    ),
)
