"""PHP's functions for strings and numbers."""

from __future__ import annotations

import base64
import hashlib
import html
import math
import re
import zlib
from collections.abc import Callable
from typing import Any
from urllib.parse import quote, quote_plus, unquote, unquote_plus, urlencode, urlsplit

from k8slab.base import patterns
from k8slab.programs.plugins.apps.php.state import Library, Machine, Unknown, bearable
from k8slab.programs.plugins.apps.php.values import Array, compared, listed, number, numeric, text, true
from k8slab.programs.runtime.meter import MATCH_STEPS

FORM = re.compile(r"%(?:(\d+)\$)?([-+0]|'(.))*(\d+)?(?:\.(\d+))?([bcdeEfFgGosuxX%])")


def power(one: float, other: float) -> float:
    """Implement `**`. A result that is too large for an integer is a float."""
    if isinstance(one, int) and isinstance(other, int) and 0 <= other * max(one.bit_length(), 1) <= 63:
        return one**other
    try:
        found = float(one) ** other
    except (OverflowError, ZeroDivisionError):
        return math.inf
    return math.nan if isinstance(found, complex) else found


def formatted(machine: Machine, form: str, *values: Any) -> str:
    """Implement `sprintf()`."""
    left = iter(values)

    def value(found: re.Match[str]) -> str:
        kind = found[6]
        machine.meter.reserve((int(found[4] or 0) + int(found[5] or 0)) * form.count("%"))
        if kind == "%":
            return "%"
        given = values[int(found[1]) - 1] if found[1] else next(left, None)
        flags = found[0][1 : found.end(2) - found.start()] if found[2] else ""
        if kind in "du":
            said = f"{int(number(given)):{'+' if '+' in flags else ''}d}"
        elif kind in "fFeE":
            said = f"{float(number(given)):.{found[5] or 6}{kind}}"
        elif kind in "bcoxX":
            said = format(int(number(given)), kind)
        else:
            said = machine.text(given)[: int(found[5]) if found[5] else None]
        width, fill = int(found[4] or 0), found[3] or ("0" if "0" in flags else " ")
        return said.ljust(width, fill) if "-" in flags else said.rjust(width, fill)

    return FORM.sub(value, form)


def pattern(written: str) -> Any:
    """Compile a delimited regular expression for matching in linear time. Raises Unknown."""
    ends = {"(": ")", "{": "}", "[": "]", "<": ">"}
    end = written.rindex(ends.get(written[0], written[0]))
    lead = "".join(each for each in written[end + 1 :] if each in "ms")
    inner = re.sub(r"\(\?<(?=\w)", "(?P<", written[1:end])
    try:
        return patterns.compiled(f"(?{lead}){inner}" if lead else inner, "i" in written[end + 1 :])
    except patterns.PatternError as error:
        raise Unknown(f"the pattern {written}") from error


def _charged(machine: Machine, form: str, subject: Any, replacement: str = "") -> Any:
    """Compile a pattern, and charge the budget for all its matches in a string."""
    machine.meter.matches(found := pattern(form), text(subject), replacement)
    return found


def _matches(machine: Machine, form: str, subject: Any, into: list[Any] | None = None, *_: Any) -> int:
    machine.meter.budget.spend(MATCH_STEPS)
    found = pattern(form).search(text(subject))
    if into is not None:
        into[0] = _groups(found) if found else Array()
    return int(found is not None)


def _groups(found: Any) -> Array:
    groups = Array()
    names = {at: name for name, at in found.re.groupindex.items()}
    for at in range((found.lastindex or 0) + 1):
        if at in names:
            groups[names[at]] = found[at] or ""
        groups.put(at, found[at] or "")
    return groups


def _all_matches(machine: Machine, form: str, subject: Any, into: list[Any] | None = None, *_: Any) -> int:
    hits = list(_charged(machine, form, subject).finditer(text(subject)))
    if into is not None:
        count = pattern(form).groups + 1
        into[0] = listed(listed(hit[at] or "" for hit in hits) for at in range(count))
    return len(hits)


