"""`kubectl create namespace|serviceaccount|quota|poddisruptionbudget|priorityclass|token`."""

from __future__ import annotations

from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.errors import ApiError
from k8slab.kube.api import quantity
from k8slab.kube.api.selector import EQUAL, GREATER, LESS, NOT_EQUAL, parse_labels
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.flags import PRINT, array, boolean, integer, period, text
from k8slab.programs.kubectl.generate.base import Object, generator, meta, one_name
from k8slab.programs.kubectl.printers import Printer

with lazy_imports(globals()):
    from k8slab.programs.kubectl import duration


def _namespace(inv: Any) -> Object:
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": meta(one_name(inv)), "spec": {}, "status": {}}


def _service_account(inv: Any) -> Object:
    return {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": meta(one_name(inv), inv)}


def _quota(inv: Any) -> Object:
    spec: Object = {"hard": _amounts(inv.flags["hard"])} if inv.flags["hard"] else {}
    spec |= {"scopes": inv.flags["scopes"].split(",")} if inv.flags["scopes"] else {}
    return {
        "apiVersion": "v1",
        "kind": "ResourceQuota",
        "metadata": meta(one_name(inv), inv),
        "spec": spec,
        "status": {},
    }


def _amounts(given: str) -> dict[str, str]:
    amounts: dict[str, str] = {}
    for part in given.split(","):
        name, equals, amount = part.partition("=")
        if not equals:
            raise CommandError(f"Invalid argument syntax {part}, expected <resource>=<value>")
        try:
            amounts[name] = quantity.canonical(amount)
        except quantity.QuantityError as error:
            raise CommandError(str(error)) from None
    return amounts


def _budget(inv: Any) -> Object:
    least, most, selector = (inv.flags[name] for name in ("min-available", "max-unavailable", "selector"))
    if not selector:
        raise CommandError("a selector must be specified")
    if not least and not most:
        raise CommandError("one of min-available or max-unavailable must be specified")
    if least and most:
        raise CommandError("min-available and max-unavailable cannot be both specified")
    number = least or most
    bound = {"minAvailable" if least else "maxUnavailable": int(number) if number.isdigit() else number}
    status = {"disruptionsAllowed": 0, "currentHealthy": 0, "desiredHealthy": 0, "expectedPods": 0}
    return {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": meta(one_name(inv), inv),
        "spec": {**bound, "selector": _label_selector(selector)},
        "status": status,
    }


def _label_selector(given: str) -> Object:
    """Convert a selector to a LabelSelector, as apimachinery's `ParseToLabelSelector` does."""
    try:
        requirements = parse_labels(given).requirements
    except ApiError as error:
        raise CommandError(f'couldn\'t parse the selector string "{given}": {error.message}') from None
    labels: dict[str, str] = {}
    expressions: list[Object] = []
    for one in requirements:
        if one.operator in (GREATER, LESS):
            raise CommandError(f'"{one.operator.lower()}" isn\'t supported in label selectors')
        if one.operator == NOT_EQUAL:
            raise CommandError('"!=" is not a valid label selector operator')
        if one.operator in (EQUAL, "=="):
            labels[one.key] = one.values[0]
        else:
            values = {"values": list(one.values)} if one.values else {}
            expressions.append({"key": one.key, "operator": one.operator, **values})
    return {name: part for name, part in (("matchLabels", labels), ("matchExpressions", expressions)) if part}


def _priority_class(inv: Any) -> Object:
    flags = inv.flags
    obj: Object = {
        "apiVersion": "scheduling.k8s.io/v1",
        "kind": "PriorityClass",
        "metadata": meta(one_name(inv)),
        "value": flags["value"],
    }
    obj |= {"globalDefault": True} if flags["global-default"] else {}
    obj |= {"description": flags["description"]} if flags["description"] else {}
    return obj | {"preemptionPolicy": flags["preemption-policy"]}


def _token(inv: Any) -> None:
    """Request a token for a ServiceAccount and print it."""
    name = one_name(inv)
    if not name:
        raise CommandError("service account name is required")
    seconds = duration.parse(inv.flags["duration"]) // SECOND
    spec: Object = ({"audiences": inv.flags["audience"]} if inv.flags["audience"] else {}) | (
        {"expirationSeconds": seconds} if seconds else {}
    )
    request = {
        "apiVersion": "authentication.k8s.io/v1",
        "kind": "TokenRequest",
        "metadata": {"name": name},
        "spec": spec | _bound_object(inv),
    }
    accounts = inv.access.scheme.resource("serviceaccounts")
    try:
        answer = inv.access.create(accounts, request, inv.namespace, subresource="token")
    except ApiError as error:
        raise CommandError(f"failed to create token: {error.message}") from None
    if inv.flags["output"]:
        return Printer(inv, "created").show(answer)
    token = (answer.get("status") or {}).get("token")
    if not token:
        raise CommandError("failed to create token: no token in server response")
    inv.print(token)


def _bound_object(inv: Any) -> Object:
    """Return the part of a TokenRequest's spec that binds the token to an object. Raises CommandError."""
    kind, name, uid = (inv.flags[f"bound-object-{part}"] for part in ("kind", "name", "uid"))
    if not kind:
        if name or uid:
            flag = "--bound-object-name" if name else "--bound-object-uid"
            raise CommandError(f"{flag} can only be set if --bound-object-kind is provided")
        return {}
    if kind not in ("Node", "Pod", "Secret"):
        raise CommandError("supported --bound-object-kind values are Node, Pod, Secret")
    if not name:
        raise CommandError("--bound-object-name is required if --bound-object-kind is provided")
    return {"boundObjectRef": {"kind": kind, "apiVersion": "v1", "name": name} | ({"uid": uid} if uid else {})}


_TOKEN = Command(
    "token",
    _token,
    (
        *PRINT,
        array("audience"),
        text("bound-object-kind"),
        text("bound-object-name"),
        text("bound-object-uid"),
        period("duration"),
    ),
)

COMMANDS: tuple[Command, ...] = (
    generator("namespace", _namespace, (), ("ns",)),
    generator(
        "poddisruptionbudget",
        _budget,
        (text("max-unavailable"), text("min-available"), text("selector")),
        ("pdb",),
        "failed to create poddisruptionbudgets: ",
    ),
    generator(
        "priorityclass",
        _priority_class,
        (
            text("description"),
            boolean("global-default"),
            text("preemption-policy", default="PreemptLowerPriority"),
            integer("value"),
        ),
        ("pc",),
        "failed to create priorityclass: ",
    ),
    generator("quota", _quota, (text("hard"), text("scopes")), ("resourcequota",), "failed to create quota: "),
    generator("serviceaccount", _service_account, (), ("sa",), "failed to create serviceaccount: "),
    _TOKEN,
)
