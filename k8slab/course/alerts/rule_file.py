"""The reader of a Prometheus rule file. Its errors name the line and the likely fix."""

from __future__ import annotations

import re
from dataclasses import dataclass

from yaml.nodes import MappingNode, Node, ScalarNode, SequenceNode

from k8slab.base.i18n import _
from k8slab.course.alerts.metrics import INTERVAL
from k8slab.course.alerts.promql import tree
from k8slab.course.alerts.promql.parser import LABEL_NAME, parse, seconds_of, suggestion
from k8slab.errors import CommandError
from k8slab.kube.api import yaml_reader
from k8slab.programs.kubectl.gotemplate_syntax import ParseError, Source

MAX_SIZE, MAX_RULES = 20_000, 5

_GROUP_FIELDS, _OTHER_GROUP_FIELDS = ("name", "interval", "rules"), ("limit", "query_offset", "labels")
_RULE_FIELDS = ("alert", "expr", "for", "keep_firing_for", "labels", "annotations")
_TEMPLATE_VARIABLES = ("labels", "value", "externalLabels", "externalURL")
#: The functions of Go's templates, and those that Prometheus adds.
_TEMPLATE_FUNCTIONS = (
    "and", "call", "eq", "ge", "gt", "html", "index", "js", "le", "len", "lt", "ne", "not", "or", "print", "printf",
    "println", "slice", "urlquery", "args", "externalURL", "first", "graphLink", "humanize", "humanize1024",
    "humanizeDuration", "humanizePercentage", "humanizeTimestamp", "label", "match", "now", "parseDuration",
    "pathPrefix", "query", "reReplaceAll", "safeHtml", "sortByLabel", "stripDomain", "stripPort", "strvalue",
    "tableLink", "title", "toDuration", "toLower", "toTime", "toUpper", "urlQueryEscape", "value",
)  # fmt: skip


class RuleError(CommandError):
    """A rule file that Prometheus rejects, or fails to evaluate."""

    def __init__(self, problem: str, line: int = 0) -> None:
        super().__init__(_("line {line}: {problem}").format(line=line, problem=problem) if line else problem)


class UnsupportedRuleError(RuleError):
    """A rule file that may be right, but that the lab cannot evaluate."""


@dataclass(frozen=True)
class Rule:
    """An alerting rule. `duration` is the text of `for`, and `lines` has the line of each offset in `expr`."""

    name: str
    expr: str
    root: tree.Node
    duration: str
    seconds: float
    keep_firing_for: float
    labels: dict[str, str]
    annotations: dict[str, str]
    lines: tuple[int, ...]

    def located(self, error: tree.QueryError) -> RuleError:
        """Return an error of the expression as an error at its line in the file."""
        return _located(error, self.lines)


def read_rules(text: str) -> list[Rule]:
    """Return the alerting rules of a rule file, which has at least one. Raises RuleError."""
    if len(text) > MAX_SIZE:
        raise _too_large()
    rules: list[Rule] = []
    names = set()
    root = _root(text)
    for group in _items(_fields(root, ("groups",)).get("groups"), "groups"):
        fields = _fields(group, _GROUP_FIELDS, _OTHER_GROUP_FIELDS)
        name = _required(fields, "name", group)
        if name in names:
            raise RuleError(_("Two groups have this name. Rename one."), _line(fields["name"]))
        names.add(name)
        if _duration(fields, "interval") not in (0, INTERVAL):
            problem = _("Only the `interval` {seconds}s is simulated. Remove this line.").format(seconds=INTERVAL)
            raise UnsupportedRuleError(problem, _line(fields["interval"]))
        for rule in _items(fields.get("rules"), "rules"):
            if len(rules) == MAX_RULES:
                raise _too_large()
            rules.append(_rule(rule, text))
    if not rules:
        raise _no_rule_file(_line(root))
    return rules


def _too_large() -> UnsupportedRuleError:
    problem = _("A file with more than {rules} rules or {size} characters is not simulated. Split it.")
    return UnsupportedRuleError(problem.format(rules=MAX_RULES, size=MAX_SIZE))


def _no_rule_file(line: int) -> RuleError:
    outline = "groups:\n- name: shop\n  rules:\n  - alert: NAME\n    expr: EXPRESSION"
    return RuleError(_("A rule file needs this structure:") + "\n" + outline, line)


def _root(text: str) -> Node:
    try:
        documents = [document for document in yaml_reader.compose_all(text) if not _is_null(document)]
    except yaml_reader.YamlError as error:
        line = "".join(text.split("\n")[error.line_number - 1 : error.line_number])
        if re.match(r"[ -]*\w+: +\{\{", line):
            problem = _("A value that starts with a template needs quotes around it.")
            raise RuleError(problem, error.line_number) from None
        raise RuleError(str(error)) from None
    if len(documents) > 1:
        raise RuleError(_("A rule file is one YAML document. Put all groups in one list."), _line(documents[1]))
    root = documents[0] if documents else None
    if not isinstance(root, MappingNode) or not any(key.value == "groups" for key, _value in root.value):
        raise _no_rule_file(_line(root) if root else 1)
    return root


def _rule(node: Node, text: str) -> Rule:
    fields = _fields(node, _RULE_FIELDS, ("record",))
    name, expr = _required(fields, "alert", node), _required(fields, "expr", node)
    lines = _lines_of(fields["expr"], text)
    try:
        parsed = parse(expr)
    except tree.QueryError as error:
        raise _located(error, lines) from None
    seconds, keep_firing_for = _duration(fields, "for"), _duration(fields, "keep_firing_for")
    duration = _text(fields["for"], "for") if "for" in fields else "0s"
    labels, annotations = _templates(fields, "labels"), _templates(fields, "annotations")
    return Rule(name, expr, parsed, duration, seconds, keep_firing_for, labels, annotations, lines)


