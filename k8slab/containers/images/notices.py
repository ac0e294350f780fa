"""The log lines with which an image of the catalogue says what it does not simulate."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping

from k8slab.containers.images.repository import Image
from k8slab.runtime.program import Program
from k8slab.runtime.registry import server_spec

ONLY_ANSWERS = "k8slab: the program of this image is not simulated: it only starts and returns fixed responses"
_OWN_PORT = re.compile(r"(?:^|[=\s])(?:(?:\w+://)?(?:0\.0\.0\.0|\[::\]|[+*])?:)?(\d{2,5})(?![\w.])")
"""Matches a port, alone or in a listen address such as `0.0.0.0:8080`, but not the port of another host."""


def with_notices(program: Program, image: Image, variables: Mapping[str, str], argv: Iterable[str]) -> Program:
    """Return a program that logs whether it only starts and answers, and which variables it ignores.

    Args:
        program: the image's program, adapted to its container.
        image: the image.
        variables: the variables that the manifest sets.
        argv: the container's command and arguments, which can use variables too.
    """
    # A placeholder already logs that it is one.
    lines = [ONLY_ANSWERS] if image.only_answers and not program.stand_in else []
    texts = "\n".join((*argv, *program.pages.values()))
    used = {*re.findall(r"\$[({]?(\w+)", texts), *program.needs_env, *program.refuses_env}
    read = server_spec(program.server).variables or ""
    ignored = [
        name
        for name, value in variables.items()
        if name not in used and not re.fullmatch(read, name) and not _is_applied(value, program)
    ]
    if ignored:
        names = ", ".join(ignored)
        lines.append(f"k8slab: the simulated program ignores these environment variables: {names}")
    return program.but(logs=(*((0, line) for line in lines), *program.logs)) if lines else program


def _is_applied(value: str, program: Program) -> bool:
    """Return whether a variable's value names a port that the program listens on, or the prefix of its paths."""
    if any(f"--prefix={path.rpartition('/')[0]}" in value for path in program.paths if path.count("/") > 1):
        return True
    return any(int(port) in (program.ports or ()) for port in _OWN_PORT.findall(value))
