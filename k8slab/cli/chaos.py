"""The command ``chaos``: test whether the application in some manifests survives disruptions."""

from __future__ import annotations

import argparse
import json
import shlex
import sys
from contextlib import redirect_stdout, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from k8slab import storage
from k8slab.cli import images
from k8slab.cli.common import Commands
from k8slab.cli.diagnose import ERROR, FOUND, hint_at_pasted, locate_errors
from k8slab.errors import CommandError, K8sLabError

if TYPE_CHECKING:
    from k8slab.lab import Lab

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
    command.add_argument("--workers", type=int, default=3, help="minimum number of workers (default: %(default)s)")
    command.add_argument("--no-fixes", action="store_true", help="do not look for changes that pass the experiments")
    command.add_argument("-o", "--output", choices=("text", "json", "html"), default="text", help="default: text")
    command.add_argument("--html", metavar="FILE", help="also write the scorecard to this file")
    images.add_option(command)
    command.set_defaults(run=_chaos, error_code=ERROR)


def _chaos(arguments: argparse.Namespace) -> int:
    from k8slab.demo.report import page
    from k8slab.diagnosis.assumptions import on_command_line
    from k8slab.lab.chaos.options import parse_options
    from k8slab.lab.chaos.suite import run_chaos

    names = None if arguments.experiments is None else arguments.experiments.replace(",", " ").split()
    options = parse_options(
        arguments.target, names, _objectives(arguments.objective), None, arguments.namespace, arguments.rps
    )
    if arguments.html and not Path(arguments.html).parent.is_dir():
        raise K8sLabError(f"cannot write {arguments.html}: its folder does not exist")
    with redirect_stdout(sys.stderr), on_command_line():
        report = run_chaos(_deployed(arguments), options, not arguments.no_fixes, None if sys.stderr.isatty() else _log)
    # Character references keep the page intact in a pipe whose encoding is not UTF-8.
    html = page("Chaos experiments", report.html).encode("ascii", "xmlcharrefreplace").decode()
    print({"text": report.text, "json": json.dumps(report.to_dict(), indent=2), "html": html}[arguments.output])
    if arguments.html:
        storage.write(Path(arguments.html), html)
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


def _deployed(arguments: argparse.Namespace) -> Lab:
    """Return a lab that is sized and prepared as for the demo, with the manifests applied."""
    from k8slab.demo.application import Application
    from k8slab.demo.manifests import joined
    from k8slab.demo.story import Story, StuckError, deploy
    from k8slab.demo.worker_sizing import fitting, lab_setup
    from k8slab.lab import Lab

    files = [one for name in arguments.filename for one in _sources(name, arguments)]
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
    try:
        with suppress(StuckError):  # The report has the diagnosis of an application that does not start.
            deploy(Story(lab, print), application, START_TIME)
    except CommandError as error:
        raise K8sLabError(locate_errors(lab, files) or str(error)) from None
    return lab


def _sources(name: str, arguments: argparse.Namespace) -> list[tuple[str, str]]:
    """Return the names and texts of the manifests at a path. A chart is rendered with its default values."""
    from k8slab.demo.manifests import CHART, sources
    from k8slab.lab import Lab
    from k8slab.terminal.command_line import run_script

    path = Path(name)
    if not (path / CHART).is_file() and not (path.suffix == ".tgz" and path.is_file()):
        return sources([name], arguments.recursive)
    words = ["helm", "template", "app", path.resolve().as_posix(), "--include-crds"]
    output = run_script(Lab(workers=0), shlex.join([*words, "-n", arguments.namespace or "default"]))
    if output.exit_code:
        raise K8sLabError(f"cannot render the chart {name}: {output.stderr.strip().removeprefix('Error: ')}")
    return [(f"the output of helm template {name}", output.stdout)]
