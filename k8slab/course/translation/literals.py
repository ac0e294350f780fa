"""Extraction of translatable messages from Python source, both marked and unmarked.

An f-string becomes a message with placeholders. Unmarked prose is translated only when a finished text is shown, so a
literal that is wrongly taken for prose changes no behaviour.
"""

from __future__ import annotations

import ast
import re
import textwrap
from collections.abc import Collection, Iterator
from typing import Any, BinaryIO

from k8slab.base.i18n.markdown import CODE_SPAN, Convert, converted
from k8slab.base.i18n.matching import PLACEHOLDER

#: For each function name, the index of its first argument that is always translatable text.
_MESSAGE_ARGUMENTS = {"check": 0, "Failed": 0, "expect": 1, "N_": 0}
#: The names of the constants in exam tasks whose values are always translatable text.
_MESSAGE_CONSTANTS = ("TITLE", "TASK", "EXPLANATION")
#: The functions whose arguments are not extracted: commands, patterns, marked messages and internal reasons.
_OTHER_CALLS = frozenset(
    "_ ngettext pgettext kubectl apply exec sh ssh helm type_lines compile search match fullmatch sub findall "
    "startswith endswith split partition replace removeprefix removesuffix Unfair".split()
)
_COMMAND = re.compile(
    r"(?:kubectl|helm|kubeadm|etcdctl|systemctl|crictl|sudo|ssh|sh|curl|wget|echo|cat|sed|mv|cp|rm|sleep|nslookup|exec|"
    r"get|patch|rollout|auth|while true;|"
    r"for \w+ in .*; do|(?:create|delete|run|set|scale|label|expose|taint|drain) \S+(?: \S+){0,2}$) ?\b"
)
_CODE = re.compile(r"(?:^| )--?[a-z][\w-]*(?:[ =]|$)|^[\w.-]+: \S+$|[{\[]\s*\"|&&|<\w+[ >]|\w: [{\[]\w+:")
_MANIFEST_OR_SCRIPT = re.compile(
    r"\A\s*(?:#.*\n\s*)*(?:- |---\s+)?(?:[a-z][\w.-]*:(?:\s|$)|def |import |from \S+ import )"
)
_REGULAR_EXPRESSION_OR_MAPPING = re.compile(r"\(\?:|\[\^|\\[.\[dwsS]|^\{[\w./-]+: ")
_WORDS = re.compile(r"(?<![\w/.=-])[A-Za-z][a-z']*(?![\w/=-])")


def extract(source: str, note: Convert) -> None:
    """Call ``note`` with each translatable message in Python source. Raises SyntaxError."""
    for node, is_certain in _strings(ast.parse(source), False):
        text = _pattern(node, {})
        if not is_certain and (_MANIFEST_OR_SCRIPT.match(text) or _COMMAND.match(text.lstrip())):
            continue

        def offer(part: str, is_certain: bool = is_certain, text: str = text) -> str:
            is_table_cell = f"| {part} |" in text and "|--" in text
            return note(part) if is_certain or is_table_cell or _is_prose(part) else part

        # A triple-quoted text is Markdown, whose paragraphs may be wrapped. Any other has one message on each line.
        is_markdown = source.split("\n")[node.lineno - 1].encode()[node.col_offset :].lstrip(b"fr")[:3] == b'"""'
        for part in [textwrap.dedent(text)] if is_markdown or "```" in text else text.split("\n"):
            converted(part, offer)


def patterns(node: ast.AST, is_certain: bool) -> Iterator[str]:
    """Yield the translatable lines of the string literals in an AST node.

    Without ``is_certain``, only lines that look like prose are yielded.
    """
    for string, _ in _strings(node, False):
        for line in map(str.strip, _pattern(string, {}).split("\n")):
            # Advice may end in a command, whose flags would make it look like code.
            if _is_prose(line) or ": kubectl " in line or (is_certain and _WORDS.search(PLACEHOLDER.sub("", line))):
                yield line


def strings(tree: ast.AST) -> Iterator[str]:
    """Yield the strings in an AST as templates, except docstrings and `_()` or `N_()` arguments."""
    name = getattr(getattr(tree, "func", None), "id", "")
    if isinstance(tree, ast.expr) and _is_string(tree):
        yield _pattern(tree, {})
    elif name not in ("_", "N_") and not (isinstance(tree, ast.Expr) and isinstance(tree.value, ast.Constant)):
        for child in ast.iter_child_nodes(tree):
            yield from strings(child)


