"""`trivy` and `falco` on nodes. Each prints a notice about what is not simulated."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.nodetools.security import sbom
from k8slab.programs.runtime import pflag
from k8slab.programs.runtime.options import refuse
from k8slab.programs.runtime.packages import packages_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
TRIVY = "0.67.2"
UNKNOWN = "k8slab: there is no vulnerability database: the image was not scanned and may have vulnerabilities"
NO_VERDICT = "k8slab: there is no vulnerability database, so only the table without --exit-code is simulated"
LEGEND = "Legend:\n- '-': Not scanned\n- '0': Clean (no security findings detected)\n"
SWITCHES = frozenset(
    "--no-progress --ignore-unfixed --quiet -q --debug -d --insecure --list-all-pkgs --help -h --version".split()
)


def trivy(shell: Context, argv: Argv) -> int:
    """Run `trivy image NAME`, with --severity, --format and --output. The report states that nothing was scanned."""
    valued = {word for word in argv if word.startswith("--")} - SWITCHES | {"-f", "-o", "-s", "-t", "-c"}
    options, words = pflag.split(argv[1:], valued)
    if "--version" in options or words[:1] == ["version"]:
        shell.write(f"Version: {TRIVY}\n")
        return 0
    if options.keys() & {"--help", "-h"} or not words:
        shell.write(
            "Usage:\n  trivy image [--severity LEVELS] [--output FILE]\n"
            "    [--format table|cyclonedx|spdx|spdx-json] IMAGE\n  trivy sbom FILE\n"
        )
        return 0
    if words[:1] == ["sbom"] and len(words) == 2:
        return _bill(shell, words[1], options)
    if words[:1] not in (["image"], ["i"]):
        shell.complain(
            not_simulated(f"k8slab: only `trivy image NAME` and `trivy sbom FILE` are simulated, not `{words[0]}`")
        )
        return 1
    if len(words) != 2:
        _log(shell, "FATAL", "Fatal error\trun error: image scan error: no image is named, or more than one")
        return 1
    image = words[1]
    if refused := sbom.refusal(shell, image):
        _log(shell, "FATAL", f'Fatal error\trun error: image scan error: unable to find the image "{image}": {refused}')
        return 1
    form = options.get("--format") or options.get("-f") or "table"
    if form in sbom.FORMS:
        return _put(shell, options, sbom.bill(shell, image, form, f"trivy-{TRIVY}"))
    return _report(shell, image, "alpine" if "apk" in packages_of(image) else "debian", options)


def _bill(shell: Context, name: str, options: dict[str, str]) -> int:
    """Run `trivy sbom FILE`."""
    form = sbom.form_of(str(shell.files.get(shell.path(name), "")))
    if not form:
        _log(shell, "FATAL", f"Fatal error\trun error: sbom scan error: {name}: failed to detect SBOM format")
        return 1
    _log(shell, "INFO", f'Detected SBOM format\tformat="{form}"')
    return _report(shell, name, form, options)


def _report(shell: Context, image: str, system: str, options: dict[str, str]) -> int:
    """Print a table that says "Not scanned". An exit code or another format would read as a clean result."""
    if (options.get("--format") or options.get("-f") or "table") != "table" or options.get("--exit-code", "0") != "0":
        return refuse(shell, NO_VERDICT)
    shell.complain(not_simulated(UNKNOWN, "placeholder"))
    report = f"\nReport Summary\n\n{_boxed(['Target', 'Type', 'Vulnerabilities'], [image, system, '-'])}{LEGEND}"
    return _put(shell, options, report)


def _put(shell: Context, options: dict[str, str], report: str) -> int:
    """Print a report, or write it to the `--output` file."""
    place = options.get("--output") or options.get("-o")
    if place:
        shell.store(shell.path(place), report)
    else:
        shell.write(report)
    return 0


def _log(shell: Context, level: str, text: str) -> None:
    shell.complain(f"{rfc3339(shell.wall + shell.now)}\t{level}\t{text}")


def _boxed(heads: Argv, row: Argv) -> str:
    """Format a table with one row, as trivy does."""
    widths = [max(len(head), len(cell)) + 2 for head, cell in zip(heads, row, strict=True)]
    rules = [
        left + middle.join("─" * width for width in widths) + right for left, middle, right in ("┌┬┐", "├┼┤", "└┴┘")
    ]
    cells = [
        f" {row[0]:<{widths[0] - 1}}",
        *(f"{cell:^{width}}" for cell, width in zip(row[1:], widths[1:], strict=True)),
    ]
    titles = [f"{head:^{width}}" for head, width in zip(heads, widths, strict=True)]
    return "\n".join((rules[0], f"│{'│'.join(titles)}│", rules[1], f"│{'│'.join(cells)}│", rules[2])) + "\n"


UNSEEN = (
    "k8slab: {} does not run on simulated nodes, because it reads the system calls of all processes.\nUse "
    "`strace -p PID` to trace one process, or the API server's audit log to see who did what."
)


def watcher(shell: Context, argv: Argv) -> int:
    """Reject `falco`, `sysdig` and `tracee`, which trace system calls and are not simulated."""
    shell.complain(not_simulated(UNSEEN.format(argv[0].rpartition("/")[2])))
    return 1
