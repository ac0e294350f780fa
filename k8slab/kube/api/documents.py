"""YAML manifests as kubectl reads and writes them: sigs.k8s.io/yaml, which goes through JSON.

Scalars follow YAML 1.1 as implemented by go-yaml: `yes`, `on` and `y` are booleans and `0777` is octal, but dates and
`1:30` stay strings. Whole numbers such as `1.0` become ints, as they do in the conversion to JSON.
`yaml_reader.py` parses the text and enforces the limits.
"""

from __future__ import annotations

import base64
import json
import re
from contextlib import suppress
from functools import cmp_to_key
from typing import Any

import yaml
from yaml.events import (
    CollectionStartEvent,
    DocumentEndEvent,
    MappingEndEvent,
    NodeEvent,
    ScalarEvent,
    SequenceEndEvent,
)
from yaml.nodes import MappingNode, Node, ScalarNode, SequenceNode

from k8slab.errors import K8sLabError, go_number, quote
from k8slab.kube.api import gojson, yaml_reader
from k8slab.kube.api.size import BODY_LIMIT, TOO_LARGE, Remainder, is_too_large
from k8slab.kube.api.yaml_reader import MAX_DEPTH, YamlError, children

_PLAIN = "plain"
_TAG = "tag:yaml.org,2002:"
_STR = _TAG + "str"
_SEQ = _TAG + "seq"
_MAP = _TAG + "map"


class DocumentError(K8sLabError):
    """Invalid YAML. Shown as `error converting YAML to JSON: yaml: line 3: ...`."""

    def __init__(self, problem: str, line: int = 0, column: int = 0) -> None:
        place = f"line {line}: " if line else ""
        reason = problem if problem.startswith("json:") else f"yaml: {place}{problem}"
        super().__init__(f"error converting YAML to JSON: {reason}")
        self.reason = reason
        self.problem = f"{place}{problem}"
        self.line_number = line
        self.column_number = column
        self._given = (problem, line, column)

    def __reduce__(self) -> Any:
        return (type(self), self._given)


class DocumentTooLarge(DocumentError):
    """A document with an object that is over the API server's request limit."""


def _tag_of(kind: type, _value: str, implicit: tuple[bool, bool]) -> str:
    """Replace PyYAML's resolver, and only distinguish plain from quoted scalars."""
    if kind is ScalarNode:
        return _PLAIN if implicit[0] else _STR
    return _SEQ if kind is SequenceNode else _MAP


_AnyDumper: Any = yaml.CSafeDumper if yaml.__with_libyaml__ else yaml.SafeDumper


def split(text: str) -> list[str]:
    """Split a file into documents at `---` lines, like apimachinery's YAMLReader."""
    documents: list[list[str]] = [[]]
    for line in text.split("\n"):
        if line.startswith("---") and (not line[3:].strip() or line[3:].lstrip().startswith("#")):
            documents[-1].append("")  # Keep the document's trailing newline.
            documents.append([])
        else:
            documents[-1].append(line)
    return ["\n".join(lines) for lines in documents if any(line.strip() for line in lines)]


def load_all(text: str, repeats: list[str] | None = None) -> list[Any]:
    """Parse all documents of a YAML or JSON string, skipping empty ones.

    With `repeats`, messages about repeated keys are appended to it. Raises DocumentError.
    """
    values = [load(document, repeats) for document in split(text)]
    return [value for value in values if value is not None]


def load_own(text: str, on_repeat: yaml_reader.OnRepeat) -> list[Any]:
    """Parse one of k8slab's own files like `load_all`, and report each repeated key with its line in the file."""
    repeats: list[str] = []
    values = load_all(text, repeats)
    if repeats:
        yaml_reader.load_all(text, as_text=True, on_repeat=on_repeat)
    return values


