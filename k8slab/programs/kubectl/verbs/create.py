"""kubectl create: create the objects in a manifest, or one object from flags."""

from __future__ import annotations

from functools import partial
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import ApiError
from k8slab.programs.kubectl import builder
from k8slab.programs.kubectl.access import plain
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import CommandError, UsageError, raise_all, with_source
from k8slab.programs.kubectl.flags import DRY_RUN, FILES, PRINT, RECORD, SELECTOR, VALIDATE, boolean, manager, text
from k8slab.programs.kubectl.generate import config, policy, rbac, service, workload
from k8slab.programs.kubectl.printers import Printer
from k8slab.programs.kubectl.waiting import Steps

with lazy_imports(globals()):
    from k8slab.programs.kubectl.lastapplied import with_annotation
    from k8slab.programs.kubectl.manifests import Info
    from k8slab.programs.kubectl.raw import raw_send
    from k8slab.programs.kubectl.verbs.edit import before_creation


def run(inv: Any) -> Steps[None]:
    """Create each document of `-f`. A failure does not stop the remaining documents."""
    if inv.args:
        raise UsageError(f"Unexpected args: [{' '.join(inv.args)}]", inv.path)
    if inv.flags["raw"]:
        inv.write(raw_send(inv, "POST", inv.flags["raw"]))
        return
    if not builder.has_files(inv):
        raise CommandError("must specify one of -f and -k")
    printer, dry_run, validation = Printer(inv, "created"), inv.dry_run, inv.validation
    infos, unread = builder.local(inv, validate=True)
    errors: list[Exception] = []
    if not infos and not unread:
        raise CommandError("no objects passed to create")

    def create(info: Info, obj: dict[str, Any]) -> None:
        obj = inv.recorded(obj)
        obj = with_annotation(obj) if inv.flags["save-config"] else obj
        printer.show(obj if dry_run == "client" else create_one(inv, info, obj, validation))

    for info in infos:
        try:
            if inv.flags["edit"]:
                yield from before_creation(inv, info, partial(create, info))
            else:
                create(info, info.object)
        except ApiError as error:
            errors.append(with_source(error, "creating", info.source))
    raise_all([*errors, *unread])


def create_one(inv: Any, info: Info, obj: dict[str, Any], validation: str) -> dict[str, Any]:
    """Create one object from a manifest, and return the stored object."""
    stored = inv.access.create(info.resource, obj, info.namespace, field_validation=validation, **inv.write_options())
    return plain(stored)


_GENERATORS = (*rbac.COMMANDS, *config.COMMANDS, *workload.COMMANDS, *service.COMMANDS, *policy.COMMANDS)

COMMAND = Command(
    "create",
    run,
    (
        *FILES,
        *PRINT,
        *DRY_RUN,
        *SELECTOR,
        *VALIDATE,
        manager("kubectl-create"),
        RECORD,
        boolean("edit"),
        text("raw"),
        boolean("save-config"),
        boolean("windows-line-endings"),
    ),
    commands=tuple(sorted(_GENERATORS, key=lambda command: command.name)),
)
