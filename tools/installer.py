"""Install packages into the running Python's virtual environment, with the arguments of ``pip install``.

uv installs, because it needs much less CPU time than pip. The variable ``UV`` names it. Otherwise it is the one on the
PATH, or a pinned release that pip downloads into the environment. uv does not read pip's configuration, so this script
passes that on. pip installs if ``UV`` is empty, if pip has a setting that cannot be passed on, or if uv fails.

The script runs in an empty environment, so it uses only the standard library.
"""

from __future__ import annotations

import ast
import importlib.util
import os
import shutil
import subprocess
import sys
from pathlib import Path

CONSTRAINTS = Path(__file__).parents[1] / "constraints.txt"
PIP = (sys.executable, "-m", "pip", "--disable-pip-version-check")
#: pip's settings that become variables of uv. An index's URL may contain a password, which an argument would show.
_VARIABLES = {
    "index-url": "UV_INDEX_URL",
    "extra-index-url": "UV_EXTRA_INDEX_URL",
    "client-cert": "SSL_CLIENT_CERT",
    "timeout": "UV_HTTP_TIMEOUT",
    "default-timeout": "UV_HTTP_TIMEOUT",
}
#: pip's settings that are lists, with the option that uv gets for each item.
_LISTS = {"constraint": "--constraint", "find-links": "--find-links", "trusted-host": "--allow-insecure-host"}
#: pip's settings that change neither which packages a virtual environment gets, nor where they come from.
_IGNORED = {
    *("break-system-packages", "disable-pip-version-check", "no-color", "no-input", "no-python-version-warning"),
    *("no-warn-script-location", "progress-bar", "quiet", "require-virtualenv", "retries", "root-user-action"),
    *("config-file", "verbose"),
}
_FALSE = ("0", "f", "false", "n", "no", "off")


class NeedsPipError(Exception):
    """uv cannot do this installation; the message says why."""


def install(arguments: list[str]) -> int:
    """Install with uv if possible, and otherwise with pip. Return the exit code."""
    if os.environ.get("UV") != "":
        try:
            _install_with_uv(arguments)
        except NeedsPipError as reason:
            print(f"Installing with pip, because {reason}.", file=sys.stderr, flush=True)
        else:
            return 0
    return subprocess.call([*PIP, "install", *arguments])


def _install_with_uv(arguments: list[str]) -> None:
    settings = pip_settings()
    options, variables = for_uv(settings)
    # pip compiles bytecode by default, and uv does not.
    if "--no-compile" not in arguments and settings.get("compile", "").lower() not in _FALSE:
        options.append("--compile-bytecode")
    uv = os.environ.get("UV") or shutil.which("uv") or _pinned_uv()
    # uv would otherwise be free to reuse a cached build of k8slab, which may lack the front end.
    command = [uv, "pip", "install", "--python", sys.executable, "--reinstall-package", "k8slab", *options, *arguments]
    try:
        code = subprocess.call(command, env=variables | dict(os.environ))
    except OSError as error:
        raise NeedsPipError(f"{uv} could not be started: {error.strerror}") from None
    if code:
        raise NeedsPipError("uv failed")


def pip_settings() -> dict[str, str]:
    """Return the settings of ``pip install``, from pip's configuration files and variables."""
    if importlib.util.find_spec("pip") is None:
        return {}
    # A quiet pip lists nothing. The override is listed too, which shows that the list is complete.
    environment = {**os.environ, "PIP_QUIET": "0", "PIP_VERBOSE": "0"}
    listed = subprocess.run([*PIP, "config", "list"], env=environment, capture_output=True, text=True, check=False)
    lines = listed.stdout.splitlines()
    if ":env:.quiet='0'" not in lines:
        raise NeedsPipError("`pip config list` did not show pip's configuration")
    settings = {}
    # A later section overrides an earlier one, except with an empty value.
    for section in ("global.", "install.", ":env:."):
        for line in lines:
            name, _equals, quoted = line.partition("=")
            if name.startswith(section) and (value := ast.literal_eval(quoted).strip()):
                settings[name.removeprefix(section)] = value
    return settings


def for_uv(settings: dict[str, str]) -> tuple[list[str], dict[str, str]]:
    """Return the options and variables that give uv the same settings as pip. Raises NeedsPipError."""
    options: list[str] = []
    variables: dict[str, str] = {}
    for name, value in settings.items():
        if name in _VARIABLES:
            variables[_VARIABLES[name]] = " ".join(value.splitlines())
        elif name in _LISTS:
            options += [f"{_LISTS[name]}={item}" for item in value.split()]
        elif name == "cert":
            options.append(f"--cert={value}")
        elif name == "cache-dir":
            variables["UV_CACHE_DIR"] = os.path.join(os.path.expanduser(value), "uv")
        elif name == "no-cache-dir":
            # pip turns its cache off for any value of this setting.
            variables["UV_NO_CACHE"] = "1"
        elif name == "no-index":
            options += [] if value.lower() in _FALSE else ["--no-index"]
        elif name != "compile" and name not in _IGNORED:
            # This includes `proxy`: uv reads it only from variables, which would also redirect the build's npm.
            raise NeedsPipError(f"uv cannot take pip's setting `{name}`")
    if "extra-index-url" in settings:
        # pip chooses among the versions of all indexes, whereas uv stops at the first index that has the package.
        variables["UV_INDEX_STRATEGY"] = "unsafe-best-match"
    return options, variables


def _pinned_uv() -> str:
    """Return the path of the pinned uv, which pip downloads once from the index that it is configured for."""
    pin = next(line for line in CONSTRAINTS.read_text(encoding="utf-8").splitlines() if line.startswith("uv=="))
    # A folder of its own keeps it off the PATH of the activated environment, where it would lack pip's settings.
    folder = Path(sys.prefix, pin.replace("==", "-"))
    program = folder / "bin/uv"
    if not program.exists():
        command = [*PIP, "install", "--only-binary=:all:", "--no-compile", "--upgrade", f"--target={folder}", pin]
        # pip's output is hidden, so it must not ask for a password.
        if subprocess.run([*command, "--no-input"], capture_output=True, check=False).returncode:
            raise NeedsPipError(f"{pin} could not be downloaded")
    return str(program)


if __name__ == "__main__":
    try:
        sys.exit(install(sys.argv[1:]))
    except KeyboardInterrupt:
        sys.exit(130)