def marked(file: BinaryIO, keywords: Collection[str], _tags: object, options: object) -> Iterator[Any]:
    """Yield the marked messages of a Python file for Babel, whose own method misses f-strings in Python 3.11."""
    source = file.read().decode()
    lines = ["", *source.split("\n")]
    calls = (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Call))
    for call in sorted(calls, key=lambda node: (node.lineno, node.col_offset)):
        if (name := getattr(call.func, "id", "")) in keywords:
            texts = tuple(one.value if isinstance(one, ast.Constant) else None for one in call.args)
            yield call.lineno, name, texts, re.findall(r"# (Translators:.*)", lines[call.lineno - 1])


def _is_prose(text: str) -> bool:
    plain = CODE_SPAN.sub("x", text)
    if _COMMAND.match(plain) or _REGULAR_EXPRESSION_OR_MAPPING.search(plain):
        return False
    if _CODE.search(plain) and not plain.endswith("."):
        return False
    words = _WORDS.findall(re.sub(r"\{\w+\}", "x", plain))
    return " " in plain and len(words) > 1 and sum(len(word) for word in words if word != "x") > 3


def _strings(node: ast.AST, is_certain: bool) -> Iterator[tuple[ast.expr, bool]]:
    """Yield (string expression, is certainly prose) for each possible message in an AST node."""
    if isinstance(node, ast.Compare) or (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)):
        return
    if isinstance(node, ast.expr) and _is_string(node):
        yield node, is_certain
        for value in _values(node):
            yield from _strings(value, False)
    elif isinstance(node, ast.Call):
        name = getattr(node.func, "attr", None) or getattr(node.func, "id", "")
        # A literal that is split is a list of words.
        yield from () if name == "split" else _strings(node.func, False)
        for index, argument in enumerate(() if name in _OTHER_CALLS else (*node.args, *node.keywords)):
            if isinstance(argument, ast.keyword):
                yield from _strings(argument.value, argument.arg in ("hint", "title"))
            else:
                yield from _strings(argument, index >= _MESSAGE_ARGUMENTS.get(name, 99))
    elif isinstance(node, ast.Assign):
        yield from _strings(node.value, ast.unparse(node.targets[0]) in _MESSAGE_CONSTANTS)
    else:
        for child in ast.iter_child_nodes(node):
            yield from _strings(child, is_certain and isinstance(node, ast.IfExp))


def _is_string(node: ast.expr) -> bool:
    if isinstance(node, ast.BinOp) and isinstance(node.op, ast.Add):
        return _is_string(node.left) or _is_string(node.right)
    return isinstance(node, ast.JoinedStr) or (isinstance(node, ast.Constant) and isinstance(node.value, str))


def _parts(node: ast.expr) -> list[ast.expr]:
    """Return the literals and the values that a string expression consists of."""
    if isinstance(node, ast.BinOp) and _is_string(node):
        return _parts(node.left) + _parts(node.right)
    if isinstance(node, ast.JoinedStr):
        return [part.value if isinstance(part, ast.FormattedValue) else part for part in node.values]
    return [node]


def _values(node: ast.expr) -> list[ast.expr]:
    return [part for part in _parts(node) if not isinstance(part, ast.Constant)]


def _pattern(node: ast.expr, names: dict[str, str]) -> str:
    """Return a string expression with a named placeholder for each value."""
    text = ""
    for part in _parts(node):
        if isinstance(part, ast.Constant):
            text += str(part.value)
            continue
        code = ast.unparse(part)
        if code not in names:
            name = _name(part)
            candidates = (f"{name}{number}" for number in ("", *range(2, len(names) + 2)))
            names[code] = next(one for one in candidates if one not in names.values())
        text += f"{{{names[code]}}}"
    return text


def _name(node: ast.AST) -> str:
    """Derive a descriptive placeholder name for translators from an expression in an f-string."""
    match node:
        case ast.Name(name) | ast.Attribute(attr=name) | ast.Subscript(slice=ast.Constant(str(name))):
            return re.sub(r"\W", "_", name).strip("_").lower() or "value"
        case ast.Call(func=ast.Name("len" | "sum")):
            return "count"
        case ast.Call(args=[inner, *_]) | ast.Subscript(value=inner) | ast.BoolOp(values=[inner, *_]):
            return _name(inner)
    return "value"
