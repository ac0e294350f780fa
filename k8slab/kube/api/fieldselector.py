"""Field selectors such as `spec.nodeName=worker-1,status.phase!=Running` (apimachinery's `pkg/fields/selector.go`)."""

from __future__ import annotations

import re
from functools import lru_cache

from k8slab.errors import bad_request
from k8slab.kube.api.selector import EQUAL, NOT_EQUAL


@lru_cache(maxsize=4096)
def parse_fields(text: str) -> tuple[tuple[str, str, str], ...]:
    """Parse a field selector into (path, operator, value) terms. The operator is `=` or `!=`.

    Raises ApiError (BadRequest): `invalid selector: 'status.phase'; can't understand 'status.phase'`.
    """
    terms = []
    for part in _split_unescaped(text):
        if not part:
            continue
        found = _TERM.match(part)
        if found is None:
            raise bad_request(f"invalid selector: '{text}'; can't understand '{part}'")
        terms.append((found[1], NOT_EQUAL if found[2] == "!=" else EQUAL, _unescaped(found[3])))
    return tuple(terms)


_TERM = re.compile(r"((?:\\.|[^\\])*?)(!=|==|=)(.*)\Z", re.DOTALL)
_ESCAPE = re.compile(r"\\(.?)", re.DOTALL)


def _split_unescaped(text: str) -> list[str]:
    return [found[0] for found in re.finditer(r"(?:\\.|[^\\,])+", text, re.DOTALL)]


def _unescaped(value: str) -> str:
    for found in _ESCAPE.finditer(value):
        if found[1] not in ("\\", ",", "=") or not found[1]:
            raise bad_request(f"invalid field selector: invalid escape sequence: \\{found[1]}")
    plain = _ESCAPE.sub("", value)
    if "=" in plain or "," in plain:
        raise bad_request(f"invalid field selector: unescaped character in field value: {'=' if '=' in plain else ','}")
    return _ESCAPE.sub(r"\1", value)
