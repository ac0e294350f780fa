"""kubectl get."""

from __future__ import annotations

from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import ApiError
from k8slab.kube.api.scheme import Resource
from k8slab.programs.kubectl import builder
from k8slab.programs.kubectl.access import plain, with_kind, without_managed_fields
from k8slab.programs.kubectl.builder import Target
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import STOPPED_WATCHING, CommandError, UsageError, raise_all
from k8slab.programs.kubectl.flags import ALL_NAMESPACES, FILES, PRINT, SELECTOR, boolean, integer, several, text
from k8slab.programs.kubectl.printers import (
    GET_FORMATS,
    Printer,
    compile_template,
    custom_columns,
    format_name,
    full_name,
)
from k8slab.programs.kubectl.tables import TableView, metadata_of
from k8slab.programs.kubectl.waiting import Steps

with lazy_imports(globals()):
    from k8slab.kube.api import jsonpath
    from k8slab.programs.kubectl import ordering
    from k8slab.programs.kubectl.raw import raw_get
    from k8slab.programs.kubectl.watching import Collector, RowCollector, follow, goes_on

_NOTHING = (
    'You must specify the type of resource to get. Use "{root} api-resources" for a complete list of supported '
    "resources.\n\nerror: Required resource not specified.\n"
    'Use "{root} explain <resource>" for a detailed description of that resource (e.g. {root} explain pods).'
)
_PLAIN_COLUMNS = [{"name": name, "type": "string", "format": "", "priority": 0} for name in ("Name", "Age")]
_LIST = {"apiVersion": "v1", "kind": "List", "metadata": {"resourceVersion": ""}}


def run(inv: Any) -> Steps[None]:
    """Print objects in the requested format."""
    if inv.flags["raw"]:
        inv.write(raw_get(inv, _raw_path(inv)))
        return
    if not inv.args and not builder.has_files(inv):
        raise _required(inv)
    if inv.flags["label-columns"] and inv.flags["output"].startswith("custom-columns"):
        raise CommandError(f"--label-columns option cannot be used with {inv.flags['output']} printer")
    if inv.flags["output-watch-events"] and not (inv.flags["watch"] or inv.flags["watch-only"]):
        raise CommandError("--output-watch-events option can only be used with --watch or --watch-only")
    form, _, argument = inv.flags["output"].partition("=")
    form = format_name(form)
    if form == "" and inv.flags["template"]:
        form, argument = "go-template", inv.flags["template"]
    if form and form not in GET_FORMATS:
        raise CommandError(
            f'unable to match a printer suitable for the output format "{inv.flags["output"]}", '
            f"allowed formats are: {','.join(GET_FORMATS)}"
        )
    if inv.flags["watch"] or inv.flags["watch-only"]:
        yield from _Watching(inv, form, argument or inv.flags["template"]).run()
    elif form in ("", "wide"):
        _Human(inv, form == "wide").run()
    else:
        _generic(inv, form, argument or inv.flags["template"])


def _raw_path(inv: Any) -> str:
    path = inv.flags["raw"]
    if inv.flags["watch"] or inv.flags["watch-only"] or inv.flags["selector"]:
        text = "--raw may not be specified with other flags that filter the server request or alter the output"
        raise CommandError(text)
    if inv.args:
        raise CommandError("arguments may not be passed when --raw is specified")
    if not path.startswith("/"):
        raise CommandError(f'--raw must be a valid URL path: parse "{path}": invalid URI for request')
    return path


def _required(inv: Any) -> CommandError:
    usage = UsageError(_NOTHING.format(root="kubectl"), inv.path)
    usage.plain = True
    return usage


def _wanted(inv: Any) -> tuple[list[Target], list[Exception]]:
    if not builder.has_files(inv):
        return builder.targets(inv, inv.args, allow_all=True), []
    builder.refuse(inv.args)
    # A selector applies to the labels of the live objects.
    try:
        infos, errors = builder.live(inv) if inv.flags["selector"] else builder.named(*builder.local(inv))
    except CommandError as error:
        # `get` prints kustomization errors without the `error: ` prefix.
        error.plain = error.plain or bool(inv.flags["kustomize"])
        raise
    return [Target(info.resource, info.name) for info in infos], errors


