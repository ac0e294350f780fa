"""Exported: the text of a file, and what its author should know before sharing it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple


class Exported(NamedTuple):
    """A file that is ready to be written.

    Attributes:
        text: its content.
        remarks: a sentence for each thing that it could not hold.
        secrets: a line for each thing that looks secret in its commands and their output.
    """

    text: str
    remarks: Sequence[str] = ()
    secrets: Sequence[str] = ()
