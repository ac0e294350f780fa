"""The command line of a `docker` subcommand."""

from __future__ import annotations

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.nodetools.docker.store import DockerError
from k8slab.programs.runtime import pflag


def parse(command: str, args: list[str], flags: str, least: int, most: int = 1000) -> tuple[dict[str, str], list[str]]:
    """Return the flags by their long names, and between `least` and `most` arguments. Raises DockerError.

    `flags` lists the simulated flags, each with its spellings, and with `=` if it takes a value.

    >>> parse("docker save", ["-o", "a.tar", "site"], "-o,--output= -q,--quiet", 1)
    ({'output': 'a.tar'}, ['site'])
    """
    known = {name: flag for flag in flags.split() for name in flag.rstrip("=").split(",")}
    given, words = pflag.split(args, [name for name, flag in known.items() if flag.endswith("=")])
    if unknown := [name for name in given if name not in known]:
        raise DockerError(not_simulated(f"k8slab: `{command} {unknown[0]}` is not simulated. Leave out that flag"))
    if not least <= len(words) <= most:
        bound, count = ("at least ", least) if len(words) < least else ("at most ", most)
        wanted = f"{bound * (least != most)}{count} argument{'s' * (count != 1)}"
        raise DockerError(f"{command.split()[0]}: '{command}' requires {wanted}")
    return {known[name].rpartition("--")[2].rstrip("="): value for name, value in given.items()}, words
