"""`id`, `su`, `sudo`, `gosu`, `useradd` and related commands."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime.identity import SETUID
from k8slab.programs.runtime.options import parse, usage
from k8slab.programs.runtime.plugin import User
from k8slab.programs.runtime.users import group_names, groups, memberships, user, user_names, users

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
NO_PASSWORDS = "k8slab: Linux users have no passwords in this simulation, so none was changed"


def identify(shell: Context, argv: Argv) -> int:
    """Run `id`, with -u, -g, -G and -n."""
    options = parse(shell, argv, "ugGnrZa", {"user": "u", "group": "g", "groups": "G", "name": "n"})
    uid, gid, every = shell.identity[:3]
    names, group_of = user_names(shell), group_names(shell)
    if options.words:
        found = user(shell, options.words[0])
        if found is None:
            name = options.words[0]
            shell.complain(f"id: '{name}': no such user" if shell.gnu else f"id: unknown user {name}")
            return 1
        uid, gid, every = found.uid, found.gid, memberships(shell, found.name, found.gid)
    # GNU id lists the primary group first, while BusyBox keeps the kernel's order.
    every = tuple(dict.fromkeys((gid, *every))) if shell.gnu else tuple(sorted({gid, *every}))
    if options.values.keys() & {"u", "g", "G"}:
        numbers, known = ([uid], names) if "u" in options else ([gid] if "g" in options else every, group_of)
        shell.write(" ".join(known.get(each, str(each)) if "n" in options else str(each) for each in numbers) + "\n")
        return 0
    listed = ",".join(_named(number, group_of) for number in every)
    shell.write(f"uid={_named(uid, names)} gid={_named(gid, group_of)} groups={listed}\n")
    return 0


def _named(number: int, names: dict[int, str]) -> str:
    return f"{number}({names[number]})" if number in names else str(number)


def own_groups(shell: Context, argv: Argv) -> int:
    """Run `groups`."""
    if len(argv) > 1 and shell.gnu:
        shell.write(f"{argv[1]} : ")
    return identify(shell, ["id", "-Gn", *argv[1:]])


def whoami(shell: Context, argv: Argv) -> int:
    """Run `whoami`, which prints the current user's name."""
    uid = shell.identity.uid
    name = user_names(shell).get(uid)
    if name is None:
        shell.complain(f"whoami: cannot find name for user ID {uid}" if shell.gnu else f"whoami: unknown uid {uid}")
        return 1
    shell.write(name + "\n")
    return 0


# -- switching users --------------------------------------------------------------------------------------------------


def become(shell: JobContext, argv: Argv) -> int:
    """Run a command or shell as another user, for `su`, `runuser`, `sudo`, `gosu` and `su-exec`."""
    name = argv[0].rpartition("/")[2]
    if name == "sudo":
        return _sudo(shell, argv)
    if name in ("gosu", "su-exec"):
        who, _, _ = (argv[1] if len(argv) > 1 else "root").partition(":")
        return as_user(shell, name, who, argv[2:] or ["sh"], False)
    options = parse(shell, argv, "c:s:lmpu:g:P", {"command": "c", "shell": "s", "login": "l", "user": "u"})
    words = options.words
    login = "l" in options or words[:1] == ["-"]
    words = [word for word in words if word != "-"]
    if "u" in options:
        return as_user(shell, name, options.get("u"), words or ["sh"], login)
    who = words[0] if words else "root"
    found = user(shell, who)
    default = found.login if found is not None else ""
    if "s" not in options and default.endswith(("nologin", "false")):
        shell.write("This account is currently not available.\n")
        return 1
    runs = options.get("s") or default or "sh"
    return as_user(shell, name, who, [runs, "-c", options.get("c")] if "c" in options else [runs], login)


