"""k8slab's exception hierarchy, with the reasons, status codes and messages of Kubernetes.

The wording follows apimachinery's `pkg/api/errors/errors.go` and `pkg/util/validation/field/errors.go`.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

_GENERIC = {
    400: ("BadRequest", "the server rejected our request for an unknown reason"),
    401: ("Unauthorized", "the server has asked for the client to provide credentials"),
    403: ("Forbidden", ""),
    404: ("NotFound", "the server could not find the requested resource"),
    405: ("MethodNotAllowed", "the server does not allow this method on the requested resource"),
    406: ("NotAcceptable", ""),
    409: ("Conflict", "the server reported a conflict"),
    415: ("UnsupportedMediaType", ""),
    422: ("Invalid", "the server rejected our request due to an error in our request"),
    429: ("TooManyRequests", "the server has received too many requests and has asked us to try again later"),
    503: ("ServiceUnavailable", "the server is currently unable to handle the request"),
    504: (
        "Timeout",
        "the server was unable to return a response in the time allotted, but may still be processing the request",
    ),
}
"""Reason and message by status code, for a response that is not a Status. An empty message means the response body."""


class K8sLabError(Exception):
    """The base class of k8slab's own errors. A notebook shows them as a short message, without a traceback."""

    def _render_traceback_(self) -> list[str]:
        """Return the lines that IPython shows instead of a traceback."""
        return [self.line()]

    def line(self) -> str:
        """Return the message as a command line tool would print it."""
        text = str(self)
        # kubectl's own messages already have a prefix.
        return text if text.startswith(("error:", "Error from server", "The ")) else f"error: {text}"


class CommandError(K8sLabError):
    """A command failed; the message is what it wrote to standard error."""


class DownloadError(CommandError):
    """A download was refused or has failed. `status` is the HTTP status if the server responded, and otherwise 0."""

    def __init__(self, reason: str, status: int = 0) -> None:
        super().__init__(reason)
        self.status = status


class ApiError(K8sLabError):
    """A failed API request, with all fields of a `metav1.Status`.

    An error with a known reason is an instance of that reason's class, so both `except NotFound` and `error.reason ==
    "NotFound"` work, also for errors decoded from a response.

    Args:
        code: HTTP status code.
        reason: machine-readable word such as `NotFound`; empty for errors that the server did not expect.
        message: human-readable description.
        details: name, group, kind, uid, retryAfterSeconds. `{}` appears in the Status, and None is omitted.
        causes: dicts with reason, message, field.
    """

    continue_ = ""
    """The continue token with which an expired list can proceed, at the cost of consistency."""

    decision: Any = None
    """The rule by which the API server refused, for walkthroughs. It is no part of the Status."""

    def __new__(cls, code: int = 500, reason: str = "", *_: Any, **__: Any) -> ApiError:
        """Create an instance of the subclass for the reason."""
        return super().__new__(_BY_REASON.get(reason, cls) if cls is ApiError else cls)

    def __init__(
        self,
        code: int,
        reason: str,
        message: str,
        details: dict[str, Any] | None = None,
        causes: Iterable[dict[str, Any]] = (),
    ) -> None:
        super().__init__(message)
        self.code = code
        self.reason = reason
        self.message = message
        self.details = details
        self.causes = tuple(causes)

    def __reduce__(self) -> Any:
        arguments = (self.code, self.reason, self.message, self.details, self.causes)
        return (ApiError, arguments, {"continue_": self.continue_}) if self.continue_ else (ApiError, arguments)

    def status(self) -> dict[str, Any]:
        """Return the API server's Status object for this error, as plain data."""
        metadata = {"continue": self.continue_} if self.continue_ else {}
        result: dict[str, Any] = {"kind": "Status", "apiVersion": "v1", "metadata": metadata, "status": "Failure"}
        if self.message:
            result["message"] = self.message
        if self.reason:
            result["reason"] = self.reason
        if self.details is not None or self.causes:
            result["details"] = self._details()
        result["code"] = self.code
        return result

    def _details(self) -> dict[str, Any]:
        given = self.details or {}
        causes = [{key: cause[key] for key in _CAUSE if cause.get(key)} for cause in self.causes]
        filled = given | ({"causes": causes} if causes else {})
        return {key: filled[key] for key in _DETAILS if filled.get(key)}

    @classmethod
    def from_status(cls, status: dict[str, Any]) -> ApiError:
        """Create an error from a Status object."""
        details = status.get("details")
        causes = (details or {}).get("causes") or ()
        if details is not None:
            details = {key: value for key, value in details.items() if key != "causes"}
        error = ApiError(status.get("code", 500), status.get("reason", ""), status.get("message", ""), details, causes)
        error.continue_ = (status.get("metadata") or {}).get("continue", "")
        return error

    @classmethod
    def from_answer(cls, code: int, body: Any) -> ApiError:
        """Create an error from any response: a Status object, or plain text such as a Pod sends through a proxy.

        The messages are those of client-go (`NewGenericServerResponse`).
        """
        if isinstance(body, dict):
            return cls.from_status(body)
        text = str(body or "").strip()
        if code in _GENERIC:
            reason, message = _GENERIC[code]
            causes = [{"reason": "UnexpectedServerResponse", "message": text}] if code == 422 else []
            return cls(code, reason, message or text, {}, causes)
        if code >= 500:
            why = f"an error on the server ({quote(text)}) has prevented the request from succeeding"
            return cls(code, "InternalError", why, {})
        why = f"the server responded with the status code {code} but did not return more information"
        return cls(code, "", why, {})

    def line(self) -> str:
        """Return the message as kubectl prints it. It may have several lines."""
        if self.reason == "Unauthorized":
            return f"error: You must be logged in to the server ({self.message})"
        if self.reason == "Invalid":
            return self._invalid_lines()
        return f"Error from server{f' ({self.reason})' if self.reason else ''}: {self.message}"

    def _invalid_lines(self) -> str:
        details = self.details
        if details is None and not self.causes:
            return "The request is invalid" + (f": {self.message}" if self.message else "")
        kind, name = (details or {}).get("kind", ""), (details or {}).get("name", "")
        text = f"The {kind} {quote(name)} is invalid" if kind or name else "The request is invalid"
        texts = list(dict.fromkeys(f"{cause.get('field', '')}: {cause.get('message', '')}" for cause in self.causes))
        if not texts:
            return text if kind or name or not self.message else f"{text}: {self.message}"
        return f"{text}: {texts[0]}" if len(texts) == 1 else f"{text}: " + "".join(f"\n* {each}" for each in texts)


