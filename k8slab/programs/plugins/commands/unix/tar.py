"""`tar`, which `kubectl cp` runs in the container."""

from __future__ import annotations

import io
import re
import tarfile
from itertools import accumulate
from typing import TYPE_CHECKING, Literal

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.unix.compressors import kind_of, packed, unpacked
from k8slab.programs.plugins.commands.unix.fileops import set_attributes
from k8slab.programs.plugins.commands.unix.stat_command import stat_error
from k8slab.programs.runtime.date_format import strftime
from k8slab.programs.runtime.filesystem import Attributes
from k8slab.programs.runtime.globs import glob
from k8slab.programs.runtime.input_files import text_of
from k8slab.programs.runtime.options import accept_only
from k8slab.programs.runtime.outcome import Refused
from k8slab.programs.runtime.users import group_names, user_names

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
LONG = {
    "create": "c", "extract": "x", "get": "x", "list": "t", "append": "r", "gzip": "z", "gunzip": "z", "bzip2": "j",
    "xz": "J", "verbose": "v", "to-stdout": "O", "file": "f", "directory": "C", "exclude": "X", "strip-components": "S",
    "strip": "S", "files-from": "T", "transform": "R", "auto-compress": "a", "keep-old-files": "k", "wildcards": "w",
    "no-same-owner": "o", "touch": "m", "dereference": "h", "absolute-names": "P",
    **dict.fromkeys("""preserve-permissions same-permissions no-same-permissions same-owner numeric-owner overwrite
        no-overwrite-dir ignore-failed-read one-file-system xattrs no-xattrs acls sparse null""".split(), "p"),
    **dict.fromkeys("mode mtime sort format exclude-from warning".split(), "I"), "owner": "U", "group": "G",
}  # fmt: skip
VALUED = "fCXSTRIUG"
"""The options that take a value. The value of `I` is ignored."""
FORMS = {"z": "gz", "j": "bz2", "J": "xz"}


class Order:
    """A parsed `tar` command line.

    Attributes:
        flags: letters of options without a value.
        target: the archive, or `-` for standard output or input.
        excluded: patterns of names that are left out.
        owners: the user (`U`) and group (`G`) that override the members' own.
        unknown: the options that the lab does not know.
        listed: a file with more names.
        stripped: the number of leading path components to strip.
        files: the files to archive, each with the directory that its name is relative to, or the members to extract.
    """

    def __init__(self, words: Argv) -> None:
        self.flags, self.target, self.stripped = "", "-", 0
        self.place = self.listed = ""
        self.owners: dict[str, str] = {}
        self.excluded: list[str] = []
        self.unknown: list[str] = []
        self.files: list[tuple[str, str]] = []
        left = list(words)
        if left and not left[0].startswith("-"):
            self._letters(left.pop(0), left, True)
        while left:
            word = left.pop(0)
            name, equals, value = word[2:].partition("=")
            if word[:2] == "--":
                letter = LONG.get(name, "")
                self.unknown += [f"--{name}"] * (bool(name) and not letter)
                if letter and letter in VALUED:
                    self._value(letter, value if equals or not left else left.pop(0))
                self.flags += "" if letter in VALUED else letter
            elif word[:1] == "-" and len(word) > 1:
                self._letters(word[1:], left, False)
            else:
                self.files.append((self.place, word))

    def _letters(self, letters: str, left: Argv, old: bool) -> None:
        """Parse a group of option letters. In the old style without a dash, their values follow in order."""
        for at, letter in enumerate(letters):
            if letter not in "fCXT":
                self.flags += letter
                self.unknown += [f"-{letter}"] * (letter not in "cxtrzjJvOakomphPS")
            elif not old and letters[at + 1 :]:
                self._value(letter, letters[at + 1 :])
                return
            elif left:
                self._value(letter, left.pop(0))

    def _value(self, letter: str, value: str) -> None:
        if letter == "f":
            self.target = value
        elif letter == "C":
            self.place = value if value.startswith("/") or not self.place else f"{self.place.rstrip('/')}/{value}"
        elif letter in "UG":
            self.owners[letter] = value
        elif letter == "T":
            self.listed = value
        elif letter == "X":
            self.excluded.append(value)
        elif letter == "S" and value.isdigit():
            self.stripped = int(value)

    def leaves_out(self, name: str) -> bool:
        """Return whether an exclude pattern matches a name or any of its trailing parts."""
        tails = [name.split("/", at)[-1] for at in range(name.count("/") + 1)]
        return any(glob(pattern.rstrip("/")).fullmatch(tail) for pattern in self.excluded for tail in tails)

    def form(self, name: str) -> str:
        """Return the archive's compression: from an option, or from its name with `-a`."""
        found = next((kind for letter, kind in FORMS.items() if letter in self.flags), "")
        return found or (name.rpartition(".")[2].replace("tgz", "gz") if "a" in self.flags else "")


