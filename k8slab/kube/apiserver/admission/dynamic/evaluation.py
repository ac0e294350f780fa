"""CEL evaluation for policies and webhooks: the available variables and the cost budget.

Follows `apiserver/pkg/admission/plugin/cel` (activation.go, composition.go) and
`plugin/webhook/matchconditions/matcher.go`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.errors import aggregate
from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.request import UserInfo
from k8slab.kube.api.scheme import Resource
from k8slab.kube.apiserver.admission.dynamic.attributes import Attributes
from k8slab.kube.apiserver.admission.dynamic.matching import namespace_of
from k8slab.kube.apiserver.authorization import Attributes as Wanted
from k8slab.kube.rules.admission import CONDITIONS_BUDGET, ExpressionError, composed, expression
from k8slab.kube.rules.cel import PER_CALL_LIMIT, CelError, CostExceeded, Kind, Meter
from k8slab.kube.rules.cel.authorizer import AUTHORIZER, RESOURCE, Question
from k8slab.kube.rules.cel.interpreter import Lazy

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

NO_BUDGET = "validation failed due to running out of cost budget, no further validation rules will be run"
HIDDEN = ("managedFields", "ownerReferences", "selfLink")
"""Metadata fields of a Namespace that are hidden from expressions."""


class Failure(Exception):
    """An expression could not be evaluated. The message is the API server's."""


class Asker:
    """The adapter between the CEL `authorizer` variable and the API server's authorizer."""

    __slots__ = ("call",)

    def __init__(self, call: Context) -> None:
        self.call = call

    def ask(self, user: str, given: dict[str, str]) -> tuple[bool, str]:
        """Return whether the requesting user, or the given service account, is authorized, and the reason."""
        who = self.call.user
        if user:
            namespace = user.split(":")[2]
            groups = ("system:serviceaccounts", f"system:serviceaccounts:{namespace}", "system:authenticated")
            who = UserInfo(name=user, groups=groups)
        version = {} if "path" in given else {"version": "*"}
        decision = self.call.authorizer.authorize(Wanted(user=who, **version, **given))
        return decision.allowed, decision.reason


class Evaluation:
    """Evaluates expressions on one write, with one set of parameters.

    Args:
        attributes: the write request.
        resource: the API version in which the expressions see the object.
        variables: the variables that the policy declares.
        has_params: whether the expressions may use `params`.
        params: the parameter object, or None.
        budget: the total cost limit for all expressions.
        mutates: whether the expressions produce patches.
    """

    def __init__(
        self,
        attributes: Attributes,
        resource: Resource,
        variables: Any = (),
        has_params: bool = False,
        params: Any = None,
        budget: int = CONDITIONS_BUDGET,
        mutates: bool = False,
    ) -> None:
        self.has_params = has_params
        self.mutates = mutates
        self.left = budget
        self.declared = {each.name: each.expression for each in variables}
        self.kinds, self.problems = composed(variables, has_params, mutates)
        self.names = _names(attributes, resource)
        if has_params:
            self.names["params"] = params
        if self.declared:
            self.names["variables"] = Lazy(self._variable, self.declared)
        self._known: dict[str, Any] = {}

    def run(self, text: str, wanted: tuple[Kind, ...] = (), has_authorizer: bool = True) -> Any:
        """Evaluate an expression and return its value. Raises Failure."""
        try:
            program = expression(text, wanted, self.has_params, has_authorizer, tuple(self.kinds), self.mutates)
        except ExpressionError as error:
            raise Failure(f"compilation error: {error}") from None
        if self.left <= 0:
            raise Failure(NO_BUDGET)
        meter = Meter(min(PER_CALL_LIMIT, self.left))
        try:
            return program.run(self.names, meter)
        except CostExceeded:
            raise Failure(NO_BUDGET) from None
        except CelError as error:
            raise Failure(f"expression '{text}' resulted in error: {error}") from None
        finally:
            self.left -= meter.used

    def _variable(self, name: str) -> Any:
        """Return the value of a declared variable, evaluating it on first use."""
        if name in self._known:
            return self._known[name]
        if name not in self.declared:
            raise CelError(f"no such key: {name}")
        if name in self.problems:
            raise CelError(f'composited variable "{name}" fails to compile: {self.problems[name]}')
        before = tuple(self.kinds)[: list(self.declared).index(name)]
        meter = Meter(min(PER_CALL_LIMIT, max(self.left, 0)))
        try:
            program = expression(self.declared[name], (), self.has_params, True, before, self.mutates)
            self._known[name] = program.run(self.names, meter)
        except CostExceeded:
            raise
        except CelError as error:
            raise CelError(f'composited variable "{name}" fails to evaluate: {error}') from None
        finally:
            self.left -= meter.used
        return self._known[name]


def _names(attributes: Attributes, resource: Resource) -> dict[str, Any]:
    asker = Asker(attributes.call)
    question = Question(asker.ask, AUTHORIZER)
    return {
        "object": attributes.data("object", resource),
        "oldObject": attributes.data("oldObject", resource),
        "request": attributes.request(resource),
        "namespaceObject": _namespace_data(attributes),
        "authorizer": question,
        "authorizer.requestResource": question.also(RESOURCE, **_own_resource(attributes)),
    }


def _own_resource(attributes: Attributes) -> dict[str, str]:
    resource = attributes.resource
    return {
        "group": resource.group,
        "resource": resource.plural,
        "subresource": attributes.subresource,
        "namespace": attributes.namespace if resource.namespaced else "",
        "name": attributes.name,
    }


def _namespace_data(attributes: Attributes) -> Any:
    found = namespace_of(attributes)
    if found is None:
        return None
    data = to_dict(found)
    data["metadata"] = {key: value for key, value in data["metadata"].items() if key not in HIDDEN}
    return {key: data[key] for key in ("metadata", "spec", "status") if key in data}


def conditions_hold(evaluation: Evaluation, conditions: Any) -> bool:
    """Return whether all matchConditions are true. Evaluation errors raise Failure unless some condition is false."""
    failures = []
    for each in conditions or ():
        try:
            if evaluation.run((each.expression or "").strip()) is not True:
                return False
        except Failure as error:
            failures.append(str(error))
    if failures:
        raise Failure(aggregate(failures))
    return True
