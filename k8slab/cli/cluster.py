"""Commands that run a cluster outside Jupyter: ``demo``, ``serve``, ``replay`` and ``convert``."""

from __future__ import annotations

import argparse
from pathlib import Path
from typing import TYPE_CHECKING

from k8slab.base import storage
from k8slab.cli import images
from k8slab.cli.common import Commands, add_scenario_trust, say

if TYPE_CHECKING:
    from k8slab.notebook.demo import Story
    from k8slab.notebook.demo.pace import Pace


def add(commands: Commands) -> None:
    """Add these commands to the parser."""
    _add_demo(commands)
    _add_serve(commands)
    _add_replay(commands)
    _add_convert(commands)


def _add_demo(commands: Commands) -> None:
    demo = commands.add_parser("demo", help="run an application, fail a worker node and explain what happens")
    demo.add_argument(
        *("-f", "--filename"),
        metavar="FILE",
        action="append",
        default=[],
        help="your own manifest instead of the guestbook: a file, a URL, a folder (also with a kustomization), or - "
        "for standard input; may be repeated",
    )
    demo.add_argument("-R", "--recursive", action="store_true", help="include subfolders")
    demo.add_argument(
        "--scenario", metavar="NAME", help="play a scenario instead: self-healing, autoscaling, ..., or a file"
    )
    add_scenario_trust(demo)
    demo.add_argument("--html", metavar="FILE", help="also write a self-contained report")
    demo.add_argument("--workers", type=int, metavar="N", help="number of worker nodes (default: 3)")
    demo.add_argument("--seed", type=int, default=7, help="random seed (default: %(default)s)")
    demo.add_argument(
        "--timeout",
        default="10m",
        help="simulated time that the application has to become ready (default: %(default)s)",
    )
    images.add_option(demo)
    demo.set_defaults(run=_demo, extra="widgets")


def _add_serve(commands: Commands) -> None:
    serve = commands.add_parser("serve", help="serve a cluster's API over HTTPS, for kubectl and client libraries")
    serve.add_argument(
        "--bind", default="127.0.0.1", metavar="ADDRESS", help="address to listen on (default: %(default)s)"
    )
    serve.add_argument("--expose", action="store_true", help="allow an address that other machines can reach")
    serve.add_argument("--port", type=int, default=6443, help="port to listen on, 0 for any (default: %(default)s)")
    serve.add_argument("--workers", type=int, metavar="N", help="number of worker nodes (default: 3)")
    serve.add_argument("--control-planes", type=int, metavar="N", help="control plane nodes: 1, 3, 5 or 7 (default: 1)")
    serve.add_argument("--seed", type=int, help="random seed (default: 7)")
    serve.add_argument("--components", metavar="NAME,...", help="run these components only")
    serve.add_argument("--cloud", action="store_const", const=True, help="run the nodes in a simulated cloud")
    serve.add_argument(
        "--data-dir", metavar="DIR", help="store the cluster here, or resume the one that is stored here"
    )
    serve.add_argument("--epoch", metavar="TIME", help="the cluster's start time, in RFC 3339 (default: now)")
    serve.add_argument("--history", metavar="DURATION", help="how much history to keep (default: 24h)")
    serve.add_argument("--network", metavar="NAME", help="routes (default), vxlan, none or builtin: see the manual")
    serve.add_argument(
        "--storage-class", metavar="NAME", help='StorageClass of claims that name none (default: standard; "": none)'
    )
    serve.add_argument(
        "--kubeconfig", metavar="FILE", help="write the kubeconfig here (default: in the data directory)"
    )
    serve.add_argument("--audit-log-path", metavar="FILE", help="write the audit log here, or - for standard output")
    serve.add_argument(
        "--audit-policy-file", metavar="FILE", help="audit policy: which requests to log, in how much detail"
    )
    serve.add_argument("--max-requests-inflight", type=int, default=400, metavar="N", help="limit for concurrent reads")
    serve.add_argument(
        "--max-mutating-requests-inflight", type=int, default=200, metavar="N", help="limit for concurrent writes"
    )
    serve.add_argument("--speed", type=float, default=1.0, help="simulated seconds per second (default: %(default)s)")
    images.add_option(serve)
    serve.set_defaults(run=_serve, extra="serve")


def _add_replay(commands: Commands) -> None:
    replay = commands.add_parser("replay", help="run a saved lab again, and print its nodes and Pods")
    replay.add_argument("journal", help="a file that lab.save() wrote")
    replay.set_defaults(run=_replay, extra="widgets")


