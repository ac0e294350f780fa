"""The one YAML reader, with limits on depth, size and aliases. Its only error has a line and the likely fix.

`load` gives the values of PyYAML's `safe_load`, which k8slab's own file formats use. `documents.py` builds the values
of Kubernetes manifests from the same nodes. No other module may parse YAML, because PyYAML's loaders have no limits:
deep nesting ends the process with a segmentation fault.
"""

from __future__ import annotations

import math
import re
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from copy import copy
from functools import cached_property, lru_cache
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import yaml
from yaml.composer import ComposerError
from yaml.constructor import BaseConstructor, ConstructorError, SafeConstructor
from yaml.error import MarkedYAMLError
from yaml.events import CollectionEndEvent, CollectionStartEvent, Event
from yaml.nodes import MappingNode, Node, ScalarNode, SequenceNode
from yaml.reader import Reader, ReaderError
from yaml.resolver import BaseResolver, Resolver
from yaml.scanner import ScannerError

from k8slab.base.lazy import lazy_imports
from k8slab.errors import K8sLabError
from k8slab.kube.api.libyaml import PythonParser, lines_of, reword
from k8slab.kube.api.size import MAX_ALIASED, Remainder

with lazy_imports(globals()):
    from k8slab.base import i18n, textfile
    from k8slab.kube.api import yaml_hints, yaml_pasted

if TYPE_CHECKING:
    from k8slab.kube.api.yaml_pasted import Pasted

#: Maximum nesting depth of a document. go-yaml allows 10000, far more than any API object needs.
MAX_DEPTH = 100
#: Maximum number of characters in a text. Manifests have the API server's limit instead.
MAX_SIZE = 8 * 1024 * 1024
#: Maximum number of characters in an integer. Python refuses to print one that is much longer.
_MAX_DIGITS = 3000
#: Maximum number of characters that the slow pure-Python parser reads after libyaml has rejected them.
_MAX_RETRIED = 1024 * 1024
_TOO_DEEP = f"exceeded max depth of {MAX_DEPTH}"
_TAG = "tag:yaml.org,2002:"
_Parser: Any = yaml.cyaml.CParser if yaml.__with_libyaml__ else PythonParser  # type: ignore[attr-defined]

#: A function that returns the tag of a node without one, as `yaml.resolver.Resolver.resolve` does.
Resolve = Callable[[type, str, tuple[bool, bool]], str]


class YamlError(K8sLabError, ValueError):
    """Invalid YAML, or YAML over a limit. Shown as `NAME, line 3: problem: likely fix`.

    Attributes:
        problem: The problem in go-yaml's words.
        line_number: The line of the problem, which counts from 1 like `column_number`. It is 0 if unknown.
        go_line: The line that go-yaml names, which is often another one or none.
        syntax: PyYAML's error if the syntax is invalid.
        text: The text that was read.
        name: The name of its file.
    """

    def __init__(self, problem: str, line: int = 0, column: int = 0) -> None:
        super().__init__(problem)
        self.problem, self.line_number, self.column_number = problem, line, column
        self.go_line = 0
        self.text = ""
        self.name = ""
        self.syntax: MarkedYAMLError | None = None

    def __str__(self) -> str:
        if self.pasted:
            message = yaml_pasted.summary(self.pasted)
        else:
            message = f"{self._place}{self.problem}{self.hint()}"
        if not self.name:
            return message
        return f"{self.name}{', ' if self.line_number else ': '}{message}"

    @property
    def _place(self) -> str:
        return f"line {self.line_number}: " if self.line_number else ""

    @property
    def reason(self) -> str:
        """The message of a simulated Go program, and a notice if pasted text is the cause. It is always English."""
        with i18n.using(i18n.ENGLISH):
            notice = f"\n{i18n.NOTICE}{yaml_pasted.summary(self.pasted)}" if self.pasted else ""
        return f"yaml: {self._place}{self.problem}{notice}"

    def hint(self, first_line: int = 1) -> str:
        """Return the likely fix, to be appended to `problem`, or "". `first_line` is the number of the first line."""
        return yaml_hints.likely_fix(self.text, self.syntax, first_line) if self.syntax else ""

    @cached_property
    def pasted(self) -> list[Pasted]:
        """The Markdown fences and invisible characters in the text, if the error does not occur without them."""
        found = yaml_pasted.find(self.text) if self.syntax else []
        if found:
            try:
                compose_all(yaml_pasted.removed(self.text, found))
            except YamlError as error:
                if error.line_number <= self.line_number:
                    return []
        return found


