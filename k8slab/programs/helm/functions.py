"""The template functions that depend only on their arguments: Go's own, Sprig's and Helm's."""

from __future__ import annotations

import base64
import hashlib
import json
import math
import operator
import posixpath
import re
import zlib
from collections.abc import Callable, Iterator
from decimal import Decimal
from functools import partial, reduce
from itertools import islice
from typing import Any
from urllib.parse import quote_plus, unquote, urlsplit

from k8slab.base import patterns
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.kube.api import documents
from k8slab.programs.helm import semver
from k8slab.programs.helm.errors import Unsupported
from k8slab.programs.helm.go_types import (
    Int64,
    NilList,
    StringMap,
    Strings,
    Struct,
    fits,
    kind_of,
    printf,
    quoted,
    to_bytes,
    to_float,
    to_int64,
    to_string,
    type_of,
)
from k8slab.programs.helm.values import copied, plain, with_floats
from k8slab.programs.kubectl import gotemplate, goyaml
from k8slab.programs.kubectl.gotemplate_syntax import Float

Map = dict[str, Any]
#: The maximum length of a list that a function builds from a number or a string.
MAX_ITEMS = 100_000
_SPACES = " \t\n\v\f\r\x85\xa0"

# -- strings -----------------------------------------------------------------------------------------------------------


def _indent(width: int, text: str) -> str:
    fits(width * (text.count("\n") + 1))
    return " " * width + text.replace("\n", "\n" + " " * width)


def _replace(old: str, new: str, text: str) -> str:
    fits(text.count(old) * len(new))
    return text.replace(old, new)


def _repeat(count: int, text: str) -> str:
    fits(count * len(text))
    return text * count


def _substr(start: int, end: int, text: str) -> str:
    data = to_bytes(text)
    stop = len(data) if start >= 0 and not 0 <= end <= len(data) else end
    if not max(start, 0) <= stop <= len(data):
        raise ValueError("runtime error: slice bounds out of range")
    return to_string(data[max(start, 0) : stop])


def _strings(value: Any) -> Strings:
    return Strings(to_string(each) for each in (value if isinstance(value, list) else [value]) if each is not None)


def _join(separator: str, value: Any) -> str:
    parts = _strings(value)
    fits(len(separator) * len(parts))
    return separator.join(parts)


def _split(separator: str, text: str, count: int = -1) -> Strings:
    _few(text.count(separator))
    return Strings((text.split(separator, max(count - 1, -1)) if separator else text) if count else ())


def _numbered(parts: list[str]) -> Map:
    return StringMap({f"_{index}": part for index, part in enumerate(parts)})


def _few(count: int) -> None:
    if count > MAX_ITEMS:
        raise ValueError(not_simulated(f"k8slab: lists with more than {MAX_ITEMS:,} items are not simulated"))


def _b64dec(text: str) -> str:
    data = text.replace("\n", "").replace("\r", "")
    valid = re.match(r"(?:[A-Za-z0-9+/]{4})*+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?", data)
    if valid.end() == len(data):
        return to_string(base64.b64decode(data))
    rest = re.match(r"[A-Za-z0-9+/]*", data[valid.end() :]).end()
    return f"illegal base64 data at input byte {valid.end() + (rest if valid.end() + rest < len(data) else 0)}"


def _words(separator: str, text: str) -> str:
    if not re.fullmatch(r"[A-Za-z _-]*", text):
        raise Unsupported("kebabcase and snakecase for strings with digits or punctuation")
    return re.sub(r"[ _-]|(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", separator, text).lower()


def _clean(path: str) -> str:
    return posixpath.normpath(re.sub("^/+", "/", path))


def _url_parse(text: str) -> Map:
    url = urlsplit(text)
    user, _, host = url.netloc.rpartition("@")
    opaque = url.path if url.scheme and not url.netloc and not url.path.startswith("/") else ""
    parts = {"scheme": url.scheme, "host": host, "hostname": re.sub(r":\d*$", "", host).strip("[]"), "userinfo": user}
    path = "" if opaque else unquote(url.path)
    return parts | {"path": path, "query": url.query, "opaque": opaque, "fragment": unquote(url.fragment)}


# -- regular expressions -----------------------------------------------------------------------------------------------


def _matches(pattern: str, text: str) -> Iterator[Any]:
    """Yield the matches. Unlike Python, Go skips an empty match directly after another match."""
    end = -1
    for count, found in enumerate(patterns.compiled(pattern).finditer(text)):
        _few(count)
        if found.end() != end:
            yield found
        end = found.end()


