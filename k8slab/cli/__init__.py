"""The ``k8slab`` command. Each group of commands has a module, which imports its code only when a command runs."""

from __future__ import annotations

import argparse
import io
import sys
from collections.abc import Sequence
from typing import NoReturn

from k8slab import __version__
from k8slab.base.terminal_escaping import escape, escaped_output
from k8slab.cli import authoring, chaos, check, cluster, diagnose, export, grading, jupyter, leftovers, translations
from k8slab.errors import K8sLabError

#: The sections of `k8slab --help`, one for each kind of reader. A section starts with the command to try first.
HELP_SECTIONS = {
    "learn": ("lab", "demo", "check", "docs"),
    "teach": (
        *("course", "exercise", "site", "export", "translations", "hub"),
        *("gradebook", "grade", "regrade", "leftovers", "return"),
    ),
    "test an application": ("diagnose", "chaos", "serve"),
    "maintain": ("doctor", "kernel", "replay", "convert"),
}


def main(argv: Sequence[str] | None = None) -> int:
    """Run the command line; returns the exit code. A user's mistake is one line on standard error."""
    if isinstance(sys.stdout, io.TextIOWrapper):
        # In a pipe or file, Windows uses a legacy code page, which lacks some letters of names and paths.
        sys.stdout.reconfigure(errors="replace")
    arguments = _parser().parse_args(argv)
    with escaped_output():
        return _run(arguments)


def _run(arguments: argparse.Namespace) -> int:
    try:
        return arguments.run(arguments) or 0
    except (K8sLabError, OSError) as error:
        print(_message(error), file=sys.stderr)
        return int(arguments.error_code)
    except ImportError as error:
        if not arguments.extra or (error.name or "").startswith("k8slab"):
            raise
        print(f"error: {_import_problem(error, arguments.extra)}", file=sys.stderr)
        return int(arguments.error_code)
    except KeyboardInterrupt:
        return 130


def _import_problem(error: ImportError, extra: str) -> str:
    from k8slab.base.installer import install_command, is_installable

    if not is_installable(error):
        return f"this command cannot be loaded in this Python: {error}"
    return f"this needs {error.name}, which is not installed: {install_command(f'k8slab[{extra}]')}"


def _message(error: Exception) -> str:
    if isinstance(error, OSError) and error.filename:
        return f"error: cannot open {error.filename}: {error.strerror}"
    return error.line() if isinstance(error, K8sLabError) else f"error: {error}"


class _Parser(argparse.ArgumentParser):
    """A parser that escapes the arguments in its errors. Its help is not escaped, because argparse may colour it."""

    def error(self, message: str) -> NoReturn:
        super().error(escape(message))


def _parser() -> argparse.ArgumentParser:
    parser: argparse.ArgumentParser = _Parser(
        prog="k8slab",
        usage="%(prog)s [-h] [--version] COMMAND ...",
        description="Learn how Kubernetes works by running it in Jupyter.",
        epilog="To start the course, run `k8slab lab`. For the arguments of a command, run `k8slab COMMAND --help`.",
    )
    parser.add_argument("--version", action="version", version=f"k8slab {__version__}")
    parser.set_defaults(extra="", error_code=1)
    commands = parser.add_subparsers(prog=parser.prog, metavar="COMMAND", required=True, help=argparse.SUPPRESS)
    for group in (jupyter, cluster, export, diagnose, chaos, check, authoring, translations, grading, leftovers):
        group.add(commands)
    # argparse has no public way to list subcommands in sections.
    summaries = {summary.dest: summary for summary in commands._choices_actions}
    for title, names in HELP_SECTIONS.items():
        parser.add_argument_group(title)._group_actions.extend(summaries[name] for name in names)
    return parser
