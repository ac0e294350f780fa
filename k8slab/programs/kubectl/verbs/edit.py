"""kubectl edit, `create --edit` and `apply edit-last-applied`: change objects in the user's editor."""

from __future__ import annotations

import shlex
from collections.abc import Callable
from functools import partial
from itertools import count, groupby
from operator import attrgetter
from typing import Any, NoReturn

from k8slab.errors import ApiError, K8sLabError
from k8slab.kube.api.jsonpath import compact
from k8slab.kube.api.request import MERGE_PATCH
from k8slab.programs.kubectl import builder, goyaml
from k8slab.programs.kubectl.access import without_managed_fields
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import CommandError, raise_all
from k8slab.programs.kubectl.flags import FILES, PRINT, RECORD, VALIDATE, boolean, manager, text
from k8slab.programs.kubectl.lastapplied import ANNOTATION, annotation_text, last_applied, with_annotation
from k8slab.programs.kubectl.manifests import Info, documents
from k8slab.programs.kubectl.printers import Printer, as_json
from k8slab.programs.kubectl.verbs.patch import difference
from k8slab.programs.kubectl.waiting import Edit, Steps, is_live

Object = dict[str, Any]
NO_EDITOR = "there is no editor in a notebook: set KUBE_EDITOR to a program that changes a file, or "
UNCHANGED = "Edit cancelled, no changes made."
_NOT_APPLIED = (
    "no last-applied-configuration annotation found on resources, to create the annotation, use command "
    "`kubectl apply set-last-applied --create-annotation`"
)
_LOOKS = 5
"""The maximum number of editing rounds, because a program that changes the text every time would never finish."""
_PASSED_ON = ("as", "field-manager", "output", "output-patch", "record", "save-config", "subresource", "validate")
_HEAD = (
    "# Edit the object below, then save and exit. Lines that begin with '#' are ignored.\n# If the server "
    "rejects your changes, the editor reopens and shows the reason.\n#\n"
)


class _Refused(Exception):
    """An error in the edited text. The message is shown when the editor reopens."""


def revise(inv: Any, body: str, save: Callable[[str], None], instead: str) -> Steps[None]:
    """Run the editor until the text can be saved, or until the editor leaves it unchanged.

    Args:
        inv: the command.
        body: the text to edit.
        save: saves the edited text; raises _Refused.
        instead: the alternative to suggest if there is no editor.
    """
    editor = getattr(inv.session, "editor", None)
    if editor is None:
        raise CommandError(NO_EDITOR + instead)
    suffix = ".json" if inv.flags["output"] == "json" else ".yaml"
    head = "" if suffix == ".json" else _HEAD
    before, why = body, ""
    for _ in count() if is_live(inv) else range(_LOOKS):
        try:
            after = yield Edit(head + why + before, suffix)
        except K8sLabError as error:
            raise CommandError(str(error)) from None
        if _without_comments(after) == _without_comments(before):
            break
        try:
            save(after)
            return
        except _Refused as refused:
            before, lines = _without_comments(after), str(refused).splitlines()
            if hasattr(inv.session, "explain_edit") and suffix == ".yaml":
                lines += inv.session.explain_edit(before, lines[-1], head.count("\n") + len(lines))
            why = "".join(f"# {line}\n" for line in lines)
        except CommandError:
            _keep(inv, editor, after, suffix)
            raise
    if not why:
        inv.complain(UNCHANGED)
        return
    _keep(inv, editor, before, suffix)
    raise CommandError("Edit cancelled, no valid changes were saved.")


def _keep(inv: Any, editor: Any, body: str, suffix: str) -> None:
    inv.complain(f'A copy of your changes has been stored to "{editor.keep(body, suffix)}"')


def _without_comments(body: str) -> str:
    return "".join(line for line in body.splitlines(keepends=True) if not line.startswith("#"))


def text_of(inv: Any, objects: list[Object]) -> str:
    """Serialize one object, or a List of several, for editing."""
    shown: Object = objects[0]
    if len(objects) > 1:
        shown = {"apiVersion": "v1", "kind": "List", "metadata": {}, "items": objects}
    return as_json(shown) + "\n" if inv.flags["output"] == "json" else goyaml.dump(shown)


def _objects(inv: Any, info: Info, body: str) -> list[Object]:
    """Parse the objects in an edited text. Errors are reported under the name of `info`. Raises _Refused."""
    try:
        found = list(documents(_without_comments(body), "edited-file"))
    except CommandError as error:
        _refuse(inv, info, error.text)
    if len(found) == 1 and isinstance(found[0], dict) and found[0].get("kind") == "List":
        found = found[0].get("items") or []
    if not found or not isinstance(found, list) or not all(map(_is_object, found)):
        _refuse(inv, info, "the edited text is not a Kubernetes object")
    return found


def _is_object(value: Any) -> bool:
    return isinstance(value, dict) and isinstance(value.get("metadata"), dict)


