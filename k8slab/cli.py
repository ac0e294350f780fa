"""The ``k8slab`` command."""

from __future__ import annotations

import argparse
import io
import sys
from collections.abc import Sequence
from contextlib import closing, nullcontext
from pathlib import Path
from typing import TYPE_CHECKING

from k8slab import __version__
from k8slab.errors import K8sLabError

if TYPE_CHECKING:
    from k8slab.demo import Story
    from k8slab.demo.pace import Pace
    from k8slab.grader.sandbox.forks import Template


def main(argv: Sequence[str] | None = None) -> int:
    """Run the command line; returns the exit code. A user's mistake is one line on standard error."""
    if isinstance(sys.stdout, io.TextIOWrapper):
        # In a pipe or file Windows writes an old code page, which lacks some letters of names and paths.
        sys.stdout.reconfigure(errors="replace")
    arguments = _parser().parse_args(argv)
    try:
        return arguments.run(arguments) or 0
    except (K8sLabError, OSError) as error:
        print(_message(error), file=sys.stderr)
        return 1
    except ModuleNotFoundError as error:
        if not arguments.extra or (error.name or "").startswith("k8slab"):
            raise
        needs = f"this needs {error.name}, which is not installed"
        print(f"error: {needs}: python -m pip install 'k8slab[{arguments.extra}]'", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130


def _message(error: Exception) -> str:
    if isinstance(error, OSError) and error.filename:
        return f"error: cannot open {error.filename}: {error.strerror}"
    return error.line() if isinstance(error, K8sLabError) else f"error: {error}"


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="k8slab", description="A Jupyter lab in which people learn how Kubernetes really works, by running it."
    )
    parser.add_argument("--version", action="version", version=f"k8slab {__version__}")
    parser.set_defaults(extra="")
    commands = parser.add_subparsers(metavar="COMMAND", required=True)
    _add_lab(commands)
    _add_demo(commands)
    _add_serve(commands)
    _add_replay(commands)
    _add_convert(commands)
    _add_exercise(commands)
    _add_grade(commands)
    _add_regrade(commands)
    _add_return(commands)
    _add_kernel(commands)
    docs = commands.add_parser("docs", help="say where the manual's pages lie")
    docs.set_defaults(run=_docs)
    doctor = commands.add_parser("doctor", help="check this installation, and say how to mend it")
    doctor.set_defaults(run=_doctor)
    return parser