def tar(shell: JobContext, argv: Argv) -> int:
    """Run `tar`, with c, x, t, r, z, j, J, v, f, O, -C, --exclude and --strip-components."""
    order = Order(argv[1:])
    accept_only(shell, [argv[0], *order.unknown], "")
    if order.listed:
        order.files += [
            (order.place, name) for name in re.findall("[^\n\0]+", text_of(shell, "tar", order.listed) or "")
        ]
    if "c" in order.flags or "r" in order.flags:
        return _pack(shell, order)
    if "x" in order.flags or "t" in order.flags:
        text = shell.slurp() if order.target == "-" else _archive(shell, order.target)
        return (2 if shell.gnu else 1) if text is None else _unpack(shell, order, text)
    shell.complain(
        "tar: must specify exactly one of 'c', 'x', 't'"
        if not shell.gnu
        else "tar: You must specify one of the '-Acdtrux', '--delete' or '--test-label' options\n"
        "Try 'tar --help' or 'tar --usage' for more information."
    )
    return 1 if not shell.gnu else 2


def _archive(shell: Context, name: str) -> str | None:
    gnu = "tar: {name}: Cannot open: {reason}\ntar: Error is not recoverable: exiting now"
    return text_of(shell, "tar", name, "tar: can't open '{name}': {reason}", gnu)


