"""`nnp`, a setuid-root program that prints its effective user ID."""

from k8slab.programs.runtime.context import Context


def nnp(shell: Context, argv: list[str]) -> int:
    """Print the effective user ID. The kernel ignores the setuid bit if the container has no_new_privs."""
    shell.write(f"Effective uid: {shell.identity.uid if shell.identity.confinement.tight else 0}\n")
    return 0
