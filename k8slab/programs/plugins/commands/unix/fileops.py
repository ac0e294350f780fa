"""Commands that create, copy, move and remove files, and change their permissions and owners."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.programs.machine import hard_links
from k8slab.programs.plugins.commands.unix.date import compact_date, read_date
from k8slab.programs.plugins.commands.unix.stat_command import permissions
from k8slab.programs.plugins.commands.unix.stress import take
from k8slab.programs.runtime.confinement import CHANGES
from k8slab.programs.runtime.file_modes import changed_mode
from k8slab.programs.runtime.filesystem import LINK, Attributes
from k8slab.programs.runtime.identity import CHOWN
from k8slab.programs.runtime.mounts import mount_of
from k8slab.programs.runtime.options import Options, accept_only, is_musl, parse, refuse, usage
from k8slab.programs.runtime.outcome import Refused
from k8slab.programs.runtime.users import group_names, groups, user_names, users

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
MISSING = "No such file or directory"
_COPY = {
    "recursive": "r",
    "force": "f",
    "verbose": "v",
    "no-clobber": "n",
    "archive": "a",
    "interactive": "i",
    "parents": "P",
    "update": "u",
}


def _attempt(shell: JobContext, argv: Argv, action: Callable[..., int | None], *args: Any) -> int:
    """Apply an action to one file, and return its exit code. A refusal is reported, so that the command continues."""
    try:
        return action(*args) or 0
    except Refused as refusal:
        shell.report_refusal(argv, refusal)
        return 1


def touch(shell: JobContext, argv: Argv) -> int:
    """Run `touch`, with -c, -d, -t and -r."""
    options = parse(shell, argv, "acmhfd:t:r:", {"no-create": "c", "date": "d", "reference": "r"})
    if not options.words:
        return usage(shell, "touch", "missing file operand", "[-cham] [-d DATE] [-t DATE] [-r FILE] FILE...")
    now = shell.wall + shell.now
    at: int | None = now
    if "r" in options:
        at = shell.files.age(shell.path(options.get("r")))
        if at < 0:
            verb = "failed to get attributes of" if shell.gnu else "can't stat"
            shell.complain(f"touch: {verb} '{options.get('r')}': {MISSING}")
            return 1
    elif "d" in options or "t" in options:
        given = options.get("d") or options.get("t")
        at = read_date(given, now) if "d" in options else compact_date(given, now)
        if at is None:
            shell.complain(f"touch: invalid date{' format' * shell.gnu} '{given}'")
            return 1

    def touch_one(path: str) -> None:
        folder, there = shell.files.is_directory(path), path in shell.files
        if not there and not folder and "c" not in options:
            shell.store(path, "")
        elif (there or folder) and (reason := _untouchable(shell, path, at != now)):
            raise Refused(path, reason)
        if there or folder or "c" not in options:
            # a time of 0 would mean the default modification time
            set_attributes(shell, shell.files.real(path), at=at or 1)

    return max([_attempt(shell, argv, touch_one, shell.path(given)) for given in options.words])


def _untouchable(shell: JobContext, path: str, other_time: bool) -> str:
    """Return why a file's time cannot be set, or "".

    Setting it to now needs write permission, and any other time needs ownership.
    """
    reason, uid = shell.denial(path), shell.identity.uid
    if reason == "Read-only file system":
        return reason
    if not uid or shell.files.stat(shell.files.real(path)).uid == uid:
        return ""
    return "Operation not permitted" if other_time else reason


def remove(shell: JobContext, argv: Argv) -> int:
    """Run `rm`, with -r and -f."""
    options = parse(shell, argv, "rRfivd", _COPY)
    status = 0
    if not options.words and "f" not in options:
        return usage(shell, "rm", "missing operand", "[-irf] FILE...")
    for given in options.words:
        status = _attempt(shell, argv, _remove, shell, options, given) or status
    return status


def _remove(shell: JobContext, options: Options, given: str) -> int:
    path = shell.path(given).rstrip("/") or "/"
    verb = "cannot remove" if shell.gnu else "can't remove"
    files = shell.files
    link = files.stat(path).is_link
    if not files.exists(path) and not link:
        if "f" not in options:
            shell.complain(f"rm: {verb} '{given}': {MISSING}")
        return int("f" not in options)
    if given.endswith("/") and not files.is_directory(path):
        if "f" not in options:
            shell.complain(f"rm: {verb} '{given}': Not a directory")
        return int("f" not in options)
    if path == "/":
        shell.complain(
            "rm: it is dangerous to operate recursively on '/'\nrm: use --no-preserve-root to override this failsafe"
        )
        return 1
    if given.rstrip("/").rpartition("/")[2] in (".", "..") and options.values.keys() & {"r", "R"}:
        refusal = f"refusing to remove '.' or '..' directory: skipping '{given}'"
        shell.complain(f"rm: {refusal}" if shell.gnu else "rm: can't remove '.' or '..'")
        return 1
    if link or not files.is_directory(path):
        _erase(shell, path)
    elif not options.values.keys() & {"r", "R"} and "d" in options:
        if files.names(path):
            shell.complain(f"rm: {verb} '{given}': Directory not empty")
            return 1
        _erase(shell, path)
    elif not options.values.keys() & {"r", "R"}:
        shell.complain(f"rm: cannot remove '{given}': Is a directory" if shell.gnu else f"rm: '{given}' is a directory")
        return 1
    else:
        return _remove_all(shell, path, given, verb, "v" in options)
    if "v" in options:
        shell.write(f"removed '{given}'\n")
    return 0


def _remove_all(shell: JobContext, path: str, given: str, verb: str, tells: bool) -> int:
    kept: set[str] = set()  # the directories that still have entries
    for each in sorted(shell.files.walk(path), reverse=True):
        shown = given.rstrip("/") + each[len(path) :]
        if each in kept:
            kept.add(each.rpartition("/")[0])
            continue
        kind = ("directory " if shell.gnu else "directory: ") * (tells and permissions(shell, each)[0] == "d")
        try:
            _erase(shell, each)
        except Refused as refusal:
            reason = refusal.reason.replace("Device or resource", "Resource") if is_musl(shell) else refusal.reason
            shell.complain(f"rm: {verb} '{given if each == path else shown}': {reason}")
            kept.add(each.rpartition("/")[0])
            continue
        if tells:
            shell.write(f"removed {kind}'{shown}'\n")
    return int(bool(kept))


def _erase(shell: JobContext, path: str) -> None:
    """Remove a file, a link or an empty directory. Raises Refused."""
    if shell.files.stat(path).is_link or dict.__contains__(shell.files, path) or not shell.files.is_directory(path):
        shell.store(path, None)
    else:
        shell.store(path + "/", None)


def remove_directory(shell: JobContext, argv: Argv) -> int:
    """Run `rmdir`."""
    options = parse(shell, argv, "pv", {"parents": "p", "ignore-fail-on-non-empty": "i"})
    if not options.words:
        return usage(shell, "rmdir", "missing operand", "")
    status = 0
    for given in options.words:
        path = shell.path(given).rstrip("/")
        reason = "Invalid argument" if given.rstrip("/").rpartition("/")[2] == "." else _rmdir_denial(shell, path)
        if reason == "Directory not empty" and "i" in options:
            continue
        if reason:
            shell.complain(
                f"rmdir: failed to remove '{given}': {reason}" if shell.gnu else f"rmdir: '{given}': {reason}"
            )
            status = 1
            continue
        _erase(shell, path)
        above = given.rstrip("/").rpartition("/")[0]
        if "p" in options and above:
            status = remove_directory(shell, ["rmdir", "-p", above]) or status
    return status


def _rmdir_denial(shell: JobContext, path: str) -> str:
    files = shell.files
    if files.stat(path).is_link or not files.is_directory(path):
        return "Not a directory" if files.exists(path) else MISSING
    return shell.removal_denial(path) or ("Directory not empty" if files.names(path) else "")


def make_directory(shell: Context, argv: Argv) -> int:
    """Run `mkdir`, with -p and -m."""
    options = parse(shell, argv, "pm:v", {"parents": "p", "mode": "m", "verbose": "v"})
    verb, status = "cannot create" if shell.gnu else "can't create", 0
    if not options.words:
        return usage(shell, "mkdir", "missing operand", "")
    for given in options.words:
        path = shell.path(given).rstrip("/")
        if shell.files.exists(path) or shell.files.stat(path).is_link:
            if "p" not in options or not shell.files.is_directory(path):
                shell.complain(f"{argv[0].rpartition('/')[2]}: {verb} directory '{given}': File exists")
                status = 1
            continue
        folder = path.rpartition("/")[0]
        if "p" in options:
            missing = []
            while folder and not shell.files.is_directory(folder):
                missing.append(folder)
                folder = folder.rpartition("/")[0]
            for each in reversed(missing):
                shell.store(each + "/", "")
                _report_created(shell, options, given, path, each)
        try:
            shell.store(path + "/", "")
            _report_created(shell, options, given, path, path)
        except Refused as refusal:
            shell.complain(f"mkdir: {verb} directory '{given}': {refusal.reason}")
            status = 1
            continue
        if "m" in options:
            set_attributes(shell, path, mode=changed_mode(options.get("m"), 0o755, True))
    return status


def _report_created(shell: Context, options: Options, given: str, path: str, made: str) -> None:
    """Print the `mkdir -v` message for `made`, which is the `given` directory or one of its parents."""
    if "v" in options:
        name = given.rstrip("/")[: len(made) - len(path) or None]
        shell.write(f"mkdir: created directory '{name}'\n" if shell.gnu else f"created directory: '{name}/'\n")


# -- copies -----------------------------------------------------------------------------------------------------------


def copy(shell: JobContext, argv: Argv) -> int:
    """Run `cp` or `mv`."""
    name = argv[0].rpartition("/")[2]
    kept = {"preserve": "p", "no-preserve": "x", "one-file-system": "x", "reflink": "x", "remove-destination": "f"}
    options = parse(shell, argv, "rRafvinpdPLuHTlsxt:", {**_COPY, **kept, "target-directory": "t", "parents": "1"})
    words = [*options.words, options.get("t")] if "t" in options else options.words
    if len(words) < 2:
        missing = f"missing destination file operand after '{words[0]}'" if words else "missing file operand"
        return usage(shell, name, missing, "[-f] SOURCE DEST")
    if "s" in options and name == "cp":
        return refuse(shell, "k8slab: `cp -s` is not simulated. Use `ln -s`")
    target = shell.path(words[-1])
    folder = shell.files.is_directory(target) and "T" not in options
    if len(words) > 2 and not folder:
        missing = MISSING if not shell.files.exists(target) else "Not a directory"
        if shell.gnu:
            shell.complain(f"{name}: target '{words[-1]}': {missing}")
        for given in words[:-1] if not shell.gnu else ():
            shell.complain(f"{name}: can't create '{words[-1]}/{given.rpartition('/')[2]}': {missing}")
        return 1
    if words[-1][-1:] == "/" and not folder and not shell.files.is_directory(shell.path(words[0])):
        if name == "mv" and not shell.gnu:
            shell.complain(f"mv: can't rename '{words[0]}': Not a directory")
            return 1
        reason = "Not a directory" if shell.gnu else "Is a directory"
        verb = "can't create"
        moved = f"cannot move '{words[0]}' to" if name == "mv" else "cannot create regular file"
        shell.complain(f"{name}: {moved if shell.gnu else verb} '{words[-1]}': {reason}")
        return 1
    status = 0
    for given in words[:-1]:
        path = shell.path(given).rstrip("/") or "/"
        # `cp -r app/. target` copies the directory's contents
        within = folder and given.rpartition("/")[2] not in (".", "..")
        where = f"{target.rstrip('/')}/{path.rpartition('/')[2]}" if within else target.rstrip("/")
        shown = f"{words[-1].rstrip('/')}/{path.rpartition('/')[2]}" if within else words[-1]
        if "1" in options and within:
            where, shown = (f"{each.rstrip('/')}/{given.strip('/')}" for each in (target, words[-1]))
            where = shell.path(where)
            make_directory(shell, ["mkdir", "-p", where.rpartition("/")[0]])
        try:
            status = _copy(shell, options, name, given, path, where, shown) or status
        except Refused as refusal:
            if name != "mv":
                raise
            said = f"cannot move '{given}' to '{shown}'" if shell.gnu else f"can't rename '{given}'"
            shell.complain(f"mv: {said}: {refusal.reason}")
            status = 1
    return status


def _copy(shell: JobContext, options: Options, name: str, given: str, path: str, target: str, shown: str) -> int:
    files, moves = shell.files, name == "mv"
    if path == "/dev/null" and not moves:
        shell.store(target, "")
        return 0
    if not files.exists(path) and not files.stat(path).is_link:
        verb = ("cannot stat" if shell.gnu else "can't stat") if not (moves and not shell.gnu) else "can't rename"
        shell.complain(f"{name}: {verb} '{given}': {MISSING}")
        return 1
    if files.exists(target) and (
        "n" in options or ("u" in options and files.modified(target) >= files.modified(path) and path != target)
    ):
        return 0
    if path == target:
        shell.complain(f"{name}: '{given}' and '{shown}' are the same file")
        return 1
    if files.is_directory(path) and not files.stat(path).is_link:
        if not moves and not options.values.keys() & {"r", "R", "a"}:
            shell.complain(
                f"cp: -r not specified; omitting directory '{given}'"
                if shell.gnu
                else f"cp: omitting directory '{given}'"
            )
            return 1
        if (target + "/").startswith(path + "/"):
            shell.complain(f"{name}: cannot copy a directory, '{given}', into itself, '{shown}'")
            return 1
        if dict.__contains__(files, target) and not files.is_directory(target):
            said = f"can't rename '{given}': Not a directory" if moves else f"target '{shown}' is not a directory"
            said = f"cannot overwrite non-directory '{shown}' with directory '{given}'" if shell.gnu else said
            shell.complain(f"{name}: {said}")
            return 1
        if moves and files.is_directory(target) and files.names(target):
            said = f"cannot overwrite '{shown}'" if shell.gnu else f"can't rename '{given}'"
            shell.complain(f"mv: {said}: Directory not empty")
            return 1
    renames = moves and _mount_above(shell, path) is _mount_above(shell, target)
    if renames and (reason := shell.removal_denial(path)):
        raise Refused(path, reason)
    if moves:
        _make_way(shell, target)
    keeps = moves or bool(options.values.keys() & {"a", "p"})
    every = [each for each in files.walk(path) if not each.startswith(("/proc/", "/sys/"))]
    links = moves or ("L" not in options and bool(options.values.keys() & set("adPrR")))
    unreadable = [
        each for each in every if not (renames or (links and files.stat(each).is_link) or shell.readable(each))
    ]
    for each in unreadable:
        said = "cannot open '{}' for reading" if shell.gnu else "can't open '{}'"
        shell.complain(f"{name}: {said.format(given + each[len(path) :])}: Permission denied")
    copies = {each: target + each[len(path) :] for each in every if each not in unreadable}
    wanted = [(copy, _copy_one(shell, each, copy, links, keeps, renames)) for each, copy in copies.items()]
    for copy, attributes in wanted:  # A directory gets its mode last, because the mode may forbid writing.
        if attributes is not None:
            shell.describe(files.real(copy), attributes)
    if "l" in options and not moves:
        _record_links(shell, [pair for pair in copies.items() if not files.is_directory(pair[0])])
    if unreadable:
        return 1
    if moves:
        for each in reversed(every):
            _erase(shell, each)
    for below in [each[len(path) :] for each in (every[:1] if moves else every) if "v" in options]:
        shell.write("renamed " * (moves and shell.gnu) + f"'{given}{below}' -> '{shown}{below}'\n")
    return 0


def _mount_above(shell: JobContext, path: str) -> object:
    return mount_of(shell.mounts, shell.files.entry(path).rpartition("/")[0])


def _make_way(shell: JobContext, path: str) -> None:
    """Prepare to replace a file, which needs permission on its directory only. Raises Refused."""
    is_link = shell.files.stat(path).is_link
    if (is_link or shell.files.exists(path)) and (reason := shell.removal_denial(path)):
        raise Refused(path, reason)
    if is_link or (path in shell.files and shell.denial(path)):
        _erase(shell, path)


def _copy_one(shell: JobContext, path: str, target: str, links: bool, keeps: bool, renames: bool) -> Attributes | None:
    """Copy one entry, and return the attributes that the copy still needs, if any."""
    files, new_time = shell.files, shell.tick_of_files
    attributes = files.stat(path)
    if attributes.is_link and (links or not files.exists(path)):
        if files.stat(target).is_link:
            _erase(shell, target)
        shell.store(target, files.target(path))
        shell.describe(target, attributes._replace(at=files.modified(path) if keeps else new_time))
        return None
    attributes, existed = files.stat(files.real(path)), files.exists(target)
    if files.is_directory(path):
        if not files.is_directory(target):
            shell.store(target + "/", "")
    elif attributes.size and not files[path]:
        if take(shell, target, attributes.size, is_written=not keeps) < attributes.size:
            raise Refused(target, "No space left on device")
    else:
        shell.store(target, files[path])
    new, at = files.stat(files.real(target)), files.modified(path)
    if renames or (keeps and not shell.identity.uid):
        return attributes._replace(at=at)
    if keeps:
        return new._replace(mode=attributes.mode, at=at)
    # BusyBox re-creates an existing file, and GNU writes into it.
    if existed and (shell.gnu or files.is_directory(target)):
        return None
    return new._replace(mode=attributes.mode & ~shell.umask & ~0o6000 | new.mode & 0o2000)


def link(shell: JobContext, argv: Argv) -> int:
    """Run `ln`, with -s and -f. A hard link is simulated as a copy."""
    options = parse(shell, argv, "sfnvrTit:", {"symbolic": "s", "force": "f", "no-dereference": "n"})
    if not options.words:
        return usage(shell, "ln", "missing file operand", "")
    words = [*options.words, options.get("t")] if "t" in options else options.words
    *sources, shown = words if len(words) > 1 else (words[0], words[0].rstrip("/").rpartition("/")[2])
    return max([_link(shell, options, given, shown) for given in sources])


def _record_links(shell: JobContext, pairs: list[tuple[str, str]]) -> None:
    real = [(shell.files.real(one), shell.files.real(other)) for one, other in pairs]
    shell.change(hard_links.TABLE, hard_links.with_links(shell.files, real))


def _link(shell: JobContext, options: Options, given: str, shown: str) -> int:
    target = shell.path(shown)
    itself = options.values.keys() & {"n", "T"} and shell.files.stat(target.rstrip("/")).is_link
    if shell.files.is_directory(target) and not itself:
        target, shown = (f"{each.rstrip('/')}/{given.rpartition('/')[2]}" for each in (target, shown))
    if (shell.files.exists(target) or shell.files.stat(target).is_link) and "f" not in options:
        shell.complain(
            f"ln: failed to create {'symbolic link' if 's' in options else 'hard link'} '{shown}': File exists"
            if shell.gnu
            else f"ln: {shown}: File exists"
        )
        return 1
    if "s" not in options:
        if shell.files.is_directory(shell.path(given)):
            why = "hard link not allowed for directory" if shell.gnu else "Operation not permitted"
            shell.complain(f"ln: {given}: {why}")
            return 1
        if shell.path(given) not in shell.files:
            shell.complain(f"ln: {'failed to access ' if shell.gnu else ''}'{given}': {MISSING}")
            return 1
        if not shell.readable(shell.path(given)):
            said = f"failed to create hard link '{shown}' => '{given}'" if shell.gnu else shown
            shell.complain(f"ln: {said}: Operation not permitted")
            return 1
        shell.store(target, shell.files[shell.path(given)])
        _record_links(shell, [(shell.path(given), target)])
        return 0
    _make_way(shell, target)
    if "r" in options:
        given = posixpath.relpath(shell.path(given), posixpath.dirname(target))
    shell.store(target, given)
    shell.write(f"'{shown}' -> '{given}'\n" * ("v" in options))
    who, now = shell.identity, shell.tick_of_files
    shell.describe(target, Attributes(LINK | 0o777, who.uid, who.gid, at=now))
    return 0


# -- permissions and owners -------------------------------------------------------------------------------------------


def set_attributes(shell: Context, path: str, **changes: Any) -> None:
    """Update a file's attributes, such as its mode, owner or time."""
    shell.describe(path.rstrip("/"), shell.files.stat(path)._replace(**changes))