def _regex_replace(pattern: str, text: str, replacement: str, expands: bool = True) -> str:
    parts, position, size = [], 0, 0
    for found in _matches(pattern, text):
        fits(size := size + len(replacement) + replacement.count("$") * (len(found.group(0)) + 100))
        new = re.sub(r"\$(\$|\w+|\{\w+\})", partial(_group, found), replacement) if expands else replacement
        parts += [text[position : found.start()], new]
        position = found.end()
    return "".join(parts) + text[position:]


def _group(found: Any, reference: re.Match[str]) -> str:
    name = reference[1].strip("{}")
    groups = {str(index): each for index, each in enumerate((found.group(0), *found.groups()))}
    return {**groups, **found.groupdict(), "$": "$"}.get(name) or ""


def _regex_split(pattern: str, text: str, count: int) -> Strings:
    parts, position, start = Strings(), 0, -1
    for found in _matches(pattern, text):
        if len(parts) == count - 1:
            break
        parts += [text[position : found.start()]] if found.end() else []
        position, start = found.end(), found.start()
    return Strings([*parts, *([text[position:]] if start != len(text) or not text else [])] if count else ())


# -- lists and maps ----------------------------------------------------------------------------------------------------


def _list(value: Any) -> list[Any]:
    if value is None:
        raise ValueError("runtime error: invalid memory address or nil pointer dereference")
    if not isinstance(value, list):
        raise ValueError(f"Cannot use list functions on type {kind_of(value)}")
    return value


def _identity(value: Any) -> Any:
    """Return a key that is equal for two values if Go's `reflect.DeepEqual` holds."""
    if isinstance(value, dict):
        return frozenset((key, _identity(each)) for key, each in value.items())
    return type_of(value), tuple(map(_identity, value)) if isinstance(value, list) else value


def _without(items: Any, *unwanted: Any) -> list[Any]:
    keys = set(map(_identity, unwanted))
    return [each for each in _list(items) if _identity(each) not in keys]


def _slice(items: Any, *bounds: Any) -> list[Any] | None:
    start, end, *_ = (*map(to_int64, bounds or (0,)), len(_list(items)))
    if items and not 0 <= start <= end <= len(items):
        raise ValueError("reflect.Value.Slice: slice index out of bounds")
    return items[start:end] if items else None


def _until(start: int, stop: int, step: int) -> list[int]:
    numbers = range(start, stop, step) if step else range(0)
    _few(len(numbers))
    return list(numbers)


def _dict(*pairs: Any) -> Map:
    if any(isinstance(key, (dict, list)) for key in pairs[::2]):
        raise Unsupported("a map or a list as a key of dict")
    return dict(zip(map(to_string, pairs[::2]), (*pairs[1::2], ""), strict=False))


def _set(target: Map, key: str, value: Any) -> Map:
    target[key] = value
    return target


def _unset(target: Map, key: str) -> Map:
    target.pop(key, None)
    return target


def _dig(*arguments: Any) -> Any:
    *keys, fallback, value = arguments
    for key in keys:
        if not isinstance(value, dict):
            found = "nil" if value is None else type_of(value)
            raise ValueError(f"interface conversion: interface {{}} is {found}, not map[string]interface {{}}")
        if key not in value:
            return fallback
        value = value[key]
    return value


def _merge(overwrites: bool, target: Map, *sources: Map) -> Map:
    """Merge maps into `target` like the library mergo, for which an empty value such as `false` counts as missing."""
    for key, value in [pair for source in sources for pair in source.items()]:
        old = target.get(key)
        are_maps = isinstance(old, dict) and isinstance(value, dict)
        if are_maps:
            _merge(overwrites, old, value)
        if value is None or isinstance(value, list):
            is_taken = overwrites or (value is not None and not old)
        else:
            is_taken = not old or (overwrites and not are_maps and not isinstance(old, list))
        if is_taken:
            target[key] = value
    return target


def _len(value: Any) -> int:
    if not isinstance(value, (str, bytes, list, dict)):
        raise ValueError("len of nil pointer" if value is None else f"len of type {type_of(value)}")
    return len(to_bytes(value) if isinstance(value, str) else value)


def _index(value: Any, *keys: Any) -> Any:
    for key in keys:
        if isinstance(value, list) and kind_of(key) not in ("int", "int64"):
            raise ValueError(f"cannot index slice/array with type {type_of(key)}")
        if isinstance(value, dict) and not isinstance(key, str):
            raise ValueError(f"value has type {type_of(key)}; should be string")
        if not isinstance(value, (list, dict, type(None))):
            raise ValueError(f"can't index item of type {type_of(value)}")
        value = gotemplate.FUNCTIONS["index"](value, key)
    return value


