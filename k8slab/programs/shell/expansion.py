"""Word expansion: variables, `$(...)`, `$((...))` and globs."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterable
from contextlib import suppress
from typing import TYPE_CHECKING, Any, cast

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime import costs
from k8slab.programs.runtime.appended_files import OMITTED, abridged, weight
from k8slab.programs.runtime.globs import glob, is_pattern, literal, unquoted
from k8slab.programs.runtime.outcome import CHUNK, HOARD, MAX_TEXT, Leave
from k8slab.programs.runtime.users import users
from k8slab.programs.shell.arithmetic import DEPTH, Arithmetic, ArithmeticFault
from k8slab.programs.shell.braces import alternatives
from k8slab.programs.shell.parameters import KEPT, chosen, kept, substituted
from k8slab.programs.shell.process_state import Surroundings
from k8slab.programs.shell.syntax import Node, Parser, ShellSyntaxError, Word
from k8slab.programs.shell.tracing import spelt

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

WEIGHTY = 1 << 20
"""The granularity with which the memory of variables is counted, in bytes."""
BREAK = None
"""Marker between the parts of a word that starts a new field."""
SOLID = "\0solid\0"
"""Marker among the parts of a word that keeps the field even if it is empty."""


class Expansion(Surroundings):
    """The layer of the shell interpreter that expands words."""

    counted_from = 0
    """The time offset from which `$SECONDS` counts."""
    drawn = 0
    """The number of times that `$RANDOM` has been read."""
    job = 0
    """The PID of the current background job, or 0 in the foreground."""
    began = 0
    """The subshell depth at which this shell was started."""
    last_word = ""
    """The last argument of the previous command: `$_`."""
    current: tuple[Word, ...] = ()
    """The words of the last simple command that ran outside a trap."""

    def capture(self, node: Node) -> str:
        """Run a node in a subshell and return what it prints."""
        raise NotImplementedError

    def connect(self, direction: str, node: Node) -> str:
        """Run a command whose output (or input) is a file, and return its path."""
        raise NotImplementedError

    # -- words ------------------------------------------------------------------------------------------------------

    def fields(self, words: tuple[Word, ...]) -> list[str]:
        """Expand words into arguments, with field splitting and glob expansion of the unquoted parts."""
        found: list[str] = []
        for word in words:
            for one in self._braces(word) if self.dialect == "bash" else (word,):
                found.extend(self.field(one))
        return found

    def field(self, word: Word) -> list[str]:
        """Expand one word into fields."""
        if len(word) == 1 and word[0][0] == "text" and (word[0][2] or not re.search(r"[*?\[~]|[+@!]\(", word[0][1])):
            return [word[0][1]]
        parts: list[str | None] = []
        self.budget.spend(4)
        word = self._spliced(word)
        for index, (kind, value, quoted) in enumerate(word):
            if kind == "text" and not quoted:
                parts += [SOLID, self._home(value) if not index else value]
            elif kind == "variable" and self._many(value):
                for number, each in enumerate(self.values(value)):
                    self.budget.spend(6 + len(each) // 64)
                    parts.extend([BREAK] * bool(number))
                    parts.extend([SOLID, literal(each)] if quoted else self._unquoted(each))
            elif not quoted:
                parts.extend(self._unquoted(self.piece(kind, value)))
            elif kind != "text" or value or not self._empty_list(word):
                parts += [SOLID, literal(text := self.piece(kind, value))]
                self.budget.spend(len(text) // 64)
        return [path for field in _joined(parts) for path in self._files(field)]

    def _spliced(self, word: Word) -> Word:
        """Return a word with the operands of forms like `${name:+--name "$name"}` inserted.

        This preserves the quoting of the operands.
        """
        found: list[Any] = []
        for piece in word:
            kind, value, _ = piece
            inner = chosen(self, *value) if kind == "variable" and value[2] in (":+", "+", ":-", "-") else None
            if not inner:
                found.append(piece)
                continue
            for kind, value, quoted in self._spliced(inner):
                found.append(
                    ("split", self._home(value), False) if kind == "text" and not quoted else (kind, value, quoted)
                )
        return tuple(found)

    def _empty_list(self, word: Word) -> bool:
        """Return whether the word contains a list such as `"$@"`, which yields no field when empty."""
        return any(kind == "variable" and self._many(value) for kind, value, _ in word)

    def _unquoted(self, text: str) -> list[str | None]:
        """Split the result of an unquoted expansion. Wildcards stay active, and backslashes are literal."""
        self.budget.spend(len(text) // 64)
        parts = self._split(text)
        return [part and part.replace("\\", "\\\\") for part in parts] if "\\" in text else parts

    def _split(self, text: str) -> list[str | None]:
        """Split text at the characters of IFS, and return the pieces with BREAK markers between them."""
        separators = self.vars.get("IFS", " \t\n")
        breaks = sum(map(text.count, separators))
        if not breaks:
            return [text]
        self.budget.spend(10 + 5 * breaks)
        blanks = "".join(each for each in separators if each in " \t\n")
        others = "".join(each for each in separators if each not in " \t\n")
        gap = f"[{re.escape(blanks)}]" if blanks else "(?!)"
        sign = f"[{re.escape(others)}]" if others else "(?!)"
        first, *pieces = re.split(f"(?:{gap})*+({sign})(?:{gap})*|(?:{gap})+", text)
        found: list[str | None] = [first]
        for separator, piece in zip(pieces[::2], pieces[1::2], strict=True):
            # Adjacent non-blank separators enclose an empty field.
            found += [SOLID, BREAK, piece] if separator else [BREAK, piece]
        return found

    def words_of(self, text: str) -> list[str]:
        """Split text as `read` does.

        Surrounding blanks are dropped, and empty fields between non-blank separators are kept.
        """
        text = text.strip("".join(each for each in self.vars.get("IFS", " \t\n") if each in " \t\n"))
        return _joined(self._split(text)) if text else []

    def _files(self, field: str) -> list[str]:
        """Return the file names that match a glob pattern, or the text itself if none match."""
        if is_pattern(field) and "f" not in self.options:
            found = sorted(self._matching(field))
            if found or "nullglob" in self.options:
                return found
        return [unquoted(field)]

    def _matching(self, pattern: str) -> list[str]:
        absolute = pattern.startswith("/")
        found = [""] if not absolute else ["/"]
        for part in [part for part in pattern.split("/") if part]:
            following: list[str] = []
            for base in found:
                if part == "**" and "globstar" in self.options:
                    top = self.path(base or ".").rstrip("/")
                    following += [base + f"{path[len(top) :]}/"[1:] for path in self.files.walk(top or "/")]
                    continue
                if not is_pattern(part):
                    following.append(base + unquoted(part) + "/")
                    continue
                wanted = glob(part)
                own = [".", ".."] if part[0] == "." and self.dialect != "bash" else []
                for name in [*own, *self.files.names(self.path(base) if base else self.cwd)]:
                    self.budget.spend(3)
                    if wanted.fullmatch(name) and (name[0] != "." or part[0] == "." or "dotglob" in self.options):
                        following.append(base + name + "/")
            self.budget.spend(5 * len(following))
            found = following
        tail = "/" if pattern.endswith("/") else ""
        paths = [path.rstrip("/") + tail for path in found]
        return [path for path in paths if path and self.files.exists(self.path(path))]

    def _home(self, text: str) -> str:
        """Expand a leading `~` in a word. In bash, it may also follow `NAME=`."""
        found = re.match(r"(\w+=)?~([-\w]*)(?=/|$)", text) if "~" in text else None
        if found is None or (found[1] and self.dialect != "bash"):
            return text
        homes = (
            {each.name: each.home for each in users(cast("Context", self))}
            if found[2]
            else {"": self.vars.get("HOME", "/root")}
        )
        return (found[1] or "") + homes.get(found[2], f"~{found[2]}") + text[found.end() :]

    def _braces(self, word: Word) -> list[Word]:
        """Perform bash's brace expansion (`a{1,2}`, `{1..3}`), also in words that contain variables."""
        if not any(kind == "text" and not quoted and "{" in value for kind, value, quoted in word):
            return [word]
        # Pieces that are not plain text are replaced by their index between two NUL bytes, and restored later.
        marked = "".join(
            each[1] if each[0] == "text" and not each[2] and "\0" not in each[1] else f"\0{at}\0"
            for at, each in enumerate(word)
        )
        return [
            tuple(
                word[int(part)] if at % 2 else ("text", part, False) for at, part in enumerate(text.split("\0")) if part
            )
            for text in alternatives(marked, self.budget)
        ]

    def text(self, word: Word) -> str:
        """Expand a word into one string, without field splitting."""
        found = [self.piece(kind, value) for kind, value, _ in word]
        self.budget.check(sum(map(len, found)))
        if word and word[0][0] == "text" and not word[0][2]:
            found[0] = self._home(found[0])
        return "".join(found)

    def pattern(self, word: Word) -> str:
        """Expand a word into a pattern in which the quoted parts match literally."""
        return "".join(
            literal(self.piece(kind, value)) if quoted else self.piece(kind, value) for kind, value, quoted in word
        )

    def piece(self, kind: str, value: Any) -> str:
        """Expand one piece of a word."""
        if kind in ("text", "split"):
            return value
        if kind == "command":
            return self.capture(value).rstrip("\n")
        if kind == "arithmetic":
            return str(self.arithmetic(self.text(value)))
        if kind == "unended":
            self.fault(f"warning: here-document at line {self.line} delimited by end-of-file (wanted `{value}')")
            return ""
        if kind == "process":
            return self.connect(*value)
        return self.vars.get("IFS", " ")[:1].join(self.values(value))

    def trace(self, text: str) -> None:
        """Print a `set -x` trace line after the expanded PS4.

        Bash repeats the first character of PS4 for each nested `$(...)`.
        """
        sign = self.vars.get("PS4", "+ ")
        if "$" in sign:
            held = self.options, self.status, self.line
            self.options = self.options - {"x", "u"}
            with suppress(ShellSyntaxError):
                sign = self.text(tuple(Parser(sign, self.dialect).double("")))
            self.options, self.status, self.line = held
        self.complain(sign[:1] * (self.captures_within * (self.dialect == "bash")) + sign + text)

    # -- variables --------------------------------------------------------------------------------------------------

    @staticmethod
    def _many(value: tuple[Any, ...]) -> bool:
        """Return whether a variable expands to one word per element, like `$@` and `${a[@]}`."""
        name, subscript, operator, _ = value
        return operator == "names" or (
            operator != "length" and (name == "@" or (subscript is not None and subscript == (("text", "@", False),)))
        )

    def values(self, value: tuple[Any, ...]) -> list[str]:
        """Return the values of a parameter expansion: one string, or several for `$@`."""
        found = substituted(self, *value)
        self.budget.spend(1 + len(found) // 4 + sum(map(len, found)) // 4096)
        return found

    def get(self, name: str) -> str | None:
        """Return the value of a variable or shell parameter, or None if it is unset."""
        name = self.referred(name)
        if name in self.vars:
            return self.vars[name]
        if name.isdigit():
            number = int(name)
            if not number:
                return self.name
            return self.arguments[number - 1] if number <= len(self.arguments) else None
        if name in self.arrays:
            array = self.arrays[name]
            return array.get(0, array.get("0"))
        return self._special(name)

    def referred(self, name: str) -> str:
        """Return the target of a name reference (`declare -n`), or the name itself."""
        return self.vars.get(name, name) if "n" in self.kinds.get(name, "") else name

    def _special(self, name: str) -> str | None:
        if name in ("@", "*"):
            return (self.vars.get("IFS", " ")[:1]).join(self.arguments)
        if name == "!":
            return next((str(job.pid) for job in reversed([*self.inherited, *self.jobs])), "")
        if name == "RANDOM" and self.dialect != "dash":
            self.drawn += 1
            return str(int.from_bytes(self.chance(f"RANDOM{self.drawn}")[:2]) >> 1)
        usual = "hB" * (self.dialect == "bash") + "c" * (not self.from_file and not self.is_terminal)
        values = {
            "?": str(self.status), "$": str(self.pid), "#": str(len(self.arguments)), "PWD": self.cwd,
            "-": "".join(letter for letter in "aefhuvxBCEc" if letter in self.options or letter in usual),
            "PPID": "0", "OPTIND": "1", "LINENO": str(self.line), "IFS": " \t\n",
        }  # fmt: skip
        if name in KEPT and self.dialect == "bash":
            return next(iter(kept(self, name)), None)
        if name == "BASH_COMMAND" and self.dialect == "bash":
            return spelt(self.current)
        if self.dialect == "bash":
            now = self.wall + self.now
            values.update(SECONDS=str((self.now - self.counted_from) // SECOND), BASHPID=str(self.job or self.pid))
            values["_"] = self.last_word
            values["EPOCHREALTIME"] = f"{now // SECOND}.{now % SECOND:06d}"
            values["BASH_SUBSHELL"] = str(self.nesting)
            uid = str(self.identity.uid)
            values.update(
                SHELL="/bin/bash",
                TERM="dumb",
                UID=uid,
                EUID=uid,
                BASH_VERSION="5.2.15(1)-release",
                BASH="/bin/bash",
                HOSTTYPE="x86_64",
            )
            values.update(
                HOSTNAME=self.hostname, EPOCHSECONDS=str((self.wall + self.now) // SECOND), OSTYPE="linux-gnu"
            )
        return values.get(name)

    @property
    def hostname(self) -> str:
        """The container's host name."""
        return self.files.get("/etc/hostname", "").strip() or self.env.get("HOSTNAME", "localhost")

    def chance(self, name: str) -> bytes:
        """Return 32 pseudo-random bytes that are the same in each replay of this script."""
        return hashlib.sha256(f"{self.env.get('HOSTNAME')}/{self.wall}/{self.pid}/{name}".encode()).digest()

    def put(self, name: str, value: str) -> None:
        """Set a variable, or an element: `a[1]`."""
        name, _, subscript = self.referred(name).partition("[")
        if name in self.readonly:
            self.fault(f"{name}: " + ("readonly variable" if self.dialect == "bash" else "is read only"))
            raise Leave(1 if self.dialect == "bash" else 2)
        if name == "SECONDS" and self.dialect == "bash" and value.isdigit():
            self.counted_from = self.now - int(value) * SECOND
            return
        value = self.of_kind(name, value)
        value = self._weighed(self.vars.get(name, ""), value)
        if subscript:
            self.put_element(name, subscript.rstrip("]"), value)
        elif name in self.arrays:
            self.replace_values((self.arrays[name].get(0, ""),), (value,))
            self.arrays[name][0] = value
        else:
            self.replace_values((self.vars.get(name, ""),), (value,))
            self.vars[name] = value
            if "a" in self.options:
                self.exported.add(name)

    def replace_values(self, old: Iterable[str], new: Iterable[str] = ()) -> None:
        """Count the memory of new values of variables in place of old ones. Raises OutOfMemory."""
        more = costs.memory_of(new) - costs.memory_of(old)
        if more:
            self.budget.check(more)
            self.budget.stored = max(0, self.budget.stored + more)

    def forget(self, name: str) -> None:
        """Remove a variable or an array."""
        self.replace_values([self.vars.pop(name, ""), *self.arrays.pop(name, {}).values()])

    def _weighed(self, before: str, value: str) -> str:
        """Count a large value as container memory, and return it, abridged if it is too long to store."""
        if more := (min(weight(value), HOARD) // WEIGHTY - weight(before) // WEIGHTY) * WEIGHTY:
            self.sleep(max(0, more) // CHUNK * SECOND // 50)
            self.effects.append((self.now, "memory", more, None))
        if weight(value) >= HOARD:
            self.block()  # The script blocks until the kernel or the kubelet kills it.
        return abridged(value) if len(value) > MAX_TEXT or OMITTED in value else value

    def of_kind(self, name: str, value: str) -> str:
        """Return a value converted according to the variable's `declare -i`, `-u` or `-l` attribute."""
        kinds = self.kinds.get(name, "")
        if "i" in kinds:
            return str(self.arithmetic(value))
        return value.upper() if "u" in kinds else value.lower() if "l" in kinds else value

    def put_element(self, name: str, subscript: str, value: str) -> None:
        """Set an element of an array."""
        if name in self.vars:
            self.arrays[name] = {0: self.vars.pop(name)}
        array = self.arrays.setdefault(name, {})
        key = self.key(array, subscript)
        self.replace_values((array.get(key, ""),), (value,))
        array[key] = value

    def key(self, array: dict[Any, str], subscript: str) -> Any:
        """Return the key for a subscript: a number, or a string in an associative array (`declare -A`)."""
        if "" in array or isinstance(next(reversed(array), 0), str) or isinstance(next(iter(array), 0), str):
            return subscript
        number = self.arithmetic(subscript)
        self.budget.spend(len(array) // 32 if number < 0 else 0)
        return number if number >= 0 else max(array, default=-1) + 1 + number

    def arithmetic(self, text: str, command: str = "") -> int:
        """Evaluate `$((...))`, with unknown names as 0.

        An error ends the script, except in bash when `command` is given.
        """
        if self.dialect == "dash" and re.search(r"\w(\+\+|--)\s*$", text):
            self.fault(f'arithmetic expression: expecting primary: "{text}"')
            raise Leave(2)
        if self.dialect == "bash":
            text = text.replace('"', "")
        self.budget.spend(5 + len(text))
        try:
            return Arithmetic(text, self._operand, self.put).value()
        except (ArithmeticFault, RecursionError) as error:
            fault = error if isinstance(error, ArithmeticFault) else ArithmeticFault(DEPTH, text)
            self.fault(fault.told(self.dialect, text), command if self.dialect == "bash" else "")
            if command and self.dialect == "bash":
                return 0
            raise Leave(1 if self.dialect == "bash" else 2) from None

    def _operand(self, name: str) -> str:
        name, _, subscript = name.partition("[")
        if subscript:
            array = self.arrays.get(name, {})
            return array.get(self.key(array, subscript.rstrip("]")), "")
        return self.get(name) or ""


def _joined(parts: list[str | None]) -> list[str]:
    fields, text, stays = [], "", False
    for part in (*parts, BREAK):
        if part is BREAK:
            fields += [text] * (stays or bool(text))
            text, stays = "", False
        elif part is SOLID:
            stays = True
        else:
            text += part
    return fields
