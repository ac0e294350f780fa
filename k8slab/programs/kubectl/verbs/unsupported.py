"""The kubectl commands that the lab does not support, which print an explanation instead."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.flags import boolean


def _absent(message: str) -> Callable[[Any], None]:
    def run(inv: Any) -> None:
        raise CommandError(message)

    return run


def _nothing_in_alpha(inv: Any) -> None:
    inv.complain("No alpha commands are available in this version of kubectl")


PLUGIN = Command(
    "plugin", _absent("unable to find any kubectl plugins in your PATH: notebooks have none"), (boolean("name-only"),)
)
ALPHA = Command("alpha", _nothing_in_alpha)