_DETAILS = ("name", "group", "kind", "uid", "causes", "retryAfterSeconds")
_CAUSE = ("reason", "message", "field")


class BadRequest(ApiError):
    """400: the request cannot be understood."""


class Unauthorized(ApiError):
    """401: the client is not authenticated."""


class Forbidden(ApiError):
    """403: not allowed, by authorization or by admission."""


class NotFound(ApiError):
    """404: no such object, or no such resource."""


class MethodNotAllowed(ApiError):
    """405: the resource does not support this verb."""


class NotAcceptable(ApiError):
    """406: the server cannot produce any format that the client accepts."""


class AlreadyExists(ApiError):
    """409: an object of this name exists."""


class Conflict(ApiError):
    """409: the object was changed in the meantime; read it again and retry."""


class Gone(ApiError):
    """410: the requested data is no longer available."""


class Expired(ApiError):
    """410: the resource version is older than what etcd still keeps; list again."""


class RequestEntityTooLarge(ApiError):
    """413: the request body is too large."""


class UnsupportedMediaType(ApiError):
    """415: a body in a format that the server does not read."""


class Invalid(ApiError):
    """422: the object failed validation. The causes name the fields."""


class TooManyRequests(ApiError):
    """429: retry later, for instance because a disruption budget forbids the eviction now."""


class InternalError(ApiError):
    """500: an internal server error."""


class ServerTimeout(ApiError):
    """500: the request could not be completed in time, but a retry may work."""


class ServiceUnavailable(ApiError):
    """503: the server is not able to answer now."""


class ConnectionRefused(ApiError):
    """Connection refused: no API server is listening at the address (`details.name`)."""

    def line(self) -> str:
        """Return the message as kubectl prints it."""
        host = (self.details or {}).get("name", "")
        return f"The connection to the server {host} was refused - did you specify the right host or port?"


class Timeout(ApiError):
    """504: the request timed out."""


_BY_REASON: dict[str, type[ApiError]] = {
    cls.__name__: cls
    for cls in (
        BadRequest,
        Unauthorized,
        Forbidden,
        NotFound,
        MethodNotAllowed,
        NotAcceptable,
        AlreadyExists,
        Conflict,
        Gone,
        Expired,
        RequestEntityTooLarge,
        UnsupportedMediaType,
        Invalid,
        TooManyRequests,
        InternalError,
        ServerTimeout,
        ServiceUnavailable,
        ConnectionRefused,
        Timeout,
    )
}


