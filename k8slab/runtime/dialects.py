"""The names of the shell dialects."""

from __future__ import annotations

ASH, DASH, BASH = "ash", "dash", "bash"
"""Which shell it is: busybox's, Debian's `sh`, or bash. They differ in what they understand and say."""
SHELLS = frozenset(("sh", "bash", "ash", "dash"))
