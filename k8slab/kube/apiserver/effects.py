"""The steps of a walkthrough for objects that take effect in the API server, without a controller's write."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.sim.activity import subject_of
from k8slab.base.sim.decisions import N_, Decision, Field, Rule
from k8slab.kube.apiserver.admission.dynamic.hooks import GROUP
from k8slab.kube.apiserver.admission.podsecurity import PREFIX
from k8slab.kube.apiserver.rbac.reasons import grant, role_of

if TYPE_CHECKING:
    from k8slab.kube.apiserver.call import Call

_APPLIES = N_("{actor} applies {objects} to requests from now on.")
_NO_EFFECT = N_("{actor} stores {objects}, which has no effect yet.")
_ENDS = N_("{actor} does not apply {objects} to later requests.")
_BINDING: dict[str, Any] = {"kind": Field("roleRef.kind"), "role": Field("roleRef.name"), "who": Field("subjects")}

ROLE = Rule(
    "rbac/role",
    N_("the role allows {grants}, but only to those whom a binding gives it"),
    {"rules": Field("rules")},
    sentence=_APPLIES,
)
BINDING = Rule(
    "rbac/binding",
    N_("it gives {subjects} the permissions of the {kind} {role}, in the namespace {namespace} only"),
    _BINDING,
    sentence=_APPLIES,
)
CLUSTER_BINDING = Rule(
    "rbac/cluster-binding",
    N_("it gives {subjects} the permissions of the {kind} {role}, in the whole cluster"),
    _BINDING,
    sentence=_APPLIES,
)
BINDING_WITHOUT_ROLE = Rule(
    "rbac/binding-without-role", N_("the {kind} {role} does not exist"), _BINDING, sentence=_NO_EFFECT
)
QUOTA = Rule(
    "admission/quota",
    N_("it refuses a request that would take the usage beyond {hard}; objects that already exist stay"),
    {"hard": Field("spec.hard", default={})},
    sentence=_APPLIES,
)
LIMIT_RANGE = Rule(
    "admission/limit-range",
    N_("its defaults and bounds for {types} count when an object is created or resized; running Pods do not change"),
    {"limits": Field("spec.limits")},
    sentence=_APPLIES,
)
POD_SECURITY = Rule(
    "admission/pod-security",
    N_("its labels set {levels}; only the mode enforce refuses new Pods, and Pods that already run stay"),
    {"labels": Field("metadata.labels")},
    sentence=N_("{actor} checks new Pods in {objects} against the Pod Security Standards."),
)
POLICY = Rule(
    "admission/policy",
    N_("{binding} puts {object} into effect for the requests that both match; stored objects are not checked"),
    {"match": Field("spec.matchConstraints"), "policy": Field("spec.policyName", of="binding")},
    sentence=_APPLIES,
)
UNBOUND_POLICY = Rule(
    "admission/unbound-policy",
    N_("an admission policy takes effect only through a binding, and none names {name}"),
    sentence=_NO_EFFECT,
)
BINDING_WITHOUT_POLICY = Rule(
    "admission/binding-without-policy",
    N_("its policyName is {policy}, and no policy has that name"),
    {"policy": Field("spec.policyName")},
    sentence=_NO_EFFECT,
)
WEBHOOKS = Rule(
    "admission/webhooks",
    N_("it calls the webhook {hooks} before it stores a matching change; stored objects are not checked"),
    {"rules": Field("webhooks[0].rules"), "policy": Field("webhooks[0].failurePolicy")},
    sentence=_APPLIES,
)
ROLE_DELETED = Rule(
    "rbac/role-deleted",
    N_("bindings that name this role stay, but they grant nothing while it does not exist"),
    sentence=_ENDS,
)
BINDING_DELETED = Rule(
    "rbac/binding-deleted",
    N_("it no longer gives {subjects} the {kind} {role}; what other bindings give them stays"),
    _BINDING,
    sentence=_ENDS,
)
POLICY_DELETED = Rule(
    "admission/deleted",
    N_(
        "admission uses only the objects that exist at the time of a request; what it has already admitted does "
        "not change"
    ),
    sentence=_ENDS,
)


def note_stored(call: Call, obj: Any, old: Any) -> None:
    """Record what admission has added to an object that was just stored, and how a user's object takes effect."""
    trace = call.server.trace
    is_users = trace.actor == call.user.name and not (call.subresource or call.endpoint.custom)
    effect = _effect(call, obj, old) if is_users and not obj.metadata.deletionTimestamp else None
    with trace.acting("kube-apiserver", (trace.revision,)):
        for decision in filter(None, (*call.steps, effect)):
            trace.step(subject_of(obj), decision)
    call.steps = ()