def _subject(group_resource: str, name: str = "") -> dict[str, Any]:
    kind, _, group = group_resource.partition(".")
    return {"name": name, "group": group, "kind": kind}


def bad_request(message: str) -> ApiError:
    """Return a 400 `BadRequest` error."""
    return ApiError(400, "BadRequest", message)


def connection_refused(address: str) -> ApiError:
    """Return the error for an address (host and port) where no server is listening."""
    message = f"dial tcp {address}: connect: connection refused"
    return ApiError(503, "ConnectionRefused", message, {"name": address})


def unauthorized(message: str = "Unauthorized") -> ApiError:
    """Return a 401 `Unauthorized` error, by default with the server's message for invalid credentials."""
    return ApiError(401, "Unauthorized", message)


def forbidden(group_resource: str, name: str, why: str, causes: Iterable[dict[str, Any]] = ()) -> ApiError:
    """Return a 403 error: `pods "x" is forbidden: why`.

    `group_resource` is a name such as `deployments.apps`, or empty for a non-resource URL.
    """
    subject = f"{group_resource} {quote(name)} is " if name else f"{group_resource} is "
    text = f"{subject if group_resource else ''}forbidden: {why}"
    return ApiError(403, "Forbidden", text, _subject(group_resource, name), causes)


def not_found(group_resource: str, name: str) -> ApiError:
    """Return a 404 error: `deployments.apps "x" not found`."""
    return ApiError(404, "NotFound", f"{group_resource} {quote(name)} not found", _subject(group_resource, name))


def no_such_resource() -> ApiError:
    """Return the 404 error for a path that matches no resource."""
    return ApiError(404, "NotFound", "the server could not find the requested resource", {})


def method_not_supported(group_resource: str, verb: str) -> ApiError:
    """Return a 405 error: `create is not supported on resources of kind "pods"`."""
    text = f"{verb} is not supported on resources of kind {quote(group_resource)}"
    return ApiError(405, "MethodNotAllowed", text, _subject(group_resource))


def method_not_allowed() -> ApiError:
    """Return the 405 error for a resource that has no handler for the verb."""
    return ApiError(405, "MethodNotAllowed", "the server does not allow this method on the requested resource", {})


def not_acceptable(message: str) -> ApiError:
    """Return a 406 `NotAcceptable` error."""
    return ApiError(406, "NotAcceptable", message)


def already_exists(group_resource: str, name: str) -> ApiError:
    """Return a 409 error: `pods "x" already exists`."""
    return ApiError(
        409, "AlreadyExists", f"{group_resource} {quote(name)} already exists", _subject(group_resource, name)
    )


def generate_name_conflict(group_resource: str, name: str) -> ApiError:
    """Return the 409 error for a `generateName` that gave no unique name after all attempts."""
    text = (
        f"{group_resource} {quote(name)} already exists, "
        "the server was not able to generate a unique name for the object"
    )
    return ApiError(409, "AlreadyExists", text, _subject(group_resource, name) | {"retryAfterSeconds": 1})


MODIFIED = "the object has been modified; please apply your changes to the latest version and try again"


def conflict(group_resource: str, name: str, why: str = MODIFIED) -> ApiError:
    """Return a 409 error: `Operation cannot be fulfilled on pods "x": why`."""
    text = f"Operation cannot be fulfilled on {group_resource} {quote(name)}: {why}"
    return ApiError(409, "Conflict", text, _subject(group_resource, name))


def gone(message: str) -> ApiError:
    """Return a 410 `Gone` error."""
    return ApiError(410, "Gone", message)


def expired(message: str) -> ApiError:
    """Return a 410 `Expired` error, for a resource version or continue token that is too old."""
    return ApiError(410, "Expired", message)


def unsupported_media_type(accepted: Iterable[str]) -> ApiError:
    """Return a 415 error that lists the accepted media types."""
    text = f"the body of the request was in an unknown format - accepted media types include: {', '.join(accepted)}"
    return ApiError(415, "UnsupportedMediaType", text)


