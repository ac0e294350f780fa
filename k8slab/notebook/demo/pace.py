"""Pacing of the demo's output: immediate for a file or pipe, and at reading speed in a terminal."""

from __future__ import annotations

import sys
import time

CHAPTER = 1.5
LINE = 0.04


class Pace:
    """A line printer. In a terminal (``watched``) it pauses before each chapter, and ``ask`` waits for input."""

    def __init__(self) -> None:
        self.watched = sys.stdout.isatty() and sys.stdin.isatty()

    def say(self, text: str) -> None:
        """Print one or more lines."""
        for line in text.split("\n"):
            if self.watched:
                time.sleep(CHAPTER if line.startswith("== ") else LINE)
            print(line, flush=True)

    def ask(self, prompt: str) -> str:
        """Prompt the user and return the input. Return "" immediately if not in a terminal."""
        if not self.watched:
            return ""
        try:
            return input(prompt).strip()
        except EOFError:
            return ""
