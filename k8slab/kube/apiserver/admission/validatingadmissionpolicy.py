"""ValidatingAdmissionPolicy: CEL rules that deny a request, warn, or add an audit annotation.

Follows `apiserver/pkg/admission/plugin/policy/validating` (dispatcher.go, validator.go).
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.errors import ApiError
from k8slab.kube.apiserver.admission.dynamic.attributes import Attributes
from k8slab.kube.apiserver.admission.dynamic.evaluation import Evaluation, Failure, conditions_hold
from k8slab.kube.apiserver.admission.dynamic.hooks import VALIDATING, Bound
from k8slab.kube.apiserver.admission.dynamic.matching import is_exempt_from_policies, matched
from k8slab.kube.apiserver.admission.dynamic.params import ParamsError, UnknownKind, params_for
from k8slab.kube.apiserver.admission.plugin import Plugin, refuse
from k8slab.kube.apiserver.refusals import because
from k8slab.kube.rules.admission import LONGEST_MESSAGE, REQUEST_BUDGET
from k8slab.kube.rules.cel import STRING

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.api.scheme import Resource
    from k8slab.kube.apiserver.interfaces import Context

CODES = {"Forbidden": 403, "Unauthorized": 401, "RequestEntityTooLarge": 413, "Invalid": 422}
FAILURE_KEY = "validation.policy.admission.k8s.io/validation_failure"
LONGEST_ANNOTATION = 10 * 1024


class Denial(NamedTuple):
    """A policy's denial of a write, with its message and reason."""

    policy: str
    binding: str
    message: str
    reason: str = "Invalid"
    because: Any = None


class Decision(NamedTuple):
    """The failure of one validation rule."""

    rule: int
    message: str
    reason: str = "Invalid"


class ValidatingAdmissionPolicy(Plugin):
    """Admission plugin that evaluates the validating policies that have bindings."""

    name = "ValidatingAdmissionPolicy"
    operations = frozenset({"CREATE", "UPDATE", "CONNECT"})
    sees_subresources = is_configured = True

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Reject a write that a policy denies."""
        bound = call.hooks.policies(VALIDATING)
        if bound:
            _dispatch(Attributes(call, obj, old), bound)

    def check_delete(self, call: Context, obj: Any) -> None:
        """Evaluate the policies for a deletion, with the object as `oldObject`."""
        bound = call.hooks.policies(VALIDATING)
        if bound:
            _dispatch(Attributes(call, None, obj), bound)


def _dispatch(attributes: Attributes, bound: tuple[Bound, ...]) -> None:
    if is_exempt_from_policies(attributes):
        return
    denials: list[Denial] = []
    for policy, bindings in bound:
        resource = matched(attributes, policy.spec.matchConstraints)
        if resource is not None:
            for binding in bindings:
                _bound(attributes, policy, binding, resource, denials)
    if denials:
        raise _refusal(attributes, denials[0])


def _bound(attributes: Attributes, policy: Any, binding: Any, resource: Resource, denials: list[Denial]) -> None:
    """Evaluate a policy with the match rules and parameters of one binding."""
    match = binding.spec.matchResources
    if match is not None and matched(attributes, match) is None:
        return
    name, bound = policy.metadata.name, binding.metadata.name
    fails = policy.spec.failurePolicy != "Ignore"
    try:
        found = params_for(attributes, policy.spec.paramKind, binding.spec.paramRef)
    except UnknownKind as error:
        if fails:
            why = rules.POLICY_FAILS.on(policy, why=str(error))
            denials.append(Denial(name, "", f"failed to configure policy: {error}", because=why))
        return
    except ParamsError as error:
        if fails:
            why = rules.POLICY_FAILS.on(policy, why=str(error))
            denials.append(Denial(name, bound, f"failed to configure binding: {error}", because=why))
        return
    for params in found:
        for decision in _decide(attributes, policy, resource, params, fails):
            _act(attributes, policy, binding, decision, denials)


def _decide(attributes: Attributes, policy: Any, resource: Resource, params: Any, fails: bool) -> list[Decision]:
    """Evaluate a policy's rules, and return the failures."""
    spec = policy.spec
    has_params = spec.paramKind is not None
    if spec.matchConditions:
        try:
            if not conditions_hold(Evaluation(attributes, resource, (), has_params, params), spec.matchConditions):
                return []
        except Failure as error:
            return [Decision(0, str(error))] if fails else []
    evaluation = Evaluation(attributes, resource, spec.variables or (), has_params, params, REQUEST_BUDGET)
    found = []
    for index, rule in enumerate(spec.validations or ()):
        try:
            holds = evaluation.run(rule.expression)
        except Failure as error:
            if fails:
                found.append(Decision(index, str(error)))
            continue
        if holds is not True:
            found.append(Decision(index, _message(evaluation, rule), rule.reason or "Invalid"))
    return found + _annotate(attributes, policy, evaluation, fails)


def _message(evaluation: Evaluation, rule: Any) -> str:
    if rule.messageExpression:
        try:
            found = evaluation.run(rule.messageExpression, (STRING,), has_authorizer=False)
        except Failure:
            found = ""
        text = found.strip() if isinstance(found, str) else ""
        if text and "\n" not in text and len(text.encode()) <= LONGEST_MESSAGE:
            return text
    return (rule.message or "").strip() or f"failed expression: {rule.expression.strip()}"


def _annotate(attributes: Attributes, policy: Any, evaluation: Evaluation, fails: bool) -> list[Decision]:
    """Add the policy's audit annotations, and return a failure for each that cannot be evaluated."""
    failures = []
    for each in policy.spec.auditAnnotations or ():
        try:
            found = evaluation.run(each.valueExpression.strip())
        except Failure as error:
            if fails:
                failures.append(Decision(0, str(error)))
            continue
        text = found.strip()[:LONGEST_ANNOTATION] if isinstance(found, str) else ""
        if text:
            attributes.call.annotate(f"{policy.metadata.name}/{each.key}", text)
    return failures


def _act(attributes: Attributes, policy: Any, binding: Any, decision: Decision, denials: list[Denial]) -> None:
    """Apply the binding's validationActions (Deny, Warn, Audit) to a failed rule."""
    name, bound = policy.metadata.name, binding.metadata.name
    for action in binding.spec.validationActions or ():
        if action == "Deny":
            why = rules.POLICY_DENIES.on(policy, binding=binding, answer=decision.message)
            denials.append(Denial(name, bound, decision.message, decision.reason, why))
        elif action == "Warn":
            subject = f"ValidatingAdmissionPolicy '{name}' with binding '{bound}'"
            attributes.call.warn(f"Validation failed for {subject}: {decision.message}")
        elif action == "Audit":
            failure = {
                "message": decision.message,
                "policy": binding.spec.policyName,
                "binding": bound,
                "expressionIndex": decision.rule,
                "validationActions": list(binding.spec.validationActions),
            }
            attributes.call.annotate(FAILURE_KEY, json.dumps([failure], separators=(",", ":")), replace=True)


def _refusal(attributes: Attributes, denial: Denial) -> ApiError:
    subject = f"ValidatingAdmissionPolicy '{denial.policy}'"
    if denial.binding:
        subject += f" with binding '{denial.binding}'"
    message = f"{subject} denied request: {denial.message}"
    about = attributes.obj if attributes.obj is not None else attributes.old
    refused = refuse(attributes.call, about, message)
    causes = ({"message": message},)
    error = ApiError(CODES.get(denial.reason, 422), denial.reason, refused.message, refused.details, causes)
    return because(error, denial.because)