def invalid(group_kind: str, name: str, field_errors: Iterable[FieldError]) -> ApiError:
    """Return a 422 error, `Pod "x" is invalid: ...`, with one cause per field.

    `group_kind` is a name such as `Deployment.apps`.
    """
    errors = tuple(field_errors)
    text = f"{group_kind} {quote(name or '')} is invalid"
    if errors:
        text += f": {aggregate(errors)}"
    return ApiError(422, "Invalid", text, _subject(group_kind, name), (error.cause() for error in errors))


def too_many_requests(message: str, retry_after_seconds: int = 0, causes: Iterable[dict[str, Any]] = ()) -> ApiError:
    """Return a 429 `TooManyRequests` error."""
    return ApiError(429, "TooManyRequests", message, {"retryAfterSeconds": retry_after_seconds}, causes)


def unexpected(message: str) -> ApiError:
    """Return a 500 error without a reason, for a failure that has no specific API error."""
    return ApiError(500, "", message)


def internal_error(why: str) -> ApiError:
    """Return a 500 error: `Internal error occurred: why`."""
    return ApiError(500, "InternalError", f"Internal error occurred: {why}", None, ({"message": why},))


def service_unavailable(message: str) -> ApiError:
    """Return a 503 `ServiceUnavailable` error."""
    return ApiError(503, "ServiceUnavailable", message)


def timeout(message: str, retry_after_seconds: int = 0) -> ApiError:
    """Return a 504 error: `Timeout: message`."""
    return ApiError(504, "Timeout", f"Timeout: {message}", {"retryAfterSeconds": retry_after_seconds})


def too_large_resource_version(wanted: int, current: int, retry_after_seconds: int = 1) -> ApiError:
    """Return the 504 error for a resource version that is newer than the server's."""
    causes = ({"reason": "ResourceVersionTooLarge", "message": "Too large resource version"},)
    text = f"Timeout: Too large resource version: {wanted}, current: {current}"
    return ApiError(504, "Timeout", text, {"retryAfterSeconds": retry_after_seconds}, causes)


# --- errors of single fields ---------------------------------------------------------------------------------------

_REASONS = {
    "Required value": "FieldValueRequired",
    "Invalid value": "FieldValueInvalid",
    "Unsupported value": "FieldValueNotSupported",
    "Duplicate value": "FieldValueDuplicate",
    "Forbidden": "FieldValueForbidden",
    "Too long": "FieldValueTooLong",
    "Too many": "FieldValueTooMany",
    "Not found": "FieldValueNotFound",
    "Internal error": "InternalError",
}
OMITTED = ...
"""A `FieldError` value that is not printed."""


@dataclass(frozen=True)
class FieldError:
    """A validation error for one field (`field.Error`). Create instances with the class methods.

    `field` is a path such as `spec.containers[0].name`. `value` is the invalid value (a string, number, bool, None,
    plain data or an API object). An int or bool is printed as it is, a string in quotes, and anything else as JSON.
    """

    type: str
    field: str
    value: Any = None
    detail: str = ""
    reason: str = ""

    @classmethod
    def required(cls, field: str, detail: str = "") -> FieldError:
        """Create the error `field: Required value: detail`."""
        return cls("Required value", field, OMITTED, detail)

    @classmethod
    def invalid(cls, field: str, value: Any, detail: str) -> FieldError:
        """Create the error `field: Invalid value: "x": detail`."""
        return cls("Invalid value", field, value, detail)

    @classmethod
    def type_invalid(cls, field: str, value: Any, detail: str) -> FieldError:
        """Create an error like `invalid`, for a value of the wrong type."""
        return cls("Invalid value", field, value, detail, "FieldValueTypeInvalid")

    @classmethod
    def not_supported(cls, field: str, value: Any, supported: Iterable[str]) -> FieldError:
        """Create the error `field: Unsupported value: "x": supported values: "a", "b"`, in the given order."""
        values = ", ".join(quote(each) for each in supported)
        return cls("Unsupported value", field, value, f"supported values: {values}" if values else "")

    @classmethod
    def duplicate(cls, field: str, value: Any) -> FieldError:
        """Create the error `field: Duplicate value: "x"`."""
        return cls("Duplicate value", field, value)

    @classmethod
    def forbidden(cls, field: str, detail: str) -> FieldError:
        """Create the error `field: Forbidden: detail`."""
        return cls("Forbidden", field, OMITTED, detail)

    @classmethod
    def too_long(cls, field: str, maximum: int, unit: str = "bytes") -> FieldError:
        """Create the error `field: Too long: may not be more than 63 bytes`."""
        unit = unit.removesuffix("s") if maximum == 1 else unit
        detail = f"may not be more than {maximum} {unit}" if maximum >= 0 else "value is too long"
        return cls("Too long", field, OMITTED, detail)

    @classmethod
    def too_many(cls, field: str, actual: int, maximum: int) -> FieldError:
        """Create the error `field: Too many: 3: must have at most 2 items`. A negative `actual` is not printed."""
        items = "item" if maximum == 1 else "items"
        detail = f"must have at most {maximum} {items}" if maximum >= 0 else "has too many items"
        return cls("Too many", field, actual if actual >= 0 else OMITTED, detail)

    @classmethod
    def not_found(cls, field: str, value: Any) -> FieldError:
        """Create the error `field: Not found: "x"`."""
        return cls("Not found", field, value)

    @classmethod
    def internal(cls, field: str, detail: str) -> FieldError:
        """Create the error `field: Internal error: detail`."""
        return cls("Internal error", field, OMITTED, detail)

    def body(self) -> str:
        """Return the message without the field path."""
        text = self.type if self.value is OMITTED else f"{self.type}: {printed(self.value)}"
        return f"{text}: {self.detail}" if self.detail else text

    def cause(self) -> dict[str, str]:
        """Return this error as an entry of a Status object's `details.causes`."""
        return {"reason": self.reason or _REASONS[self.type], "message": self.body(), "field": self.field}

    def __str__(self) -> str:
        return f"{self.field}: {self.body()}"