def load(document: str, repeats: list[str] | None = None) -> Any:
    """Parse the first YAML document in a string into a JSON value. Raises DocumentError."""
    refuse_large(document)
    if document.lstrip()[:1] == "{":
        try:
            value = gojson.loads(document)
            if repeats is None or not isinstance(value, gojson.Repeated):
                return value
        except gojson.SyntaxFault:
            pass
    node = _compose(document)
    if node is None:
        return None
    found: list[str] = []
    value = _Builder(found).build(node)
    if found and repeats is not None:
        repeats.append("yaml: unmarshal errors:\n" + "\n".join(f"  {entry}" for entry in found))
    return value


def load_printed(document: str) -> Any:
    """Return the value of a document that kubectl printed, several times faster than `load` and of any size.

    A document with aliases, tags or an error goes to `load`. Raises DocumentError.
    """
    stack: list[list[Any]] = [[]]
    event: Any
    with suppress(YamlError, TypeError):
        for event in yaml_reader.events(document):
            kind = type(event)
            if kind is ScalarEvent and not event.tag and event.value != "<<":
                stack[-1].append(event.value if event.style else resolve(event.value))
            elif kind is MappingEndEvent:
                items = stack.pop()
                keys = (key if type(key) is str else json.dumps(key) for key in items[::2])
                stack[-1].append(dict(zip(keys, items[1::2], strict=True)))
            elif kind is SequenceEndEvent:
                items = stack.pop()
                stack[-1].append(items)
            elif isinstance(event, CollectionStartEvent):
                stack.append([])
            elif kind is DocumentEndEvent:
                return stack[0][0]
            elif isinstance(event, NodeEvent):
                break
    return load(document)