def run(inv: Any) -> Steps[None]:
    """Edit the selected objects together in one file."""
    infos, errors = builder.live(inv, allow_all=True)
    raise_all(errors)
    if not infos:
        raise CommandError("edit cancelled, no objects found")
    if getattr(inv.session, "editor", None) is None and _opened_in_terminal(inv, infos):
        return
    objects = [without_managed_fields(info.object) for info in infos]
    name = infos[0].label
    instead = f"use 'kubectl patch {name} -p ...', or save 'kubectl get {name} -o yaml', change it and apply it"
    yield from revise(inv, text_of(inv, objects), partial(_update, inv, infos), instead)


def _opened_in_terminal(inv: Any, infos: list[Info]) -> bool:
    """Open a terminal in the notebook that runs this command. Return False if that is not possible.

    The terminal has neither the notebook's files nor its current namespace, so the objects are named in full.
    """
    open_terminal = getattr(inv.session, "open_terminal", None)
    flags = [f"--{name}={inv.flags[name]}" for name in _PASSED_ON if name in inv.given]
    flags += [f"--as-group={group}" for group in inv.flags.get("as-group") or ()]
    commands = []
    for namespace, same in groupby(infos, attrgetter("namespace")):
        where = ["-n", namespace] if namespace else []
        commands.append(shlex.join(["kubectl", "edit", *(info.label for info in same), *where, *flags]))
    return open_terminal is not None and bool(open_terminal("; ".join(commands)))


def _update(inv: Any, infos: list[Info], body: str) -> None:
    """Patch the objects that were changed. Raises _Refused or CommandError."""
    edited = _objects(inv, infos[0], body)
    known = {_identity(info.object): info for info in infos}
    pairs = [(known.get(_identity(each)), each) for each in edited]
    if any(info is None for info, _ in pairs):
        raise CommandError("At least one of apiVersion, kind and name was changed")
    for info, each in pairs:
        if info is not None:
            _patch(inv, info, each)


def _identity(obj: Object) -> tuple[Any, ...]:
    metadata = obj["metadata"]
    return obj.get("apiVersion"), obj.get("kind"), metadata.get("namespace"), metadata.get("name")


def _patch(inv: Any, info: Info, edited: Object) -> None:
    old = without_managed_fields(info.object)
    if inv.flags["save-config"] and edited != old:
        edited = with_annotation(edited)
    if edited == old:
        Printer(inv).show(info.object, "skipped")
        return
    patch, kind = difference(old, inv.recorded(edited), info.resource)
    if inv.flags["output-patch"]:
        inv.print(f"Patch: {compact(patch)}")
    options = {"field_manager": inv.flags["field-manager"], "field_validation": inv.validation}
    where = (info.resource, info.name, info.namespace, patch, kind, inv.flags["subresource"])
    try:
        info.object = inv.access.patch(*where, **options)
    except ApiError as error:
        if error.reason not in ("Invalid", "BadRequest"):
            raise CommandError(
                f'{info.resource.group_resource} "{info.name}" could not be patched: {error.message}'
            ) from None
        _refuse(inv, info, error.message)
    Printer(inv).show(info.object, "edited")


def _refuse(inv: Any, info: Info, why: str) -> NoReturn:
    inv.complain(f'error: {info.resource.group_resource} "{info.name}" is invalid')
    raise _Refused(f'{info.resource.group_resource} "{info.name}" was not valid:\n* {why}')


def before_creation(inv: Any, info: Info, create: Callable[[Object], None]) -> Steps[None]:
    """Run `create --edit`: create an object from the edited text. If the text is unchanged, create nothing."""

    def save(body: str) -> None:
        for each in _objects(inv, info, body):
            try:
                create(each)
            except ApiError as error:
                if error.reason not in ("Invalid", "BadRequest"):
                    raise
                _refuse(inv, info, error.message)

    yield from revise(inv, text_of(inv, [info.object]), save, "change the manifest and create it without --edit")


def last_configuration(inv: Any) -> Steps[None]:
    """Edit the last-applied-configuration annotation of `kubectl apply`."""
    infos, errors = builder.live(inv)
    raise_all(errors)
    for info in infos:
        applied = last_applied(info.object)
        if applied is None:
            raise CommandError(_NOT_APPLIED)
        instead = "use 'kubectl apply set-last-applied -f FILENAME'"
        yield from revise(inv, text_of(inv, [applied]), partial(_annotate, inv, info), instead)


def _annotate(inv: Any, info: Info, body: str) -> None:
    for each in _objects(inv, info, body):
        patch = {"metadata": {"annotations": {ANNOTATION: annotation_text(each)}}}
        stored = inv.access.patch(info.resource, info.name, info.namespace, patch, MERGE_PATCH)
        Printer(inv, "edited").show(stored)


COMMAND = Command(
    "edit",
    run,
    (
        *FILES,
        *PRINT,
        *VALIDATE,
        manager("kubectl-edit"),
        RECORD,
        boolean("output-patch"),
        boolean("save-config"),
        text("subresource"),
        boolean("windows-line-endings"),
    ),
)