def aggregate(errors: Iterable[Any]) -> str:
    """Format errors like a Go aggregate: without duplicates, and in brackets if there are several."""
    texts = list(dict.fromkeys(str(error) for error in errors))
    return texts[0] if len(texts) == 1 else f"[{', '.join(texts)}]"


class Verbatim(str):
    """A `FieldError` value that is printed verbatim, such as the JSON of one of the API server's internal types."""


def printed(value: Any) -> str:
    """Format a value as it appears in a field error."""
    if isinstance(value, Verbatim):
        return str(value)
    if value is None:
        return "null"
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, str):
        return quote(value)
    if isinstance(value, (int, float)):
        return go_number(value)
    return go_json(value)


def go_number(value: int | float) -> str:
    """Format a number like Go's `%v`: `2`, `0.5`, `1e+21`."""
    if isinstance(value, int):
        return str(value)
    if value == int(value) and abs(value) < 1e21:
        return str(int(value))
    mantissa, _, exponent = repr(value).partition("e")
    return f"{mantissa}e{exponent[0]}{exponent[1:].zfill(2)}" if exponent else mantissa


def go_json(value: Any) -> str:
    """Encode compact JSON like Go: map keys sorted, struct fields in declaration order, `<>&` escaped."""
    text = json.dumps(_ordered(value), ensure_ascii=False, separators=(",", ":"))
    for sign, escape in _HTML.items():
        text = text.replace(sign, escape)
    return text


_HTML = {"<": "\\u003c", ">": "\\u003e", "&": "\\u0026", "\u2028": "\\u2028", "\u2029": "\\u2029"}


def _ordered(value: Any) -> Any:
    # This detects a msgspec.Struct without importing msgspec, which would slow down `import k8slab`.
    if hasattr(value, "__struct_encode_fields__"):
        return {
            name: _ordered(getattr(value, attribute))
            for attribute, name in zip(value.__struct_fields__, value.__struct_encode_fields__, strict=True)
            if getattr(value, attribute) is not None
        }
    if isinstance(value, dict):
        return {key: _ordered(value[key]) for key in sorted(value)}
    if isinstance(value, (list, tuple)):
        return [_ordered(item) for item in value]
    return value


def quote(text: str) -> str:
    """Put a string in double quotes, escaped like Go's `%q`."""
    if text.isprintable() and '"' not in text and "\\" not in text:
        return f'"{text}"'
    return '"' + "".join(map(_escaped, text)) + '"'


_SHORT = {
    '"': '\\"',
    "\\": "\\\\",
    "\a": "\\a",
    "\b": "\\b",
    "\f": "\\f",
    "\n": "\\n",
    "\r": "\\r",
    "\t": "\\t",
    "\v": "\\v",
}


def _escaped(character: str) -> str:
    if character in _SHORT:
        return _SHORT[character]
    if character.isprintable():
        return character
    code = ord(character)
    if code < 0x80:
        return f"\\x{code:02x}"
    return f"\\u{code:04x}" if code < 0x10000 else f"\\U{code:08x}"