def _pack(shell: Context, order: Order) -> int:
    buffer, status = io.BytesIO(), 0
    if not order.files:
        gnu = (
            "tar: Cowardly refusing to create an empty archive\nTry 'tar --help' or 'tar --usage' for more information."
        )
        shell.complain(gnu if shell.gnu else "tar: empty archive")
        return 2 if shell.gnu else 1
    if "r" in order.flags:
        buffer.write((_archive(shell, order.target) or "").encode("utf-8", "surrogateescape"))
        buffer.seek(0)
    mode: Literal["a", "w"] = "a" if tarfile.is_tarfile(buffer) else "w"
    buffer.seek(0)
    rooted = False
    with tarfile.open(fileobj=buffer, mode=mode, format=tarfile.USTAR_FORMAT) as archive:
        for place, given in order.files:
            base = shell.path(place) if place else shell.cwd
            path = shell.path(given if given.startswith("/") else f"{base.rstrip('/')}/{given}").rstrip("/") or "/"
            if reason := stat_error(shell, path):
                shell.complain(f"tar: {given}: {'Cannot stat: ' * shell.gnu}{reason}")
                status = 2 if shell.gnu else 1
                continue
            if given.startswith("/") and not rooted:
                rooted = True
                said = "Removing leading `/' from" if shell.gnu else "removing leading '/' from"
                shell.complain(f"tar: {said} member names")
            denied: tuple[str, ...] = ()
            for name in shell.files.walk(path):
                inside = (given.rstrip("/") + name[len(path) :]).lstrip("/") or "."
                if order.leaves_out(inside) or name == shell.path(order.target) or name.startswith(denied):
                    continue
                if not (shell.files.stat(name).is_link or shell.readable(name)):
                    shown = given.rstrip("/") + name[len(path) :]
                    said = f"{shown}: Cannot open" if shell.gnu else f"can't open '{shown}'"
                    shell.complain(f"tar: {said}: Permission denied")
                    status, denied = 2 if shell.gnu else 1, (f"{name}/",)
                    continue
                _add(shell, archive, name, inside, order.owners)
                if "v" in order.flags:
                    folder = shell.files.is_directory(name) and not shell.files.stat(name).is_link
                    shown = "/" * (shell.gnu and given.startswith("/")) + inside + "/" * folder
                    shell.write(shown + "\n", 2 if order.target == "-" else 1)
    if status:
        shell.complain(
            "tar: error exit delayed from previous errors"
            if not shell.gnu
            else "tar: Exiting with failure status due to previous errors"
        )
    data, form = buffer.getvalue(), order.form(order.target)
    shell.budget.spend(len(data) // (64 if form in ("", "gz") else 8))
    text = (packed(data, form) if form in FORMS.values() else data).decode("utf-8", "surrogateescape")
    if order.target == "-":
        shell.write(text)
    else:
        shell.store(shell.path(order.target), text)
    return status


def _add(shell: Context, archive: tarfile.TarFile, path: str, name: str, owners: dict[str, str]) -> None:
    shell.budget.spend(80)
    attributes = shell.files.stat(path)
    member = tarfile.TarInfo(name)
    member.mtime, member.uid, member.gid = shell.files.modified(path) // SECOND, attributes.uid, attributes.gid
    member.uid = _number(owners.get("U", ""), user_names(shell), member.uid) if owners else member.uid
    member.gid = _number(owners.get("G", ""), group_names(shell), member.gid) if owners else member.gid
    member.uname = member.gname = "" if member.uid else "root"
    member.mode = attributes.mode & 0o7777
    if attributes.is_link:
        member.type, member.linkname = tarfile.SYMTYPE, dict.get(shell.files, path, "")
        archive.addfile(member)
    elif shell.files.is_directory(path):
        member.type = tarfile.DIRTYPE
        archive.addfile(member)
    else:
        data = shell.files[path].encode("utf-8", "surrogateescape")
        member.size = len(data)
        shell.budget.hold(2 * len(data))
        archive.addfile(member, io.BytesIO(data))


def _number(who: str, names: dict[int, str], own: int) -> int:
    return int(who) if who.isdigit() else next((number for number, name in names.items() if name == who), own)


def _unpack(shell: JobContext, order: Order, text: str) -> int:
    data = text.encode("utf-8", "surrogateescape")
    root = (shell.path(order.place) if order.place else shell.cwd).rstrip("/")
    if order.place and not shell.files.is_directory(root or "/"):
        said = f"tar: {order.place}: Cannot open: No such file or directory\ntar: Error is not recoverable: exiting now"
        shell.complain(
            said if shell.gnu else f"tar: can't change directory to '{order.place}': No such file or directory"
        )
        return 2 if shell.gnu else 1
    wanted = {name.rstrip("/"): False for _, name in order.files}
    try:
        if form := kind_of(data):
            data = unpacked(data, form)
        with tarfile.open(fileobj=io.BytesIO(data), mode="r:") as archive:
            shell.budget.spend(len(data) // 128)
            for member in archive:
                shell.budget.spend(80)
                shell.expect_text(member.size)
                _member(shell, order, archive, member, root, wanted)
    except Refused as refusal:
        if not shell.gnu:
            raise
        shell.complain(f"tar: {refusal.path.removeprefix(root + '/')}: Cannot open: {refusal.reason}")
        shell.complain("tar: Exiting with failure status due to previous errors")
        return 2
    except (tarfile.TarError, EOFError, OSError, ValueError):
        gnu = "tar: This does not look like a tar archive\ntar: Exiting with failure status due to previous errors"
        shell.complain(gnu if shell.gnu else "tar: invalid tar magic")
        return 2 if shell.gnu else 1
    missing = [name for name, found in wanted.items() if not found]
    for name in missing:
        shell.complain(f"tar: {name}: " + ("Not found in archive" if shell.gnu else "not found in archive"))
    if missing and shell.gnu:
        shell.complain("tar: Exiting with failure status due to previous errors")
    return (2 if shell.gnu else 1) if missing else 0


def _member(
    shell: Context, order: Order, archive: tarfile.TarFile, member: tarfile.TarInfo, root: str, wanted: dict[str, bool]
) -> None:
    """List or extract one member, if it is selected."""
    name = member.name.rstrip("/")
    chosen = [each for each in wanted if name == each or name.startswith(each + "/")]
    if "w" in order.flags:
        chosen += [each for each in wanted if glob(each).fullmatch(name)]
    if (wanted and not chosen) or order.leaves_out(name):
        return
    wanted.update(dict.fromkeys(chosen, True))
    shown = member.name.rstrip("/") + "/" * member.isdir()
    if "t" in order.flags:
        shell.write((_described(shell, member) if "v" in order.flags else "") + shown + "\n")
        return
    if "v" in order.flags:
        shell.write(shown + "\n", 2 if "O" in order.flags else 1)
    inside = "/".join(name.split("/")[order.stripped :])
    if "O" in order.flags:
        content = archive.extractfile(member)
        shell.write(content.read().decode("utf-8", "surrogateescape") if content is not None else "")
    elif inside:
        _put(shell, order, archive, member, shell.path(f"{root}/{inside}"))


def _described(shell: Context, member: tarfile.TarInfo) -> str:
    kind = "d" if member.isdir() else "l" if member.issym() else "-"
    mode = "".join(letter if member.mode >> (8 - at) & 1 else "-" for at, letter in enumerate("rwxrwxrwx"))
    owner = f"{member.uname or member.uid}/{member.gname or member.gid}"
    stamp = strftime("%Y-%m-%d %H:%M" if shell.gnu else "%Y-%m-%d %H:%M:%S", int(member.mtime) * SECOND)
    width = max(9, 19 - len(owner)) if shell.gnu else 9
    return f"{kind}{mode} {owner} {member.size:>{width}} {stamp} "


def _put(shell: Context, order: Order, archive: tarfile.TarFile, member: tarfile.TarInfo, path: str) -> None:
    folder = path.rstrip("/") if member.isdir() else path.rpartition("/")[0]
    for above in accumulate(folder.split("/")[1:], "{}/{}".format, initial=""):
        if above and not shell.files.is_directory(above):
            shell.store(above + "/", "")
    owner = {"uid": member.uid, "gid": member.gid} if not shell.identity.uid and "o" not in order.flags else {}
    if member.isdir():
        if not shell.identity.uid and folder:
            set_attributes(shell, folder, mode=member.mode & 0o7777, **owner)
        return
    if member.issym():
        shell.store(path, member.linkname)
        shell.describe(path, Attributes(0o120777, at=int(member.mtime) * SECOND))
        return
    content = archive.extractfile(member)
    if content is not None:
        shell.store(path, content.read().decode("utf-8", "surrogateescape"))
        at = shell.wall + shell.now if "m" in order.flags else int(member.mtime) * SECOND
        set_attributes(shell, path, mode=member.mode & 0o7777, at=at, **owner)
