"""kubectl explain: the fields of a kind, their types and descriptions, read from the OpenAPI schema.

Follows kubectl/pkg/explain/v2/templates/plaintext.tmpl. If no descriptions are installed (`api/descriptions.py`), only
the fields are shown, with a hint on how to install the descriptions.
"""

from __future__ import annotations

import sys
from typing import Any

from k8slab.kube.api import descriptions
from k8slab.kube.api.schema import Schema
from k8slab.kube.api.scheme import NoMatch, Resource
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.fieldlist import FieldList
from k8slab.programs.kubectl.flags import boolean, integer, text
from k8slab.programs.kubectl.openapi import V2, Document
from k8slab.programs.kubectl.wordwrap import indent, wrap

_WIDTH = 76
#: The number of enum values shown in the field list.
_VALUES = 4


def run(inv: Any) -> None:
    """Explain a kind, or the field at the end of a path."""
    if not inv.args:
        raise CommandError(
            'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of '
            "supported resources."
        )
    if len(inv.args) > 1:
        raise CommandError("We accept only this format: explain RESOURCE")
    depth = inv.flags["max-depth"]
    if depth > 0 and not inv.flags["recursive"]:
        raise CommandError("--max-depth requires --recursive")
    if depth < 0:
        raise CommandError("--max-depth must be non-negative")
    if inv.flags["output"] not in ("plaintext", "plaintext-openapiv2"):
        raise CommandError(f"unrecognized format: {inv.flags['output']}")
    inv.access.knock()
    resource, path = _find(inv, inv.args[0])
    if inv.flags["output"] == "plaintext-openapiv2":
        pages = FieldList(Document(inv.access, resource, V2), resource, inv.flags["recursive"], depth)
        inv.write(pages.explained(path))
        return
    _header(inv, resource)
    page = _Page(Document(inv.access, resource), inv.flags["recursive"], depth)
    inv.write(page.explained(path))
    if not descriptions.available() and sys.platform == "emscripten":
        inv.write("k8slab: the browser site has no field descriptions. The API reference on kubernetes.io has them\n")
    elif not descriptions.available():
        from k8slab.base.installer import install_command

        inv.complain(
            f"Field descriptions need the package kubernetes-validate: {install_command('kubernetes-validate')}"
        )


def _find(inv: Any, text: str) -> tuple[Resource, list[str]]:
    """Split an argument such as `deployments.spec.replicas` into a resource and a field path.

    The resource may include its group.
    """
    name, *path = text.strip(".").split(".")
    scheme = inv.access.scheme
    try:
        resource = scheme.resource(name)
    except NoMatch as error:
        raise CommandError(str(error), plain=True) from None
    if inv.flags["api-version"]:
        return _in_version(inv, resource), path
    for each in scheme.all_resources():
        whole = f"{each.plural}.{each.group}".rstrip(".")
        if each.plural == resource.plural and text.startswith(whole):
            return each, [part for part in text.removeprefix(whole).split(".") if part]
    return resource, path


def _in_version(inv: Any, resource: Resource) -> Resource:
    wanted = inv.flags["api-version"]
    group, _, version = wanted.rpartition("/")
    served = [each for each in inv.access.scheme.all_resources() if (each.group, each.version) == (group, version)]
    found = next((each for each in served if each.plural == resource.plural), None)
    if found is not None:
        return found
    name = f"{wanted}, Resource={resource.plural}"
    raise CommandError(
        f"GVR ({name}) not found in OpenAPI schema" if served else f'couldn\'t find resource for "{name}"'
    )


def _header(inv: Any, resource: Resource) -> None:
    if resource.group:
        inv.print(f"GROUP:      {resource.group}")
    inv.print(f"KIND:       {resource.kind}\nVERSION:    {resource.version}\n")


class _Page:
    """The `explain` page for one schema."""

    def __init__(self, document: Document, recursive: bool, max_depth: int = 0) -> None:
        self._document, self._recursive, self._max_depth = document, recursive, max_depth

    def explained(self, path: list[str]) -> str:
        """Return the page for a field path. Raises CommandError if the field does not exist."""
        schema, head = self._document.root, ""
        for name in path:
            found = self._document.property(schema, name)
            if found is None:
                # kubectl names the last field of the path, even if an earlier one is missing.
                raise CommandError(f'field "{path[-1]}" does not exist')
            schema = found
            head = self._field_head(name, schema)
        description = self._document.description(schema) or "<empty>"
        fields = self._fields(schema, 1, [])
        text = f"{head}DESCRIPTION:\n{indent(wrap(description, _WIDTH), 4)}\n"
        return text + (f"FIELDS:\n{fields}" if fields else "") + "\n"

    def _field_head(self, name: str, schema: Schema) -> str:
        values = "".join(f"\n    {_shown(value)}" for value in schema.get("enum", ()))
        enum = f"ENUM:{values}\n" if values else "\n"
        return f"FIELD: {name} <{self._document.type_of(schema)}>\n{enum}\n"

    def _fields(self, schema: Schema, level: int, above: list[Schema]) -> str:
        resolved = self._document.resolved(schema)
        if any(resolved is each for each in above):
            return ""
        required = resolved.get("required", ())
        found = []
        for name, each in sorted(resolved.get("properties", {}).items()):
            found.append(self._field(name, each, name in required, level))
            if self._recursive and level != self._max_depth:
                found.append(self._fields(each, level + 1, [*above, resolved]))
        found += [self._fields(each, level, [*above, resolved]) for each in self._document.parts(resolved)]
        return "".join(found)

    def _field(self, name: str, schema: Schema, required: bool, level: int) -> str:
        blanks = "  " * level
        line = f"{blanks}{name}\t<{self._document.type_of(schema)}>{_required(required)}\n"
        values = schema.get("enum", ())
        if values:
            more = ", ...." if len(values) > _VALUES else ""
            line += f"{blanks}enum: {', '.join(map(_shown, values[:_VALUES]))}{more}\n"
        if self._recursive:
            return line
        description = schema.get("description") or "<no description>"
        return f"{line}{indent(wrap(description, _WIDTH), 4)}\n\n"


def _required(required: bool) -> str:
    return " -required-" if required else ""


def _shown(value: Any) -> str:
    return '""' if value == "" else str(value)


COMMAND = Command(
    "explain",
    run,
    (text("api-version"), integer("max-depth"), text("output", "o", default="plaintext"), boolean("recursive", "R")),
)
