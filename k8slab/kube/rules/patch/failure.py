"""Errors of patches, with the codes and texts of the API server (`apiserver/pkg/endpoints/handlers/patch.go`)."""

from __future__ import annotations

from typing import Any

from k8slab.errors import ApiError

REJECTED = "the server rejected our request due to an error in our request"


def bad_request(text: str) -> ApiError:
    """Build the 400 error for a patch that cannot be parsed."""
    return ApiError(400, "BadRequest", text)


def rejected() -> ApiError:
    """Build the 422 error for a patch that cannot be applied; the server gives no details."""
    return ApiError(422, "Invalid", REJECTED, details={})


def internal(text: str) -> ApiError:
    """Build the 500 error, without a reason, for an unexpected failure."""
    return ApiError(500, "", text)


BAD_PRIMITIVE_LIST = "invalid patch format of primitive list"
BAD_RETAIN_KEYS = "invalid patch format of retainKeys"
BAD_ELEMENT_ORDER = "invalid patch format of setElementOrder list"


def no_merge_key(item: dict[str, Any], key: str) -> ApiError:
    """Build the error for a list item that lacks its merge key."""
    return internal(f"map: {go_text(item)} does not contain declared merge key: {key}")


def bad_type(wanted: str, value: Any) -> ApiError:
    """Build the error for a directive whose value has the wrong type; `wanted` is the Go type."""
    return internal(f"expected a {wanted}, but received a {go_type(value)}")


def go_type(value: Any) -> str:
    """Return the Go type that a decoded JSON value has on the server."""
    if value is None:
        return "%!s(<nil>)"
    if isinstance(value, bool):
        return "bool"
    if isinstance(value, dict):
        return "map[string]interface {}"
    if isinstance(value, list | tuple):
        return "[]interface {}"
    return {str: "string", int: "int64", float: "float64"}[type(value)]


def json_type(value: Any) -> str:
    """Return the name that Go's encoding/json uses in errors for a value's type."""
    if isinstance(value, bool):
        return "bool"
    if isinstance(value, dict):
        return "object"
    if isinstance(value, list | tuple):
        return "array"
    return "string" if isinstance(value, str) else "number"


def go_text(value: Any) -> str:
    """Format a JSON value like Go's `%v`, with sorted keys: `map[a:1 b:[x y]]`."""
    if value is None:
        return "<nil>"
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, dict):
        return "map[" + " ".join(f"{key}:{go_text(value[key])}" for key in sorted(value)) + "]"
    if isinstance(value, list | tuple):
        return "[" + " ".join(map(go_text, value)) + "]"
    if isinstance(value, float):
        return _float_text(value)
    return str(value)


def _float_text(number: float) -> str:
    """Format a float like Go's `%v`: shortest digits, with an exponent below 1e-4 and from 1e21 on."""
    digits = repr(number)
    if "e" in digits or digits.endswith(".0"):
        size = abs(number)
        if size and not 1e-4 <= size < 1e21:
            mantissa, _, exponent = f"{number:e}".partition("e")
            shortest = repr(float(mantissa)).removesuffix(".0")
            return f"{shortest}e{int(exponent):+03d}"
        return f"{number:.0f}" if number == int(number) else digits
    return digits
