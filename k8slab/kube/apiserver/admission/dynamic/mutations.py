"""The mutations of a MutatingAdmissionPolicy: JSON patches and apply configurations.

Follows `apiserver/pkg/admission/plugin/policy/mutating/patch` (smd.go, json_patch.go).
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from k8slab.errors import ApiError
from k8slab.kube.apiserver.admission.dynamic.evaluation import Evaluation, Failure
from k8slab.kube.rules.admission import OBJECT, PATCHES
from k8slab.kube.rules.apply import Structure, TypedError, merge
from k8slab.kube.rules.apply.leaves import validate
from k8slab.kube.rules.apply.schema import child_of, resolved
from k8slab.kube.rules.cel.values import Record
from k8slab.kube.rules.patch import json_patch


def mutated(evaluation: Evaluation, mutation: Any, data: dict[str, Any], structure: Structure) -> dict[str, Any]:
    """Apply one mutation and return the object as plain data. Raises Failure."""
    if mutation.patchType == "JSONPatch":
        return _patched(evaluation, mutation.jsonPatch.expression, data)
    return _applied(evaluation, mutation.applyConfiguration.expression, data, structure)


def _patched(evaluation: Evaluation, text: str, data: dict[str, Any]) -> dict[str, Any]:
    operations = [_operation(each) for each in evaluation.run(text, (PATCHES,))]
    try:
        return json_patch(data, operations)
    except ApiError as error:
        raise Failure(f"JSON Patch: {error.message}") from None


def _operation(record: Any) -> dict[str, Any]:
    return {name: plain(value) for name, value in record.items()}


def _applied(evaluation: Evaluation, text: str, data: dict[str, Any], structure: Structure) -> dict[str, Any]:
    found = evaluation.run(text, (OBJECT,))
    _check_names(found, "Object")
    wanted = {"apiVersion": data["apiVersion"], "kind": data["kind"], **plain(found)}
    try:
        validate(wanted, structure)
    except TypedError as error:
        raise Failure(f"error applying patch: failed to convert patch object to typed object: {error}") from None
    atomic = list(_atomics(wanted, structure, ""))
    if atomic:
        why = f"may not mutate atomic arrays, maps or structs: {', '.join(atomic)}"
        raise Failure(f"error applying patch: invalid ApplyConfiguration: {why}")
    return merge(data, wanted, structure)


def _check_names(value: Any, path: str) -> None:
    """Check that the type name of each nested CEL object matches its field path."""
    if isinstance(value, Record):
        if value.kind != path:
            what = f'expected "{path}", which matches field name path from root Object type'
            raise Failure(f'type mismatch: unexpected type name "{value.kind}", {what}')
        for name, each in value.items():
            _check_names(each, f"{path}.{name}")
    elif isinstance(value, list):
        for each in value:
            _check_names(each, path)


def _atomics(value: Any, structure: Structure | None, path: str) -> Iterator[str]:
    """Yield the paths of atomic lists and objects, which can only be replaced as a whole."""
    if structure is None or not isinstance(value, (dict, list)):
        return
    structure = resolved(structure, value)
    if structure.atomic and path:
        yield path
    elif isinstance(value, dict):
        for name, each in value.items():
            yield from _atomics(each, child_of(structure, name), f"{path}.{name}")
    else:
        for index, each in enumerate(value):
            yield from _atomics(each, structure.element, f"{path}[{index}]")


def plain(value: Any) -> Any:
    """Convert a CEL value to JSON data."""
    if isinstance(value, dict):
        return {str(name): plain(each) for name, each in value.items()}
    if isinstance(value, (list, tuple)):
        return [plain(each) for each in value]
    if value is None or isinstance(value, (bool, int, float, str)):
        return value
    from k8slab.kube.rules.cel.standard import to_string

    return to_string(value)
