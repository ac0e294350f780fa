"""`npm`, `npx` and `yarn`: versions, installing, and the scripts of a package.json."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.javascript.node import version

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
VERSIONS = {14: "6.14.18", 16: "8.19.4", 18: "10.8.2", 20: "10.8.2", 22: "10.9.4", 24: "11.6.2"}
"""The npm version bundled with each major version of Node.js."""
USUAL = {"prefix": "/usr/local", "loglevel": "notice"}
"""The default configuration values."""
LOCK_FILES = ("package-lock.json", "npm-shrinkwrap.json", "node_modules")
"""What `npm ci` needs. `node_modules` counts, because the real `npm install` would have written a lock file."""
INSTALL = ("install", "i", "ci", "add")
SHORT = ("start", "test", "stop", "restart")


def npm(shell: JobContext, argv: Argv) -> int:
    """Run `npm -v`, `npm install`, `npm run SCRIPT` or `npm start`."""
    name, words = argv[0].rpartition("/")[2], argv[1:]
    if words[:1] in (["-v"], ["--version"]):
        major = int(version(shell).partition(".")[0])
        known = max((each for each in VERSIONS if each <= major), default=14)
        shell.write((shell.vars.get("YARN_VERSION", "1.22.22") if name == "yarn" else VERSIONS[known]) + "\n")
        return 0
    if words[:1] == ["init"]:
        tests = {"test": 'echo "Error: no test specified" && exit 1'}
        fresh = {"name": shell.cwd.rpartition("/")[2], "version": "1.0.0", "description": "", "main": "index.js",
                 "scripts": tests, "keywords": [], "author": "", "license": "ISC"}  # fmt: skip
        shell.store(shell.path("package.json"), json.dumps(fresh, indent=2) + "\n")
        shell.write(f"Wrote to {shell.path('package.json')}:\n\n{json.dumps(fresh, indent=2)}\n\n")
        return 0
    if words[:1] == ["ci"] and not any(shell.files.exists(shell.path(each)) for each in LOCK_FILES):
        shell.complain("npm error The `npm ci` command can only install with an existing package-lock.json")
        return 1
    if "".join(words[:1]) in INSTALL or (name == "yarn" and not words):
        names = [word for word in words[1:] if not word.startswith("-")]
        if {"-g", "--global"} & {*words}:
            for each in names:  # Running such a program reports that it is not simulated.
                shell.install((each.rpartition("@")[0] or each).rpartition("/")[2])
            shell.complain(
                not_simulated(
                    "k8slab: global packages get no files in this simulation, so their programs cannot run", "ignored"
                )
            )
            return 0
        if names or name == "yarn" or shell.path("package.json") in shell.files:
            return _install(shell, names)
    if words[:1] in (["config"], ["c"], ["get"], ["set"]):
        return _configure(shell, words if words[0] in ("get", "set") else words[1:])
    is_run = words[:1] in (["run"], ["run-script"]) and len(words) > 1
    script = words[1] if is_run else "".join(words[:1])
    if name == "npx" or not (is_run or script in SHORT or script in INSTALL or name == "yarn"):
        shell.complain(not_simulated(f"k8slab: `{' '.join((name, *words[:1]))}` is not simulated"))
        return 1
    package = _package(shell)
    if package is None:
        path = shell.path("package.json")
        shell.complain(
            f"npm error code ENOENT\nnpm error syscall open\nnpm error path {path}\nnpm error errno -2\nnpm error "
            f"enoent Could not read package.json: Error: ENOENT: no such file or directory, open '{path}'"
        )
        return 254
    scripts: dict[str, str] = package.get("scripts", {})
    line = scripts.get(script) or ("node server.js" if script == "start" else "")
    if not line:
        shell.complain(
            f'npm error Missing script: "{script}"\nnpm error\nnpm error To see a list of scripts, '
            f"run:\nnpm error   npm run"
        )
        return 1
    shell.write(f"\n> {package.get('name', '')}@{package.get('version', '')} {script}\n> {line}\n\n")
    code = shell.command(["sh", "-c", line])
    if code == 127 and shell.files.is_directory(shell.path("node_modules")):
        shell.complain(
            not_simulated(
                "k8slab: a program from node_modules/.bin is not simulated, so it may exist in a real container"
            )
        )
    return code


def _package(shell: Context) -> dict[str, Any] | None:
    try:
        return dict(json.loads(str(shell.files[shell.path("package.json")])))
    except (KeyError, ValueError):
        return None


def _configure(shell: Context, words: Argv) -> int:
    """Run `npm config set|get|delete|list`. The settings are stored in the user's `.npmrc`."""
    path = f"{shell.vars.get('HOME', '/root')}/.npmrc"
    lines = str(shell.files[path]).splitlines() if path in shell.files else []
    held = {name.strip(): value.strip() for name, _, value in (line.partition("=") for line in lines)}
    action, given = "".join(words[:1]), words[1:]
    if action == "get" and given:
        shell.write(f"{held.get(given[0], USUAL.get(given[0], 'undefined'))}\n")
        return 0
    if action in ("list", "ls", "get"):
        shown = "".join(f'{name} = "{value}"\n' for name, value in held.items())
        shell.write(f'; "user" config from {path}\n\n{shown}\n' * bool(held) + f"; node version = v{version(shell)}\n")
        return 0
    if action == "set" and given:
        given = given if "=" in given[0] else ["=".join(given[:2])]
        held.update({name: value for name, _, value in (each.partition("=") for each in given)})
    elif action in ("delete", "rm") and given:
        held = {name: value for name, value in held.items() if name not in given}
    else:
        shell.complain("npm error Usage:\nnpm error npm config set <key>=<value> [<key>=<value> ...]")
        return 1
    shell.store(path, "".join(f"{name}={value}\n" for name, value in held.items()))
    return 0


def _install(shell: Context, names: Argv) -> int:
    """Install packages as empty directories. Their behaviour is in `express.py`."""
    package: dict[str, Any] = _package(shell) or {}
    wanted = [name.rpartition("@")[0] or name for name in names] or list(package.get("dependencies", {}))
    for name in wanted:
        shell.command(["mkdir", "-p", f"{shell.path('node_modules')}/{name}"])
        shell.store(f"{shell.path('node_modules')}/{name}/package.json", json.dumps({"name": name, "version": "1.0.0"}))
    if names:
        known = {**package.get("dependencies", {}), **dict.fromkeys(wanted, "^1.0.0")}
        shell.store(shell.path("package.json"), json.dumps({**package, "dependencies": known}, indent=2) + "\n")
    shell.sleep(2 * SECOND)
    count = len(wanted)
    shell.write(f"\nadded {count} package{'s' * (count != 1)} in 2s\n" if count else "\nup to date in 1s\n")
    return 0
