"""AppArmor on a node: `apparmor_parser` loads profiles, and `aa-status` lists them.

A profile is loaded if it has a file in `/var/cache/apparmor`. The file lists the paths that may not be written, as one
regular expression per line. Rules about reading, networks and capabilities are accepted but have no effect.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.machine.apparmor import INSTALLED, PROFILES, profiles
from k8slab.programs.runtime.options import parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
CACHE = "/var/cache/apparmor"
WATCHED = "/var/cache/apparmor.complain"
"""The directory for the deny rules of profiles in complain mode."""
HEAD = re.compile(
    r"^\s*(?:profile\s+)?(\"[^\"]+\"|[^\s{#]+)(?:\s+/[^\s{]*)?\s*(?:flags=\([^)]*\))?\s*\{\s*$", re.MULTILINE
)
RULE = re.compile(r"(?:audit\s+)?(deny\s+)?(?:owner\s+)?(?:file\s+)?(\"?/\S*|@\{\S*)\s+([a-zA-Z]+)")
GLOBS = {"**": ".*", "*": "[^/]*", "?": "[^/]", "{": "(?:", "}": ")", ",": "|"}


def load(shell: Context, argv: Argv) -> int:
    """Run `apparmor_parser`, with -r, -R and -q."""
    names = {"replace": "r", "remove": "R", "add": "a", "quiet": "q", "write-cache": "W"}
    options, status = parse(shell, argv, "raRqWTKvC", names), 0
    for given in options.words or ["-"]:
        path = shell.path(given)
        if given != "-" and path not in shell.files:
            shell.complain(f"File {given} not found, skipping...")
            status = 1
            continue
        whole = "".join(shell.lines()) if given == "-" else shell.files[path]
        text = re.sub(r"#.*", "", whole)
        found = [(each[1].strip('"'), text[each.end() :]) for each in HEAD.finditer(text)]
        if not found or text.count("{") != text.count("}"):
            line = len(whole.splitlines())
            said = f"AppArmor parser error for {given} in profile {given} at line {line}"
            shell.complain(f"{said}: syntax error, unexpected $end, expecting TOK_OPEN")
            return 1
        for name, body in found:
            kept = f"{CACHE}/{name}"
            if "R" in options:
                if kept not in shell.files:
                    shell.complain(f'apparmor_parser: Unable to remove "{name}".  Profile doesn\'t exist')
                    return 254
                shell.store(kept, None)
            elif kept in shell.files and "r" not in options:
                shell.complain(f'apparmor_parser: Unable to add "{name}".  Profile already exists')
                return 239
            else:
                shell.store(kept, "".join(f"{each}\n" for each in closed(body.rpartition("}")[0])))
                shell.store(f"{WATCHED}/{name}", None)
    _publish_profiles(shell)
    return status


def _loaded(shell: Context, folder: str = CACHE) -> set[str]:
    return {path.removeprefix(f"{folder}/") for path in shell.files if path.startswith(f"{folder}/")} - {""}


def _publish_profiles(shell: Context) -> None:
    shell.store(PROFILES, profiles({*INSTALLED, *_loaded(shell)}, _loaded(shell, WATCHED)))


def mode(shell: Context, argv: Argv) -> int:
    """Run `aa-enforce`, `aa-complain` or `aa-disable`, given a profile, its file or its program."""
    verb, status = argv[0].rpartition("aa-")[2], 0
    for given in (word for word in argv[1:] if not word.startswith("-")):
        text = str(shell.files.get(shell.path(given), ""))
        name = next((each[1].strip('"') for each in HEAD.finditer(re.sub(r"#.*", "", text))), given)
        kept, watched = f"{CACHE}/{name}", f"{WATCHED}/{name}"
        if kept not in shell.files:
            shell.complain(f"Can't find {given} in the system path list. If the name of the application is correct, "
                           "please run 'which' to find its full path.")  # fmt: skip
            status = 1
            continue
        said = {"enforce": "to enforce mode", "complain": "to complain mode", "disable": ""}[verb]
        shell.write(f"Setting {given} {said}.\n" if said else f"Disabling {given}.\n")
        rules = shell.files.get(watched, shell.files[kept])
        shell.store(watched, rules if verb == "complain" else None)
        shell.store(kept, None if verb == "disable" else "" if verb == "complain" else rules)
    _publish_profiles(shell)
    return status


def learn(shell: Context, argv: Argv) -> int:
    """Reject `aa-genprof` and `aa-logprof`, which need a log of what a program did."""
    shell.complain(
        not_simulated(
            f"k8slab: {argv[0].rpartition('/')[2]} is not simulated, because the lab does not log what programs "
            "do.\nWrite the profile in /etc/apparmor.d, and load it with apparmor_parser"
        )
    )
    return 1


def closed(body: str) -> list[str]:
    """Return regular expressions for the paths that a profile's rules forbid writing to.

    >>> closed("file, deny /etc/** w,")
    ['/etc/.*']
    >>> closed("/tmp/* rw, /** r,")
    ['(?!(?:/tmp/[^/]*)$).*']
    """
    rules = [(bool(deny), _pattern(path), modes) for deny, path, modes in RULE.findall(body)]
    denied = [path for deny, path, modes in rules if deny and set(modes) & set("wa")]
    if re.search(r"(?:^|,|\n)\s*(?:allow\s+)?file\s*,", body):
        return denied
    allowed = [path for deny, path, modes in rules if not deny and set(modes) & set("wa")]
    return [*denied, f"(?!(?:{'|'.join(allowed)})$).*" if allowed else ".*"]


def _pattern(glob: str) -> str:
    glob = re.sub(r"@\{(\w+)\}", lambda found: f"/{found[1].lower()}", glob.strip('"')).replace("//", "/")
    parts = re.split(r"(\*\*|[*?{},])", glob)
    return "".join(GLOBS.get(part) or re.escape(part) for part in parts)


def status(shell: Context, argv: Argv) -> int:
    """Run `aa-status`, with --enabled, --profiled and --enforced."""
    names, watched = sorted({*INSTALLED, *_loaded(shell)}), sorted(_loaded(shell, WATCHED))
    words = set(argv[1:])
    if "--enabled" in words:
        return 0
    enforced = [name for name in names if name not in watched]
    counts = {"--profiled": names, "--enforced": enforced, "--complaining": watched}
    if told := next((counts[word] for word in argv[1:] if word in counts), None):
        shell.write(f"{len(told)}\n")
        return 0
    lines = ["apparmor module is loaded.", f"{len(names)} profiles are loaded."]
    for each, found in (("enforce", enforced), ("complain", watched), ("kill", []), ("unconfined", [])):
        lines += [f"{len(found)} profiles are in {each} mode.", *(f"   {name}" for name in found)]
    shell.write("".join(f"{line}\n" for line in lines))
    return 0


def enabled(shell: Context, argv: Argv) -> int:
    """Run `aa-enabled`."""
    shell.write("Yes\n")
    return 0
