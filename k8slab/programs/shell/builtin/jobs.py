"""The job control builtins `wait`, `jobs` and `fg`."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime.jobs import named
from k8slab.programs.runtime.outcome import FOREVER
from k8slab.programs.runtime.signals import SIGNALS
from k8slab.programs.shell.syntax import BASH

if TYPE_CHECKING:
    from k8slab.programs.shell.run import Shell

Argv = list[str]
ENDED = {137: "Killed", 143: "Terminated"}
"""The shell's message for a command that a signal ended, by exit code."""


def wait(shell: Shell, argv: Argv) -> int:
    """Run `wait`: block until the background jobs exit or a trapped signal arrives."""
    wanted = [word for word in argv[1:] if not word.startswith("-")]
    jobs = [job for job in map(partial(named, shell), wanted) if job is not None] if wanted else list(shell.jobs)
    wrong = next((word for word in wanted if not word.isdigit() and word[:1] != "%"), "")
    if wrong:
        bash = f"`{wrong}': not a pid or valid job spec"
        shell.fault(bash if shell.dialect == BASH else f"Illegal number: {wrong}", "wait")
        return 1 if shell.dialect == BASH else 2
    if wanted and not jobs:
        if shell.dialect == BASH:
            shell.fault(f"pid {wanted[0]} is not a child of this shell", "wait")
        return 127
    if "-n" in argv and not (jobs := [job for job in jobs if not job.reaped or wanted]):
        return 127
    shell.await_jobs(jobs, "-n" in argv)
    ends = [job.end for job in jobs if job.end > shell.now or wanted or "-n" in argv]
    end = (min if "-n" in argv else max)(ends, default=0)
    for at, path, name in shell.coming[shell.seen :]:
        if shell.notices(path, name) and at < min(end, shell.term_at or end):
            shell.sleep(max(0, at - shell.now))
            return 128 + SIGNALS[name]
    if shell.term_at is not None and shell.handler() is not None and shell.term_at < end:
        shell.sleep(max(0, shell.term_at - shell.now))
        return 143
    if end >= FOREVER:
        horizons = [job.horizon for job in jobs if job.horizon is not None]
        if horizons and shell.now < min(horizons):
            shell.now = min(horizons)
        shell.block()
    shell.sleep(max(0, end - shell.now))
    if "-n" in argv:
        jobs = [job for job in jobs if job.end == end][:1]
    for job in jobs:
        job.reaped = True
    if "-n" in argv:
        return jobs[0].code
    if wanted and jobs[-1].code in ENDED and shell.dialect != BASH:
        shell.complain(ENDED[jobs[-1].code])
    return jobs[-1].code if wanted else 0


def jobs(shell: Shell, argv: Argv) -> int:
    """Run `jobs`, with -l and -p."""
    running = [job for job in shell.children or shell.inherited if job.end > shell.now]
    for job in running:
        mark = "+" if job is running[-1] else "-" if job is running[-2] else " "
        pid = f"{job.pid} " if "-l" in argv else ""
        command = (job.command or "( ... )") + " &" * (shell.dialect == BASH)
        line = f"[{job.number}]{mark}  {pid}Running                 {command}\n"
        shell.write(f"{job.pid}\n" if "-p" in argv else line)
    return 0


def foreground(shell: Shell, argv: Argv) -> int:
    """Run `fg` in a script: wait for a job. Bash scripts have no job control without `set -m`."""
    if shell.prompts:
        shell.complain(
            not_simulated("k8slab: fg is not simulated. Wait for a job with `wait`, or stop it with `kill %1`.")
        )
        return 1
    if shell.dialect == BASH and not shell.is_terminal and "m" not in shell.options:
        shell.fault("no job control", "fg")
        return 1
    job = named(shell, (*argv[1:], "%%")[0])
    if job is not None and "m" in shell.options:
        shell.write(job.command + "\n")
    return wait(shell, ["wait", *[str(each.pid) for each in ([job] if job else shell.children[-1:])]])