def _sudo(shell: JobContext, argv: Argv) -> int:
    options = parse(shell, argv, "u:g:iEHsknSA", {"user": "u", "login": "i", "preserve-env": "E"}, until_word=True)
    words = list(options.words)
    with shell.apart():
        while words and re.match(r"[A-Za-z_]\w*=", words[0]):
            variable, _, value = words.pop(0).partition("=")
            shell.put(variable, value)
            shell.exported.add(variable)
        if options.values.keys() & {"i", "s"}:
            words = ["bash", "-c", " ".join(words)] if words else ["bash"]
        if not words:
            shell.complain("usage: sudo -h | -K | -k | -V\nusage: sudo [-u user] [command [arg ...]]")
            return 1
        held = shell.identity
        if held.uid and shell.is_machine:
            from k8slab.programs.plugins.nodetools.security.visudo import allows

            if allows(shell, words):
                shell.identity = held._replace(uid=0)
        try:
            return as_user(shell, "sudo", options.get("u", "root"), words, "i" in options)
        finally:
            shell.identity = held


def as_user(shell: JobContext, tool: str, who: str, words: Argv, login: bool) -> int:
    """Run a command as a user, given by name or UID."""
    found = user(shell, who)
    if found is None and not who.isdigit():
        said = {"su": f"user {who} does not exist or the user entry does not contain all the required fields"}
        shell.complain(f"{tool}: " + (said.get(tool, f"unknown user {who}") if shell.gnu else f"unknown user {who}"))
        return 1
    found = found or User(who, int(who), 0, "", "/", "")
    if shell.identity.uid and found.uid != shell.identity.uid:
        shell.complain("su: must be suid to work properly" if not shell.gnu else f"{tool}: Authentication failure")
        return 1
    if found.uid != shell.identity.uid and not shell.identity.capabilities & SETUID:
        said = {"su": "su: cannot set groups" if shell.gnu else "su: can't set groups", "su-exec": "su-exec: setgroups"}
        shell.complain(said.get(tool, f'error: failed switching to "{who}"') + ": Operation not permitted")
        return 1
    held, place = shell.identity, shell.cwd
    own = memberships(shell, found.name, found.gid)
    with shell.apart():
        shell.identity = held._replace(uid=found.uid, gid=found.gid, groups=own)
        shell.vars["HOME"] = found.home
        if tool != "gosu":
            shell.vars |= {"USER": found.name, "LOGNAME": found.name}
            shell.exported |= {"HOME", "USER", "LOGNAME"}
        shell.cwd = found.home if login and shell.files.is_directory(found.home) else place
        try:
            return shell.start(tool, words)
        finally:
            shell.identity = held


# -- managing users and groups ----------------------------------------------------------------------------------------


def add_user(shell: Context, argv: Argv) -> int:
    """Run `useradd` or `adduser`."""
    name = argv[0].rpartition("/")[2]
    ignored = "--gecos --disabled-password --disabled-login --no-log-init -l --user-group --group --quiet".split()
    is_busybox = name == "adduser" and not shell.gnu  # BusyBox's -g is the comment, not the group.
    words = ["-c" if is_busybox and word == "-g" else word for word in argv[1:] if word not in ignored]
    options = parse(
        shell, [name, *words], "mMrUNSDHu:g:G:s:d:h:c:k:p:",
        {"uid": "u", "gid": "g", "groups": "G", "shell": "s", "home": "d", "home-dir": "d", "create-home": "m",
        "system": "r", "no-create-home": "M", "ingroup": "G"},
    )  # fmt: skip
    if not options.words:
        return usage(shell, name, "a user name must be specified", "[OPTIONS] USER")
    new = options.words[-1]
    if user(shell, new) is not None:
        shell.complain(f"{name}: user '{new}' already exists" if shell.gnu else f"{name}: user '{new}' in use")
        return 9 if name == "useradd" else 1
    taken = {each.uid for each in users(shell)}
    first = 100 if options.values.keys() & {"r", "S"} else 1000
    uid = options.number("u", next(number for number in range(first, 60000) if number not in taken))
    if _is_taken(shell, uid, user_names(shell)):
        shell.complain(f"{name}: UID {uid} is not unique" if shell.gnu else f"{name}: uid '{uid}' in use")
        return 4 if name == "useradd" else 1
    wanted = options.get("g") or (options.get("G") if name == "adduser" else "")
    known = {key: number for key, (number, _) in groups(shell).items()}
    free = next(each for each in range(uid, 1 << 16) if each not in known.values())
    further = [group for group in (options.get("G") if name == "useradd" else "").split(",") if group]
    for group in [wanted, *further]:
        if group and group not in known and not (group.isdigit() and int(group) in known.values()):
            shell.complain(f"{name}: group '{group}' does not exist" if shell.gnu else f"{name}: unknown group {group}")
            return 6 if name == "useradd" else 1
    gid = int(wanted) if wanted.isdigit() else known.get(wanted, free)
    home = options.get("d") or (options.get("h") if not shell.gnu else "") or f"/home/{new}"
    login = options.get("s") or ("/bin/sh" if name == "useradd" or not shell.gnu else "/bin/bash")
    _append(shell, "/etc/passwd", f"{new}:x:{uid}:{gid}:{options.get('c')}:{home}:{login}\n")
    if not wanted:
        _append(shell, "/etc/group", f"{new}:x:{gid}:\n")
    for group in further:
        _join(shell, new, group)
    if "m" in options or (name == "adduser" and "H" not in options):
        shell.command(["mkdir", "-p", home])
        shell.command(["chown", f"{uid}:{gid}", home])
    return 0