# -- numbers, comparisons and encodings --------------------------------------------------------------------------------


def _compare(test: Callable[[Any, Any], bool], first: Any, *others: Any) -> bool:
    """Compare like Go, which refuses different types. A number from a values file is a float, but `1` is not."""
    for other in others:
        kinds = {kind_of(each).replace("int64", "int") for each in (first, other)}
        is_unordered = test not in (operator.eq, operator.ne) and "bool" in kinds
        if test not in (operator.eq, operator.ne) if "invalid" in kinds else is_unordered:
            raise ValueError("invalid type for comparison")
        if "invalid" not in kinds and len(kinds) > 1:
            raise ValueError(f"incompatible types for comparison: {type_of(first)} and {type_of(other)}")
        if "invalid" not in kinds and kinds & {"map", "slice", "struct"}:
            raise ValueError("invalid type for comparison")
        if test(first, other):
            return True
    return False


def _divide(first: int, second: int) -> int:
    if not second:
        raise ValueError("runtime error: integer divide by zero")
    return abs(first) // abs(second) * (1 if (first < 0) == (second < 0) else -1)


def _integers(combine: Callable[[int, int], int], *values: Any) -> Int64:
    return reduce(lambda first, second: to_int64(combine(first, second)), map(to_int64, values))


def _decimals(combine: Callable[[Any, Any], Any], *values: Any) -> Float:
    return Float(reduce(combine, (Decimal(repr(float(to_float(each)))) for each in values)))


def _round(value: Any, places: int) -> Float:
    scaled = to_float(value) * 10.0**places
    return Float((math.ceil(scaled) if math.modf(scaled)[0] >= 0.5 else math.floor(scaled)) / 10.0**places)


def to_yaml(value: Any) -> str:
    """Serialize a value like Helm's `toYaml`."""
    return goyaml.dump(plain(value)).removesuffix("\n")


def to_json(value: Any, indent: int | None = None, escapes_html: bool = True, sort_keys: bool = True) -> str:
    """Serialize a value like Go's `json.Marshal`."""
    separators = (",", ": " if indent else ":")
    text = json.dumps(plain(value), ensure_ascii=False, sort_keys=sort_keys, indent=indent, separators=separators)
    special = "[<>&\u2028\u2029]" if escapes_html else "[\u2028\u2029]"
    return re.sub(special, lambda found: f"\\u{ord(found[0]):04x}", text)


def _decode(load: Callable[[str], Any], wanted: type, text: str) -> Any:
    """Parse YAML or JSON. As in Helm, an error's message becomes the result."""
    try:
        found = load(text)
        if found is None or isinstance(found, wanted):
            return with_floats(found or wanted())
        name = {str: "string", bool: "bool", list: "array", dict: "object"}.get(type(found), "number")
        reason = f"json: cannot unmarshal {name} into Go value of type {type_of(wanted())}"
        reason = reason if load is json.loads else f"error unmarshaling JSON: while decoding JSON: {reason}"
    except (documents.DocumentError, ValueError) as error:
        reason = str(error) if text else "unexpected end of JSON input"
    return {"Error": reason} if wanted is dict else [reason]