def _tells(argv: Argv, differs: bool) -> bool:
    """Return whether `chmod` or `chown` reports a file: always with -v, and with -c if it changed."""
    return any(re.fullmatch("-R?vR?|--verbose" + "|-R?cR?|--changes" * differs, word) for word in argv[1:])


def change_mode(shell: JobContext, argv: Argv) -> int:
    """Run `chmod`, with -R."""
    accept_only(shell, argv, r"-[Rvcf]+|--(recursive|verbose|changes|reference=.*)|-[rwxXstugo][-+=,\w]*")
    flags = argv.index("--") if "--" in argv else len(argv)
    words = [word for word in argv[1:flags] if not re.fullmatch(r"-[Rvcf]+|--(recursive|verbose|changes)", word)]
    words += argv[flags + 1 :]
    if words and words[0].startswith("--reference="):
        words[0] = f"{shell.files.stat(shell.path(words[0].partition('=')[2])).mode & 0o7777:o}"
    if len(words) < 2:
        after = f" after '{words[0]}'" if words else ""
        return usage(shell, "chmod", "missing operand" + after, "[-R] MODE[,MODE]... FILE...")

    def change(path: str) -> None:
        if shell.files.stat(path).is_link:
            return
        mode = shell.files.stat(path).mode
        before = f"{mode & 0o7777:04o} ({permissions(shell, path)[1:]})"
        set_attributes(shell, path, mode=changed_mode(words[0], mode, shell.files.is_directory(path), shell.umask))
        after = f"{shell.files.stat(path).mode & 0o7777:04o} ({permissions(shell, path)[1:]})"
        if _tells(argv, before != after):
            said = "changed to" if not shell.gnu else f"changed from {before} to" if before != after else "retained as"
            shell.write(f"mode of '{path}' {said} {after}\n")

    try:
        return _each(shell, "chmod", argv, words[1:], change)
    except ValueError:
        if shell.gnu:
            return usage(shell, "chmod", f"invalid mode: '{words[0]}'", "")
        shell.complain(f"chmod: invalid mode '{words[0]}'")
        return 1


