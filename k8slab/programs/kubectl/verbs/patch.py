"""kubectl patch."""

from __future__ import annotations

import json
from typing import Any

from k8slab.base.sim.nesting import is_deep
from k8slab.errors import ApiError
from k8slab.kube.api.request import JSON_PATCH, MERGE_PATCH, STRATEGIC_MERGE_PATCH
from k8slab.kube.api.scheme import Resource
from k8slab.kube.rules import patch as patches
from k8slab.programs.kubectl import builder, goyaml
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import CommandError, raise_all, system_reason
from k8slab.programs.kubectl.flags import DRY_RUN, FILES, PRINT, RECORD, boolean, manager, text
from k8slab.programs.kubectl.manifests import Info
from k8slab.programs.kubectl.printers import Printer

_TYPES = {"json": JSON_PATCH, "merge": MERGE_PATCH, "strategic": STRATEGIC_MERGE_PATCH}


def run(inv: Any) -> None:
    """Patch the selected objects."""
    flags = inv.flags
    if not flags["patch"] and not flags["patch-file"]:
        raise CommandError("must specify --patch or --patch-file containing the contents of the patch")
    if flags["patch"] and flags["patch-file"]:
        raise CommandError("cannot specify --patch and --patch-file together")
    if flags["type"] not in _TYPES:
        raise CommandError(f'--type must be one of [json merge strategic], not "{flags["type"]}"')
    patch = _read(inv, flags["patch"] or _file(inv, flags["patch-file"]))
    infos, errors = _meant(inv)
    printer = Printer(inv, separate=False)
    # Unlike other commands, patch prints no dry-run suffix.
    printer.suffix = ""
    for info in infos:
        try:
            _apply(inv, info, patch, printer)
        except ApiError as error:
            errors.append(_unsupported(inv, info, error))
    raise_all(errors)


def _unsupported(inv: Any, info: Info, error: ApiError) -> Exception:
    """Reword an unsupported patch type error with the kind's name. Custom kinds have no strategic merge patch."""
    if error.reason != "UnsupportedMediaType":
        return error
    kind = f"{info.resource.api_version}, Kind={info.resource.kind}"
    return CommandError(f"{_TYPES[inv.flags['type']]} is not supported by {kind}: {error.message}")


def _file(inv: Any, path: str) -> str:
    try:
        return inv.session.read_file(path)
    except OSError as error:
        reason = system_reason(error)
        raise CommandError(f"unable to read patch file: open {path}: {reason}") from None


def _read(inv: Any, given: str) -> Any:
    """Parse a patch as JSON or YAML. Invalid or deeply nested JSON goes to the server unparsed."""
    if given.lstrip().startswith("{"):
        try:
            return given if is_deep(given) else json.loads(given)
        except ValueError:
            return given
    try:
        found = goyaml.load(given)
        return found if isinstance(found, dict | list) else json.dumps(found)
    except goyaml.YamlError as error:
        raise CommandError(f'unable to parse "{given}": {error}') from None


def _meant(inv: Any) -> tuple[list[Info], list[Exception]]:
    if inv.flags["local"]:
        return builder.local(inv, unnamed="cannot specify --local and server resources")
    return builder.live(inv)


def _apply(inv: Any, info: Info, patch: Any, printer: Printer) -> None:
    if inv.flags["local"] or inv.dry_run == "client":
        result = _locally(inv, info, patch)
    else:
        result = inv.access.patch(
            info.resource,
            info.name,
            info.namespace,
            patch,
            _TYPES[inv.flags["type"]],
            inv.flags["subresource"],
            **inv.write_options(),
        )
        inv.record(info)
    same = not inv.flags["local"] and result == info.object
    printer.show(result, "patched (no change)" if same else "patched")


def _locally(inv: Any, info: Info, patch: Any) -> dict[str, Any]:
    if inv.flags["type"] == "json":
        return patches.json_patch(info.object, patch)
    if inv.flags["type"] == "merge" or info.resource.custom:
        return patches.merge_patch(info.object, patch)
    return patches.strategic_merge(info.object, patch, info.resource.cls)


def difference(old: dict[str, Any], new: dict[str, Any], resource: Resource) -> tuple[dict[str, Any], str]:
    """Return the patch from `old` to `new`, and its type. Custom kinds get a merge patch, not a strategic one."""
    if resource.custom:
        return patches.merge_diff(old, new), MERGE_PATCH
    return patches.two_way(old, new, resource.cls), STRATEGIC_MERGE_PATCH


COMMAND = Command(
    "patch",
    run,
    (
        *FILES,
        *PRINT,
        *DRY_RUN,
        manager("kubectl-patch"),
        RECORD,
        boolean("local"),
        text("patch", "p"),
        text("patch-file"),
        text("subresource"),
        text("type", default="strategic"),
    ),
)
