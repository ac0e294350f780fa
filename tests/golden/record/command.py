"""`python -m tests.golden AREA FOLDER [NAME ...] --record OUT`: choose cases, record them and write the files."""

from __future__ import annotations

import argparse
import json
import os
import signal
import sys
import traceback
from collections.abc import Callable, Iterable
from importlib import import_module
from itertools import groupby
from operator import itemgetter
from pathlib import Path

from tests.golden.files import read_lines, recordings_in, write_lines
from tests.golden.record import Case, Line, RecordingError, Settings
from tests.loopback import isolate
from tests.real_cluster.control_plane import PROGRAMS

CASE_FIELDS = {"api": "case", "kubectl": "case", "scheduler": "id", "controllers": "scenario"}
"""The field that names a line's case, by area."""
NEEDED = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl")


def main(arguments: list[str]) -> int:
    """Return 0 if every file was recorded, 1 if one failed, and 2 if the arguments are wrong."""
    options = _parser().parse_intermixed_args(arguments)
    settings = Settings(options.programs.resolve(), options.runs)
    try:
        files = chosen(options.area, options.folder, options.names)
        _check(files, options.record, settings)
    except RecordingError as error:
        print(f"error: {error}", file=sys.stderr)
        return 2
    isolate()
    # Python's default for SIGTERM skips all clean-up, which would leave the control plane running.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    return record_files(import_module(f"tests.golden.record.{options.area}").record, files, options.record, settings)


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser("python -m tests.golden", description="Record cases on a real control plane.")
    parser.add_argument("area", choices=CASE_FIELDS)
    parser.add_argument("folder", type=Path, help="the recordings whose cases are run")
    parser.add_argument("names", nargs="*", default=[], help="files, without .jsonl, or cases (default: all)")
    parser.add_argument("--record", type=Path, required=True, metavar="OUT", help="the folder for the new recordings")
    parser.add_argument("--programs", type=Path, default=PROGRAMS, help=f"a folder with {', '.join(NEEDED)}")
    parser.add_argument("--runs", type=int, default=3, help="the runs of each scheduler scenario (default: 3)")
    return parser


def chosen(area: str, folder: Path, names: list[str]) -> dict[Path, list[Case]]:
    """Return the named cases and the cases of the named files, by file. No names mean all."""
    files: dict[Path, list[Case]] = {}
    unknown, field = set(names), CASE_FIELDS[area]
    for path in recordings_in(folder):
        lines = [json.loads(line) for line in read_lines(path)]
        if not all(field in line for line in lines):
            raise RecordingError(f"{path} is not a recording of {area}: a line has no {field!r}")
        for name, case in groupby(lines, itemgetter(field)):
            if not names or path.stem in names or name in names:
                files.setdefault(path, []).append(list(case))
                unknown -= {path.stem, name}
    if unknown:
        raise RecordingError(f"{folder} has no file or case named {', '.join(sorted(unknown))}")
    if not files:
        raise RecordingError(f"{folder} has no recordings")
    return files


def _check(files: Iterable[Path], out: Path, settings: Settings) -> None:
    if out.exists() and not out.is_dir():
        raise RecordingError(f"{out} is not a folder")
    if taken := sorted({path.stem for path in files} & {path.stem for path in recordings_in(out)}):
        raise RecordingError(f"{out} already has {', '.join(taken)}. Delete those files, or choose another folder.")
    if settings.runs < 1:
        raise RecordingError("--runs must be at least 1")
    if missing := [name for name in NEEDED if not os.access(settings.programs / name, os.X_OK)]:
        advice = "Run tests/real_cluster/install, or name another folder with --programs."
        raise RecordingError(f"{settings.programs} has no {', '.join(missing)}. {advice}")


def record_files(
    record: Callable[[list[Case], Settings], Iterable[Line]],
    files: dict[Path, list[Case]],
    out: Path,
    settings: Settings,
) -> int:
    """Record each file. A file that fails is not written, and does not stop the others."""
    failed = []
    for path, cases in files.items():
        try:
            write_lines(out / path.name, record(cases, settings), compressed=not path.exists())
        except Exception:
            print(f"{path.stem}: {traceback.format_exc()}", file=sys.stderr)
            failed.append(path.stem)
        else:
            print(f"  {path.stem}: {len(cases)} recorded", flush=True)
    if failed:
        print(f"error: not recorded: {' '.join(failed)}. Name these files to try them again.", file=sys.stderr)
    return 1 if failed else 0
