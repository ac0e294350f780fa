"""`envsubst`: substitutes environment variables in its input."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

_REFERENCE = re.compile(r"\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))")


def envsubst(shell: Context, argv: list[str]) -> int:
    """Run `envsubst`. An optional argument lists the only variables to substitute."""
    if argv[1:2] in (["-v"], ["--variables"]):
        shell.write("".join(f"{hit[1] or hit[2]}\n" for hit in _REFERENCE.finditer("".join(argv[2:]))))
        return 0
    wanted = {hit[1] or hit[2] for hit in _REFERENCE.finditer(argv[1])} if len(argv) > 1 else None

    def value(hit: re.Match[str]) -> str:
        name = hit[1] or hit[2]
        if wanted is not None and name not in wanted:
            return hit[0]
        return shell.vars.get(name, "") if name in shell.exported else ""

    for line in shell.lines():
        shell.write(_REFERENCE.sub(value, line))
    return 0
