"""The lifecycle of a replicated component in which only the elected leader is active.

kube-scheduler and the controller managers share it. It follows `Run` in `cmd/*/app/server.go`.
"""

from __future__ import annotations

from typing import Protocol

from k8slab.kube.client.leaderelection import LeaderElector


class Supervisor(Protocol):
    """The supervisor of a component's process, such as its container."""

    def exited(self, candidate: Candidate, words: str) -> None:
        """Report that the process has exited by itself. `words` is its last log line."""

    def leads(self, candidate: Candidate) -> None:
        """Report that the process has acquired its Lease."""


class Candidate:
    """A process that leads at once or, with an `elector`, after it acquires the Lease.

    Subclasses implement `_work` and `_rest`.

    Attributes:
        running: whether the process is running.
        leading: whether the process is the active leader.
        elector: competes for the Lease, or None if leader election is disabled.
        supervisor: is notified when the process exits by itself. If None, the process restarts at once.
    """

    running = False
    leading = False
    elector: LeaderElector | None = None
    supervisor: Supervisor | None = None

    def start(self) -> None:
        """Start as a new process with no state."""
        if self.running:
            return
        self.running = True
        if self.elector is not None:
            self.elector.start()
        else:
            self._lead()

    def stop(self) -> None:
        """Stop cleanly. The elector decides whether to release the Lease."""
        self._halt()
        if self.elector is not None:
            self.elector.stop()

    def crash(self) -> None:
        """Stop abruptly, without releasing the Lease."""
        self._halt()
        if self.elector is not None:
            self.elector.crash()

    def _lead(self) -> None:
        self.leading = True
        if self.supervisor is not None and self.elector is not None:
            self.supervisor.leads(self)
        self._work()

    def _lost(self) -> None:
        """Exit after losing the Lease, because another leader may already be active."""
        self._halt()
        if self.supervisor is not None:
            self.supervisor.exited(self, '"Leaderelection lost"')
        else:
            self.start()

    def _halt(self) -> None:
        if self.running:
            self.running = self.leading = False
            self._rest()

    def _work(self) -> None:
        """Start the work that only the leader does."""
        raise NotImplementedError

    def _rest(self) -> None:
        """Stop all work and discard the in-memory state."""
        raise NotImplementedError
