"""The phases of Pods."""

from __future__ import annotations

from typing import Any

TERMINAL = ("Succeeded", "Failed")


def is_terminal(pod: Any) -> bool:
    """Return whether the Pod's phase is Succeeded or Failed (podutil.IsPodTerminal)."""
    return pod.status is not None and pod.status.phase in TERMINAL
