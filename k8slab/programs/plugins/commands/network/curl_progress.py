"""The progress meter of `curl`, written to standard error unless the body goes to a terminal."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.network.http_client import Options

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import TerminalContext

HEAD = (
    "  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n"
    "                                 Dload  Upload   Total   Spent    Left  Speed\n"
)
NEVER = "--:--:--"


class Meter:
    """The progress meter of one transfer.

    Args:
        shell: the shell that runs the command.
        options: the parsed command line.
    """

    def __init__(self, shell: TerminalContext, options: Options) -> None:
        self._shell, self._began = shell, shell.now
        in_file = options.has("O", "remote-name") or options.value("o", "output") not in ("", "-")
        quiet = options.has("s", "silent", "no-progress-meter", "#", "progress-bar")
        self._shown = not quiet and (in_file or not shell.on_screen)
        if self._shown:
            shell.write(HEAD + line(0, 0, 0), 2)
        self._is_line_open = self._shown and shell.outputs.get(2) in ("out", "err")

    def report(self, notice: str) -> None:
        """Print a `k8slab:` notice on its own line."""
        if self._is_line_open:
            self._shell.write("\n", 2)
            self._is_line_open = False
        self._shell.report(notice)

    def end(self, received: int, sent: int) -> None:
        """Print the final line of the meter. Sizes are in bytes."""
        took = self._shell.now - self._began
        if self._shown and (received or sent or took >= SECOND):
            self._shell.write("\r" + line(received, sent, took), 2)
        if self._shown:
            self._shell.write("\n", 2)


def line(received: int, sent: int, took: int) -> str:
    """Format one line of the meter. Sizes are in bytes and the time is in microseconds.

    >>> line(615, 0, 1000)
    '100   615  100   615    0     0   600k      0 --:--:-- --:--:-- --:--:--  600k'
    """
    total = received + sent
    down, up = (short(size * SECOND // took if took else 0) for size in (received, sent))
    seconds = took // SECOND
    spent = f"{seconds // 3600:2}:{seconds // 60 % 60:02}:{seconds % 60:02}" if seconds else NEVER
    sizes = "  ".join(f"{100 if size else 0:3} {short(size)}" for size in (total, received, sent))
    whole = spent if total else NEVER
    return f"{sizes}  {down} {up:>6} {whole} {spent} {NEVER} {short(total * SECOND // took if took else 0)}"


def short(size: int) -> str:
    """Format a byte count in five characters.

    >>> short(99999), short(614400), short(20 << 20)
    ('99999', ' 600k', '20.0M')
    """
    if size < 100_000:
        return f"{size:5}"
    if size < 10_000 << 10:
        return f"{size >> 10:4}k"
    return f"{size / (1 << 20):4.1f}M" if size < 100 << 20 else f"{size >> 20:4}M"
