"""The nginx image's entrypoint, which runs the scripts in /docker-entrypoint.d, then the command."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime.entrypoints import replaced
from k8slab.programs.runtime.mounts import mount_of
from k8slab.programs.runtime.plugin import Argv

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

TEMPLATES, SITES = "/etc/nginx/templates/", "/etc/nginx/conf.d/"
FOLDER = "/docker-entrypoint.d/"
USUAL = (
    "10-listen-on-ipv6-by-default.sh", "15-local-resolvers.envsh", "20-envsubst-on-templates.sh",
    "30-tune-worker-processes.sh",
)  # fmt: skip
"""The scripts that the official image has in /docker-entrypoint.d."""


def nginx(shell: Context, argv: Argv) -> int:
    """Run the nginx image's entrypoint: the scripts in /docker-entrypoint.d, then the given command."""
    if argv[1:2] in (["nginx"], ["nginx-debug"]):
        _say(shell, f"{FOLDER} is not empty, will attempt to perform configuration")
        _say(shell, f"Looking for shell scripts in {FOLDER}")
        for name in sorted({*shell.files.names(FOLDER), *(USUAL if _has_usual(shell) else ())}):
            if code := _launch(shell, name):
                return code
        _say(shell, "Configuration complete; ready for start up")
    return replaced(shell, argv[1:], "/docker-entrypoint.sh", 47)


def _has_usual(shell: Context) -> bool:
    return mount_of(shell.mounts, FOLDER.rstrip("/")) is None


def _say(shell: Context, text: str, who: str = "/docker-entrypoint.sh") -> None:
    if not shell.vars.get("NGINX_ENTRYPOINT_QUIET_LOGS"):
        shell.write(f"{who}: {text}\n")


def _launch(shell: Context, name: str) -> int:
    """Run one script from /docker-entrypoint.d, and return its exit code."""
    path = FOLDER + name
    usual = name in USUAL and mount_of(shell.mounts, path) is None
    if not name.endswith((".sh", ".envsh")):
        _say(shell, f"Ignoring {path}")
    elif not usual and not shell.files.stat(path).mode & 0o111:
        _say(shell, f"Ignoring {path}, not executable")
    else:
        _say(shell, f"{'Launching' if name.endswith('.sh') else 'Sourcing'} {path}")
        if not usual:
            return shell.command([path] if name.endswith(".sh") else [".", path])
        if name.startswith("10"):
            _listening(shell, name)
        elif name.startswith("20"):
            _substitute(shell, name)
    return 0


def _may_write(shell: Context, path: str) -> bool:
    who = shell.identity
    return not shell.files.refusal(path, who.uid, (who.gid, *who.groups), who.read_only)


def _listening(shell: Context, name: str) -> None:
    path = f"{SITES}default.conf"
    if path not in shell.files:
        _say(shell, f"info: {path} is not a file or does not exist", name)
    elif not _may_write(shell, path):
        _say(shell, f"info: can not modify {path} (read-only file system?)", name)
    else:
        _say(shell, f"info: Getting the checksum of {path}", name)
        _say(shell, f"info: Enabled listen on IPv6 in {path}", name)


def _substitute(shell: Context, name: str) -> None:
    """Render the configuration templates by substituting environment variables, as envsubst does."""
    source, suffix, folder = (
        shell.vars.get(f"NGINX_ENVSUBST_{variable}") or usual
        for variable, usual in (("TEMPLATE_DIR", TEMPLATES), ("TEMPLATE_SUFFIX", ".template"), ("OUTPUT_DIR", SITES))
    )
    source, folder = source.rstrip("/") + "/", folder.rstrip("/")
    if shell.files.is_directory(source) and not _may_write(shell, f"{folder}/new"):
        _say(shell, f"ERROR: {source[:-1]} exists, but {folder} is not writable", name)
        return
    for path in sorted(path for path in shell.files if path.startswith(source) and path.endswith(suffix)):
        target = f"{folder}/{path[len(source) :].removesuffix(suffix)}"
        _say(shell, f"Running envsubst on {path} to {target}", name)
        shell.store(target, re.sub(r"\$\{(\w+)\}|\$(\w+)", lambda found: _value(shell, found), str(shell.files[path])))


def _value(shell: Context, found: re.Match[str]) -> str:
    """Return a matched environment variable's value. Unset names are nginx variables, and are kept."""
    return str(shell.vars.get(found[1] or found[2], found[0]))