def change_owner(shell: JobContext, argv: Argv) -> int:
    """Run `chown` or `chgrp`, with -R."""
    name = argv[0].rpartition("/")[2]
    words = [word for word in argv[1:] if not re.fullmatch(r"-[RvchfHLP]+|--[-\w]*|--from=.*", word)]
    if len(words) < 2:
        after = f" after '{words[0]}'" if words else ""
        return usage(shell, name, "missing operand" + after, "[-R] OWNER FILE...")
    if words[0].startswith("--reference="):
        like = shell.files.stat(shell.path(words[0].partition("=")[2]))
        words[0] = f"{like.uid}:{like.gid}" if name == "chown" else str(like.gid)
    user, _, group = words[0].replace(".", ":", 1).partition(":") if name == "chown" else ("", "", words[0])
    people = {each.name: each.uid for each in users(shell)}
    every = {each: number for each, (number, _) in groups(shell).items()}
    changes: dict[str, Any] = {}
    for key, text, numbers in (("uid", user, people), ("gid", group, every)):
        if text and not text.isdigit() and text not in numbers:
            kind = "user" if key == "uid" else "group"
            shell.complain(f"{name}: invalid {kind}: '{words[0]}'" if shell.gnu else f"{name}: unknown {kind} {text}")
            return 1
        if text:
            changes[key] = int(text) if text.isdigit() else numbers[text]

    if words[0].endswith(":") and user in people:  # `user:` means the user's primary group
        changes["gid"] = next(each.gid for each in users(shell) if each.name == user)

    def change(path: str) -> None:
        held, who = shell.files.stat(path), shell.identity
        if _tells(argv, held._replace(**changes) != held):
            shell.write(_ownership(shell, path, words[0], held, held._replace(**changes)))
        powerless = who.uid or not who.capabilities & CHOWN
        strange = changes.get("gid", held.gid) not in (held.gid, who.gid, *who.groups)
        if powerless and (changes.get("uid", who.uid) != held.uid or strange):
            raise Refused(path, "Operation not permitted")
        set_attributes(shell, path, **changes)

    return _each(shell, name, argv, words[1:], change)


