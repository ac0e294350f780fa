"""MutatingAdmissionPolicy admission: CEL expressions that modify objects before they are stored.

Follows `apiserver/pkg/admission/plugin/policy/mutating/dispatcher.go` and `policy/generic/policy_dispatcher.go`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.errors import ApiError
from k8slab.kube.apiserver.admission.dynamic.attributes import Attributes
from k8slab.kube.apiserver.admission.dynamic.changes import changed
from k8slab.kube.apiserver.admission.dynamic.evaluation import Evaluation, Failure, conditions_hold
from k8slab.kube.apiserver.admission.dynamic.hooks import MUTATING, Bound
from k8slab.kube.apiserver.admission.dynamic.matching import is_exempt_from_policies, matched
from k8slab.kube.apiserver.admission.dynamic.mutations import mutated
from k8slab.kube.apiserver.admission.dynamic.params import ParamsError, UnknownKind, params_for
from k8slab.kube.apiserver.admission.plugin import Plugin, refuse
from k8slab.kube.apiserver.refusals import because
from k8slab.kube.rules.admission import REQUEST_BUDGET
from k8slab.kube.rules.apply import Structure, custom_structure, structure_of

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.api.scheme import Resource
    from k8slab.kube.apiserver.interfaces import Context


class Problem(NamedTuple):
    """An error from applying a policy."""

    message: str
    reason: str
    because: Any


class MutatingAdmissionPolicy(Plugin):
    """Admission plugin that applies the bound MutatingAdmissionPolicies."""

    name = "MutatingAdmissionPolicy"
    operations = frozenset({"CREATE", "UPDATE", "CONNECT"})
    sees_subresources = is_configured = True

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Return the object with all matching policies applied. Raises ApiError if a policy fails."""
        bound = call.hooks.policies(MUTATING)
        if not bound:
            return obj
        attributes = Attributes(call, obj, old)
        if is_exempt_from_policies(attributes):
            return obj
        call.reinvocation.begin(self.name, obj)
        problems: list[Problem] = []
        for each in bound:
            attributes = self._policy(attributes, each, problems)
        call.reinvocation.end(self.name, attributes.obj)
        if problems:
            raise _refusal(attributes, problems)
        return attributes.obj

    def _policy(self, attributes: Attributes, bound: Bound, problems: list[Problem]) -> Attributes:
        policy = bound.policy
        resource = matched(attributes, policy.spec.matchConstraints)
        if resource is None:
            return attributes
        for binding in bound.bindings:
            match = binding.spec.matchResources
            if match is not None and matched(attributes, match) is None:
                continue
            for params in _params(attributes, policy, binding, problems):
                attributes = self._invoke(attributes, policy, binding, resource, params, problems)
        return attributes

    def _invoke(
        self,
        attributes: Attributes,
        policy: Any,
        binding: Any,
        resource: Resource,
        params: Any,
        problems: list[Problem],
    ) -> Attributes:
        spec, rounds = policy.spec, attributes.call.reinvocation
        has_params = spec.paramKind is not None
        try:
            conditions = Evaluation(attributes, resource, (), has_params, params)
            if not conditions_hold(conditions, spec.matchConditions):
                return attributes
        except Failure as error:
            _report(problems, policy, binding, str(error), "Invalid")
            return attributes
        key = (policy.metadata.name, binding.metadata.name, _key(params))
        if rounds.skips(self.name, key):
            return attributes
        before = attributes.obj
        for mutation in spec.mutations or ():
            try:
                attributes = _mutate(attributes, policy, mutation, resource, params)
            except Failure as error:
                _report(problems, policy, binding, str(error), "Invalid")
        if attributes.obj != before:
            attributes.call.steps += (rules.POLICY_CHANGES.on(policy, binding=binding),)
        rounds.note(self.name, key, attributes.obj != before, spec.reinvocationPolicy)
        return attributes


def _key(params: Any) -> tuple[str, str]:
    metadata = (params or {}).get("metadata") or {}
    return metadata.get("namespace", ""), metadata.get("name", "")


def _params(attributes: Attributes, policy: Any, binding: Any, problems: list[Problem]) -> list[Any]:
    try:
        return params_for(attributes, policy.spec.paramKind, binding.spec.paramRef)
    except UnknownKind as error:
        _report(problems, policy, None, f"failed to configure policy: {error}")
    except ParamsError as error:
        _report(problems, policy, binding, f"failed to configure binding: {error}")
    return []


def _mutate(attributes: Attributes, policy: Any, mutation: Any, resource: Resource, params: Any) -> Attributes:
    """Apply one mutation and return the attributes that the next mutation sees."""
    spec = policy.spec
    variables, has_params = spec.variables or (), spec.paramKind is not None
    evaluation = Evaluation(attributes, resource, variables, has_params, params, REQUEST_BUDGET, mutates=True)
    data = mutated(evaluation, mutation, attributes.data("object", resource), _structure(attributes, resource))
    return Attributes(attributes.call, changed(attributes, resource, data), attributes.old)


def _structure(attributes: Attributes, resource: Resource) -> Structure:
    versions = attributes.call.server.custom.versions
    version = versions.get((resource.group, resource.version, resource.plural))
    if version is None or attributes.subresource == "scale":
        return structure_of(type(attributes.obj))
    return custom_structure(version.schema)


def _report(problems: list[Problem], policy: Any, binding: Any, message: str, reason: str = "Forbidden") -> None:
    if policy.spec.failurePolicy == "Ignore":
        return
    name = policy.metadata.name
    subject = f"policy '{name}' with binding '{binding.metadata.name}'" if binding is not None else f'policy "{name}"'
    problems.append(Problem(f"{subject} denied request: {message}", reason, rules.POLICY_FAILS.on(policy, why=message)))


def _refusal(attributes: Attributes, problems: list[Problem]) -> ApiError:
    refused = refuse(attributes.call, attributes.obj, "")
    causes = tuple({"message": each.message} for each in problems)
    return because(ApiError(403, problems[0].reason, problems[0].message, refused.details, causes), problems[0].because)