#: A function that gets the error for a key that its mapping already has.
OnRepeat = Callable[[YamlError], object]


def refuse(error: YamlError) -> None:
    """Raise the error for a repeated key. This is the `OnRepeat` of k8slab's own formats."""
    raise error


def warning(file: str | Path) -> OnRepeat:
    """Return the `OnRepeat` for a file that may belong to a learner's stored work, which must still open."""
    return lambda error: _warn_once(f"{file}, {error}")


def read(path: Path, *, as_text: bool = False) -> Any:
    """Return the value of a file with one document. Raises OSError, EncodingError and YamlError."""
    return load(textfile.read(path), str(path), as_text=as_text)


def load(
    text: str, name: str = "", *, as_text: bool = False, limit: int = MAX_SIZE, on_repeat: OnRepeat | None = None
) -> Any:
    """Return the value of a text with one document, or None if it is empty. Raises YamlError.

    Args:
        text: The YAML.
        name: The file's name, for errors.
        as_text: Read all scalars as strings, and ignore tags.
        limit: The maximum number of characters.
        on_repeat: Gets an error for each repeated key, such as `refuse` or `warning`. The last value counts.
    """
    values = _values(text, name, as_text, limit, on_repeat, is_single=True)
    return values[0] if values else None


def load_all(text: str, name: str = "", *, as_text: bool = False, on_repeat: OnRepeat | None = None) -> list[Any]:
    """Return the values of all documents. See `load`. Raises YamlError."""
    return _values(text, name, as_text, MAX_SIZE, on_repeat, is_single=False)


def compose_all(text: str, name: str = "", *, in_python: bool = False) -> list[Node]:
    """Return the node trees of all documents, which have lines and columns. See `events`. Raises YamlError."""
    with _reading(text, name):
        _refuse_size(text, MAX_SIZE)
        return list(_trees((_PythonNodes if in_python else _Nodes)(text), text, Resolver().resolve))


def compose_first(text: str, resolve: Resolve) -> Node | None:
    """Return the node tree of the first document. The caller limits the size. Raises YamlError."""
    with _reading(text):
        return next(_trees(_Nodes(text), text, resolve, math.inf), None)


def events(text: str | bytes | Remainder, name: str = "", *, in_python: bool = False) -> Iterator[Event]:
    """Yield the parser's events for a text of any size. Aliases are not expanded. Raises YamlError.

    With `in_python`, the positions of the events are the same with and without libyaml.
    """
    with _reading(text, name):
        depth = 0
        for event in iter((_PythonNodes if in_python else _Nodes)(text).get_event, None):
            if isinstance(event, CollectionStartEvent):
                depth += 1
                if depth > MAX_DEPTH:
                    raise _at(event, _TOO_DEEP)
            elif isinstance(event, CollectionEndEvent):
                depth -= 1
            yield event


@contextmanager
def naming_pasted(text: str) -> Iterator[None]:
    """Add a text's Markdown fences and invisible characters to a K8sLabError that checking its value raises.

    They often leave the YAML valid, and only change its keys and values.
    """
    try:
        yield
    except K8sLabError as error:
        found = yaml_pasted.find(text)
        if found and (summary := yaml_pasted.summary(found)) not in str(error):
            error.args = (f"{str(error).rstrip('.')}; {summary}",)
        raise


# -- Nodes and limits -------------------------------------------------------------------------------------------------


class _DepthLimit:
    """The hooks that PyYAML's recursive composer calls around each node, which stop it at `MAX_DEPTH`."""

    depth = 0
    resolve: Resolve

    def descend_resolver(self, parent: Node, _index: object) -> None:
        if self.depth > MAX_DEPTH:
            raise _at(parent, _TOO_DEEP)
        self.depth += 1

    def ascend_resolver(self) -> None:
        self.depth -= 1


class _Nodes(_Parser, _DepthLimit):
    """The fastest parser that is installed."""


class _PythonNodes(PythonParser, _DepthLimit):
    """The pure-Python parser."""