def _located(error: tree.QueryError, lines: tuple[int, ...]) -> RuleError:
    kind = UnsupportedRuleError if isinstance(error, tree.UnsupportedError) else RuleError
    return kind(str(error), lines[error.at])


def _lines_of(node: Node, text: str) -> tuple[int, ...]:
    """Return the line of each character of a scalar's value.

    YAML folds and indents a value, so the characters are searched in the source one after another.
    """
    first = _line(node) + (getattr(node, "style", "") in ("|", ">"))
    source = "\n".join(text.split("\n")[first - 1 : node.end_mark.line + 1])
    position, line, lines = node.start_mark.column if first == _line(node) else 0, first, []
    for character in node.value:
        if not character.isspace() and (found := source.find(character, position)) >= 0:
            line += source.count("\n", position, found)
            position = found + 1
        lines.append(line)
    return tuple(lines)


# -- YAML nodes -------------------------------------------------------------------------------------------------------


def _line(node: Node) -> int:
    return node.start_mark.line + 1


def _is_null(node: Node) -> bool:
    return node.tag.endswith(":null")


def _fields(node: Node, known: tuple[str, ...] = (), unsupported: tuple[str, ...] = ()) -> dict[str, Node]:
    """Return the values of a mapping that are not null. Without `known`, any key is allowed."""
    if not isinstance(node, MappingNode):
        problem = _("Expected lines of the form `KEY: VALUE`, with a space after the colon and no `-` before the key.")
        raise RuleError(problem, _line(node))
    fields: dict[str, Node] = {}
    for key, value in node.value:
        name = _text(key, "KEY")
        if name in fields:
            problem = _("`{name}` appears twice. Remove one, or start a new list item with `-`.")
            raise RuleError(problem.format(name=name[:60]), _line(key))
        if name in (*unsupported, "<<"):
            problem = _("The field `{name}` is not simulated here. The lab knows: {known}.")
            raise UnsupportedRuleError(problem.format(name=name, known=", ".join(known) or "KEY: VALUE"), _line(key))
        if known and name not in known:
            raise RuleError(_unknown_field(name, known), _line(key))
        fields[name] = value
    return {name: value for name, value in fields.items() if not _is_null(value)}


def _unknown_field(name: str, known: tuple[str, ...]) -> str:
    problem = _("There is no field `{name}` here. Check its indentation, or use one of: {known}.")
    return problem.format(name=name[:60], known=", ".join(known)) + suggestion(name, list(known))


def _items(node: Node | None, name: str) -> list[Node]:
    if node is None:
        return []
    if not isinstance(node, SequenceNode):
        raise RuleError(_("`{name}` is a list. Start each item with `- `.").format(name=name), _line(node))
    return list(node.value)


def _text(node: Node, name: str) -> str:
    if not isinstance(node, ScalarNode):
        problem = _("`{name}` must be a string. If it starts with a bracket or a brace, put it in quotes.")
        raise RuleError(problem.format(name=name[:60]), _line(node))
    return str(node.value)


def _required(fields: dict[str, Node], name: str, parent: Node) -> str:
    if name not in fields or not _text(fields[name], name):
        problem = _("This item needs a value for `{name}`. Only the first line of an item starts with `-`.")
        raise RuleError(problem.format(name=name), _line(parent))
    return _text(fields[name], name)


def _duration(fields: dict[str, Node], name: str) -> float:
    text = _text(fields[name], name) if name in fields else "0"
    seconds = 0 if text == "0" else seconds_of(text)
    if seconds is None:
        problem = _("`{found}` is not a duration. Write whole numbers with units, such as `30s`, `1m` or `1m30s`.")
        raise RuleError(problem.format(found=text[:60]), _line(fields[name]))
    return seconds


def _templates(fields: dict[str, Node], field: str) -> dict[str, str]:
    """Return a rule's labels or annotations, whose values are templates."""
    templates = {}
    for name, node in _fields(fields[field]).items() if field in fields else ():
        templates[name] = template = _text(node, name)
        if not LABEL_NAME.fullmatch(name) or name == "__name__":
            problem = _("The name `{name}` is not simulated. Use only letters, digits and underscores.")
            raise UnsupportedRuleError(problem.format(name=name[:60]), _line(node))
        _check_template(template, _line(node))
        if field == "labels" and "{{" in template:
            # A label whose value changes starts a new alert, so its template would decide when the rule fires.
            problem = _("A template in a label is not simulated. Move it to `annotations`.")
            raise UnsupportedRuleError(problem, _line(node))
    return templates


def _check_template(template: str, line: int) -> None:
    try:
        Source("", template, _TEMPLATE_FUNCTIONS)
    except ParseError as error:
        raise RuleError(_("The template is invalid: {reason}.").format(reason=error.reason), line) from None
    actions = " ".join(part.partition("}}")[0] for part in template.split("{{")[1:])
    actions = re.sub(r'"[^"]*+"|`[^`]*+`', "", actions)
    defined = [*_TEMPLATE_VARIABLES, *re.findall(r"\$(\w++)\s*+(?:,|:=)", actions)]
    for name in re.findall(r"\$(\w+)", actions):
        if name not in defined:
            problem = _("The template has no variable `${name}`. Use `$value` or `$labels.NAME`.")
            raise RuleError(problem.format(name=name[:60]), line)
