"""The command line with which systemd starts a service: its unit file, what adds to it, and its variables.

Follows systemd.unit(5), "drop-in" directories, and systemd.service(5), "Command lines".
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterable, Mapping

from k8slab.machine.units import FOLDERS

LOADED = "/run/systemd/loaded/kubelet.service"
"""The kubelet's unit as systemd read it last; not there while that is as it was installed."""
STALE = f"{LOADED}.stale"
"""There while somebody starts the kubelet without having had systemd read its changed unit."""
VARIABLE = re.compile(r"\$\{(\w+)\}")


def sources(paths: Iterable[str], name: str) -> list[str]:
    """A service's unit file, then those that add to it, by their names; one in an earlier folder hides its namesakes.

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
    """All that the files of a machine say of a service, as one text."""
    return "\n".join(str(files[path]) for path in sources(files, name))


def command(unit: str, files: Mapping[str, str]) -> list[str]:
    """The words that a unit starts, with the values of its variables; none where it starts nothing.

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
    """The command line of a unit as it stands there, with the names of its variables."""
    return "".join(_settings(unit.replace("\\\n", " "), "ExecStart")[-1:]).lstrip("-@!+")


def _settings(unit: str, name: str) -> list[str]:
    """The values of a setting, since the last empty one."""
    found = [value.strip() for value in re.findall(rf"^[ \t]*{name}[ \t]*=(.*)", unit, re.M)]
    return found[len(found) - found[::-1].index("") :] if "" in found else found


def _words(text: str) -> list[str]:
    try:
        return shlex.split(text)
    except ValueError:  # a quote that nobody closed
        return text.replace('"', "").split()