def _trees(parser: Any, text: str, resolve: Resolve, max_aliased: float = MAX_ALIASED) -> Iterator[Node]:
    parser.resolve, has_aliases = resolve, may_have_aliases(text)
    while parser.check_node():
        root = parser.get_node()
        if has_aliases:
            _refuse_aliases(root, text, max_aliased)
        yield root


def may_have_aliases(text: str) -> bool:
    """Check quickly whether a text can have an alias. Most texts have none, and need no further check."""
    return "&" in text and bool(re.search(r"\*[\w-]", text))


def _refuse_size(text: str, limit: int) -> None:
    if len(text) > limit:
        raise YamlError(f"the text has {len(text)} characters, and the limit is {limit}")


class _Extent(NamedTuple):
    """The extent of a node after its aliases are expanded."""

    nodes: int
    characters: int
    depth: int


def _refuse_aliases(root: Node, text: str, max_aliased: float) -> None:
    """Reject a document that contains itself or consists mostly of expanded aliases, as go-yaml does."""
    known: dict[int, _Extent | None] = {}
    total = _expanded(root, known, text)
    aliased = total.nodes - len(known)
    is_mostly_aliases = aliased > 100 and total.nodes > 1000 and aliased / total.nodes > _allowed_ratio(total.nodes)
    if is_mostly_aliases or total.characters > len(text) + max_aliased:
        raise _at(root, "document contains excessive aliasing")


def _expanded(node: Node, known: dict[int, _Extent | None], text: str) -> _Extent:
    """Measure a node. `known` has the nodes that were visited, with None for those that contain this one."""
    if id(node) in known:
        if (extent := known[id(node)]) is None:
            raise _at(node, f"anchor '{_anchor_at(text, node.start_mark)}' value contains itself")
        return extent
    known[id(node)] = None
    if isinstance(node, ScalarNode):
        extent = _Extent(1, len(node.value), 0)
    else:
        nodes, characters, depths = zip(
            (1, 0, 0), *[_expanded(one, known, text) for one in children(node)], strict=True
        )
        extent = _Extent(sum(nodes), sum(characters), 1 + max(depths))
    if extent.depth > MAX_DEPTH:
        raise _at(node, _TOO_DEEP)
    known[id(node)] = extent
    return extent


def children(node: Node) -> Iterator[Node]:
    """Yield the items of a sequence, or the keys and values of a mapping."""
    if isinstance(node, SequenceNode):
        yield from node.value
    elif isinstance(node, MappingNode):
        for pair in node.value:
            yield from pair


def _allowed_ratio(count: int) -> float:
    if count <= 400_000:
        return 0.99
    if count >= 4_000_000:
        return 0.10
    return 0.99 - 0.89 * (count - 400_000) / 3_600_000


# -- Values -----------------------------------------------------------------------------------------------------------


class _Constructor(SafeConstructor):
    """PyYAML's safe constructor, which also reports the line of a scalar that does not fit its type."""

    def construct_object(self, node: Node, deep: bool = False) -> Any:
        try:
            if node.tag == _TAG + "int" and len(node.value) > _MAX_DIGITS:
                raise OverflowError(node.tag)
            return super().construct_object(node, deep)
        except YamlError:
            raise
        except (ValueError, TypeError, LookupError, AttributeError, OverflowError) as error:
            kind = node.tag.removeprefix(_TAG).replace("timestamp", "date")
            shown = repr(node.value[:40]) if isinstance(node, ScalarNode) else "this"
            raise _at(node, f"{shown} is not a valid {kind}: if it is a string, put it in quotes") from error


def _values(text: str, name: str, as_text: bool, limit: int, on_repeat: OnRepeat | None, is_single: bool) -> list[Any]:
    constructor, resolve = (BaseConstructor, BaseResolver().resolve) if as_text else (_Constructor, Resolver().resolve)
    with _reading(text, name):
        _refuse_size(text, limit)
        try:
            trees = list(_trees(_Nodes(text), text, resolve))
        except MarkedYAMLError:
            # The pure-Python parser accepts a little more, such as a block scalar that starts with a tab.
            if _Parser is PythonParser or len(text) > _MAX_RETRIED:
                raise
            trees = list(_trees(_PythonNodes(text), text, resolve))
        if is_single and len(trees) > 1:
            raise _at(trees[1], 'expected a single document: remove the "---" before the second one')
        if on_repeat is not None:
            for error in _repeated_keys(trees):
                on_repeat(error)
        return [constructor().construct_document(tree) for tree in trees]