def add_group(shell: Context, argv: Argv) -> int:
    """Run `groupadd` or `addgroup`."""
    name = argv[0].rpartition("/")[2]
    options = parse(shell, argv, "g:rSf", {"gid": "g", "system": "r"})
    if not options.words:
        return usage(shell, name, "a group name must be specified", "[-g GID] GROUP")
    known = groups(shell)
    if options.words[0] in known:
        shell.complain(f"{name}: group '{options.words[0]}' already exists" if shell.gnu else f"{name}: group in use")
        return 9 if name == "groupadd" else 1
    taken = {number for number, _ in known.values()}
    first = 100 if options.values.keys() & {"r", "S"} else 1000
    gid = options.number("g", next(number for number in range(first, 60000) if number not in taken))
    if "f" not in options and _is_taken(shell, gid, group_names(shell)):
        shell.complain(f"{name}: GID '{gid}' already exists" if shell.gnu else f"{name}: gid '{gid}' in use")
        return 4 if name == "groupadd" else 1
    _append(shell, "/etc/group", f"{options.words[0]}:x:{gid}:\n")
    return 0


def _is_taken(shell: Context, number: int, names: dict[int, str]) -> bool:
    """Return whether an ID is certainly in use. System accounts vary, and only the official image has `node`."""
    return number >= 1000 and number in names and (names[number] != "node" or "NODE_VERSION" in shell.vars)


def remove_group(shell: Context, argv: Argv) -> int:
    """Run `groupdel` or `delgroup`."""
    names = [word for word in argv[1:] if not word.startswith("-")]
    known = groups(shell)
    if not names or names[0] not in known:
        shell.complain(f"{argv[0]}: group '{' '.join(names)}' does not exist")
        return 6
    gid = str(known[names[0]][0])
    rows = [line.split(":") for line in shell.files["/etc/passwd"].splitlines()]
    owner = next((row[0] for row in rows if len(row) > 3 and row[3] == gid), "")
    if owner:
        shell.complain(f"{argv[0]}: cannot remove the primary group of user '{owner}'")
        return 8
    kept = [line for line in shell.files["/etc/group"].splitlines(True) if not line.startswith(f"{names[0]}:")]
    shell.store("/etc/group", "".join(kept))
    return 0


def remove_user(shell: Context, argv: Argv) -> int:
    """Run `userdel` or `deluser`."""
    names = [word for word in argv[1:] if not word.startswith("-")]
    if not names or user(shell, names[0]) is None:
        shell.complain(f"{argv[0]}: user '{' '.join(names)}' does not exist")
        return 6 if argv[0] == "userdel" else 1
    for path in ("/etc/passwd", "/etc/group"):
        kept = [line for line in shell.files[path].splitlines(True) if not line.startswith(f"{names[0]}:")]
        shell.store(path, "".join(kept))
    return 0


def _append(shell: Context, path: str, line: str) -> None:
    shell.store(path, shell.files[path] + line)