def _add_lab(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    lab = commands.add_parser("lab", help="JupyterLab on a copy of the course")
    lab.add_argument(
        "--dir", default="k8slab-course", help="where your copy of the course lives (default: %(default)s)"
    )
    lab.add_argument("--port", type=int, default=8888, help="port to listen on (default: %(default)s)")
    lab.add_argument("--no-browser", action="store_true", help="only print the address")
    lab.set_defaults(run=_lab, extra="lab")


def _add_demo(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    demo = commands.add_parser("demo", help="run an application, fail a worker, tell what happens")
    demo.add_argument(
        *("-f", "--filename"),
        metavar="FILE",
        action="append",
        default=[],
        help="your own manifest instead of the guestbook: a file, a folder (also with a kustomization), or - for "
        "standard input; may be repeated",
    )
    demo.add_argument("-R", "--recursive", action="store_true", help="take the folders in a folder, too")
    demo.add_argument(
        "--scenario", metavar="NAME", help="play a scenario instead: self-healing, autoscaling, ..., or a file"
    )
    demo.add_argument("--html", metavar="FILE", help="also write a self-contained report")
    demo.add_argument("--workers", type=int, default=3, help="number of workers (default: %(default)s)")
    demo.add_argument("--seed", type=int, default=7, help="seed of all randomness (default: %(default)s)")
    demo.add_argument("--timeout", default="10m", help="virtual time for everything to run (default: %(default)s)")
    _add_images(demo)
    demo.set_defaults(run=_demo, extra="widgets")


def _add_serve(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    serve = commands.add_parser("serve", help="the API of a cluster over HTTPS, for real kubectl and client libraries")
    serve.add_argument("--bind", default="127.0.0.1", metavar="ADDRESS", help="listen here (default: %(default)s)")
    serve.add_argument("--expose", action="store_true", help="allow an address that other machines reach")
    serve.add_argument("--port", type=int, default=6443, help="port to listen on, 0 for any (default: %(default)s)")
    serve.add_argument("--workers", type=int, help="number of workers (default: 3)")
    serve.add_argument("--control-planes", type=int, metavar="N", help="so many masters: 1, 3, 5 or 7 (default: 1)")
    serve.add_argument("--seed", type=int, help="seed of all randomness (default: 7)")
    serve.add_argument("--components", metavar="NAME,...", help="run these components only")
    serve.add_argument("--cloud", action="store_const", const=True, help="put the machines into a simulated cloud")
    serve.add_argument("--data-dir", metavar="DIR", help="keep the cluster here, or go on with the one that is there")
    serve.add_argument("--epoch", metavar="TIME", help="the cluster's first time, in RFC 3339 (default: the present)")
    serve.add_argument("--history", metavar="DURATION", help="so much of its past stays (default: 24h)")
    serve.add_argument("--network", metavar="NAME", help="routes (default), vxlan, none or builtin: see the manual")
    serve.add_argument(
        "--storage-class", metavar="NAME", help='StorageClass of claims that name none (default: standard; "": none)'
    )
    serve.add_argument(
        "--kubeconfig", metavar="FILE", help="write the kubeconfig here (default: in the data directory)"
    )
    serve.add_argument("--audit-log-path", metavar="FILE", help="note requests here, - for standard output")
    serve.add_argument("--audit-policy-file", metavar="FILE", help="which requests, and how much of them")
    serve.add_argument("--max-requests-inflight", type=int, default=400, metavar="N", help="so many reading requests")
    serve.add_argument(
        "--max-mutating-requests-inflight", type=int, default=200, metavar="N", help="so many changing ones at a time"
    )
    serve.add_argument("--speed", type=float, default=1.0, help="virtual seconds in a second (default: %(default)s)")
    _add_images(serve)
    serve.set_defaults(run=_serve)


def _add_images(command: argparse.ArgumentParser) -> None:
    command.add_argument(
        "--images",
        action="append",
        default=[],
        metavar="FILE",
        help="images of your own, described by name; or the word strict: no images that the lab does not know",
    )


def _add_replay(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    replay = commands.add_parser("replay", help="live through a saved lab or journal again")
    replay.add_argument("journal", help="a file that lab.save() wrote")
    replay.set_defaults(run=_replay, extra="widgets")


def _add_convert(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    convert = commands.add_parser("convert", help="write what earlier releases stored as this one does")
    convert.add_argument("old", help="a saved lab, a data directory, or a folder of them; it stays as it is")
    convert.add_argument("new", help="where to write; must not be there yet")
    convert.add_argument(
        "--code", metavar="FILE", help="Python file that defines controllers, webhooks, plugins or schedulers of labs"
    )
    convert.set_defaults(run=_convert)


def _add_exercise(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    exercise = commands.add_parser("exercise", help="make and check exercises")
    actions = exercise.add_subparsers(metavar="ACTION", required=True)
    new = actions.add_parser("new", help="write the skeleton of a new exercise")
    new.add_argument("name", help="its name, for example slow-starter")
    new.add_argument("--exercises", default="exercises", help="folder of exercises (default: %(default)s)")
    new.add_argument("--rubrics", default="grading", help="folder of the hidden checks (default: %(default)s)")
    new.set_defaults(run=_new, extra="grading")
    release = actions.add_parser("release", help="write the learner's version, without solutions")
    release.add_argument("exercise", help="folder of the exercise, for example exercises/self-healing")
    release.add_argument("--out", required=True, help="folder for the learner's version")
    release.add_argument(
        "--nbgrader", action="store_true", help="write nbgrader's source version, with points, into the course in --out"
    )
    release.add_argument("--rubrics", default="grading", help="folder of the hidden checks (default: %(default)s)")
    release.set_defaults(run=_release, extra="grading")
    check = actions.add_parser(
        "check",
        help="grade the reference, the untouched exercise and typical mistakes",
    )
    check.add_argument("exercise", help="folder of the exercise")
    check.add_argument("--rubrics", default="grading", help="folder of the hidden checks (default: %(default)s)")
    check.set_defaults(run=_check, extra="grading")


def _add_grade(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    grade = commands.add_parser("grade", help="grade a folder of submissions")
    grade.add_argument(
        "submissions",
        nargs="+",
        help="downloads of a learning system (zip or folder), folders with NAME.ipynb or NAME/, or s3://, gs://, abs://",
    )
    grade.add_argument(
        "--names", default="", metavar="REGEX", help="other file names, as in '(?P<id>[^_]+)_(?P<file>.+)'"
    )
    grade.add_argument(
        "--roster",
        action="append",
        default=[],
        metavar="CSV",
        help="the system's list of learners, to see who is missing",
    )
    grade.add_argument(
        "--attempt", choices=("latest", "best"), default="latest", help="which of several counts (default: %(default)s)"
    )
    grade.add_argument("--due", default="", metavar="TIME", help="when it was due, as in '2026-02-10 23:59'")
    grade.add_argument("--late", default="", metavar="RULE", help="what that costs, as in '10%% a day, at most 50%%'")
    grade.add_argument("--exercises", default="exercises", help="folder of exercises (default: %(default)s)")
    grade.add_argument("--rubrics", default="grading", help="folder of hidden checks (default: %(default)s)")
    grade.add_argument("--exercise", help="grade this exercise only (default: what each notebook says it is)")
    grade.add_argument("--out", required=True, metavar="DIR", help="folder for grades.csv, grades.json and feedback")
    grade.add_argument("--workers", type=int, default=1, metavar="N", help="so many submissions at a time")
    grade.add_argument(
        "--upload", default="", metavar="ADDRESS", help="send the results there too: s3://, gs:// or abs://"
    )
    grade.add_argument("--dask", default="", metavar="ADDRESS", help="grade on the Dask cluster of this scheduler")
    grade.add_argument(
        "--timeout", type=float, default=60, help="seconds of CPU time for one submission (default: %(default)s)"
    )
    grade.add_argument(
        "--trust", action="store_true", help="grade also where notebooks can only be limited, not shut in (macOS)"
    )
    grade.set_defaults(run=_grade, extra="grading")


def _add_regrade(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    again = commands.add_parser("regrade", help="grade the same submissions again, and say whose points that changes")
    again.add_argument("grades", help="folder that `k8slab grade --out` wrote")
    again.add_argument("--diff", action="store_true", help="only say it, and leave the grades as they are")
    again.add_argument("--workers", type=int, default=1, metavar="N", help="so many submissions at a time")
    again.set_defaults(run=_regrade, extra="grading")


def _add_return(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    back = commands.add_parser("return", help="write grades into a learning system's own export")
    back.add_argument("grades", help="folder that `k8slab grade --out` wrote")
    back.add_argument("exports", nargs="*", help="the system's grading worksheets or gradebooks (CSV)")
    back.add_argument("--out", required=True, metavar="DIR", help="folder for the filled exports and zips of feedback")
    back.add_argument("--column", default="", metavar="TITLE", help="the column for grades, where titles do not tell")
    back.add_argument(
        "--as",
        dest="formats",
        action="append",
        default=[],
        choices=("gradescope", "junit", "nbgrader", "nbgrader-db"),
        help="write the results in this format too",
    )
    back.set_defaults(run=_return, extra="grading")


def _add_kernel(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    kernel = commands.add_parser("kernel", help="the Jupyter kernel that speaks kubectl")
    actions = kernel.add_subparsers(metavar="ACTION", required=True)
    install = actions.add_parser("install", help="make the kernel known to Jupyter")
    install.add_argument("--user", action="store_true", help="for this user instead of this environment")
    install.set_defaults(run=_install, extra="lab")


def _lab(arguments: argparse.Namespace) -> int:
    from k8slab.kernel.launch import launch

    return launch(Path(arguments.dir), arguments.port, browser=not arguments.no_browser)


def _demo(arguments: argparse.Namespace) -> int:
    from k8slab.demo import report
    from k8slab.demo.pace import Pace

    pace = Pace()
    story, title = (_scenario if arguments.scenario else _application)(arguments, pace)
    if arguments.html:
        Path(arguments.html).write_text(report(story, title), encoding="utf-8")
        print(f"\nreport written to {arguments.html}")
    return 0


def _application(arguments: argparse.Namespace, pace: Pace) -> tuple[Story, str]:
    from k8slab.demo import tell
    from k8slab.demo.application import Application
    from k8slab.demo.machines import fitting, told
    from k8slab.demo.manifests import gather
    from k8slab.lab import Lab
    from k8slab.sim.clock import SECOND
    from k8slab.sim.duration import parse_duration

    manifest = gather(arguments.filename, arguments.recursive) if arguments.filename else None
    timeout = parse_duration(arguments.timeout) / SECOND
    rule, described = _images(arguments.images)
    application = Application(manifest or "")
    shapes = fitting(application.objects, arguments.workers, application.asks_a_cloud) if manifest else []
    workers = shapes if any(shapes) else len(shapes) or arguments.workers
    cloud = application.asks_a_cloud and not any(shapes)  # a cloud says itself what its machines are
    lab = Lab(workers=workers, seed=arguments.seed, images=rule or "plausible", cloud=cloud)
    for text in described:
        lab.images.bring(text)
    title = f"{Path(arguments.filename[0]).stem if arguments.filename else 'Guestbook'}: a worker fails"
    return tell(lab, manifest, pace.say, timeout, told(shapes)), title


def _scenario(arguments: argparse.Namespace, pace: Pace) -> tuple[Story, str]:
    from k8slab.demo.scene import perform
    from k8slab.lab import Lab
    from k8slab.lab.scenario import find

    scenario = find(arguments.scenario)
    lab = Lab(**{"workers": arguments.workers, "seed": arguments.seed, **scenario.lab})
    return perform(lab, scenario, pace.say, pace.ask), scenario.title


def _images(given: list[str]) -> tuple[str | None, list[str]]:
    """What `--images` says: the word `strict` or None, and the texts of the files."""
    from k8slab.textfile import read

    return ("strict" if "strict" in given else None), [read(name) for name in given if name != "strict"]


def _say(line: str) -> None:
    print(line, flush=True)


def _serve(arguments: argparse.Namespace) -> int:
    try:
        from k8slab.serve.command import serve
        from k8slab.serve.kept import find
        from k8slab.serve.limits import Limits
    except ImportError as error:
        raise K8sLabError(f"serving needs more than is installed ({error}): pip install 'k8slab[serve]'") from None
    asked = {
        name: getattr(arguments, name)
        for name in "data_dir epoch workers control_planes seed cloud history network storage_class".split()
    }
    asked["images"], described = _images(arguments.images)
    found = find(components=arguments.components.split(",") if arguments.components else None, **asked)
    for text in described:
        found.cluster.images.bring(text)
    options = {name: getattr(arguments, name) for name in ("bind", "expose", "port", "kubeconfig", "speed")}
    options |= {name: getattr(arguments, name) for name in ("audit_log_path", "audit_policy_file")}
    options["limits"] = Limits(arguments.max_requests_inflight, arguments.max_mutating_requests_inflight)
    return serve(found.cluster, _say, keeper=found.keeper, present=found.present, **options)


def _replay(arguments: argparse.Namespace) -> int:
    from k8slab.lab import Lab

    lab = Lab.load(arguments.journal)
    lab.kubectl("get nodes,pods -A -o wide")
    print(f"history: {lab.history.revision} revisions, digest {lab.history.digest()}")
    return 0


def _new(arguments: argparse.Namespace) -> int:
    from k8slab.grader.authoring.skeleton import new_exercise

    for path in new_exercise(arguments.name, Path(arguments.exercises), Path(arguments.rubrics)):
        print(f"wrote {path}")
    print(f"Change them into your exercise; k8slab exercise check {arguments.exercises}/{arguments.name} tries it.")
    return 0


def _convert(arguments: argparse.Namespace) -> int:
    from k8slab.cluster.persistence.conversion import convert

    code = Path(arguments.code) if arguments.code else None
    return 1 if convert(Path(arguments.old), Path(arguments.new), code, _say) else 0


def _release(arguments: argparse.Namespace) -> int:
    from k8slab.course.release import release

    if arguments.nbgrader:
        from k8slab.grader.authoring.nbgrader_cells import write_source
        from k8slab.grader.checks.rubric import load_rubrics

        exercise = Path(arguments.exercise).resolve()
        rubrics = load_rubrics(Path(arguments.rubrics), exercise.parent)
        if exercise.name not in rubrics:
            raise K8sLabError(f"there is no rubric for {exercise.name!r}: {', '.join(rubrics)}")
        print(f"wrote {write_source(exercise, rubrics[exercise.name], Path(arguments.out))}")
        print(f"Now run in {arguments.out}: nbgrader generate_assignment {exercise.name}")
        return 0
    print(f"wrote {release(Path(arguments.exercise), Path(arguments.out))}")
    return 0


def _check(arguments: argparse.Namespace) -> int:
    from k8slab.grader.authoring.selfcheck import check_exercise

    return check_exercise(Path(arguments.exercise), Path(arguments.rubrics), _say)


def _grade(arguments: argparse.Namespace) -> int:
    if sys.platform == "emscripten":
        raise K8sLabError("grading runs each notebook in a process, and a browser has none: grade on a machine")
    from k8slab.grader.sandbox.forks import Template

    # Its processes warm up while everything else is imported.
    with nullcontext() if arguments.dask else closing(Template()) as template:
        return _grade_with(template, arguments)


def _grade_with(template: Template | None, arguments: argparse.Namespace) -> int:
    from k8slab.sim.garbage import undisturbed

    with undisturbed(lasting=True):
        from k8slab.grader.batch import grade_folder
        from k8slab.grader.reports.late_penalty import rule

    return grade_folder(
        arguments.submissions,
        Path(arguments.exercises),
        Path(arguments.rubrics),
        Path(arguments.out),
        exercise=arguments.exercise,
        workers=arguments.workers,
        timeout=arguments.timeout,
        trust=arguments.trust,
        names=arguments.names,
        rosters=[Path(path) for path in arguments.roster],
        late=rule(arguments.due, arguments.late),
        best_attempt=arguments.attempt == "best",
        dask=arguments.dask,
        upload=arguments.upload,
        template=template,
    )


def _regrade(arguments: argparse.Namespace) -> int:
    from k8slab.grader.regrade import regrade

    for line in regrade(Path(arguments.grades), arguments.workers, diff=arguments.diff):
        _say(line)
    return 0


def _return(arguments: argparse.Namespace) -> int:
    from k8slab.grader.gradebook.returned import return_all

    exports = [Path(path) for path in arguments.exports]
    for line in return_all(Path(arguments.grades), exports, Path(arguments.out), arguments.column, arguments.formats):
        _say(line)
    return 0


def _install(arguments: argparse.Namespace) -> int:
    from k8slab.kernel.install import install

    print(f"installed the kernel 'K8s Lab' in {install(user=arguments.user)}")
    return 0


def _docs(arguments: argparse.Namespace) -> int:
    from k8slab.course.content import content

    for page in sorted((content() / "docs").glob("*.md")):
        _say(str(page))
    return 0


def _doctor(arguments: argparse.Namespace) -> int:
    from k8slab.kernel.doctor import report

    return report(_say)


if __name__ == "__main__":
    sys.exit(main())
