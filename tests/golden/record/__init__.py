"""Recorders that run the cases of existing recordings on a real control plane. See `../recordings/README.md`.

Each area is a module with `record(cases, settings)`, which yields the lines of one new file.
"""

from dataclasses import dataclass
from pathlib import Path
from typing import Any

Line = dict[str, Any]
Case = list[Line]


class RecordingError(Exception):
    """A reason why cases cannot be recorded."""


@dataclass(frozen=True)
class Settings:
    """The folder of the real programs, and how often each scheduler scenario is run."""

    programs: Path
    runs: int
