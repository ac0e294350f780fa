"""Settings from `php.ini`."""

from __future__ import annotations

import re
from collections.abc import Mapping

USUAL = {
    "memory_limit": "128M", "max_execution_time": "30", "post_max_size": "8M", "upload_max_filesize": "2M",
    "date.timezone": "UTC", "variables_order": "EGPCS", "error_log": "", "display_errors": "1", "log_errors": "1",
    "default_charset": "UTF-8", "session.save_path": "", "session.save_handler": "files", "file_uploads": "1",
}  # fmt: skip
"""The default settings."""
DISTRIBUTED = "/opt/docker/etc/php/php.ini", "/etc/php/php.ini"
LINE = re.compile(r"""^\s*([\w.]+)\s*=\s*(?:"([^"]*)"|([^;\n]*))""", re.MULTILINE)
WORDS = {"on": "1", "yes": "1", "true": "1", "off": "", "no": "", "false": "", "none": ""}


def places(variables: Mapping[str, str], files: Mapping[str, str]) -> list[str]:
    """Return the paths of the ini files, in the order in which they are read."""
    folder = variables.get("PHP_INI_DIR")
    if not folder:
        return [path for path in DISTRIBUTED if path in files]
    more = sorted(path for path in files if path.startswith(f"{folder}/conf.d/") and path.endswith(".ini"))
    return [path for path in (f"{folder}/php.ini", *more) if path in files]


def settings(variables: Mapping[str, str], files: Mapping[str, str]) -> dict[str, str]:
    """Return all settings. Distribution packages default to production settings, which hide errors from visitors.

    >>> settings({"PHP_INI_DIR": "/e"}, {"/e/conf.d/a.ini": "memory_limit = 1G ; more"})["memory_limit"]
    '1G'
    """
    found = dict(USUAL) if variables.get("PHP_INI_DIR") else {**USUAL, "display_errors": ""}
    for path in places(variables, files):
        for name, quoted, plain in LINE.findall(str(files[path])):
            value = quoted or plain.strip()
            found[name] = WORDS.get(value.lower(), value)
    return found


def extensions(variables: Mapping[str, str], files: Mapping[str, str]) -> set[str]:
    """Return the installed extensions, which are those that the ini files load."""
    lines = (line for path in places(variables, files) for line in str(files[path]).splitlines())
    pairs = (line.replace(" ", "").partition("=") for line in lines)
    return {name.removesuffix(".so") for word, _, name in pairs if word == "extension"}
