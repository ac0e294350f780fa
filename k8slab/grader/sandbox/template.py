"""The warmed template: a process that has imported all that learners need, and forks a jailed worker on request.

It is started (``child.py``) with a clean environment, so neither its memory nor its environment holds a secret. A
request is ``{"home": ..., "folder": ..., "learner": ..., "limits": [...]}`` with two sockets attached: the worker's
channel, and the leash on which the supervisor holds it. The answer is ``{"pid": ..., "tier": ...}``.
``{"labs": {order: number}, "modules": [...]}`` has it keep labs and modules ready for workers (``warm.py``),
``{"bench": true}`` with a socket forks a bench (``server.py``).
"""

from __future__ import annotations

import contextlib
import functools
import gc
import os
import signal
import socket
from typing import Any

from k8slab.cluster.cache import booted, disk
from k8slab.course.own import LEARNER
from k8slab.grader.sandbox import frames, jail, warm
from k8slab.sim.garbage import undisturbed


def main(fd: int) -> None:
    """Warm up, say so, and fork workers until the channel closes."""
    control = socket.socket(fileno=fd)
    with undisturbed():
        shell = _warm_up()
    warm.lay_in({})
    signal.signal(signal.SIGCHLD, _reap)
    frames.send(control, {"ready": True})
    with contextlib.suppress(frames.ChannelClosed):
        while True:
            request = frames.receive(control)
            if "labs" in request:
                with undisturbed():
                    warm.bring_in(request["modules"])
                warm.lay_in(request["labs"])
            elif "bench" in request:
                _start_bench(control)
            else:
                _fork(control, shell, request, *frames.receive_sockets(control, 2))
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    with contextlib.suppress(ChildProcessError):
        while True:
            os.wait()


def _start_bench(control: socket.socket) -> None:
    (channel,) = frames.receive_sockets(control, 1)
    # Workers do not need these modules, so they are imported with the first bench.
    from k8slab.grader.checks import judge

    warm.bring_in(judge.FOR_FAILURES)
    if os.fork() == 0:
        try:
            control.close()
            judge.serve(channel)
        finally:
            os._exit(0)
    channel.close()
    frames.send(control, {"ready": True})


def _warm_up() -> Any:
    # Its forks ask for what it makes, and so will the next batch's.
    booted.SHELF, booted.FORESEEING = disk.given(), True
    # First uses import and compile: done once here, each fork has it for nothing.
    import k8slab.course
    import k8slab.course.exercise
    from k8slab.grader.sandbox.worker import make_shell

    # What counts is checked once all cells have run.
    k8slab.course.exercise.REHEARSING = True
    shell = make_shell()
    # IPython changes the built-in names around each cell, after which Python looks all of them up the slow way again.
    shell.builtin_trap.__enter__()
    # What stays need not be searched for garbage: only what the next line leaves.
    gc.freeze()
    warm.up()
    shell.run_cell("pass")
    shell.execution_count = 1
    jail.readable_paths()
    k8slab.course.predict("?", ["!"])
    with contextlib.suppress(ImportError):
        import k8slab.widgets
    return shell


def _fork(
    control: socket.socket, shell: Any, request: dict[str, Any], channel: socket.socket, leash: socket.socket
) -> None:
    reader, writer = os.pipe()
    if os.fork() == 0:
        os.close(reader)
        control.close()
        _keep(shell, request, channel, leash, writer)
    os.close(writer)
    channel.close()
    leash.close()
    with os.fdopen(reader, "rb") as pipe:
        # From the keeper and the worker, in either order.
        told = sorted(pipe.read(64).decode().split())
    pid, tier = told if len(told) == 2 else ("0", "none")
    frames.send(control, {"pid": int(pid), "tier": tier})


def _keep(shell: Any, request: dict[str, Any], channel: socket.socket, leash: socket.socket, report: int) -> None:
    """In the fork: start the worker and end it when the supervisor lets go of the leash, or is gone. Does not return.

    The worker cannot reach its keeper, so it cannot outlive its submission. In namespaces of its own it is the first
    process, and takes with it whatever it started.
    """

    def started(worker: int) -> None:
        channel.close()
        os.write(report, f"{worker} ".encode())
        os.close(report)

    try:
        jail.run_on_leash(leash, functools.partial(_serve, shell, request, channel, report), started)
    finally:
        os._exit(0)


def _serve(shell: Any, request: dict[str, Any], channel: socket.socket, report: int, namespaces: bool) -> None:
    from k8slab.grader.sandbox import worker

    booted.SHELF, booted.FORESEEING = None, False
    jail.close_standard_streams()
    home = request["home"]
    jail.set_limits(jail.Limits(*request["limits"]))
    tier = jail.lock(home, namespaces)
    os.environ[LEARNER] = request["learner"]
    os.write(report, f"{tier} ".encode())
    os.close(report)
    os.chdir(os.path.join(home, request["folder"]))
    worker.serve(channel, shell, home)


def _reap(*_: object) -> None:
    with contextlib.suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass
