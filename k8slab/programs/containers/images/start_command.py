"""Start commands: an image of the catalogue accepts the command that probably starts its real program.

The catalogue records neither every wrapper of an image, such as `tini`, nor the files of an application.
"""

from __future__ import annotations

import posixpath
import re
import shlex
from collections.abc import Collection

from k8slab.programs.containers.images.repository import Image
from k8slab.programs.containers.images.settings import has_settings
from k8slab.programs.runtime.dialects import SHELLS

_GENERAL = ("apache", "nginx", "redis")
"""Servers whose images, like those of databases, contain no application."""
_START = r"(?<![^\s;&|(])(?:\.?/(?:[\w/.-]{1,80}/)?)?"
_WRAPPER = (
    r"(numactl|tini|tini-static|dumb-init|catatonit|docker-entrypoint\.sh|entrypoint\.sh|(?:gosu|su-exec) [\w:]+)"
    r"(?: +-[\w=,-]*(?: +(?:all|\d[\d,-]*))?){0,6} +"
)
_LAUNCH = re.compile(
    _START + r"(?:(?:dotnet|node|python3?|ruby|java)(?: +-[\w.:=+-]+){0,12} +([\w./-]+\.(?:dll|m?js|py|rb|jar))"
    r"|(?<=/)(?:start|startup|run)\.sh|(?:npm|yarn)(?: +run)? +start"
    r"|(?:gunicorn|uvicorn|flask +run|php +-S) *[^;&|\n]*)(?![^\s;&|)])"
)
"""Matches a command that starts an application with its language's tool. The group is the application's file."""


def own_command(
    argv: list[str], image: Image, is_official: bool, commands: Collection[str], files: Collection[str], cwd: str
) -> list[str]:
    """Return a command line without wrappers around the image's program, and with the catalogue's way to start it.

    >>> own_command(["tini", "--", "mongod"], Image(binaries=("mongod",)), True, (), (), "/")
    ['mongod']
    """
    is_script = argv[0].rpartition("/")[2] in SHELLS
    texts = argv[1:] if is_script else [shlex.join(argv)]
    default = image.entrypoint or image.cmd
    has_code = any(word in image.program.files for word in default[1:])
    is_general = is_official or image.program.server in _GENERAL or has_settings(image)
    is_application = (image.program.stand_in or has_code or image.program.ports) and not is_general
    is_application = is_application or (image.program.stand_in and image.program.server is None)
    own = {word.rpartition("/")[2] for word in (*image.binaries, *default[:1])}
    mounted = [path for path in files if path not in image.program.files]

    def launched(found: re.Match[str]) -> str:
        is_there = posixpath.normpath(posixpath.join(cwd, found[1] or found[0])) in files
        # A tool that takes a module or a directory may be given the user's own code.
        is_users = not found[1] and any(path.endswith((".py", ".php", ".js")) for path in mounted)
        if is_there or is_users or (found[0].split()[0] in image.binaries and not has_code):
            return found[0]
        return shlex.join(default if found.string[found.end() :].startswith(" -") else (*image.entrypoint, *image.cmd))

    def unwrapped(found: re.Match[str]) -> str:
        name = found[1].split()[0]
        return found[0] if name in own or (name in commands and name != "numactl") else ""

    if is_application and default:
        texts = [_LAUNCH.sub(launched, text) for text in texts]
    if is_application and default and "/" in argv[0] and argv[0] not in files:
        same = (word for word in image.binaries if word.startswith("./") and argv[0].endswith(word[1:]))
        texts = next(([shlex.join((word, *argv[1:]))] for word in same), texts)
    if own:
        program = rf"(?:[\w/.-]{{0,80}}/)?(?:{'|'.join(map(re.escape, sorted(own)))})(?![\w.-])"
        chain = rf"{_START}{_WRAPPER}(?=(?:{_START}{_WRAPPER}){{0,3}}{program})"
        texts = [re.sub(chain, unwrapped, text) for text in texts]
    try:
        return [argv[0], *texts] if is_script else shlex.split(texts[0])
    except ValueError:  # the replaced part ended inside a quoted argument
        return argv