def _substituted(machine: Machine, form: Any, new: Any, subject: Any, limit: int = -1, *_: Any) -> Any:
    forms = list(form.values()) if isinstance(form, Array) else [form]
    for at, each in enumerate(forms):
        given = list(new.values())[at] if isinstance(new, Array) else new
        way = re.sub(r"\\(\d)|\$(\d)|\$\{(\d+)\}", lambda hit: f"\\g<{hit[1] or hit[2] or hit[3]}>", text(given))
        subject = _charged(machine, each, subject, way).sub(way, text(subject), max(limit, 0))
    return subject


def _called_back(machine: Machine, form: str, function: Any, subject: Any, *_: Any) -> str:
    compiled = _charged(machine, form, subject)
    return compiled.sub(lambda hit: machine.text(machine.apply(function, [_groups(hit)])), text(subject))


def _replaced(machine: Machine, old: Any, new: Any, subject: Any, *_: Any) -> Any:
    if isinstance(subject, Array):
        return Array({key: _replaced(machine, old, new, each) for key, each in subject.items()})
    olds = list(old.values()) if isinstance(old, Array) else [old]
    news = list(new.values()) if isinstance(new, Array) else [new] * len(olds)
    found = machine.text(subject)
    for at, each in enumerate(olds):
        way = text(news[at]) if at < len(news) else ""
        machine.meter.reserve(len(found) + found.count(text(each)) * len(way) * bool(text(each)))
        found = found.replace(text(each), way) if text(each) else found
    return found


def _translated(machine: Machine, subject: Any, pairs: Any, to: Any = None) -> str:
    table = dict(zip(text(pairs), text(to), strict=False)) if to is not None else {str(k): v for k, v in pairs.items()}
    way = "|".join(map(re.escape, sorted(filter(None, table), key=len, reverse=True)))
    return re.sub(way, lambda hit: text(table[hit[0]]), text(subject)) if way else text(subject)


def _part(machine: Machine, value: Any, start: int, length: Any = None) -> str:
    found = text(value)
    begin = max(len(found) + start, 0) if start < 0 else start
    if length is None:
        return found[begin:]
    return found[begin : begin + length] if length >= 0 else found[begin:length]


def _found(fold: bool, last: bool) -> Callable[..., Any]:
    def find(machine: Machine, value: Any, part: Any, start: int = 0) -> Any:
        one, other = (text(value).lower(), text(part).lower()) if fold else (text(value), text(part))
        at = one.rfind(other) if last else one.find(other, start)
        return at if at >= 0 else False

    return find


def _from(machine: Machine, value: Any, part: Any, before: Any = False) -> Any:
    head, sign, rest = text(value).partition(text(part))
    return False if not sign else head if before else sign + rest


