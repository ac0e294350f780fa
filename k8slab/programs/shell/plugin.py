"""The commands that the shell itself provides as executables."""

from k8slab.programs.runtime.plugin import Loader, Plugin

load = Loader(__package__)

PLUGIN = Plugin(
    commands=load.commands(
        {
            "builtin.cd": "pwd",
            "builtin.control": "sh=nested bash=nested ash=nested dash=nested zsh=nested",
            "builtin.echo": "echo printf",
            "builtin.table": """
                true=succeed sync=succeed fsync=succeed clear reset=clear false=fail
            """,
            "builtin.test_command": "[=test test [[=test",
            "builtin.variables": "env=show_env printenv=show_env",
        }
    ),
)