def _first_document(text: str) -> Any:
    _few(len(text) // 10)
    return next(iter(documents.load_all(text)), None)


def _semver(text: str) -> Struct:
    version = semver.parse(text)

    def compare(other: Any) -> int:
        rank = semver.parse(str(other)).rank
        return (version.rank > rank) - (version.rank < rank)

    numbers = dict(zip(("Major", "Minor", "Patch"), version.numbers, strict=True))
    texts = {"Prerelease": version.prerelease, "Metadata": version.metadata, "Original": text, "String": str(version)}
    return Struct("*semver.Version", {**numbers, **texts, "Compare": compare}, str(version))


def _hash(name: str, text: str) -> str:
    return hashlib.new(name, to_bytes(text), usedforsecurity=False).hexdigest()


#: Each function under its name and its parameters: `s` string, `i` int, `b` bool, `m` map, `l` list, `a` any value.
#: A `*` lets the parameter before it repeat or be left out.
TABLE: dict[str, Callable[..., Any]] = {
    **{f"{name} aa*": gotemplate.FUNCTIONS[name] for name in ("and", "or")},
    **{f"{name} a*": gotemplate.FUNCTIONS[name] for name in ("print", "println")},
    **{f"{name} aa": partial(_compare, getattr(operator, name)) for name in ("ne", "lt", "le", "gt", "ge")},
    "eq aaa*": partial(_compare, operator.eq),
    "index aa*": _index,
    "len a": _len,
    "not a": operator.not_,
    "printf sa*": printf,
    "urlquery a*": lambda *values: quote_plus(to_bytes(gotemplate.FUNCTIONS["print"](*values))),
    # Defaults and types
    "all a*": lambda *values: all(values),
    "any a*": lambda *values: any(values),
    "coalesce a*": lambda *values: next(filter(None, values), None),
    "deepCopy a": copied,
    "deepEqual aa": lambda first, second: _identity(first) == _identity(second),
    "default aa*": lambda fallback, *given: given[0] if given and given[0] else fallback,
    "empty a": operator.not_,
    "kindIs sa": lambda name, value: kind_of(value) == name,
    "kindOf a": kind_of,
    "ternary aab": lambda yes, no, condition: yes if condition else no,
    "typeIs sa": lambda name, value: type_of(value) == name,
    "typeIsLike sa": lambda name, value: type_of(value) in (name, f"*{name}"),
    "typeOf a": type_of,
    # Strings
    "base s": lambda path: posixpath.basename(path.rstrip("/")) or path[:1] or ".",
    "cat a*": lambda *values: " ".join(_strings(list(values))),
    "clean s": _clean,
    "contains ss": lambda part, text: part in text,
    "dir s": lambda path: _clean(posixpath.dirname(path)),
    "ext s": lambda path: "".join(posixpath.basename(path).rpartition(".")[1:]) * ("." in posixpath.basename(path)),
    "hasPrefix ss": lambda prefix, text: text.startswith(prefix),
    "hasSuffix ss": lambda suffix, text: text.endswith(suffix),
    "indent is": _indent,
    "isAbs s": posixpath.isabs,
    "join sa": _join,
    "kebabcase s": partial(_words, "-"),
    "lower s": str.lower,
    "nindent is": lambda width, text: "\n" + _indent(width, text),
    "nospace s": lambda text: "".join(text.split()),
    "quote a*": lambda *values: " ".join(map(quoted, _strings(list(values)))),
    "repeat is": _repeat,
    "replace sss": _replace,
    "snakecase s": partial(_words, "_"),
    "split ss": lambda separator, text: _numbered(_split(separator, text)),
    "splitList ss": _split,
    "splitn sis": lambda separator, count, text: _numbered(_split(separator, text, count)),
    "squote a*": lambda *values: " ".join(f"'{each}'" for each in _strings(list(values))),
    "substr iis": _substr,
    "title s": lambda text: re.sub(r"\b\w", lambda found: found[0].upper(), text),
    "toString a": to_string,
    "toStrings a": _strings,
    "trim s": lambda text: text.strip(_SPACES),
    "trimAll ss": lambda characters, text: text.strip("".join(dict.fromkeys(characters))),
    "trimPrefix ss": lambda prefix, text: text.removeprefix(prefix),
    "trimSuffix ss": lambda suffix, text: text.removesuffix(suffix),
    "trunc is": lambda length, text: to_string(to_bytes(text)[:length] if length >= 0 else to_bytes(text)[length:]),
    "upper s": str.upper,
    "urlParse s": _url_parse,
    # Regular expressions and versions
    "regexFind ss": lambda pattern, text: next((found.group(0) for found in _matches(pattern, text)), ""),
    "regexFindAll ssi": lambda pattern, text, count: Strings(
        found.group(0) for found in islice(_matches(pattern, text), count if count >= 0 else None)
    ),
    "regexMatch ss": lambda pattern, text: patterns.compiled(pattern).search(text) is not None,
    "regexQuoteMeta s": lambda text: re.sub(r"[\\.+*?()|\[\]{}^$]", r"\\\g<0>", text),
    "regexReplaceAll sss": _regex_replace,
    "regexReplaceAllLiteral sss": partial(_regex_replace, expands=False),
    "regexSplit ssi": _regex_split,
    "semver s": _semver,
    "semverCompare ss": semver.satisfies,
    # Lists
    "append la": lambda items, item: [*items, item],
    "compact l": lambda items: [*filter(None, items)],
    "concat l*": lambda *lists: [each for items in lists for each in items] or NilList(),
    "first l": lambda items: items[0] if items else None,
    "has aa": lambda item, items: items is not None and _identity(item) in map(_identity, _list(items)),
    "initial l": lambda items: items[:-1] if items else NilList(),
    "last l": lambda items: items[-1] if items else None,
    "list a*": lambda *items: list(items),
    "prepend la": lambda items, item: [item, *items],
    "rest l": lambda items: items[1:] if items else NilList(),
    "reverse l": lambda items: items[::-1],
    "slice la*": _slice,
    "sortAlpha a": lambda items: Strings(sorted(_strings(items))),
    "tuple a*": lambda *items: list(items),
    "uniq l": lambda items: list({_identity(each): each for each in items}.values()),
    "until i": lambda count: _until(0, count, 1 if count > 0 else -1),
    "untilStep iii": _until,
    "without la*": _without,
    # Maps. Go returns keys and values in random order, and the lab sorts them.
    "dict a*": _dict,
    "dig aaaa*": _dig,
    "get ms": lambda source, key: source.get(key, ""),
    "hasKey ms": operator.contains,
    "keys m*": lambda *sources: Strings(key for source in sources for key in sorted(source)),
    "merge mm*": partial(_merge, False),
    "mergeOverwrite mm*": partial(_merge, True),
    "omit ms*": lambda source, *keys: {key: source[key] for key in sorted(source.keys() - keys)},
    "pick ms*": lambda source, *keys: {key: source[key] for key in keys if key in source},
    "pluck sm*": lambda key, *sources: [source[key] for source in sources if key in source],
    "set msa": _set,
    "unset ms": _unset,
    "values m": lambda source: [source[key] for key in sorted(source)],
    # Numbers
    "add a*": partial(_integers, operator.add, 0),
    "add1 a": partial(_integers, operator.add, 1),
    "addf a*": partial(_decimals, operator.add, 0),
    "atoi s": lambda text: int(text) if re.fullmatch(r"[-+]?[0-9]{1,18}", text) else 0,
    "ceil a": lambda value: Float(math.ceil(to_float(value))),
    "div aa": partial(_integers, _divide),
    "divf aa*": partial(_decimals, lambda first, second: round(first / second, 16)),
    "float64 a": to_float,
    "floor a": lambda value: Float(math.floor(to_float(value))),
    "int a": lambda value: int(to_int64(value)),
    "int64 a": to_int64,
    "max aa*": partial(_integers, max),
    "maxf aa*": partial(_decimals, max),
    "min aa*": partial(_integers, min),
    "minf aa*": partial(_decimals, min),
    "mod aa": partial(_integers, lambda first, second: first - second * _divide(first, second)),
    "mul aa*": partial(_integers, operator.mul),
    "mulf aa*": partial(_decimals, operator.mul),
    "round ai": _round,
    "sub aa": partial(_integers, operator.sub),
    "subf aa*": partial(_decimals, operator.sub),
    # Encodings
    "adler32sum s": lambda text: str(zlib.adler32(to_bytes(text))),
    "b64dec s": _b64dec,
    "b64enc s": lambda text: base64.b64encode(to_bytes(text)).decode(),
    "fromJson s": partial(_decode, json.loads, dict),
    "fromJsonArray s": partial(_decode, json.loads, list),
    "fromYaml s": partial(_decode, _first_document, dict),
    "fromYamlArray s": partial(_decode, _first_document, list),
    **{f"{name}sum s": partial(_hash, name) for name in ("sha1", "sha256", "sha512")},
    "toJson a": to_json,
    "toPrettyJson a": partial(to_json, indent=2),
    "toRawJson a": partial(to_json, escapes_html=False),
    "toYaml a": to_yaml,
}
#: The functions that also have a variant such as `mustMerge`.
WITH_MUST = """
    append compact deepCopy first has initial last merge mergeOverwrite prepend regexFind regexFindAll regexMatch
    regexReplaceAll regexReplaceAllLiteral regexSplit rest reverse slice toJson toPrettyJson toRawJson toYaml
    uniq without
""".split()
#: The functions that take constant time, apart from a pass over a string or over the top level of a list or map.
SHALLOW = frozenset(
    """
    all and any coalesce default dict dig empty eq first get hasKey include index kindIs kindOf last len list ne not or
    pluck required set ternary tpl tuple typeIs typeOf unset
    """.split()
)
#: Helm's other functions. A chart may mention them, and is refused only if it calls one.
OTHERS = """
    abbrev abbrevboth add1f ago b32dec b32enc biggest buildCustomCert call camelcase chunk dateInZone dateModify
    date_in_zone date_modify decryptAES derivePassword duration durationRound encryptAES fromToml genCAWithKey
    genSelfSignedCertWithKey genSignedCertWithKey getHostByName hello html htmlDate htmlDateInZone initials js
    mustChunk mustDateModify mustFromJson mustPush mustToDate mustToToml must_date_modify osBase osClean osDir osExt
    osIsAbs plural push seq swapcase toDate toDecimal toToml toYamlPretty trimall untitle urlJoin wrap wrapWith
""".split()
