"""The command ``export``, which writes a saved lab or a scenario as a replay, a picture or a video."""

from __future__ import annotations

import argparse
from pathlib import Path

from k8slab.cli.common import Commands, add_scenario_trust
from k8slab.errors import CommandError, K8sLabError

_SCENARIO_FILES = (".yaml", ".yml")
_OPTIONS = (
    "start",
    "end",
    "time",
    "title",
    "mode",
    "namespace",
    "system",
    "selected",
    "theme",
    "speed",
    "paused",
    "what_if",
)


def add(commands: Commands) -> None:
    """Add this command to the parser."""
    export = commands.add_parser("export", help="write a saved lab or a scenario as a web page, a picture or a video")
    export.add_argument("source", help="a file that lab.save() wrote, a scenario file, or a bundled scenario's name")
    export.add_argument(
        *("-o", "--output"),
        metavar="FILE",
        help="the replay (.html), picture (.svg, .png), video (.gif, .mp4) or scenario (.yaml) to write "
        "(default: the source's name with .html)",
    )
    export.add_argument("--start", metavar="TIME", help="the first lab time, such as 30s (default: the beginning)")
    export.add_argument("--end", metavar="TIME", help="the last lab time, such as 5m (default: the end)")
    export.add_argument("--time", metavar="TIME", help="the lab time at which a replay opens, or that a picture shows")
    export.add_argument("--title", help="the title of the page or the video")
    export.add_argument("--mode", help="a mode of the live view, such as board (default), owners or map")
    export.add_argument("-n", "--namespace", help="show only this namespace")
    export.add_argument(
        "--no-system", dest="system", action="store_const", const=False, help="hide Kubernetes' own Pods"
    )
    export.add_argument("--selected", metavar="OBJECT", help="open the details of an object, such as node/worker-1")
    export.add_argument(
        "--theme", choices=("auto", "light", "dark"), help="default: auto, or light for a picture or a video"
    )
    export.add_argument("--speed", type=float, help="lab seconds per second (default: so that it plays in 30 s)")
    export.add_argument("--play", dest="paused", action="store_const", const=False, help="play when the page opens")
    export.add_argument(
        "--no-mask", dest="mask", action="store_false", help="keep what looks secret in commands and their output"
    )
    export.add_argument(
        "--what-if", action="store_const", const=True, help="add other histories, with suggested values, to a replay"
    )
    add_scenario_trust(export)
    export.set_defaults(run=_export, extra="widgets")


def _export(arguments: argparse.Namespace) -> int:
    from k8slab.notebook.lab import Lab
    from k8slab.notebook.lab.export_files import export_lab, export_scenario
    from k8slab.notebook.lab.scenario.script import names

    source = Path(arguments.source)
    output = Path(arguments.output or f"{source.stem}.html")
    if not arguments.output and output.is_file() and not _is_replay(output):
        raise CommandError(f"{output} exists and is not a replay: name the file to write with -o")
    options = {name: value for name in _OPTIONS if (value := getattr(arguments, name)) is not None}
    if arguments.source in names() or _is_scenario(source):
        export_scenario(arguments.source, output, arguments.mask, trust=arguments.trust, **options)
    elif source.suffix or source.is_file():
        export_lab(Lab.load(source), output, arguments.mask, **options)
    else:
        raise CommandError(f'"{source}" is neither a file nor one of the scenarios {", ".join(names())}')
    print(f"wrote {output} ({output.stat().st_size / 1000:,.0f} kB)")
    return 0


def _is_replay(path: Path) -> bool:
    """Return whether k8slab has written a page. The source's name, which a sender chooses, may be that of any page."""
    return b'<meta name="generator" content="k8slab">' in path.read_bytes()


def _is_scenario(path: Path) -> bool:
    """Tell a scenario file from a saved lab. If the suffix does not decide, the content does."""
    from k8slab.base.textfile import read
    from k8slab.kube.api.documents import load, map_at

    if path.suffix.lower() in (*_SCENARIO_FILES, ".k8slab"):
        return path.suffix.lower() in _SCENARIO_FILES
    try:
        return "steps" in map_at(load(read(path)))
    except (K8sLabError, OSError):
        return False
