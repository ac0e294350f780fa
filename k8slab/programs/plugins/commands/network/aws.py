"""`aws`: the AWS CLI's behaviour when no cloud is reachable."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime.registry import plugins

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

USAGE = """
usage: aws [options] <command> <subcommand> [<subcommand> ...] [parameters]
To see help text, you can run:

  aws help
  aws <command> help
  aws <command> <subcommand> help

aws: error: """
MISUSED, UNCONFIGURED, UNREACHED = 252, 253, 255


def aws(shell: Context, argv: list[str]) -> int:
    """Run `aws`, which fails on an invalid command (such as `sh`), missing credentials or an unreachable endpoint."""
    command = next((word for word in argv[1:] if not word.startswith("-")), "")
    if not command:
        shell.complain(f"{USAGE}the following arguments are required: command\n")
        return MISUSED
    if "/" in command or command in plugins().commands:
        shell.complain(f"{USAGE}argument command: Found invalid choice '{command}'\n")
        return MISUSED
    if not shell.vars.get("AWS_ACCESS_KEY_ID") and "/root/.aws/credentials" not in shell.files:
        shell.complain('\nUnable to locate credentials. You can configure credentials by running "aws configure".')
        return UNCONFIGURED
    shell.complain(not_simulated(f"k8slab: aws {command} gets no response, because the lab has no internet access"))
    return UNREACHED
