"""The printers for the `-o` output formats."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.programs.kubectl import seen_secrets
from k8slab.programs.kubectl.access import without_managed_fields
from k8slab.programs.kubectl.failure import CommandError, system_reason

with lazy_imports(globals()):
    from k8slab.kube.api import jsonpath
    from k8slab.programs.kubectl import gotemplate, goyaml, kyaml
    from k8slab.programs.kubectl.columns import CustomColumns, go_sprint

_TEMPLATES = ("go-template", "go-template-file", "template", "templatefile")
_PATHS = ("jsonpath", "jsonpath-as-json", "jsonpath-file")
_COLUMNS = ("custom-columns", "custom-columns-file")
FORMATS = tuple(sorted((*_TEMPLATES, *_PATHS, "json", "kyaml", "name", "yaml")))
GET_FORMATS = tuple(sorted((*FORMATS, *_COLUMNS, "wide")))


def format_name(typed: str) -> str:
    """Return the name of an output format. kubectl takes three of them in any case, as in `-o YAML`."""
    return typed.lower() if typed.lower() in ("json", "name", "yaml") else typed


class Printer:
    """A printer of successive objects in the format given by `-o`.

    `operation` is the action (`created`); without a format, the printer writes `deployment.apps/web created`. As in Go,
    `typed` objects keep their field order in JSON, and others have sorted keys.
    """

    def __init__(self, inv: Any, operation: str = "", separate: bool = True) -> None:
        output: str = inv.flags.get("output") or ""
        if not output and inv.flags.get("template"):
            output = "go-template"
        form, equals, argument = output.partition("=")
        self.form = format_name(form)
        self.operation, self.inv, self.separate = operation, inv, separate
        self.printed = 0
        self.suffix = inv.dry_run_suffix if "dry-run" in inv.flags else ""
        self.argument = argument if equals else inv.flags.get("template") or ""
        self._check()
        self.template = self._compile()

    def _check(self, allowed: Sequence[str] = FORMATS) -> None:
        if self.form and self.form not in allowed:
            raise CommandError(
                f'unable to match a printer suitable for the output format "{self.inv.flags["output"]}", '
                f"allowed formats are: {','.join(allowed)}"
            )

    def _compile(self) -> Any:
        return compile_template(self.inv, self.form, self.argument)

    def show(self, obj: dict[str, Any], operation: str | None = None, typed: bool = False) -> None:
        """Print one object."""
        seen_secrets.note(obj)
        if not self.inv.access.managed_fields:
            obj = without_managed_fields(obj)
        operation = self.operation if operation is None else operation
        if self.form in ("", "name"):
            name = full_name(obj, self.inv)
            self.inv.print(name if self.form or not operation else f"{name} {operation}{self.suffix}")
        else:
            self.inv.write(self._text(obj, typed))
        self.printed += 1

    def _text(self, obj: dict[str, Any], typed: bool) -> str:
        if self.form == "yaml":
            return ("---\n" if self.printed and self.separate else "") + goyaml.dump(obj)
        if self.form == "kyaml":
            return kyaml.dump(obj)
        if self.form == "json":
            return as_json(obj, sort=not typed) + "\n"
        return self._filled(obj)

    def _filled(self, obj: dict[str, Any]) -> str:
        """Render the template. If a Go template fails, print the error together with the data."""
        try:
            return fill(self.template, self.form, obj)
        except gotemplate.TemplateError as error:
            source = self.template.source
            self.inv.write(
                f"Error executing template: {error}. Printing more information for debugging the template:\n"
                f"\ttemplate was:\n\t\t{source}\n\traw data was:\n\t\t{jsonpath.compact(obj)}\n"
                f"\tobject given to template engine was:\n\t\t{go_sprint(obj)}\n\n"
            )
            raise CommandError(f"error executing template {json.dumps(source)}: {error}") from None


def compile_template(inv: Any, form: str, argument: str) -> Any:
    """Compile the template of a format such as jsonpath. Return None for other formats. Raises CommandError."""
    lenient = inv.flags.get("allow-missing-template-keys", True)
    if form in _PATHS:
        source = _source(inv, form, argument, "jsonpath")
        try:
            return jsonpath.JSONPath(source, lenient)
        except jsonpath.PathError as error:
            raise CommandError(f"error parsing jsonpath {source}, {error}") from None
    if form in _TEMPLATES:
        source = _source(inv, form, argument, "template")
        try:
            return gotemplate.GoTemplate(source, lenient)
        except gotemplate.TemplateError as error:
            raise CommandError(f"error parsing template {source}, {error}") from None
    return None


def _source(inv: Any, form: str, argument: str, what: str) -> str:
    if not argument:
        raise CommandError(f"{what} format specified but no {what} given")
    if not form.endswith("file"):
        return argument
    return _file(inv, "--template", argument)


def _file(inv: Any, what: str, path: str) -> str:
    try:
        return str(inv.session.read_file(path))
    except OSError as error:
        reason = system_reason(error)
        raise CommandError(f"error reading {what} {path}, open {path}: {reason}") from None


def fill(template: Any, form: str, obj: dict[str, Any]) -> str:
    """Render a template for one object. Raises CommandError with kubectl's message, or TemplateError."""
    try:
        if form == "jsonpath-as-json":
            return json.dumps(template.first(obj), indent=4, sort_keys=True, ensure_ascii=False) + "\n"
        return template.text(obj)
    except jsonpath.PathError as error:
        raise CommandError(
            f"error executing jsonpath {json.dumps(template.template)}: Error executing template: {error}. "
            f"Printing more information for debugging the template:\n\ttemplate was:\n\t\t{template.template}\n"
            f"\tobject given to jsonpath engine was:\n\t\t{jsonpath.go_syntax(obj)}\n\n"
        ) from None


def custom_columns(inv: Any, form: str, argument: str, headers: bool) -> CustomColumns:
    """Return the printer for `-o custom-columns` or `custom-columns-file`."""
    if form == "custom-columns-file":
        return CustomColumns.from_template(_file(inv, "template", argument), headers)
    return CustomColumns(argument, headers)


def as_json(value: Any, sort: bool = True) -> str:
    """Format JSON as Go's MarshalIndent does: indented by four spaces, with `<`, `>` and `&` escaped."""
    if not sort and isinstance(value, dict) and "kind" in value:
        value = {"kind": value["kind"], "apiVersion": value.get("apiVersion"), **value}
    text = json.dumps(value, indent=4, sort_keys=sort, ensure_ascii=False)
    return text.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026")


def full_name(obj: dict[str, Any], inv: Any = None) -> str:
    """Return the name that `-o name` prints: `pod/web-1`, `deployment.apps/web`."""
    group = obj.get("apiVersion", "").rpartition("/")[0]
    kind = obj.get("kind", "").lower() or "<unknown>"
    name = (obj.get("metadata") or {}).get("name") or "<unknown>"
    return f"{kind}.{group}/{name}" if group else f"{kind}/{name}"