class _Human:
    """The human-readable output: one table per resource type, each with its headers."""

    def __init__(self, inv: Any, wide: bool) -> None:
        self.inv, self.wide = inv, wide
        self.targets, self.errors = _wanted(inv)
        self.with_kind = inv.flags["show-kind"]

    def run(self) -> None:
        views: list[TableView] = []
        last: Resource | None = None
        tables = [(target, self._table(target)) for target in self.targets]
        # An empty list counts as a type, but an object that was not found does not.
        self.with_kind |= len({target.resource for target, table in tables if table is not None}) > 1
        if self.inv.flags["sort-by"] and sum(table is not None for _, table in tables) > 1:
            # With several tables, kubectl looks for the field in the tables themselves and fails.
            raise ordering.no_field(self.inv.flags["sort-by"])
        for target, table in tables:
            if table is None or not table.get("rows"):
                continue
            if target.resource is not last:
                views.append(self._view(target.resource))
                last = target.resource
            views[-1].add(table, self._prefix(target.resource))
        between = "" if self.inv.flags["no-headers"] else "\n"
        self.inv.write(between.join(view.text() for view in views))
        if not views and not self.errors and not self.inv.flags["ignore-not-found"]:
            self._nothing()
        raise_all(self.errors)

    def _table(self, target: Target) -> dict[str, Any] | None:
        inv = self.inv
        try:
            table = inv.access.table(
                target.resource,
                None if inv.all_namespaces and target.name is None else inv.namespace,
                target.name,
                inv.flags["selector"] if target.name is None else "",
                inv.flags["field-selector"] if target.name is None else "",
                "Object" if inv.flags["sort-by"] else "Metadata",
                inv.flags["subresource"],
            )
        except ApiError as error:
            if not (error.reason == "NotFound" and inv.flags["ignore-not-found"]):
                self.errors.append(explained(error, inv, target))
            return None
        return self._sorted(table if inv.flags["server-print"] else self._plain_rows(table))

    def _plain_rows(self, table: dict[str, Any]) -> dict[str, Any]:
        """Reduce a Table to names and ages, as shown without server-side printing."""
        rows = []
        for row in table.get("rows") or ():
            metadata = metadata_of(row)
            rows.append({**row, "cells": [metadata["name"], self.inv.age(metadata.get("creationTimestamp"))]})
        return {**table, "columnDefinitions": _PLAIN_COLUMNS, "rows": rows}

    def _sorted(self, table: dict[str, Any]) -> dict[str, Any]:
        field = self.inv.flags["sort-by"]
        if not field:
            return table
        try:
            rows = ordering.by_field(table.get("rows") or [], field, lambda row: plain(row["object"]))
        except (jsonpath.PathError, CommandError):
            # kubectl shows no rows if the expression is invalid or matches nothing.
            rows = []
        return {**table, "rows": rows}

    def _view(self, resource: Resource) -> TableView:
        flags = self.inv.flags
        return TableView(
            self.wide,
            not flags["no-headers"],
            self.inv.all_namespaces and resource.namespaced,
            tuple(flags["label-columns"]),
            flags["show-labels"],
            flags["output-watch-events"],
        )

    def _prefix(self, resource: Resource) -> str:
        if not self.with_kind:
            return ""
        return full_name({"apiVersion": resource.api_version, "kind": resource.kind, "metadata": {"name": "/"}})[:-1]

    def _nothing(self) -> None:
        namespaced = all(target.resource.namespaced for target in self.targets)
        where = f" in {self.inv.namespace} namespace." if namespaced and not self.inv.all_namespaces else ""
        self.inv.complain(f"No resources found{where}")


def explained(error: ApiError, inv: Any, target: Target) -> ApiError:
    """Add the resource and the selectors to the error for a rejected selector."""
    labels, fields = inv.flags.get("selector") or "", inv.flags.get("field-selector") or ""
    if error.reason != "BadRequest" or target.name is not None or not (labels or fields):
        return error
    resource = target.resource
    message = (
        f'Unable to find "{resource.group}/{resource.version}, Resource={resource.plural}" that match '
        f'label selector "{labels}", field selector "{fields}": {error.message}'
    )
    return ApiError(error.code, error.reason, message, error.details, error.causes)


def _generic(inv: Any, form: str, argument: str) -> None:
    columns = custom_columns(inv, form, argument, not inv.flags["no-headers"]) if form.startswith("custom") else None
    if columns is None:
        compile_template(inv, form, argument)
    wanted, errors = _wanted(inv)
    objects: list[dict[str, Any]] = []
    for target in wanted:
        try:
            objects += _objects(inv, target)
        except ApiError as error:
            if not (error.reason == "NotFound" and inv.flags["ignore-not-found"]):
                errors.append(explained(error, inv, target))
    single = len(wanted) == 1 and wanted[0].name is not None
    if single and errors:
        raise_all(errors)
    if objects or not inv.flags["ignore-not-found"]:
        try:
            _print(inv, form, columns, _sorted_objects(inv, objects), single)
        except CommandError as error:
            errors.append(error)
    raise_all(errors)