def refuse_large(text: str, start: int = 0) -> None:
    """Raise DocumentTooLarge if the document at `start` exceeds the request limit, without building its value."""
    if len(text) - start > (BODY_LIMIT if text.isascii() else BODY_LIMIT // 4):
        _measure(text, start)


def _measure(text: str, start: int = 0) -> None:
    # The parser that follows reports syntax errors.
    with suppress(YamlError):
        if is_too_large(yaml_reader.events(Remainder(text, start)), MAX_DEPTH):
            raise DocumentTooLarge(TOO_LARGE)


def map_at(value: Any, *path: str) -> dict[str, Any]:
    """Return the nested dictionary at `path`, or an empty one if the value there is not a dictionary."""
    for name in path:
        value = value.get(name) if isinstance(value, dict) else None
    return value if isinstance(value, dict) else {}


def load_nodes(document: str) -> Any:
    """Parse a document like `load`, but as go-yaml v3 nodes: `yes`, `no`, `on`, `off`, `y`, `n` are strings."""
    refuse_large(document)
    node = _compose(document)
    if node is None:
        return None
    _words_as_text(node, set())
    return _Builder([]).build(node)


def _words_as_text(node: Node, seen: set[int]) -> None:
    if id(node) in seen:
        return
    seen.add(id(node))
    if isinstance(node, ScalarNode) and node.tag == _PLAIN and node.value.lower() not in ("true", "false"):
        node.tag = _TAG + "str" if isinstance(_WORDS.get(node.value), bool) else _PLAIN
    for child in children(node):
        _words_as_text(child, seen)


#: Patterns for a double-quoted string and its escapes. go-yaml accepts an escaped apostrophe; PyYAML does not.
_QUOTED = re.compile(r'"(?:[^"\\]|\\.)*"', re.DOTALL)
_ESCAPE = re.compile(r"\\(.)", re.DOTALL)


def _compose(document: str) -> Node | None:
    try:
        return _composed(document)
    except DocumentError as error:
        if "unknown escape character" not in error.problem or "\\'" not in document:
            raise
    return _composed(_QUOTED.sub(_without_escaped_apostrophes, document))


def _without_escaped_apostrophes(text: re.Match[str]) -> str:
    return _ESCAPE.sub(lambda escape: "'" if escape[1] == "'" else escape[0], text[0])


def _composed(document: str) -> Node | None:
    try:
        node = yaml_reader.compose_first(document, _tag_of)
    except YamlError as error:
        raise DocumentError(error.problem, error.go_line, error.go_line and error.column_number) from None
    if yaml_reader.may_have_aliases(document):
        _measure(document)
    return node


def explain(error: DocumentError, text: str) -> str:
    """Return the message for an error in one of k8slab's own files, with its line in the file and the likely fix."""
    try:
        yaml_reader.compose_all(text)
        yaml_reader.load_all(text, as_text=True)  # Only values reveal a key that is a map or a list.
    except YamlError as located:
        return str(located)
    return error.problem


class _Builder:
    """A converter from YAML nodes to JSON values that records duplicate keys."""

    def __init__(self, repeats: list[str]) -> None:
        self.repeats = repeats

    def build(self, node: Node) -> Any:
        """Return the JSON value of a node."""
        if isinstance(node, ScalarNode):
            return _scalar(node)
        if isinstance(node, SequenceNode):
            return [self.build(child) for child in node.value]
        return self._mapping(node) if isinstance(node, MappingNode) else None

    def _mapping(self, node: MappingNode) -> dict[str, Any]:
        result: dict[str, Any] = {}
        merged: dict[str, Any] = {}
        for key_node, value_node in node.value:
            if key_node.tag == _PLAIN and key_node.value == "<<":
                merged = self._merge(value_node) | merged
                continue
            key = _key(key_node)
            if key in result:
                self.repeats.append(f"line {key_node.start_mark.line + 1}: key {quote(key)} already set in map")
            result[key] = self.build(value_node)
        return merged | result if merged else result

    def _merge(self, node: Node) -> dict[str, Any]:
        value = self.build(node)
        sources = value if isinstance(value, list) else [value]
        if not all(isinstance(source, dict) for source in sources):
            raise DocumentError("map merge requires map or sequence of maps as the value")
        result: dict[str, Any] = {}
        for source in sources:
            result = source | result
        return result


def _key(node: Node) -> str:
    if not isinstance(node, ScalarNode):
        raise DocumentError(f"invalid map key: {_go_syntax(node)}")
    value = _scalar(node)
    if isinstance(value, bool):
        return "true" if value else "false"
    if value is None:
        raise DocumentError("json: unsupported map key of type: nil")
    return value if isinstance(value, str) else go_number(value)


def _go_syntax(node: Node) -> str:
    """Format a value like Go's `%#v`. Used in errors for unrendered templates such as `{{ .Values.x }}`."""
    if isinstance(node, SequenceNode):
        return f"[]interface {{}}{{{', '.join(map(_go_syntax, node.value))}}}"
    if isinstance(node, MappingNode):
        pairs = ", ".join(f"{_go_syntax(key)}:{_go_syntax(value)}" for key, value in node.value)
        return f"map[interface {{}}]interface {{}}{{{pairs}}}"
    value = _scalar(node)
    if value is None:
        return "interface {}(nil)"
    return (
        str(value).lower() if isinstance(value, bool) else quote(value) if isinstance(value, str) else go_number(value)
    )


_WORDS: dict[str, Any] = {
    **dict.fromkeys(["y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON"], True),
    **dict.fromkeys(["n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF"], False),
    **dict.fromkeys(("", "~", "null", "Null", "NULL"), None),
}
_UNSUPPORTED = {
    **dict.fromkeys([".nan", ".NaN", ".NAN"], "NaN"),
    **dict.fromkeys([".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF"], "+Inf"),
    **dict.fromkeys(["-.inf", "-.Inf", "-.INF"], "-Inf"),
}
_INT = re.compile(r"[-+]?(?:0[xX][0-9a-fA-F]+|0[bB][01]+|0[oO]?[0-7]+|0|[1-9][0-9]*)\Z")
_FLOAT = re.compile(r"[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?\Z")
_BASE60 = re.compile(r"[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?\Z")
_DATE = re.compile(r"[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}(?:(?:[Tt]|[ \t]+)[0-9]{1,2}:[0-9]{2}:[0-9]{2}.*)?\Z")


def _scalar(node: Node) -> Any:
    tag = node.tag
    if tag == _PLAIN:
        return resolve(node.value)
    if tag == _TAG + "binary":
        try:
            return base64.b64decode(node.value).decode("utf-8", "replace")
        except ValueError:
            raise DocumentError("!!binary value contains invalid base64 data", node.start_mark.line + 1) from None
    if tag in (_TAG + "int", _TAG + "float", _TAG + "bool", _TAG + "null"):
        return resolve(node.value)
    return node.value


def resolve(text: str) -> Any:
    """Return the JSON value of a plain scalar (go-yaml's `resolve`)."""
    if text in _WORDS:
        return _WORDS[text]
    if text[0] not in "+-.0123456789":
        return text
    if text in _UNSUPPORTED:
        raise DocumentError(f"json: unsupported value: {_UNSUPPORTED[text]}")
    plain = text.replace("_", "") if text[0] != "." else text
    if not _INT.match(plain) and not _FLOAT.match(plain):
        return text
    try:
        found = _integer(plain) if _INT.match(plain) else _float(plain)
    except (ValueError, OverflowError):
        return text
    # Go's ParseFloat rejects values outside the float64 range, so they stay strings.
    return text if found in (float("inf"), float("-inf")) else found


def _integer(text: str) -> int | float:
    digits = text.lstrip("+-")
    if len(digits) > 1 and digits[0] == "0" and digits[1] not in "xXbBoO":
        text = text.replace(digits, f"0o{digits}")
    value = int(text, 0)
    return value if -(2**63) <= value < 2**64 else _whole(float(value))


def _float(text: str) -> int | float:
    return _whole(float(text))


def _whole(value: float) -> int | float:
    return int(value) if abs(value) < 1e21 and value.is_integer() else value


def dump(value: Any) -> str:
    """Serialize a JSON value like sigs.k8s.io/yaml: sorted keys, unindented lists and minimal quoting."""
    return yaml.dump(value, Dumper=_Dumper, default_flow_style=False, allow_unicode=True, width=80)


class _Dumper(_AnyDumper):
    """A YAML dumper that uses go-yaml's styles and never writes anchors."""

    def ignore_aliases(self, data: Any) -> bool:
        return True


def _represent_text(dumper: Any, text: str) -> Node:
    if "\n" in text:
        style = "|"
    else:
        style = None if _stays_text(text) else '"'
    return dumper.represent_scalar(_STR, text, style=style)


def _stays_text(text: str) -> bool:
    if text in _UNSUPPORTED or text in ("<<", "=") or _BASE60.match(text) or _DATE.match(text):
        return False
    return resolve(text) == text if text else False


def _represent_dict(dumper: Any, value: dict[str, Any]) -> Node:
    return dumper.represent_mapping(_MAP, [(key, value[key]) for key in sorted(value, key=_natural)])


def _represent_float(dumper: Any, value: float) -> Node:
    return dumper.represent_scalar(_TAG + "float", go_number(value))


def _represent_tuple(dumper: Any, value: tuple[Any, ...]) -> Node:
    return dumper.represent_sequence(_SEQ, list(value))


_Dumper.add_representer(str, _represent_text)
_Dumper.add_representer(dict, _represent_dict)
_Dumper.add_representer(gojson.Repeated, _represent_dict)
_Dumper.add_representer(float, _represent_float)
_Dumper.add_representer(tuple, _represent_tuple)


def _compare(left: str, right: str) -> int:
    """Compare keys in go-yaml's order: letters after all other characters, and runs of digits numerically."""
    if left == right:
        return 0
    for index, (a, b) in enumerate(zip(left, right, strict=False)):
        if a == b:
            continue
        if a.isalpha() or b.isalpha():
            before = a < b if a.isalpha() and b.isalpha() else b.isalpha()
            return -1 if before else 1
        lead = "1" if "0" in (a, b) and re.search(r"[1-9][0-9]*\Z", left[:index]) else "0"
        first, second = _digits(left, index), _digits(right, index)
        return -1 if (int(lead + first), len(first), a) < (int(lead + second), len(second), b) else 1
    return -1 if len(left) < len(right) else 1


def _digits(text: str, start: int) -> str:
    return _DIGITS.match(text, start)[0]


_DIGITS = re.compile(r"[0-9]*")
_natural = cmp_to_key(_compare)
