"""Opens an author's own scenario or saved lab for a cluster that is embedded in a page.

The page downloads the files (`frontend/src/site/own-content.ts`), and passes their bytes in Base64. They are untrusted.
"""

from __future__ import annotations

import posixpath
import re
import shlex
from base64 import b64decode
from pathlib import Path
from tempfile import TemporaryDirectory

import msgspec

from k8slab.base import storage, textfile
from k8slab.base.i18n import _
from k8slab.engine.cluster.persistence import savedlab
from k8slab.errors import K8sLabError
from k8slab.notebook.lab.lab import Lab
from k8slab.notebook.lab.scenario import Performance, Scenario, ScenarioError, lab_for, read
from k8slab.notebook.sandbox import limits
from k8slab.notebook.sandbox.saved_file import open_file
from k8slab.notebook.terminal.host_paths import relative_to
from k8slab.notebook.terminal.typed_paths import Composed, in_script
from k8slab.programs.kubectl.output import Output
from k8slab.widgets.present import Presentation
from k8slab.widgets.view import ClusterView

#: The number of files that one scenario may name.
MAX_FILES = 50
_NOT_RELATIVE = re.compile(r"[/~]|\w+:")
_REDIRECTION = re.compile(r"(?:>|\btee\s)\s*(\S+)")


class _ScenarioLab(Lab):
    """A lab whose commands can read the scenario's files, and can neither read nor write any others.

    The other files are Python's own, and code in them would run with the permissions of the author's page.
    """

    _folder: Path
    _files: list[str]
    _directory: TemporaryDirectory[str]

    def kubectl(self, command: str | list[str], stdin: str = "", echo: bool = True, server: str = "") -> Output:
        """Run a command in the scenario's directory."""
        line = command if isinstance(command, str) else shlex.join(command)
        permitted = shlex.join(["kubectl", "apply", *(f"--filename={name}" for name in self._files)])
        with relative_to(self._folder):
            return super().kubectl(Composed(line, permitted), stdin, echo, server)


def scenario_files(name: str, content: str) -> list[str]:
    """Return the relative paths of the files that a scenario reads. Raises K8sLabError."""
    return _files_of(_read(name, content), name)


def present(name: str, content: str, files: dict[str, str], theme: str) -> Presentation:
    """Return the slides of a scenario. ``files`` has the content for `scenario_files`. Raises K8sLabError."""
    scenario = _read(name, content)
    try:
        limits.check_setup(scenario.lab | {"workers": scenario.lab.get("workers") or 0})
    except K8sLabError as error:
        raise ScenarioError(
            _("{name}: fix the settings in `lab`: {problem}").format(name=name, problem=error)
        ) from None
    paths = _files_of(scenario, name)
    lab = lab_for(scenario, _ScenarioLab, may_download=False)
    lab._has_cells, lab._files = False, paths
    lab._directory = TemporaryDirectory()
    # The scenario lies so deep that each `..` of its paths stays in the temporary directory.
    depth = max((path.split("/").count("..") for path in lab._files), default=0)
    lab._folder = Path(lab._directory.name, *["_"] * depth)
    lab._folder.mkdir(parents=True, exist_ok=True)
    for path in lab._files:
        target = Path(posixpath.normpath(lab._folder / path))
        target.parent.mkdir(parents=True, exist_ok=True)
        storage.write(target, textfile.decode(b64decode(files[path]), path), sync=False)
    performance = Performance(lab, msgspec.structs.replace(scenario, folder=str(lab._folder)))
    return Presentation(performance, theme, notes=False)


def show_saved_lab(name: str, content: str, theme: str) -> ClusterView:
    """Return the board of a saved lab, within the sandbox's limits. Raises K8sLabError."""
    try:
        lab = open_file(savedlab.decode(b64decode(content)), is_own=False).lab
    except K8sLabError as error:
        raise limits.SandboxError(f"{name}: {error}") from None
    lab.downloads = lab._has_cells = False
    return ClusterView(lab, theme=theme, system=False)


def _read(name: str, content: str) -> Scenario:
    return read(textfile.decode(b64decode(content), name), name)


def _files_of(scenario: Scenario, name: str) -> list[str]:
    """Return the files of ``apply``, and those of commands, unless they are on the node."""
    paths, written = [], {"-"}
    if folder := scenario.lab.get("files"):
        paths.append(f"{folder.rstrip('/')}/")  # This is refused below, because a web server lists no directory.
    for step in scenario.steps:
        if step.applied_path:
            paths.append(step.applied_path)
        for line in (*step.lines, *step.expect):
            written.update(_REDIRECTION.findall(line))
            named = [path for path in in_script(line).readable if "," not in path and not _NOT_RELATIVE.match(path)]
            paths += [path for path in named if path not in written]
    paths = [path for path in dict.fromkeys(paths) if not scenario.has_file(path)]
    for path in paths:
        if _NOT_RELATIVE.match(path) or posixpath.basename(path) in ("", ".", ".."):
            problem = _("{name}: an embedded scenario cannot read {path}. Name each file, relative to the scenario.")
            raise ScenarioError(problem.format(name=name, path=path))
    if len(paths) > MAX_FILES:
        problem = _("{name} names more than {count} files. Put several manifests into one file.")
        raise ScenarioError(problem.format(name=name, count=MAX_FILES))
    return paths
