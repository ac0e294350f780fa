"""Node.js features that this interpreter lacks. A script that uses one is reported as unsupported, not as wrong."""

from __future__ import annotations

from typing import Any

from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Native, Thing, text
from k8slab.programs.plugins.apps.python.limits import Unfollowed

GLOBALS = """AbortSignal AggregateError ArrayBuffer Atomics BigInt Blob DataView Event EventTarget Float32Array Function
Float64Array FormData Headers Int8Array Int16Array Int32Array Iterator MessageChannel Proxy ReadableStream Reflect
Request Response SharedArrayBuffer TextDecoder TextEncoder URLSearchParams Uint8Array Uint16Array Uint32Array WeakRef
WebAssembly WebSocket clearImmediate crypto escape eval export global import navigator unescape with yield""".split()
_ALL = "constructor hasOwnProperty valueOf toLocaleString @iterator "
_TEXT = "codePointAt isWellFormed matchAll normalize search toLocaleLowerCase toLocaleUpperCase trimLeft trimRight"
_LIST = "copyWithin findLast findLastIndex groups index input lastIndexOf next reduceRight toReversed toSorted with"
MEMBERS: dict[type, list[str]] = {str: (_ALL + _TEXT).split(), list: (_ALL + _LIST + " toSpliced toArray").split()}
MEMBERS[int] = MEMBERS[float] = (_ALL + "toExponential toPrecision").split()
HARMLESS = {"encoding", "recursive", "force", "en-US", "utf8", "utf-8", "hex", "true", "maxAge"}
"""Options and arguments that built-in functions may ignore, because they match the default behaviour."""


def is_builtin(value: Any) -> bool:
    """Return whether an object is built in or inherits from a built-in, whose real version may have more methods."""
    if not isinstance(value, Thing):
        return False
    own = value.data is not None or value.closed or value.kind == "Function"
    return bool(own) or any(isinstance(each, Native) for each in value.items.values()) or is_builtin(value.proto)


def check_call(function: Native, arguments: list[Any], name: str) -> None:
    """Refuse arguments that a built-in function would ignore. Raises Unfollowed."""
    for each in arguments[function.most :] if function.most is not None else ():
        words = [*each.items] if isinstance(each, Thing) and each.kind == "Object" else [text(each)]
        if each is not UNDEFINED and each is not None and not {*words} <= HARMLESS:
            raise Unfollowed(f"{name}() with the argument {', '.join(words)[:60]}")