def _objects(inv: Any, target: Target) -> list[dict[str, Any]]:
    access, resource = inv.access, target.resource
    if target.name is not None:
        return [access.get(resource, target.name, inv.namespace, inv.flags["subresource"])]
    where = None if inv.all_namespaces else inv.namespace
    return access.list(resource, where, inv.flags["selector"], inv.flags["field-selector"])


def _sorted_objects(inv: Any, objects: list[dict[str, Any]]) -> list[dict[str, Any]]:
    field = inv.flags["sort-by"]
    return ordering.by_field(objects, field, lambda obj: obj) if field else objects


def _print(inv: Any, form: str, columns: Any, objects: list[dict[str, Any]], single: bool) -> None:
    if not inv.access.managed_fields:
        objects = [without_managed_fields(obj) for obj in objects]
    if columns is not None:
        inv.write(columns.text(objects))
    elif form == "name" or (single and len(objects) == 1):
        printer = Printer(inv)
        for obj in objects:
            printer.show(obj)
    else:
        Printer(inv).show({**_LIST, "items": objects})


class _Watching:
    """The output of `get -w`: the current objects, then their changes as virtual time advances."""

    def __init__(self, inv: Any, form: str, argument: str) -> None:
        self.inv, self.form, self.argument = inv, form, argument
        self.targets, errors = _wanted(inv)
        raise_all(errors)
        if len(self.targets) != 1:
            raise CommandError("you may only specify a single resource type")
        self.target = self.targets[0]
        self.view = _Human(inv, form == "wide")._view(self.target.resource)
        self.objects: list[dict[str, Any]] = []
        self.lines = 0
        """The number of table lines printed so far."""

    def run(self) -> Steps[None]:
        human = self.form in ("", "wide")
        collector = RowCollector(self.inv, self.target.resource) if human else Collector()
        now = self._now(human)
        watch = self.inv.access.watch(
            self.target.resource,
            collector.receive,
            None if self.inv.all_namespaces else self.inv.namespace,
            self.inv.flags["selector"],
            self._fields(),
            now[0],
        )
        events = [("ADDED", each) for each in now[1]] if not self.inv.flags["watch-only"] else []

        def show() -> None:
            events.extend((event.type, event.object) for event in collector.events if event.type in _CHANGES)
            collector.events.clear()
            if events or not self.lines:
                self._show(events, human)
            events.clear()

        is_stopped = False
        if not goes_on(self.inv, show, watch.stop):
            try:
                is_stopped = yield from follow(self.inv, lambda: len(collector.events))
            finally:
                watch.stop()
        show()
        if is_stopped:
            self.inv.complain(STOPPED_WATCHING)

    def _fields(self) -> str:
        own = f"metadata.name={self.target.name}" if self.target.name is not None else ""
        return ",".join(part for part in (own, self.inv.flags["field-selector"]) if part)

    def _now(self, human: bool) -> tuple[str, list[Any]]:
        """Return the resource version to watch from, and the current objects."""
        inv, target = self.inv, self.target
        if target.name is not None:
            inv.access.get(target.resource, target.name, inv.namespace)
        where = None if inv.all_namespaces else inv.namespace
        table = inv.access.table(target.resource, where, None, inv.flags["selector"], self._fields(), "Object")
        version = (table.get("metadata") or {}).get("resourceVersion") or "0"
        return version, [table] if human else [row["object"] for row in table.get("rows") or []]

    def _show(self, events: list[tuple[str, Any]], human: bool) -> None:
        if human:
            for event, table in events:
                self.view.add(table, event=event)
            self._show_rest(self.view.text())
            return
        if self.form.startswith("custom"):
            columns = custom_columns(self.inv, self.form, self.argument, not self.inv.flags["no-headers"])
            self.objects += [plain(obj) for _, obj in events]
            self._show_rest(columns.text(self.objects))
            return
        printer = Printer(self.inv)
        for _, obj in events:
            printer.show(with_kind(plain(obj), self.target.resource))

    def _show_rest(self, table: str) -> None:
        """Print the new rows of the table, keeping the earlier column widths."""
        lines = table.splitlines(keepends=True)
        self.inv.write("".join(lines[self.lines :]))
        self.lines = len(lines)


_CHANGES = ("ADDED", "MODIFIED", "DELETED")

COMMAND = Command(
    "get",
    run,
    (
        *FILES,
        *PRINT,
        *SELECTOR,
        *ALL_NAMESPACES,
        integer("chunk-size", default=500),
        text("field-selector"),
        boolean("ignore-not-found"),
        several("label-columns", "L"),
        boolean("no-headers"),
        boolean("output-watch-events"),
        text("raw"),
        boolean("server-print", default=True),
        boolean("show-kind"),
        boolean("show-labels"),
        text("sort-by"),
        text("subresource"),
        boolean("watch", "w"),
        boolean("watch-only"),
    ),
)