def _ownership(shell: Context, path: str, given: str, old: Attributes, new: Attributes) -> str:
    if not shell.gnu:
        return f"changed ownership of '{path}' to {new.uid}:{new.gid}\n"
    if old == new:
        return f"ownership of '{path}' retained as {given}\n"
    group = f":{group_names(shell).get(old.gid, old.gid)}" * (":" in given)
    return f"changed ownership of '{path}' from {user_names(shell).get(old.uid, old.uid)}{group} to {given}\n"


def _each(shell: JobContext, name: str, argv: Argv, names: Argv, change: Callable[[str], None]) -> int:
    """Apply a change to each file, recursively with -R."""
    recursive = any(re.fullmatch(r"-\w*R\w*|--recursive", word) for word in argv[1:])
    follows = not {"-h", "--no-dereference"} & {*argv}
    who, status = shell.identity, 0

    def change_if_allowed(path: str) -> None:
        own = shell.files.stat(path)
        reason = shell.files.refusal(path + "~" * own.is_link, 0, (), who.read_only)
        if not reason and who.uid and own.uid != who.uid:
            reason = "Operation not permitted"
        if reason := reason or who.confinement.refusal(path, *CHANGES.get(name, ())):
            raise Refused(path, reason)
        change(path)

    for given in names:
        path = shell.path(given).rstrip("/") or "/"
        if not shell.files.exists(path):
            shell.complain(
                f"{name}: cannot access '{given}': {MISSING}" if shell.gnu else f"{name}: {given}: {MISSING}"
            )
            status = 1
            continue
        if follows and (name == "chmod" or not recursive):
            path = shell.files.real(path)
        for each in list(shell.files.walk(path)) if recursive else [path]:
            status = _attempt(shell, argv, change_if_allowed, each) or status
    return status