def _padded(machine: Machine, value: Any, length: int, fill: str = " ", side: int = 1) -> str:
    said = machine.text(value)
    missing = bearable(max(length - len(said), 0))
    fill = fill[: missing or 1]
    machine.meter.reserve(missing * len(fill))
    left = {0: missing, 1: 0}.get(side, missing // 2)
    return (fill * left)[:left] + said + (fill * missing)[: missing - left]


def _grouped(machine: Machine, value: Any, digits: int = 0, point: str = ".", between: str = ",") -> str:
    return f"{float(_rounded(number(value), digits)):,.{digits}f}".replace(",", "\0").replace(".", point).replace(
        "\0", between)  # fmt: skip


def _rounded(value: float, digits: int = 0) -> float:
    """Round a number, with halves rounded away from zero."""
    scale = 10.0**digits
    return math.copysign(math.floor(abs(value) * scale + 0.5) / scale, value)


def _repeated(machine: Machine, value: Any, times: int) -> str:
    said = machine.text(value)
    return said * bearable(times, len(said))


def _trimmed(way: str) -> Callable[..., str]:
    def trim(machine: Machine, value: Any, signs: str = " \n\r\t\v\0") -> str:
        return str(getattr(machine.text(value), way)(signs))

    return trim


def _digest(machine: Machine, name: str, value: Any, *_: Any) -> str:
    if name == "crc32b":
        return f"{zlib.crc32(text(value).encode()):08x}"
    return hashlib.new(name, text(value).encode(), usedforsecurity=False).hexdigest()


def _address(machine: Machine, value: Any, part: int = -1) -> Any:
    found = urlsplit(text(value))
    facts = {"scheme": found.scheme, "host": found.hostname, "port": found.port, "user": found.username,
             "pass": found.password, "path": found.path, "query": found.query}  # fmt: skip
    known = Array({name: each for name, each in facts.items() if each not in (None, "")})
    names = ("scheme", "host", "port", "user", "pass", "path", "query")
    return known if part < 0 else known.get(names[part])


def _best(sign: int) -> Callable[..., Any]:
    def best(machine: Machine, *values: Any) -> Any:
        given = list(values[0].values()) if isinstance(values[0], Array) else list(values)
        found = given[0]
        for each in given[1:]:
            found = each if compared(each, found) == sign else found
        return found

    return best


def _plainly(function: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a Python function so that its arguments are converted to strings."""
    return lambda machine, *given: function(*(machine.text(each) for each in given))


def _counting(function: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a Python function so that its arguments are converted to numbers."""
    return lambda machine, *given: function(*map(number, given))


def _drawn(machine: Machine, low: int = 0, high: int = 2147483647) -> int:
    return int(machine.state["random"].randint(low, high))


def _decoded(value: str, *_: Any) -> str:
    return base64.b64decode(value + "===").decode("utf-8", "replace")


def _escaped(value: str, *_: Any) -> str:
    return html.escape(value).replace("&#x27;", "&#039;")


TEXTS: dict[str, Callable[..., Any]] = {
    "strlen": lambda value: len(value.encode()), "mb_strlen": lambda value, *_: len(value), "strtoupper": str.upper,
    "strtolower": str.lower, "mb_strtoupper": lambda value, *_: value.upper(), "strrev": lambda value: value[::-1],
    "mb_strtolower": lambda value, *_: value.lower(), "ucfirst": lambda value: value[:1].upper() + value[1:],
    "lcfirst": lambda value: value[:1].lower() + value[1:], "htmlspecialchars": _escaped, "htmlentities": _escaped,
    "ucwords": lambda value, *_: re.sub(r"(?:^|(?<=\s))\S", lambda hit: hit[0].upper(), value),
    "html_entity_decode": lambda value, *_: html.unescape(value), "addslashes": lambda value: re.sub(
    r"(['\"\\])", r"\\\1", value), "nl2br": lambda value, *_: value.replace("\n", "<br />\n"),
    "strip_tags": lambda value, *_: re.sub(r"<[^>]*>", "", value), "urlencode": quote_plus, "rawurlencode": quote,
    "urldecode": unquote_plus, "rawurldecode": unquote, "base64_encode": lambda value: base64.b64encode(
    value.encode()).decode(), "base64_decode": _decoded,
    "bin2hex": lambda value: value.encode("latin-1", "replace").hex(),
    "md5": lambda value, *_: hashlib.md5(value.encode(), usedforsecurity=False).hexdigest(),
    "sha1": lambda value, *_: hashlib.sha1(value.encode(), usedforsecurity=False).hexdigest(),
    "crc32": lambda value: zlib.crc32(value.encode()), "ord": lambda value: (value.encode() or b"\0")[0],
    "str_contains": lambda value, part: part in value, "str_starts_with": str.startswith,
    "str_ends_with": str.endswith, "strcmp": lambda one, other: (one > other) - (one < other),
    "strcasecmp": lambda one, other: (one.lower() > other.lower()) - (one.lower() < other.lower()),
    "substr_count": str.count, "ctype_digit": lambda value: bool(re.fullmatch(r"[0-9]+", value)),
    "ctype_alpha": lambda value: bool(re.fullmatch(r"[A-Za-z]+", value)), "hexdec": lambda value: int(value or "0", 16),
    "ctype_alnum": lambda value: bool(re.fullmatch(r"[A-Za-z0-9]+", value)), "bindec": lambda value: int(value, 2),
    "preg_quote": lambda value, *_: re.sub(r"([.\\+*?\[^\]$(){}=!<>|:\-#/])", r"\\\1", value),
}  # fmt: skip
NUMBERS: dict[str, Callable[..., Any]] = {
    "sqrt": lambda value: math.sqrt(value) if value >= 0 else math.nan, "abs": abs, "pow": power, "exp": math.exp,
    "floor": lambda value: float(math.floor(value)), "ceil": lambda value: float(math.ceil(value)),
    "round": lambda value, digits=0: _rounded(value, int(digits)), "log": math.log, "log10": math.log10,
    "sin": math.sin, "cos": math.cos, "tan": math.tan, "atan": math.atan, "pi": lambda: math.pi, "fmod": math.fmod,
    "intdiv": lambda one, other: int(one / other), "dechex": lambda value: f"{int(value):x}",
    "decbin": lambda value: f"{int(value):b}", "chr": lambda value: chr(int(value) % 256), "is_nan": math.isnan,
    "intval": int, "floatval": float, "hypot": math.hypot,
}  # fmt: skip
WORDS: Library = {
    **{name: _plainly(function) for name, function in TEXTS.items()},
    **{name: _counting(function) for name, function in NUMBERS.items()},
    "sprintf": formatted, "vsprintf": lambda machine, form, values: formatted(machine, form, *values.values()),
    "preg_match": _matches, "preg_match_all": _all_matches, "preg_replace": _substituted, "str_replace": _replaced,
    "preg_replace_callback": _called_back, "strtr": _translated, "substr": _part, "mb_substr": _part,
    "preg_split": lambda machine, form, value, *_: listed(_charged(machine, form, value).split(text(value))),
    "strpos": _found(False, False), "stripos": _found(True, False), "strrpos": _found(False, True),
    "strstr": _from, "str_pad": _padded, "number_format": _grouped, "trim": _trimmed("strip"),
    "rtrim": _trimmed("rstrip"), "chop": _trimmed("rstrip"), "ltrim": _trimmed("lstrip"), "hash": _digest,
    "str_repeat": _repeated, "parse_url": _address,
    "str_split": lambda machine, value, size=1: listed(value[at : at + size] for at in range(0, len(value), size)),
    "max": _best(1), "min": _best(-1), "rand": _drawn, "mt_rand": _drawn,
    "random_int": _drawn, "mt_srand": lambda machine, *_: None, "srand": lambda machine, *_: None,
    "random_bytes": lambda machine, size: "".join(chr(_drawn(machine, 0, 255)) for _ in range(bearable(size, 8))),
    "lcg_value": lambda machine: machine.state["random"].random(), "boolval": lambda machine, value: true(value),
    "uniqid": lambda machine, prefix="", *_: f"{prefix}{machine.state['random'].getrandbits(52):013x}",
    "is_numeric": lambda machine, value: numeric(value), "strval": lambda machine, value: machine.text(value),
    "http_build_query": lambda machine, values: urlencode({key: text(each) for key, each in values.items()}),
    "implode": lambda machine, between, values=None: _joined(machine, between, values),
    "join": lambda machine, between, values=None: _joined(machine, between, values),
    "explode": lambda machine, sign, value, limit=0: listed(text(value).split(sign, limit - 1 if limit > 0 else -1)),
}  # fmt: skip


def _joined(machine: Machine, between: Any, values: Any) -> str:
    if values is None or isinstance(between, Array):
        between, values = values or "", between
    machine.meter.reserve(len(str(between)) * len(values))
    return str(between).join(machine.text(each) for each in values.values())
