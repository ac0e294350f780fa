"""kubectl diff: show what `kubectl apply` would change."""

from __future__ import annotations

import difflib
from dataclasses import replace
from typing import Any

from k8slab.errors import ApiError
from k8slab.kube.api.request import APPLY_PATCH, MERGE_PATCH, STRATEGIC_MERGE_PATCH
from k8slab.programs.kubectl import builder, goyaml
from k8slab.programs.kubectl.access import without_managed_fields
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import CommandError, Exit, ManyErrors, describe_failure
from k8slab.programs.kubectl.flags import FILES, SELECTOR, boolean, integer, manager, several
from k8slab.programs.kubectl.manifests import Info
from k8slab.programs.kubectl.pruning import Pruning
from k8slab.programs.kubectl.verbs.apply import make_patch

_FAILED = 2


def run(inv: Any) -> None:
    """Print the difference between live and applied objects. Exit with 1 if they differ, and above 1 on an error."""
    if inv.args:
        raise CommandError(
            f"Unexpected args: [{' '.join(inv.args)}]\nSee 'kubectl diff -h' for help and examples", _FAILED
        )
    if not builder.has_files(inv):
        raise CommandError("must specify one of -f and -k", code=_FAILED)
    try:
        pruning = Pruning(inv) if inv.flags["prune"] else None
        infos, errors = builder.named(*builder.local(inv))
    except CommandError as error:
        raise CommandError(error.text, _FAILED, error.plain) from None
    if pruning:
        # kubectl shows the managedFields of objects that would be pruned.
        inv.access.managed_fields = True
    texts: list[str] = []
    applied: list[Info] = []
    for info in infos:
        try:
            live = _live(inv, info)
            merged = _merged(inv, info, live)
        except (ApiError, CommandError) as error:
            errors.append(error)
        else:
            texts.append(_difference(inv, info, live, merged))
            applied.append(replace(info, object=merged))
    if pruning and not errors:
        texts += [_pruned(inv, info) for info in pruning.left_over(applied)]
    inv.write("".join(sorted(texts)))
    if errors:
        inv.complain(describe_failure(errors[0] if len(errors) == 1 else ManyErrors(errors)))
        raise Exit(_FAILED)
    if any(texts):
        raise Exit(1)


def _difference(inv: Any, info: Info, live: dict[str, Any] | None, merged: dict[str, Any]) -> str:
    if info.resource.kind == "Secret" and not info.resource.group and not inv.flags["show-secrets"]:
        # Masking turns a Secret that is not there yet into `null`, which kubectl then compares.
        before = _lines(_masked(live, merged, "before"), inv) if live else ["null\n"]
        merged = _masked(merged, live, "after")
    else:
        before = _lines(live, inv) if live else []
    return _unified(inv, info, before, _lines(merged, inv))


def _pruned(inv: Any, info: Info) -> str:
    """Return the diff for an object that would be pruned."""
    return _unified(inv, info, goyaml.dump(info.object).splitlines(keepends=True), [])


def _live(inv: Any, info: Info) -> dict[str, Any] | None:
    try:
        return inv.access.get(info.resource, info.name, info.namespace)
    except ApiError as error:
        if error.reason == "NotFound":
            return None
        raise


def _merged(inv: Any, info: Info, live: dict[str, Any] | None) -> dict[str, Any]:
    access, options = inv.access, {"dry_run": True, "field_manager": inv.flags["field-manager"]}
    if inv.flags["server-side"]:
        force = inv.flags["force-conflicts"]
        return access.patch(info.resource, info.name, info.namespace, info.object, APPLY_PATCH, force=force, **options)
    if live is None:
        return access.create(info.resource, info.object, info.namespace, **options)
    kind = MERGE_PATCH if info.resource.custom else STRATEGIC_MERGE_PATCH
    patch = make_patch(info, live, annotated=False)
    return access.patch(info.resource, info.name, info.namespace, patch, kind, **options)


def _masked(obj: dict[str, Any], other: dict[str, Any] | None, when: str) -> dict[str, Any]:
    """Return a Secret with its values masked, marking the ones that changed."""
    data, others = obj.get("data") or {}, (other or {}).get("data") or {}
    hidden = {key: f"*** ({when})" if others.get(key, value) != value else "***" for key, value in data.items()}
    return {**obj, **({"data": hidden} if hidden else {})}


def _lines(obj: dict[str, Any], inv: Any) -> list[str]:
    """Return an object's YAML lines, without managedFields unless they are requested."""
    obj = obj if inv.flags["show-managed-fields"] else without_managed_fields(obj)
    return goyaml.dump(obj).splitlines(keepends=True)


def _unified(inv: Any, info: Info, before: list[str], after: list[str]) -> str:
    resource = info.resource
    group = f"{resource.group}." if resource.group else ""
    name = f"{group}{resource.version}.{resource.kind}.{info.namespace or ''}.{info.name}"
    old, new, time = f"/tmp/LIVE/{name}", f"/tmp/MERGED/{name}", inv.session.clock.rfc3339()
    lines = list(difflib.unified_diff(before, after, old, new, time, time))
    return f"diff -u -N {old} {new}\n" + "".join(lines) if lines else ""


COMMAND = Command(
    "diff",
    run,
    (
        *FILES,
        *SELECTOR,
        integer("concurrency", default=1),
        manager("kubectl-client-side-apply"),
        boolean("force-conflicts"),
        boolean("prune"),
        several("prune-allowlist"),
        boolean("server-side"),
        boolean("show-managed-fields"),
        boolean("show-secrets"),
    ),
)