def _add_convert(commands: Commands) -> None:
    convert = commands.add_parser("convert", help="convert files from an earlier release to the current format")
    convert.add_argument("old", help="a saved lab, a data directory, or a folder of them; it is not changed")
    convert.add_argument("new", help="where to write the result; must not exist yet")
    convert.add_argument(
        "--code",
        metavar="FILE",
        help="Python file that defines controllers, webhooks, plugins or schedulers that the labs use",
    )
    convert.set_defaults(run=_convert)


def _demo(arguments: argparse.Namespace) -> int:
    from k8slab.explain.analysis.assumptions import on_command_line
    from k8slab.notebook.demo import report
    from k8slab.notebook.demo.pace import Pace

    pace = Pace()
    with on_command_line():
        story, title = (_scenario if arguments.scenario else _application)(arguments, pace)
    if arguments.html:
        storage.write(Path(arguments.html), report(story, title))
        print(f"\nreport written to {arguments.html}")
    return 0


def _application(arguments: argparse.Namespace, pace: Pace) -> tuple[Story, str]:
    from k8slab.base.sim.clock import SECOND
    from k8slab.base.sim.duration import parse_duration
    from k8slab.notebook.demo import tell
    from k8slab.notebook.demo.application import Application
    from k8slab.notebook.demo.manifests import gather
    from k8slab.notebook.demo.worker_sizing import fitting, lab_setup, told
    from k8slab.notebook.lab import Lab

    manifest = gather(arguments.filename, arguments.recursive) if arguments.filename else None
    timeout = parse_duration(arguments.timeout) / SECOND
    rule, described = images.parse(arguments.images)
    application = Application(manifest or "")
    workers = 3 if arguments.workers is None else arguments.workers
    shapes = fitting(application.objects, workers, application.asks_a_cloud) if manifest else []
    setup = lab_setup(shapes, workers, application.asks_a_cloud)
    lab = Lab(**setup, seed=arguments.seed, images=rule or "plausible")
    images.bring(lab.cluster, described)
    title = f"{Path(arguments.filename[0]).stem if arguments.filename else 'Guestbook'}: a worker fails"
    return tell(lab, manifest, pace.say, timeout, told(shapes)), title


def _scenario(arguments: argparse.Namespace, pace: Pace) -> tuple[Story, str]:
    from k8slab.notebook.demo.scenario_player import perform
    from k8slab.notebook.lab import Lab
    from k8slab.notebook.lab.scenario import find, lab_for

    scenario = find(arguments.scenario, arguments.trust)
    rule, described = images.parse(arguments.images)
    lab = lab_for(scenario, Lab, workers=arguments.workers, seed=arguments.seed, images=rule or "plausible")
    images.bring(lab.cluster, described)
    return perform(lab, scenario, pace.say, pace.ask), scenario.title


def _serve(arguments: argparse.Namespace) -> int:
    from k8slab.engine.serve.cluster_loading import find
    from k8slab.engine.serve.command import serve
    from k8slab.engine.serve.limits import Limits

    asked = {
        name: getattr(arguments, name)
        for name in "data_dir epoch workers control_planes seed cloud history network storage_class".split()
    }
    asked["images"], described = images.parse(arguments.images)
    found = find(components=arguments.components.split(",") if arguments.components else None, **asked)
    images.bring(found.cluster, described)
    options = {name: getattr(arguments, name) for name in ("bind", "expose", "port", "kubeconfig", "speed")}
    options |= {name: getattr(arguments, name) for name in ("audit_log_path", "audit_policy_file")}
    options["limits"] = Limits(arguments.max_requests_inflight, arguments.max_mutating_requests_inflight)
    return serve(found.cluster, say, keeper=found.keeper, present=found.present, **options)


def _replay(arguments: argparse.Namespace) -> int:
    from k8slab.notebook.lab import Lab

    lab = Lab.load(arguments.journal)
    lab.kubectl("get nodes,pods -A -o wide")
    print(f"history: {lab.history.revision} revisions, digest {lab.history.digest()}")
    return 0


def _convert(arguments: argparse.Namespace) -> int:
    from k8slab.engine.cluster.persistence.conversion import convert

    code = Path(arguments.code) if arguments.code else None
    return 1 if convert(Path(arguments.old), Path(arguments.new), code, say) else 0
