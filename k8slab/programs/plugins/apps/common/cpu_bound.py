"""CPU-bound scripts: their CPU usage, and the notice for work that is not simulated."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime.outcome import FOREVER

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

CORE = 1000
TAKES = 2 * SECOND
"""The simulated duration of a finite computation that is too long to run."""
COMPUTED = "k8slab: such a long computation is not simulated, so its output is missing\n"
GLANCES = 100
"""A script that reads the clock this many times without sleeping is treated as busy-waiting."""
STEP = 20 * MILLISECOND


def computed(shell: Context, endless: bool) -> int:
    """Simulate a CPU-bound script, endless or of fixed duration, and return its exit code."""
    shell.emit("cpu", CORE, FOREVER if endless else shell.now + TAKES)
    if endless:
        shell.block()
    shell.sleep(TAKES)
    shell.complain(not_simulated(COMPUTED.removesuffix("\n"), "ignored"))
    return 0


class Watch:
    """A script's clock, which advances if the script busy-waits for a certain time."""

    def __init__(self, shell: Context) -> None:
        self.shell, self.at, self.glances = shell, -1, 0

    def look(self) -> bool:
        """Record a read of the clock, and return True if that advanced the time."""
        shell = self.shell
        self.glances = self.glances + 1 if shell.now == self.at else 0
        self.at = shell.now
        if self.glances < GLANCES:
            return False
        shell.emit("cpu", CORE, shell.now + STEP)
        shell.sleep(STEP)
        self.at = shell.now
        return True
