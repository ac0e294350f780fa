"""The command ``chaos``: test whether the application in some manifests survives disruptions."""

from __future__ import annotations

import argparse
import json
import sys
from contextlib import redirect_stdout, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from k8slab.base import storage
from k8slab.cli import images
from k8slab.cli.common import Commands
from k8slab.cli.diagnose import ERROR, FOUND, hint_at_pasted, locate_errors, read_sources
from k8slab.errors import CommandError, K8sLabError

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab

#: The seconds of lab time in which the demo creates the objects that the Pods wait for.
START_TIME = 300


def add(commands: Commands) -> None:
    """Add the command to the parser."""
    command = commands.add_parser(
        "chaos",
        help="test whether an application survives deleted Pods, rollouts, drains and node failures",
        epilog="The exit code is 0 if all experiments passed, 1 if one failed or was not run, and 2 after an error.",
    )
    command.add_argument("target", nargs="*", metavar="TARGET", help="entry points, as svc/NAME or URLs (default: all)")
    command.add_argument(
        *("-f", "--filename"),
        metavar="FILE",
        action="append",
        required=True,
        help="a file, a folder (also with a kustomization), a Helm chart, or - for standard input; may be repeated",
    )
    command.add_argument("-R", "--recursive", action="store_true", help="include subfolders")
    command.add_argument("-n", "--namespace", help="test only this namespace; manifests without one go there")
    command.add_argument("--experiments", metavar="NAMES", help="separated by commas, such as drain,rollout")
    command.add_argument(
        "--objective",
        metavar="SCOPE:NAME=VALUE",
        action="append",
        default=[],
        help="such as databases:downtime=1m or rollout:lost=5; may be repeated",
    )
    command.add_argument("--rps", type=float, default=50, help="requests per second (default: %(default)s)")
    command.add_argument(
        "--workers", type=int, default=3, metavar="N", help="minimum number of worker nodes (default: %(default)s)"
    )
    fixes = command.add_mutually_exclusive_group()
    fixes.add_argument("--no-fixes", action="store_true", help="do not test a change that removes the weaknesses")
    fixes.add_argument(
        "--patch", metavar="DIR", type=Path, help="write that change to a new folder, as a kustomization"
    )
    command.add_argument(
        "-v", "--verbose", action="store_true", help="also show the deployment, all runs and assumptions"
    )
    command.add_argument("-o", "--output", choices=("text", "json", "html"), default="text", help="default: text")
    command.add_argument("--html", metavar="FILE", help="also write the report to this file")
    images.add_option(command)
    command.set_defaults(run=_chaos, error_code=ERROR)


def _chaos(arguments: argparse.Namespace) -> int:
    from k8slab.cli import chaos_patch
    from k8slab.cli.chaos_processes import on_all_cores
    from k8slab.explain.analysis.assumptions import on_command_line
    from k8slab.explain.chaos.options import parse_options
    from k8slab.notebook.demo.report import page
    from k8slab.notebook.lab.chaos_report import run_chaos

    names = None if arguments.experiments is None else arguments.experiments.replace(",", " ").split()
    options = parse_options(
        arguments.target, names, _objectives(arguments.objective), None, arguments.namespace, arguments.rps
    )
    if arguments.html and not Path(arguments.html).parent.is_dir():
        raise K8sLabError(f"cannot write {arguments.html}: its folder does not exist")
    if arguments.patch:
        chaos_patch.expect_new(arguments.patch)
    with redirect_stdout(sys.stderr), on_command_line():
        sources = [(name, read_sources(name, arguments)) for name in arguments.filename]
        lab, notes = _deployed(arguments, [one for _name, files in sources for one in files])
        report = run_chaos(
            lab, options, not arguments.no_fixes, _log if arguments.verbose else None, on_all_cores, notes
        )
    # Character references keep the page intact in a pipe whose encoding is not UTF-8.
    html = page("Chaos experiments", report.html).encode("ascii", "xmlcharrefreplace").decode()
    text = report.verbose if arguments.verbose else report.text
    print({"text": text, "json": json.dumps(report.to_dict(), indent=2), "html": html}[arguments.output])
    if arguments.html:
        storage.write(Path(arguments.html), html)
    if arguments.patch:
        print(chaos_patch.write(arguments.patch, report._change, sources, arguments.namespace), file=sys.stderr)
    return 0 if report.passed else FOUND


def _log(done: int, total: int, step: str) -> None:
    print(f"[{done / total:4.0%}] {step}", file=sys.stderr, flush=True)


def _objectives(texts: list[str]) -> dict[str, dict[str, Any]]:
    found: dict[str, dict[str, Any]] = {}
    for text in texts:
        scope, _colon, setting = text.rpartition(":")
        name, equals, value = setting.partition("=")
        if not equals:
            raise K8sLabError(f"write the objective {text!r} as SCOPE:NAME=VALUE, such as drain:downtime=30s")
        parsed = int(value) if value.isdecimal() else {"true": True, "false": False}.get(value.lower(), value)
        found.setdefault(scope or "all", {})[name] = parsed
    return found


def _deployed(arguments: argparse.Namespace, files: list[tuple[str, str]]) -> tuple[Lab, list[str]]:
    """Return a lab that is sized and prepared as for the demo, with the manifests applied, and what was made up."""
    from k8slab.notebook.demo.application import Application
    from k8slab.notebook.demo.manifests import joined
    from k8slab.notebook.demo.story import Story, StuckError, deploy
    from k8slab.notebook.demo.worker_sizing import fitting, lab_setup
    from k8slab.notebook.lab import Lab

    hint_at_pasted(files)
    application = Application(joined(files))
    shapes = fitting(application.objects, arguments.workers, application.asks_a_cloud)
    rule, described = images.parse(arguments.images)
    lab = Lab(**lab_setup(shapes, arguments.workers, application.asks_a_cloud), images=rule or "plausible")
    images.bring(lab.cluster, described)
    if not application.objects:
        raise K8sLabError(locate_errors(lab, files) or f"there are no objects in {', '.join(arguments.filename)}")
    if arguments.namespace:
        lab.kubectl(["create", "namespace", arguments.namespace], echo=False)
        lab.namespace = arguments.namespace
    story = Story(lab, print if arguments.verbose else str)
    try:
        with suppress(StuckError):  # The report has the diagnosis of an application that does not start.
            deploy(story, application, START_TIME)
    except CommandError as error:
        raise K8sLabError(locate_errors(lab, files) or str(error)) from None
    workers = len(lab.list("nodes", selector="!node-role.kubernetes.io/control-plane"))
    return lab, [*story.notices, f"The number of worker nodes is {workers}. Set yours with `--workers`."]