def _repeated_keys(trees: list[Node]) -> list[YamlError]:
    """Return an error for each key that its mapping already has, in the order of the text."""
    found, waiting, visited = [], [*trees], set()
    while waiting:
        node = waiting.pop()
        if isinstance(node, ScalarNode) or id(node) in visited:
            continue
        visited.add(id(node))
        waiting += children(node)
        lines: dict[str, int] = {}
        for key, _value in node.value if isinstance(node, MappingNode) else ():
            # Several merge keys all take effect.
            if not isinstance(key, ScalarNode) or key.value == "<<":
                continue
            if key.value in lines:
                problem = f"the key {key.value!r} is already in line {lines[key.value]}, whose value would be lost"
                found.append(_at(key, f"{problem}: merge the two, or rename one"))
            lines[key.value] = key.start_mark.line + 1
    return sorted(found, key=lambda error: error.line_number)


@lru_cache(maxsize=256)
def _warn_once(message: str) -> None:
    """Print a warning. The cache keeps a file that is read for each cell from repeating it."""
    print(f"warning: {message}", file=sys.stderr)


# -- Errors -----------------------------------------------------------------------------------------------------------


@contextmanager
def _reading(source: str | bytes | Remainder, name: str = "") -> Iterator[None]:
    """Convert the errors of PyYAML to YamlError, and give each YamlError its text and name."""
    try:
        yield
    except (yaml.YAMLError, ValueError, OverflowError) as cause:
        text = source.decode(errors="replace") if isinstance(source, bytes) else source
        text = text if isinstance(text, str) else ""
        error = cause if isinstance(cause, YamlError) else _converted(cause, text)
        error.text, error.name = text, name
        if error is cause:
            raise
        raise error from cause


def _converted(cause: Exception, text: str) -> YamlError:
    if isinstance(cause, ReaderError | UnicodeError):
        found = Reader.NON_PRINTABLE.search(text)
        lines = lines_of(text[: found.end()]) if found else []
        return YamlError("control characters are not allowed", len(lines), len(lines[-1]) if lines else 0)
    if not isinstance(cause, MarkedYAMLError) or cause.problem_mark is None:
        # The pure-Python scanner passes an escape such as "\UFFFFFFFF" to `chr` without a check.
        return YamlError("found invalid Unicode character escape code")
    if "maximum nesting depth" in (cause.problem or ""):
        # libyaml 0.2.6 has a limit of its own, which its scanner reaches before this module counts the levels.
        return YamlError(_TOO_DEEP, cause.problem_mark.line + 1, cause.problem_mark.column + 1)
    syntax = copy(cause)
    reword(syntax, text)
    mark = syntax.problem_mark or cause.problem_mark
    problem = syntax.problem or "unknown problem parsing YAML content"
    if isinstance(syntax, ComposerError):
        anchor = _anchor_at(text, mark)
        problem = f"unknown anchor '{anchor}' referenced" if "alias" in problem else f"anchor '{anchor}' is repeated"
    elif "unhashable key" in problem:
        problem = 'a key cannot be a map or a list: if a value starts with "{{", put it in quotes'
    error, lines = YamlError(problem, mark.line + 1, mark.column + 1), lines_of(text)
    if text and mark.line >= len(lines):
        # libyaml adds a line break to a text that does not end with one.
        error.line_number, error.column_number = len(lines), len(lines[-1]) + 1
    if not isinstance(syntax, ComposerError | ConstructorError):
        # go-yaml's scanner counts lines from one, and its parser from zero.
        first_line = 1 if isinstance(syntax, ScannerError) else 0
        error.syntax = syntax
        error.go_line = mark.line + first_line if mark.line else 0
    return error


def _at(place: Node | Event, problem: str) -> YamlError:
    mark = place.start_mark
    return YamlError(problem, mark.line + 1, mark.column + 1) if mark else YamlError(problem)


def _anchor_at(text: str, mark: yaml.Mark) -> str:
    """Return the name of the anchor or alias at a position in the text."""
    found = re.search(r"[*&]([^\s,\[\]{}]+)", "".join(lines_of(text)[mark.line : mark.line + 1])[mark.column :])
    return found[1] if found else ""
