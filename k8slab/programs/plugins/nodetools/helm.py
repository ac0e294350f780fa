"""`helm` on nodes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.helm.program import reads_stdin
from k8slab.programs.plugins.nodetools.kubectl import TOOK
from k8slab.programs.runtime import queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context


def helm(shell: Context, argv: list[str]) -> int:
    """Run the lab's Helm, with this shell's files and kubeconfig."""
    stdin = shell.slurp() if reads_stdin(argv[1:]) else ""
    code, out, err, *_ = shell.ask(queries.Helm(argv[1:], shell, stdin, 0))
    shell.sleep(TOOK)
    shell.write(out)
    if err:
        shell.complain(err.removesuffix("\n"))
    return int(code)
