"""The command ``diagnose``: find out why manifests, or the objects of a real cluster, do not work."""

from __future__ import annotations

import argparse
import json
import os
import shlex
import sys
from collections.abc import Iterator
from contextlib import redirect_stdout
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from k8slab.cli import images
from k8slab.cli.common import Commands
from k8slab.errors import K8sLabError

if TYPE_CHECKING:
    from k8slab.explain.analysis.findings import Diagnosis
    from k8slab.notebook.lab import Lab

#: The exit codes for findings, and for an error that prevented the diagnosis.
FOUND, ERROR = 1, 2
#: The lab time that manifests get. It outlasts slow starts, and the first restarts of a container that crashes.
RUN_TIME = "5m"


class _Document(NamedTuple):
    """A YAML document, with its file and the number of its first line."""

    file: str
    line: int
    text: str


def add(commands: Commands) -> None:
    """Add the command to the parser."""
    command = commands.add_parser(
        "diagnose",
        help="find out why manifests or a real cluster do not work",
        epilog="The exit code is 0 without findings, 1 with findings, and 2 after an error.",
    )
    command.add_argument(
        "target", nargs="?", metavar="KIND/NAME", help="the object to examine, or the URL of a request (default: all)"
    )
    command.add_argument(
        "--from",
        dest="source",
        metavar="KIND/NAME",
        help="the Pod or workload that requests the URL (default: outside)",
    )
    command.add_argument(
        *("-f", "--filename"),
        metavar="FILE",
        action="append",
        default=[],
        help="manifests to run in a simulated cluster, or a dump from kubectl get: a file, a URL, a folder (also "
        "with a kustomization), a Helm chart, or - for standard input; may be repeated",
    )
    command.add_argument("-R", "--recursive", action="store_true", help="include subfolders")
    command.add_argument("--context", metavar="NAME", help="read the real cluster of this kubeconfig context")
    command.add_argument("--kubeconfig", metavar="FILE", help="default for --context: $KUBECONFIG or ~/.kube/config")
    command.add_argument("-n", "--namespace", help="examine only this namespace; manifests without one go there")
    command.add_argument("-o", "--output", choices=("text", "json"), default="text", help="default: %(default)s")
    command.add_argument(
        "--workers", type=int, default=3, metavar="N", help="number of worker nodes for -f (default: %(default)s)"
    )
    command.add_argument("--no-verify", action="store_true", help="do not try the fixes on a simulated copy")
    images.add_option(command)
    command.set_defaults(run=_diagnose, error_code=ERROR)


def _diagnose(arguments: argparse.Namespace) -> int:
    from k8slab.explain.analysis.assumptions import on_command_line
    from k8slab.explain.analysis.graph import Key
    from k8slab.explain.analysis.unsimulated import Unsimulated

    if arguments.images and not arguments.filename:
        raise K8sLabError("--images applies only to manifests, which you name with -f FILE")
    if bool(arguments.filename) == bool(arguments.context or arguments.kubeconfig):
        raise K8sLabError("name either manifests with -f FILE, or a real cluster with --context NAME")
    # Notes about the import go to standard error, so that standard output holds only the result.
    with redirect_stdout(sys.stderr):
        lab, skipped = _from_files(arguments) if arguments.filename else (_from_cluster(arguments), [])
    with on_command_line():
        found: Diagnosis = lab.diagnose(
            arguments.target, arguments.namespace, source=arguments.source, verify=not arguments.no_verify
        )
    if skipped:
        found = found.listing(Unsimulated(Key("", "", kind), "kind") for kind in skipped)
    print(json.dumps(found.to_dict(), indent=2) if arguments.output == "json" else found)
    return FOUND if found.findings else 0


def _from_cluster(arguments: argparse.Namespace) -> Lab:
    """Return a twin of a real cluster, which is read with GET requests only."""
    from k8slab.notebook.lab import Lab
    from k8slab.notebook.lab.real_cluster.source import is_kubeconfig, read_all

    source = arguments.kubeconfig or os.environ.get("KUBECONFIG") or "~/.kube/config"
    if not is_kubeconfig(read_all(source)[0][0]):
        raise K8sLabError(f"{source} is not a kubeconfig. To diagnose manifests or a dump, use -f.")
    return Lab.from_cluster(source, arguments.context, arguments.namespace)


def _from_files(arguments: argparse.Namespace) -> tuple[Lab, list[str]]:
    """Return a twin of a dump, or a new lab in which manifests have run, and the kinds that were skipped."""
    from k8slab.notebook.demo.application import Application
    from k8slab.notebook.demo.manifests import joined
    from k8slab.notebook.lab import Lab

    files = [one for name in arguments.filename for one in read_sources(name, arguments)]
    hint_at_pasted(files)
    text = joined(files)
    application = Application(text)
    if any(map(_is_dumped, application.objects)):
        return Lab.from_cluster(text), []
    if not application.objects:
        # One syntax error hides all objects, so only the documents without objects can be at fault.
        broken = [one for one in _documents(files) if not Application(one.text).objects]
        errors = "".join(_rejection(Lab(workers=0), "apply", one, one.text) for one in broken)
        raise K8sLabError(_message(errors) or f"there are no objects in {', '.join(arguments.filename)}")
    rule, described = images.parse(arguments.images)
    lab = Lab(workers=arguments.workers, cloud=application.asks_a_cloud, images=rule or "plausible")
    images.bring(lab.cluster, described)
    lab.namespace = arguments.namespace or "default"
    known = {one.metadata.name for one in lab.list("namespaces")}
    for name in dict.fromkeys((lab.namespace, *application.namespaces())):
        if name not in known:
            # If the name is invalid, the objects in this namespace fail below, with their files and lines.
            space = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
            lab.kubectl("apply -f -", json.dumps(space), echo=False)
    # Namespaces and CustomResourceDefinitions must be ready before the objects that need them.
    for first in filter(None, (application.spaces, application.definitions)):
        _run(lab, "apply --server-side", first, files)
    lab.run("5s")
    scheme = lab.cluster.server.scheme
    _run(lab, "apply", application.rest(scheme), files)
    _run(lab, "create", application.nameless(scheme), files)
    if skipped := application.foreign(scheme):
        print(f"Skipped these kinds, because nothing defines them: {', '.join(skipped)}")
    if application.filled:
        print(f"Filled in these placeholders: {', '.join(application.filled)}")
    lab.run(RUN_TIME)
    return lab, skipped


