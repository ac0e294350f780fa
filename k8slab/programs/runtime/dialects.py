"""The names of the shell dialects."""

from __future__ import annotations

ASH, DASH, BASH = "ash", "dash", "bash"
"""The dialects: BusyBox ash, Debian's `sh`, and bash. They differ in syntax and error messages."""
SHELLS = frozenset(("sh", "bash", "ash", "dash"))
