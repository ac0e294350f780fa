"""The result of a kubectl or shell command."""

from __future__ import annotations

import sys

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.not_simulated import NotSimulated
from k8slab.programs.runtime.console import ERR, OUT

with lazy_imports(globals()):
    from k8slab.base.i18n import translate_notices


class Output:
    """The output and exit code of a command.

    A notebook does not display this object, because ``Lab.kubectl`` and ``Machine.sh`` print the output themselves.

    Attributes:
        stdout (str): The standard output.
        stderr (str): The standard error.
        exit_code (int): The exit code, which is 0 on success.
        not_simulated (tuple): What the command needed and the lab does not simulate, even if its output was redirected.
            Each item has a ``message`` and an ``effect``: ``"refused"``, ``"placeholder"`` or ``"ignored"``.

    Examples:
        >>> output = Lab().kubectl("get pod web", echo=False)
        >>> output.exit_code, output.stderr.strip()
        (1, 'Error from server (NotFound): pods "web" not found')
    """

    def __init__(self, stdout: str, stderr: str, exit_code: int) -> None:
        self.stdout, self.stderr, self.exit_code = stdout, stderr, exit_code
        self.not_simulated: tuple[NotSimulated, ...] = ()
        self._chunks: list[tuple[str, str]] = []  # Each stream and text in the order of writing, if that is known.
        self._texts: dict[str, str] = {}  # The files that the command has read, by name, for hints.

    @property
    def text(self) -> str:
        """The standard output, followed by the standard error."""
        return self.stdout + self.stderr

    @property
    def _in_order(self) -> str:
        """Both streams as a terminal would show them, or else `text`. What was added later is at the end."""
        stdout, stderr = ("".join(text for stream, text in self._chunks if stream == own) for own in (OUT, ERR))
        if not (self.stdout.startswith(stdout) and self.stderr.startswith(stderr)):
            return self.text
        added = self.stdout[len(stdout) :] + self.stderr[len(stderr) :]
        return "".join(text for _stream, text in self._chunks) + added

    def __str__(self) -> str:
        return translate_notices(self.text)

    def show(self) -> None:
        """Print the standard output and the standard error, with k8slab's own notices in the current language."""
        sys.stdout.write(translate_notices(self.stdout))
        if self.stderr:
            # A kernel buffers each stream on its own timer, so the error could overtake earlier output.
            sys.stdout.flush()
            sys.stderr.write(translate_notices(self.stderr))
            sys.stderr.flush()

    def __repr__(self) -> str:
        return f"<exit code {self.exit_code}>"

    def _ipython_display_(self) -> None:
        pass
