"""Lookup and display of background jobs, for `kill`, `wait` and `ps`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.programs.runtime.outcome import Job

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext


def named(shell: JobContext, word: str) -> Job | None:
    """Return the job that `%1`, `%%`, `%-`, `%name` or a PID refers to, or None."""
    running = [job for job in shell.children if job.end > shell.now]
    if word in ("%%", "%+", "%"):
        return running[-1] if running else None
    if word == "%-":
        return running[-2] if len(running) > 1 else running[-1] if running else None
    if word[:1] == "%":
        wanted = word[1:]
        found = [job for job in shell.children if str(job.number) == wanted or job.command.startswith(wanted)]
        return found[-1] if found else None
    return next((job for job in shell.children if str(job.pid) == word), None)


def written(node: tuple[Any, ...]) -> str:
    """Format a simple command as `ps` shows it; other commands give an empty string."""
    if node[0] != "cmd":
        return ""
    return " ".join("".join(str(piece[1]) for piece in word if piece[0] == "text") for word in node[2])
