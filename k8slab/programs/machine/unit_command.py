"""The command line of a systemd service, built from its unit file, drop-ins and variables.

Follows systemd.unit(5), "drop-in" directories, and systemd.service(5), "Command lines".
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterable, Mapping

from k8slab.programs.machine.units import FOLDERS

LOADED = "/run/systemd/loaded/kubelet.service"
"""The path of the kubelet's unit as systemd last loaded it. The file is absent while the unit is unchanged."""
STALE = f"{LOADED}.stale"
"""A marker file that exists while the kubelet is started with a changed unit but without `daemon-reload`."""
VARIABLE = re.compile(r"\$\{(\w+)\}")


def sources(paths: Iterable[str], name: str) -> list[str]:
    """Return the paths of a service's unit file and its drop-ins, sorted by name.

    A file in an earlier directory overrides files of the same name.

    >>> sources(["/etc/systemd/system/a.service.d/2.conf", "/lib/systemd/system/a.service.d/1.conf",
    ...          "/lib/systemd/system/a.service.d/2.conf"], "a")
    ['/lib/systemd/system/a.service.d/1.conf', '/etc/systemd/system/a.service.d/2.conf']
    """
    found: dict[str, str] = {}
    own = [path for path in paths if f"/{name}.service" in path]
    for unit in (f"{folder}/{name}.service" for folder in FOLDERS):
        for path in own:
            if path == unit or (path.startswith(f"{unit}.d/") and path.endswith(".conf")):
                found.setdefault(path.removeprefix(unit), path)
    return [path for _, path in sorted(found.items())]


def whole(files: Mapping[str, str], name: str) -> str:
    """Return a service's unit file and its drop-ins, joined into one string."""
    return "\n".join(str(files[path]) for path in sources(files, name))


def command(unit: str, files: Mapping[str, str]) -> list[str]:
    """Return a unit's `ExecStart` arguments with variables expanded; empty if it has none.

    >>> command('Environment="A=-x -y" B=1\\nExecStart=/a\\nExecStart=\\nExecStart=/b $A --n=${B} $C', {})
    ['/b', '-x', '-y', '--n=1']
    """
    unit = unit.replace("\\\n", " ")
    pairs = [word for line in _settings(unit, "Environment") for word in _words(line)]
    for path in _settings(unit, "EnvironmentFile"):
        lines = str(files.get(path.lstrip("-"), "")).replace("\\\n", " ").splitlines()
        pairs += [" ".join(_words(line)) for line in lines if not line.lstrip().startswith("#")]
    values = {name: value for name, _, value in (pair.partition("=") for pair in pairs)}
    found: list[str] = []
    for word in _words(written(unit)):
        if re.fullmatch(r"\$\w+", word):
            found += _words(values.get(word[1:], ""))
        else:
            found.append(VARIABLE.sub(lambda name: values.get(name[1], ""), word))
    return found


def written(unit: str) -> str:
    """Return a unit's `ExecStart` line without expanding its variables."""
    return "".join(_settings(unit.replace("\\\n", " "), "ExecStart")[-1:]).lstrip("-@!+")


def _settings(unit: str, name: str) -> list[str]:
    """Return the values of a setting. An empty value resets the list."""
    found = [value.strip() for value in re.findall(rf"^[ \t]*{name}[ \t]*=(.*)", unit, re.M)]
    return found[len(found) - found[::-1].index("") :] if "" in found else found


def _words(text: str) -> list[str]:
    try:
        return shlex.split(text)
    except ValueError:  # unclosed quote
        return text.replace('"', "").split()
