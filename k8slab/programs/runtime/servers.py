"""Helpers that create a `Program`'s request handler and simulate startup failures."""

from __future__ import annotations

from collections.abc import Container, Iterable

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.runtime.bitnami import ignored_settings
from k8slab.programs.runtime.exchange import HTTPRequest, Server
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Env, Files
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.registry import plugins, process_spec, server_spec

IN_USE = "Address already in use"
NEVER = 1 << 60


def server_of(program: Program, origin: Origin, env: Env) -> Server | None:
    """Return a program's request handler, or None if it serves only static `paths` and `body`."""
    if not isinstance(program.server, str):
        return program.server
    spec = server_spec(program.server)
    if spec.administered:
        from k8slab.programs.runtime.admin_protocol import Administered

        return Administered(program.server, origin)
    return spec.create(origin, env, program) if spec.create else None


def is_restless(program: Program, origin: Origin) -> bool:
    """Return whether responses depend on the time or on earlier requests, so that every probe has to be sent."""
    test = server_spec(program.server).is_restless
    return test is not None and test(origin)


def prepared(program: Program, origin: Origin, env: dict[str, str], files: Files) -> Program | None:
    """Return an image's Program, configured by the container's command, environment and volumes.

    Returns None if the command line has to run in the shell instead.
    """
    if notices := ignored_settings(env):
        program = program.but(logs=(*((0, line) for line in notices), *program.logs))
    prepare = server_spec(program.server).prepare
    return prepare(program, origin, env, files) if prepare else program


def unable_to_bind(program: Program, name: str, argv: list[str], port: int) -> Program:
    """Return a program that logs that its port is in use, and exits."""
    words = {name, *(word.rpartition("/")[2] for word in argv)}
    for executable, spec in plugins().processes.items():
        if spec.port_in_use and executable in words:
            return spec.port_in_use(program, port)
    return giving_up(program, f"bind: {IN_USE} (0.0.0.0:{port})")


def giving_up(program: Program, *lines: str) -> Program:
    """Return a program that logs some lines and fails right after its start."""
    return failing(program, ((100 * MILLISECOND, line) for line in lines), 200 * MILLISECOND)


def failing(program: Program, logs: Iterable[tuple[int, str]], after: int) -> Program:
    """Return a program that never becomes ready, and exits with 1 after some microseconds."""
    return program.but(logs=tuple(logs), log_every=None, runs_for=after, exit_code=1, ready_after=NEVER)


def runs_source(argv: list[str], files: Container[str], cwd: str) -> bool:
    """Return whether a command line runs a source file of the container, not the image's own application."""
    test = process_spec(argv[0].rpartition("/")[2]).runs_source if argv else None
    return test is not None and test(argv, files, cwd)


def first_request(program: Program) -> HTTPRequest | None:
    """Return the request that initializes a server's data directory, or None if it needs none."""
    request = server_spec(program.server).first_request
    return request(program) if request else None
