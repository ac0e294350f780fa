"""The step and memory budget that keeps a runaway simulated program from crashing the Jupyter kernel.

A budget counts what the *host* really spends. Memory that a program only pretends to fill (`stress --vm`, a value that
has nothing but a length) is a `memory` effect of the shell, is compared with the container's limit, and is not counted
here. Nothing is measured, so the same input is stopped at the same place on every computer.

**Commands and interpreters** use `shell.budget`, which all subshells, jobs and commands of one process share::

    budget.spend()                # in every loop; before a built-in function, for all the items that it will visit
    budget.check(len(text) * n)   # before an allocation that is dropped soon, or that is counted in another way
    budget.hold(size)             # before an allocation that stays; `release(size)` when it is dropped

What a command holds is released when the command ends. An interpreter that cannot tell when values are dropped holds
all that it allocates; when `fits(size)` says no, it counts its live values again, releases the rest, and then holds.

**Servers** use `site.budget`, which is new for each request; read it once and keep it for the request. A shell that
runs a request's code takes it over: `shell.budget = site.budget`. The client is charged for the request, too.

**Let `OverBudget` pass.** It is a `BaseException`, like `KeyboardInterrupt`; a script's own `except`, `catch` or
`finally` must not see it. `Shell.run` and `Process.exchange` handle it and write its text, a `k8slab:` line:

- `OutOfMemory`: the process exits with 137, and a container's own process or server is OOMKilled.
- `OutOfSteps`: the process is not simulated further. A container's own process stays Running and uses a CPU core, as an
  endless loop does; a command of `kubectl exec` exits with 137; a request fails and its server goes on.

A server may catch `OverBudget` to undo a half-done request and answer with `str(error)` in its own protocol. If a
library swallows the exception (an SQLite callback), call `spend(0)` afterwards: used-up steps stay used up.
"""

from __future__ import annotations

PROCESS_STEPS = 5_000_000
"""Steps of one process. A step is about a microsecond of host CPU time: a node of a syntax tree, an item of a list."""
REQUEST_STEPS = 2_000_000
"""Steps of one request to a server."""
MEMORY = 256 << 20
"""Bytes of one process or request. The host needs a multiple of this for temporary copies."""
BYTES_PER_STEP = 4096
"""Bytes that the host allocates or copies in one step."""


class OverBudget(BaseException):
    """Raised when a process or request exceeds its step or memory budget. The message is shown to the user."""


class OutOfSteps(OverBudget):
    """Raised when a process or request has used up its budget of computation steps."""

    def __str__(self) -> str:
        return "k8slab: this program exceeded the lab's computation limit and was stopped. Look for an endless loop."


class OutOfMemory(OverBudget):
    """Raised when an allocation exceeds the memory budget of a process or request."""

    def __str__(self) -> str:
        return "k8slab: this program exceeded the lab's memory limit for a process and was stopped. Use less data."


class Budget:
    """The limits on computation steps and memory for one simulated process or request.

    Attributes:
        max_steps, max_memory: the limits.
        steps: steps spent so far.
        held: bytes that the running commands hold.
        stored: bytes that outlive a command: the shell counts its variables here.

    >>> budget = Budget(max_memory=100)
    >>> budget.hold(60)
    >>> budget.fits(40), budget.fits(41)
    (True, False)
    """

    __slots__ = ("held", "max_memory", "max_steps", "steps", "stored")

    def __init__(self, max_steps: int = PROCESS_STEPS, max_memory: int = MEMORY) -> None:
        self.max_steps, self.max_memory = max_steps, max_memory
        self.steps = self.held = self.stored = 0

    def spend(self, steps: int = 1) -> None:
        """Charge computation steps to the budget, and raise OutOfSteps if it is exceeded.

        Call this before the work if its size is known.
        """
        self.steps += steps
        if self.steps > self.max_steps:
            self.steps = self.max_steps + 1  # Work that is refused is not done, so its size does not count.
            raise OutOfSteps

    def fits(self, size: int) -> bool:
        """Return whether `size` more bytes fit within the memory limit."""
        return self.held + self.stored + size <= self.max_memory

    def check(self, size: int) -> None:
        """Check that `size` more bytes fit in the memory budget, and charge the steps to fill them.

        Raises OutOfMemory or OutOfSteps.
        """
        if not self.fits(size):
            raise OutOfMemory
        self.spend(max(size, 0) // BYTES_PER_STEP)

    def hold(self, size: int) -> None:
        """Reserve `size` bytes of the memory budget until `release` is called. Raises OutOfMemory or OutOfSteps."""
        self.check(size)
        self.held += max(size, 0)

    def release(self, size: int) -> None:
        """Return `size` reserved bytes to the memory budget."""
        self.held = max(0, self.held - size)
