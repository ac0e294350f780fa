"""The template's replacement for platforms without ``fork`` (Windows).

It answers the requests of ``template.py`` and of the check server, but starts a new Python process (``spawned.py``)
wherever those would fork. That is slower, and nothing is kept warm.
"""

from __future__ import annotations

import contextlib
import socket
import threading
from collections.abc import Sequence
from typing import Any

from k8slab.classroom.grader.jail import frames
from k8slab.classroom.grader.jail.child import Child
from k8slab.errors import K8sLabError


def main(fd: int) -> None:
    """Start workers and check servers until the channel closes."""
    control = socket.socket(fileno=fd)
    frames.send(control, {"ready": True})
    with control, contextlib.suppress(frames.ChannelClosed):
        while True:
            request = frames.receive(control)
            if "bench" in request:
                threading.Thread(target=_serve_checks, args=frames.receive_sockets(control, 1), daemon=True).start()
                frames.send(control, {"ready": True})
            elif "labs" not in request:
                channel, leash = frames.receive_sockets(control, 2)
                frames.send(control, _spawn({"worker": request}, leash, [channel]))
    # The caller exits at once, so wait here until every started process has been killed.
    for thread in threading.enumerate():
        if not thread.daemon and thread is not threading.current_thread():
            thread.join()


def _serve_checks(control: socket.socket) -> None:
    """Start a process for each question to one exercise's hidden checks."""
    with control, contextlib.suppress(K8sLabError):
        setup = frames.receive(control)
        while True:
            request = frames.receive(control)
            if "labs" not in request:
                leash, *channels = frames.receive_sockets(control, 2 + request["lent"])
                _spawn({"checks": setup}, leash, channels)


def _spawn(job: dict[str, Any], leash: socket.socket, channels: Sequence[socket.socket]) -> Any:
    """Start a process for a job, and return its PID and tier. It is killed when the other end of ``leash`` closes."""
    # In UTF-8 mode, open() in a notebook or a check has the same default encoding as in the jail on Linux.
    child = Child("k8slab.classroom.grader.workers.spawned", ("-I", "-X", "utf8"))
    threading.Thread(target=_kill_when_released, args=(child, leash), daemon=False).start()
    try:
        child.wait()
        frames.send(child.channel, {**job, "channels": len(channels)})
        frames.send_sockets(child.channel, *channels)
        return frames.receive(child.channel)
    finally:
        for channel in channels:
            channel.close()


def _kill_when_released(child: Child, leash: socket.socket) -> None:
    with leash:
        with contextlib.suppress(OSError):
            leash.recv(1)
        child.process.kill()
        child.close()