def _run(lab: Lab, verb: str, manifest: str, files: list[tuple[str, str]]) -> None:
    """Send a manifest to the lab. If that fails, try its documents one by one to find those at fault."""
    from k8slab.notebook.demo.application import Application

    if manifest.strip() and (output := lab.kubectl(f"{verb} -f -", manifest, echo=False)).exit_code:
        parts = ((one, part.text) for one in _documents(files) for part in Application(one.text).parts)
        errors = "".join(_rejection(lab, verb, one, text) for one, text in parts if text.strip() in manifest)
        raise K8sLabError(_message(errors or output.stderr))


def read_sources(name: str, arguments: argparse.Namespace) -> list[tuple[str, str]]:
    """Return the names and texts of the manifests at a path. A chart is rendered with its default values."""
    from k8slab.notebook.demo.manifests import CHART, sources
    from k8slab.notebook.lab import Lab
    from k8slab.notebook.terminal.command_line import run_script

    path = Path(name)
    if not (path / CHART).is_file() and not (path.suffix == ".tgz" and path.is_file()):
        return sources([name], arguments.recursive)
    words = ["helm", "template", "app", path.resolve().as_posix(), "--include-crds"]
    output = run_script(Lab(workers=0), shlex.join([*words, "-n", arguments.namespace or "default"]))
    if output.exit_code:
        raise K8sLabError(f"cannot render the chart {name}: {output.stderr.strip().removeprefix('Error: ')}")
    return [(f"the output of helm template {name}", output.stdout)]


def hint_at_pasted(files: list[tuple[str, str]]) -> None:
    """Print hints for the fences and invisible characters that change the meaning of valid YAML."""
    from k8slab.explain.hints import pasted_text

    for name, text in files:
        if not pasted_text.breaks_syntax(text):
            sys.stderr.write(pasted_text.hint(text, file=name, ignored=pasted_text.FULL_WIDTH_SPACE))


def locate_errors(lab: Lab, files: list[tuple[str, str]]) -> str:
    """Return the errors of the documents that a lab rejects, with their files and lines."""
    from k8slab.notebook.demo.application import Application

    parts = ((one, Application(one.text).rest(lab.cluster.server.scheme)) for one in _documents(files))
    return _message("".join(_rejection(lab, "apply", one, text) for one, text in parts if text))


def _documents(files: list[tuple[str, str]]) -> Iterator[_Document]:
    """Yield the documents of some files, except those that have only comments."""
    from k8slab.kube.api.documents import split

    for name, text in files:
        end = 0
        for document in split(text):
            start = text.index(document, end)
            end = start + len(document)
            if any(line.strip()[:1] not in ("", "#") for line in document.splitlines()):
                yield _Document(name, text.count("\n", 0, start) + 1, document)


def _rejection(lab: Lab, verb: str, document: _Document, sent: str) -> str:
    """Return the errors and hints for a document, or "" if it is valid. ``sent`` has its placeholders filled in."""
    from k8slab.explain.hints import fullwidth, pasted_text
    from k8slab.explain.hints.commands import hint_line, without_backticks
    from k8slab.explain.hints.manifest import for_rejection
    from k8slab.explain.hints.yaml_errors import located

    output, (file, first, text) = lab.kubectl(f"{verb} --dry-run=server -f -", sent, echo=False), document
    if not output.exit_code:
        return ""
    mistakes = fullwidth.in_yaml(text, output.stderr, first)
    if any(one.is_syntax for one in mistakes):
        return fullwidth.report(mistakes, is_error=True, file=file)
    if pasted_text.breaks_syntax(text):
        return f"error: {file}: {pasted_text.describe(text, first)}\n"
    unlocated = f"line {first}: " + _message(output.stderr).replace("STDIN", file)
    errors = "".join(f"error: {file}: {one}\n" for one in located(output.stderr, text, lab, first) or [unlocated])
    hint = without_backticks(for_rejection(output.stderr, text, lab))
    return errors + (hint and hint_line(hint)) + fullwidth.report(mistakes, file=file)


def _message(errors: str) -> str:
    return errors.strip().removeprefix("error: ")


def _is_dumped(obj: dict[str, object]) -> bool:
    """Check whether an object is a Node or a Pod that was read from a cluster."""
    metadata = obj.get("metadata")
    return obj.get("kind") in ("Node", "Pod") and "status" in obj and isinstance(metadata, dict) and "uid" in metadata
