"""The API server's rules for walkthroughs: why it refuses a request, and what admission adds to an object.

A refused object was never stored, so the deciding fields are those of the stored objects that it was checked against.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.decisions import N_, Decision, Field, Flag, Rule

if TYPE_CHECKING:
    from k8slab.errors import ApiError, FieldError
    from k8slab.kube.api.request import Request
    from k8slab.kube.apiserver.interfaces import Context

NOT_VALID = Rule("apiserver/not-valid", N_("validation rejects the field {path}: {detail}"))
EXISTS = Rule("apiserver/exists", N_("an object of this kind already has the name {taken}"))
OUTDATED = Rule(
    "apiserver/outdated", N_("the request is based on an earlier version of the object than the one that is stored")
)
FIELD_OWNED = Rule("apiserver/field-owned", N_("another field manager owns {paths}, and has set another value"))

OTHER_PLUGIN = Rule("admission/other-plugin", N_("the admission plugin {plugin} rejects it: {why}"))
NO_NAMESPACE = Rule("admission/no-namespace", N_("the namespace {namespace} does not exist"))
TERMINATING_NAMESPACE = Rule(
    "admission/terminating-namespace",
    N_("the namespace {name} is being deleted, so it accepts no new objects"),
    {"phase": Field("status.phase")},
)
NO_ACCOUNT = Rule(
    "admission/no-service-account",
    N_("the Pod is to run as the ServiceAccount {account}, which does not exist in the namespace {namespace}"),
)
NO_PRIORITY_CLASS = Rule(
    "admission/no-priority-class", N_("the Pod's priorityClassName is {wanted}, and no PriorityClass has that name")
)
OVER_QUOTA = Rule(
    "admission/over-quota",
    N_("{object} has a quota of {hard} for {resource}: the usage is {used}, and the request needs {asked} more"),
    {"limit": Field("spec.hard{key}"), "usage": Field("status.used{key}")},
)
QUOTA_NEEDS_AMOUNTS = Rule(
    "admission/quota-needs-amounts",
    N_("{object} has a quota for {names}, so every container must set that under resources, and one does not"),
    {"limits": Field("spec.hard")},
)
OUT_OF_RANGE = Rule(
    "admission/out-of-range", N_("{object} does not allow it: {problems}"), {"limits": Field("spec.limits")}
)
INSECURE_POD = Rule(
    "admission/insecure-pod",
    N_("the namespace {name} enforces the Pod Security level {level}, and the Pod has these violations: {checks}"),
    {"labels": Field("metadata.labels")},
)
POLICY_DENIES = Rule(
    "admission/policy-denies",
    N_("it fails {object}, which {binding} enforces: {answer}"),
    {"validations": Field("spec.validations"), "actions": Field("spec.validationActions", of="binding")},
)
WEBHOOK_DENIES = Rule(
    "admission/webhook-denies",
    N_("the webhook {hook} of {object} denies it (its message: {answer})"),
    {"rules": Field("webhooks[{index}].rules")},
)
WEBHOOK_FAILS = Rule(
    "admission/webhook-fails",
    N_("the call to the webhook {hook} of {object} fails, and its failurePolicy is {policy}"),
    {"policy": Field("webhooks[{index}].failurePolicy", default="Fail")},
)

LIMIT_DEFAULTS = Rule(
    "admission/limit-defaults",
    N_("{object} has defaults for what a container leaves out (requests: {requests}; limits: {limits})"),
    {"defaults": Field("spec.limits")},
    sentence=N_("{actor} has added default resources to {objects}."),
)
DEFAULT_STORAGE_CLASS = Rule(
    "admission/default-storage-class",
    N_("the claim names no class, and an annotation marks {name} as the default"),
    {"annotations": Field("metadata.annotations")},
    sentence=N_("{actor} has given {objects} the StorageClass {name}."),
)
WEBHOOK_CHANGES = Rule(
    "admission/webhook-changes",
    N_("the request matches the webhook {hook} of {object}, which answered with a patch for {paths}"),
    {"rules": Field("webhooks[{index}].rules")},
    sentence=N_("{actor} has changed {objects} before storing it."),
)
POLICY_CHANGES = Rule(
    "admission/policy-changes",
    N_("the request matches {object}, which {binding} puts into effect"),
    {"match": Field("spec.matchConstraints"), "policy": Field("spec.policyName", of="binding")},
    sentence=N_("{actor} has changed {objects} before storing it."),
)

_HEALTH: dict[str, Field | Flag] = {
    "limit": Field("spec.{setting}"),
    "desired": Field("status.desiredHealthy", default=0),
    "healthy": Field("status.currentHealthy", default=0),
    "allowed": Field("status.disruptionsAllowed"),
}
TOO_FEW_HEALTHY = Rule(
    "eviction/too-few-healthy",
    N_(
        "{object} has {setting} {limit}, so {desired:Pod} must stay healthy; it counts {healthy} healthy, and this "
        "eviction would leave {left}"
    ),
    _HEALTH,
)
ALREADY_SHORT = Rule(
    "eviction/already-short",
    N_(
        "{object} has {setting} {limit}, so {desired:Pod} must be healthy, and even without this eviction it "
        "counts only {healthy}"
    ),
    _HEALTH,
)
BUDGET_USED = Rule(
    "eviction/budget-used",
    N_("{object} has {setting} {limit}, and allows no further eviction at present (disruptionsAllowed is 0)"),
    {"limit": Field("spec.{setting}"), "allowed": Field("status.disruptionsAllowed")},
)
TWO_BUDGETS = Rule(
    "eviction/two-budgets",
    N_("both {object} and {other} select the Pod, and the Eviction API supports only one budget for a Pod"),
    {"selector": Field("spec.selector"), "second": Field("spec.selector", of="other")},
)


def from_status(request: Request, status: dict[str, Any]) -> Decision | None:
    """Return the decision that a Status has all facts of, or None."""
    reason, details = status.get("reason"), status.get("details") or {}
    if reason == "AlreadyExists" and details.get("name"):
        return EXISTS.on(None, taken=details["name"])
    if reason == "NotFound" and details.get("kind") == "namespaces":
        return NO_NAMESPACE.on(None, namespace=details.get("name"))
    if reason == "Conflict" and request.verb in ("update", "patch"):
        paths = tuple(one.get("field", "").lstrip(".") for one in details.get("causes") or ())
        return FIELD_OWNED.on(None, paths=paths) if paths else OUTDATED.on(None)
    return None


def not_valid(errors: Sequence[FieldError]) -> Decision:
    """Return the decision for the first validation error, without the value, which may be confidential."""
    first = errors[0]
    return NOT_VALID.on(None, path=first.field, detail=first.detail.partition("\n")[0] or first.type)


def blame(error: ApiError, plugin: str) -> None:
    """Name an admission plugin as the cause of an error that has no decision yet."""
    if error.decision is None:
        error.decision = OTHER_PLUGIN.on(None, plugin=plugin, why=error.message.rpartition(" is forbidden: ")[2])


def over_quota(quota: Any, resource: str, asked: str) -> Decision:
    """Return the decision to refuse an amount of a resource."""
    hard, used = (str(amounts[resource]) for amounts in (quota.status.hard, quota.status.used))
    # A path cannot have a name with a dot, such as requests.cpu.
    key = "" if "." in resource else f".{resource}"
    return OVER_QUOTA.on(quota, resource=resource, key=key, hard=hard, used=used, asked=asked)


def by_webhook(rule: Rule, call: Context, hook: Any, **values: Any) -> Decision:
    """Return a decision about the configuration that has a webhook."""
    plurals = ("mutatingwebhookconfigurations", "validatingwebhookconfigurations")
    stored = [one for plural in plurals for one in call.peek_all(plural, group="admissionregistration.k8s.io")]
    places = ((one, index) for one in stored for index, own in enumerate(one.webhooks or ()) if own is hook)
    # A webhook's own requests may have changed its configuration in the meantime.
    configuration, index = next(places, (None, 0))
    return rule.on(configuration, hook=hook.name, index=index, **values)


def no_disruption(budget: Any) -> Decision:
    """Return the decision to refuse an eviction that a PodDisruptionBudget has no room for."""
    setting = "minAvailable" if budget.spec.maxUnavailable is None else "maxUnavailable"
    healthy, desired = budget.status.currentHealthy or 0, budget.status.desiredHealthy or 0
    if not budget.status.expectedPods or not desired or healthy > desired:
        return BUDGET_USED.on(budget, setting=setting)
    # With just enough healthy Pods, only the eviction of a healthy one is refused.
    return (ALREADY_SHORT if healthy < desired else TOO_FEW_HEALTHY).on(budget, setting=setting, left=healthy - 1)