def change_user(shell: Context, argv: Argv) -> int:
    """Run `usermod`, with -aG, -s, -d and -u."""
    long = {"append": "a", "groups": "G", "shell": "s", "home": "d", "uid": "u", "gid": "g", "lock": "L", "unlock": "U"}
    options = parse(shell, argv, "aG:s:d:u:g:LUm", long)
    found = user(shell, options.words[0]) if options.words else None
    if found is None:
        shell.complain(f"usermod: user '{' '.join(options.words)}' does not exist")
        return 6
    for group in filter(None, options.get("G").split(",")):
        if group not in groups(shell):
            shell.complain(f"usermod: group '{group}' does not exist")
            return 6
        _join(shell, found.name, group)
    places = {"u": 2, "g": 3, "d": 5, "s": 6}
    lines = shell.files["/etc/passwd"].splitlines()
    for at, line in enumerate(lines):
        fields = line.split(":")
        if fields[0] == found.name:
            for letter in options.values.keys() & places.keys():
                fields[places[letter]] = options.get(letter)
            lines[at] = ":".join(fields)
    shell.store("/etc/passwd", "".join(line + "\n" for line in lines))
    return 0


def change_members(shell: Context, argv: Argv) -> int:
    """Run `gpasswd -a USER GROUP` or `gpasswd -d USER GROUP`."""
    options = parse(shell, argv, "a:d:", {"add": "a", "delete": "d"})
    group = options.words[0] if options.words else ""
    if group not in groups(shell):
        shell.complain(f"gpasswd: group '{group}' does not exist in /etc/group")
        return 3
    name = options.get("a") or options.get("d")
    if name and user(shell, name) is None:
        shell.complain(f"gpasswd: user '{name}' does not exist")
        return 3
    if "a" in options:
        shell.write(f"Adding user {name} to group {group}\n")
        _join(shell, name, group)
    elif name:
        shell.write(f"Removing user {name} from group {group}\n")
        if name not in groups(shell)[group][1]:
            shell.complain(f"gpasswd: user '{name}' is not a member of '{group}'")
            return 3
        _join(shell, name, group, leave=True)
    return 0


def _join(shell: Context, name: str, group: str, leave: bool = False) -> None:
    """Add a user to a group, or remove the user with `leave`."""
    lines = shell.files["/etc/group"].splitlines()
    for at, line in enumerate(lines):
        if line.startswith(f"{group}:"):
            head, _, listed = line.rpartition(":")
            others = [each for each in listed.split(",") if each and each != name]
            lines[at] = f"{head}:{','.join(others if leave else [*others, name])}"
    shell.store("/etc/group", "".join(line + "\n" for line in lines))


def change_passwords(shell: Context, argv: Argv) -> int:
    """Run `chpasswd`, which reads `user:password` lines."""
    for line in shell.slurp().splitlines():
        if user(shell, line.partition(":")[0]) is None:
            shell.complain(f"chpasswd: user '{line.partition(':')[0]}' does not exist")
            return 1
    shell.complain(not_simulated(NO_PASSWORDS, "ignored"))
    return 0


def change_password(shell: Context, argv: Argv) -> int:
    """Run `passwd`, which prompts for the password twice."""
    words = [word for word in argv[1:] if not word.startswith("-")]
    name = words[0] if words else user_names(shell).get(shell.identity.uid, "root")
    if user(shell, name) is None:
        shell.complain(f"passwd: user '{name}' does not exist" if shell.gnu else f"passwd: unknown user {name}")
        return 1
    if "-S" in argv:
        shell.write(f"{name} L 2025-12-09 0 99999 7 -1\n")
        return 0
    if len(argv) > len(words) + 1:
        shell.complain(not_simulated(NO_PASSWORDS, "ignored"))
        return 0
    given = []
    for question in ("New password: ", "Retype new password: "):
        shell.write(question, 2)
        given.append(shell.readline().strip())
    if not given[0] or given[0] != given[1]:
        shell.complain("Sorry, passwords do not match.\npasswd: Authentication token manipulation error")
        return 10
    shell.complain(not_simulated(NO_PASSWORDS, "ignored"))
    return 0