def note_deleted(call: Call, obj: Any) -> None:
    """Record that an object that a user has deleted no longer takes effect."""
    trace = call.server.trace
    if call.endpoint.custom or obj.kind == "Namespace":
        return
    if not obj.kind.endswith(("Role", "RoleBinding")):
        decision = POLICY_DELETED.on(obj)
    elif call.authorizer.allows_everything:
        return
    else:
        decision = (
            ROLE_DELETED.on(obj) if obj.kind.endswith("Role") else BINDING_DELETED.on(obj, subjects=_subjects(obj))
        )
    with trace.acting("kube-apiserver", (trace.revision,)):
        trace.step(subject_of(obj), decision)


def _subjects(binding: Any) -> tuple[str, ...]:
    return tuple(f"{one.kind} {one.name}" for one in binding.subjects or ())


def _effect(call: Call, obj: Any, old: Any) -> Decision | None:
    kind, is_enabled = obj.kind, call.server.admission.has
    if kind == "Namespace":
        levels = _levels(obj)
        is_new = levels and (old is None or levels != _levels(old))
        return POD_SECURITY.on(obj, levels=levels) if is_new and is_enabled("PodSecurity") else None
    if old is not None and old.replace(metadata=obj.metadata) == obj:
        return None
    if kind.endswith(("Role", "RoleBinding")):
        return None if call.authorizer.allows_everything else _permission(call, obj)
    if kind == "ResourceQuota" and is_enabled(kind):
        return QUOTA.on(obj)
    if kind == "LimitRange" and is_enabled("LimitRanger") and obj.spec is not None:
        return LIMIT_RANGE.on(obj, types=tuple(one.type for one in obj.spec.limits or ()))
    if kind.endswith("WebhookConfiguration") and obj.webhooks:
        is_called = is_enabled(kind.replace("WebhookConfiguration", "AdmissionWebhook"))
        return WEBHOOKS.on(obj, hooks=tuple(one.name for one in obj.webhooks)) if is_called else None
    policy_kind = kind.removesuffix("Binding")
    return _policy(call, obj, policy_kind) if kind.count("AdmissionPolicy") and is_enabled(policy_kind) else None


def _levels(namespace: Any) -> dict[str, str]:
    labels = namespace.metadata.labels or {}
    return {key.removeprefix(PREFIX): value for key, value in labels.items() if key.startswith(PREFIX)}


def _permission(call: Call, obj: Any) -> Decision | None:
    if obj.kind.endswith("Role"):
        # A controller fills in the rules of an aggregated ClusterRole.
        return (
            None if getattr(obj, "aggregationRule", None) else ROLE.on(obj, grants=tuple(map(grant, obj.rules or ())))
        )
    if role_of(call.server, obj) is None:
        return BINDING_WITHOUT_ROLE.on(obj)
    return (BINDING if call.namespace else CLUSTER_BINDING).on(obj, subjects=_subjects(obj), namespace=call.namespace)


def _policy(call: Call, obj: Any, kind: str) -> Decision:
    plural = f"{kind.lower().removesuffix('y')}ies"
    if obj.kind == kind:
        bindings = call.peek_all(f"{kind.lower()}bindings", group=GROUP)
        policy, binding = obj, next((one for one in bindings if one.spec.policyName == obj.metadata.name), None)
    else:
        policy, binding = call.peek(plural, obj.spec.policyName, group=GROUP), obj
    if policy is None:
        return BINDING_WITHOUT_POLICY.on(obj)
    return UNBOUND_POLICY.on(obj) if binding is None else POLICY.on(policy, binding=binding)
