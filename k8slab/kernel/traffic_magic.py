"""``%traffic``: starts, shows and stops ``lab.traffic`` loads without Python."""

from __future__ import annotations

import shlex
from typing import Any

from k8slab.base.i18n import _
from k8slab.errors import K8sLabError

_COUNTS = ("retries", "connections")
_OPTIONS = {f"--{name}": name for name in ("rps", "duration", "timeout", "source", "namespace", *_COUNTS)}
_OPTIONS["-n"] = "namespace"


class TrafficMagic:
    """The ``%traffic`` magic of one IPython shell."""

    def __init__(self, shell: Any) -> None:
        self.shell = shell

    def traffic(self, line: str) -> Any:
        """Send requests while lab time passes: ``%traffic svc/web --rps 0s=10,1m=50 --retries 2``.

        The flags are the arguments of ``lab.traffic``: ``--rps``, ``--duration``, ``--timeout``, ``--retries``,
        ``--connections``, ``--source`` and ``--namespace``. ``%traffic`` alone shows the results of the newest load,
        and ``%traffic stop`` stops all loads first.
        """
        from IPython.core.error import UsageError

        from k8slab.kernel.magics import current_lab

        try:
            lab, words = current_lab(self.shell.user_ns), shlex.split(line, comments=True)
            if words not in ([], ["stop"]):
                return lab.traffic(**_arguments(words))
            for load in lab.loads if words else ():
                load.stop()
            if not lab.cluster.senders.loads:
                raise UsageError(_("there is no load yet: start one with %traffic svc/NAME --rps 100"))
            return lab._load(lab.cluster.senders.loads[-1])
        except (K8sLabError, ValueError) as error:
            raise UsageError(str(error)) from None

    def register(self) -> None:
        """Register the magic with the shell."""
        self.shell.register_magic_function(self.traffic, "line", "traffic")


def _arguments(words: list[str]) -> dict[str, Any]:
    """Convert the words of a command line to the arguments of ``lab.traffic``."""
    found: dict[str, Any] = {}
    rest = iter(words)
    for word in rest:
        flag, _equals, value = word.partition("=")
        if flag in _OPTIONS and (value := value or next(rest, "")):
            found[_OPTIONS[flag]] = int(value) if _OPTIONS[flag] in _COUNTS and value.isdecimal() else value
        elif word.startswith("-") or found.setdefault("target", word) != word:
            found.clear()
            break
    if "target" not in found:
        usage = "%traffic svc/NAME [--rps 0s=10,1m=50] [--duration 1m] [--timeout 1s] [--retries 2] [--source pod/NAME]"
        raise K8sLabError(_("usage: {usage}").format(usage=usage))
    return found
