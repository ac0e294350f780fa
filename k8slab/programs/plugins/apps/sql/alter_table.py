"""`ALTER TABLE`. SQLite supports few alterations, so the table is rebuilt and the new one replaces it."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.plugins.apps.sql.statements import parts
from k8slab.programs.plugins.apps.sql.tables import ALONE, bare, described, near

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.engine import Engine

ALTER = re.compile(
    r"alter\s+table\s+(if\s+exists\s+)?(?:only\s+)?(?:([\w`\"]+)\.)?([\w`\"]+)\s+(.*)", re.IGNORECASE | re.DOTALL
)
RULE = re.compile(r"(constraint|primary|unique|foreign|check|exclude)\b", re.IGNORECASE)
_INDEX = re.compile(r"add\s+(unique\s+|fulltext\s+)?(?:index|key)\s+([\w`]+)?\s*(\(.*\))", re.IGNORECASE | re.DOTALL)
UNSEEN = re.compile(
    r"(owner|set|enable|disable|force|no|cluster|replica|attach|detach|engine|auto_increment|comment|convert|default|"
    r"character|collate|row_format|validate|inherit|order|algorithm|lock|drop\s+foreign|drop\s+constraint)\b",
    re.IGNORECASE,
)
"""Matches the alterations that do not affect query results."""


UNIQUE = re.compile(r"\s+unique\b", re.IGNORECASE)
REFERENCE = re.compile(
    r"\s*\breferences\s+\S+?\s*(?:\([^)]*\))?(?:\s+on\s+(?:delete|update)\s+(?:set\s+\w+|no\s+action|\w+))*(?=\s|$)",
    re.IGNORECASE,
)


class Absent(Exception):
    """A column or table is missing or already exists. `what` is the kind of problem, and `name` the object."""

    def __init__(self, what: str, name: str) -> None:
        super().__init__(f"{what}: {name}")


class Change:
    """A table being altered: its columns and constraints, and the source of each column's values."""

    def __init__(self, engine: Engine, place: str, name: str) -> None:
        self.engine, self.place, self.name, self.target = engine, place, name, name
        self.lines = engine.definition(place, name)
        self.source = {bare(line.split()[0]): bare(line.split()[0]) for line in self.lines if not RULE.match(line)}
        self.after: list[str] = []

    def _at(self, column: str) -> int:
        for at, line in enumerate(self.lines):
            if not RULE.match(line) and bare(line.split()[0]).lower() == bare(column).lower():
                return at
        raise Absent("no such column", bare(column))

    def add(self, text: str) -> None:
        """Apply `ADD [COLUMN] ...`, which can also add a constraint."""
        found = re.match(r"(?:column\s+)?(if\s+not\s+exists\s+)?(.*)", text, re.IGNORECASE | re.DOTALL)
        assert found is not None
        line, place = _position(described(near(found[2], self.place, *self.engine.names[: self.place == "main"])))
        if key := re.match(r"(?:constraint\s+\S+\s+)?primary\s+key\s*\(\s*([\w\"`]+)\s*\)", line, re.IGNORECASE):
            at = self._at(key[1])
            if ALONE in self.lines[at]:  # the auto-increment column now becomes the primary key
                self.lines[at] = self.lines[at].replace(ALONE, "")
                return
        if re.match(r"(?:constraint\s+\S+\s+)?primary\s+key\b", line, re.IGNORECASE) and any(
            each.key for each in self.engine.columns(self.place, self.name)
        ):
            raise Absent("multiple primary keys", self.name)
        if RULE.match(line):
            self.lines.append(line)
            return
        name = bare(line.split()[0])
        if name in self.source:
            if found[1]:
                return
            raise Absent("duplicate column name", name)
        last = max((at for at, each in enumerate(self.lines) if not RULE.match(each)), default=-1) + 1
        self.lines.insert(0 if place == "" else self._at(place) + 1 if place else last, line)

    def drop(self, text: str) -> None:
        """Apply `DROP [COLUMN] ...`."""
        found = re.match(r"(?:column\s+)?(if\s+exists\s+)?([\w`\"]+)", text, re.IGNORECASE)
        name = bare(found[2]) if found else ""
        if found and found[1] and name not in self.source:
            return
        del self.lines[self._at(name)]
        self.source.pop(name, None)
        word = re.compile(rf"\b{re.escape(name)}\b")
        self.lines = [line for line in self.lines if not (RULE.match(line) and word.search(line))]

    def free(self, rule: str) -> bool:
        """Apply `DROP CONSTRAINT`, by explicit name or the name derived from a column.

        Return whether anything changed.
        """
        before = [*self.lines]
        self.lines = [
            line for line in before if not re.match(rf"constraint\s+[`\"]?{re.escape(rule)}\b", line, re.IGNORECASE)
        ]
        found = re.fullmatch(rf"{re.escape(self.name)}_(\w+)_(fkey|key)", rule)
        if found and self.lines == before:
            column, word = found[1], r"references|foreign" if found[2] == "fkey" else "unique"
            own = re.compile(rf"(?:foreign\s+key|unique)\s*\(\s*[`\"]?{column}[`\"]?\s*\)", re.IGNORECASE)
            self.lines = [
                line for line in before if not (RULE.match(line) and own.search(line) and re.search(word, line, re.I))
            ]
            inline = UNIQUE if found[2] == "key" else REFERENCE
            self.lines = [inline.sub("", line) if not RULE.match(line) and bare(line.split()[0]) == column else line
                          for line in self.lines]  # fmt: skip
        return self.lines != before

    def replace(self, old: str, text: str) -> None:
        """Apply `CHANGE old new ...` or `MODIFY ...`."""
        line, _ = _position(described(text))
        at, name = self._at(old), bare(line.split()[0])
        if "primary key" in self.lines[at].lower() and "primary key" not in line.lower():
            line += " primary key"
        self.lines[at] = line
        self.source[name] = self.source.pop(bare(old))

    def alter(self, column: str, text: str) -> None:
        """Apply `ALTER [COLUMN] c` with `TYPE ...`, or with `SET` or `DROP` of a default or `NOT NULL`."""
        at = self._at(column)
        name, kind, *_ = [*self.lines[at].split(None, 1), ""]
        found = re.match(r"(?:set\s+data\s+)?type\s+(.*?)(?:\s+using\b.*)?$", text, re.IGNORECASE | re.DOTALL)
        if re.match(r"set\s+default\s+nextval\b|add\s+generated\b", text, re.IGNORECASE):
            if "autoincrement" in kind:
                return
            kind = f"integer primary key autoincrement /*:{kind.split()[0].lower()}{ALONE}*/"
        elif found:
            rest = re.search(r"\s(not null|null|default|unique|primary|references|check)\b.*", kind, re.I | re.DOTALL)
            kind = described(f"{name} {found[1]}").split(None, 1)[1] + (rest[0] if rest else "")
        elif re.match(r"set\s+not\s+null", text, re.IGNORECASE):
            kind += " not null" if "not null" not in kind.lower() else ""
        elif re.match(r"drop\s+not\s+null", text, re.IGNORECASE):
            kind = re.sub(r"\s*\bnot\s+null\b", "", kind, flags=re.IGNORECASE)
        else:
            kind = re.sub(r"\s*\bdefault\s+(\(.*?\)\)|'[^']*'|\S+)", "", kind, flags=re.IGNORECASE)
            if found := re.match(r"set\s+(default\s+.*)", text, re.IGNORECASE | re.DOTALL):
                kind += " " + described(f"{name} {found[1]}").split(None, 1)[1]
        self.lines[at] = f"{name} {kind}"

    def finish(self) -> None:
        """Replace the old table with the altered one."""
        link, full = self.engine.link, f'"{self.place}"."{self.name}"'
        indexes = link.execute(
            f"select sql from \"{self.place}\".sqlite_master where type = 'index' and tbl_name = ? and sql is not null",
            (self.name,),
        ).fetchall()
        counted = self.engine.counts(self.place, self.name)
        last = (
            link.execute(f'select seq from "{self.place}".sqlite_sequence where name = ?', (self.name,)).fetchall()
            if counted
            else []
        )
        link.execute(f'create table "{self.place}"."+new" ({", ".join(self.lines)})')
        if self.source:
            new, old = (", ".join(f'"{each}"' for each in names) for names in (self.source, self.source.values()))
            link.execute(f'insert into "{self.place}"."+new" ({new}) select {old} from {full}')
        link.execute(f"drop table {full}")
        link.execute(f'alter table "{self.place}"."+new" rename to "{self.name}"')
        if last and self.engine.counts(self.place, self.name):
            link.execute(f'delete from "{self.place}".sqlite_sequence where name = ?', (self.name,))
            link.execute(f'insert into "{self.place}".sqlite_sequence values (?, ?)', (self.name, last[0][0]))
        for (text,) in indexes:
            words = re.search(r"\((.*)\)", text, re.DOTALL)
            if words and set(re.findall(r"\w+", words[1])) & {*self.source}:
                link.execute(re.sub(r"(?i)^(create\s+(?:unique\s+)?index\s+)", rf'\1"{self.place}".', text))
        for text in self.after:
            link.execute(text)


def unlink(engine: Engine, place: str, name: str, gone: str) -> None:
    """Remove a table's foreign keys that reference a dropped table."""
    link = engine.link
    link.execute("pragma foreign_keys = off")
    link.execute("pragma legacy_alter_table = on")
    try:
        change = Change(engine, engine.place(place), name)
        rule = re.compile(
            rf"\s*\breferences\s+[`\"]?{re.escape(gone)}\b[`\"]?\s*(?:\([^)]*\))?"
            r"(?:\s+on\s+(?:delete|update)\s+(?:set\s+\w+|no\s+action|\w+))*",
            re.IGNORECASE,
        )
        change.lines = [rule.sub("", line) for line in change.lines if not (RULE.match(line) and rule.search(line))]
        change.finish()
    finally:
        link.execute("pragma legacy_alter_table = off")
        link.execute("pragma foreign_keys = on")


def _position(line: str) -> tuple[str, str | None]:
    """Split a column definition from its position: the column it follows, "" for FIRST, or None."""
    found = re.search(r"\s+(first|after\s+([\w`]+))\s*$", line, re.IGNORECASE)
    return (line[: found.start()], bare(found[2] or "")) if found else (line, None)


def altered(engine: Engine, found: re.Match[str]) -> None:
    """Run `ALTER TABLE`. Raises sqlite3.Error and Absent."""
    place, name = engine.place(bare(found[2] or "")) or "main", bare(found[3])
    if name not in engine.tables(place):
        if found[1]:
            return
        raise Absent("no such table", name)
    link = engine.link
    link.execute("pragma foreign_keys = off")
    link.execute("pragma legacy_alter_table = on")
    try:
        change = Change(engine, place, name)
        rest = [action for action in parts(found[4]) if not _renamed(engine, change, action)]
        seen = [_applied(change, action) for action in rest]
        if True in seen:
            change.finish()
    finally:
        link.execute("pragma legacy_alter_table = off")
        link.execute("pragma foreign_keys = on")


def _renamed(engine: Engine, change: Change, action: str) -> bool:
    """Apply a RENAME action with SQLite, which also updates references. Return whether the action was a rename."""
    full = f'"{change.place}"."{change.name}"'
    engine.link.execute("pragma legacy_alter_table = off")
    if found := re.match(r"rename\s+(?:column\s+)?([\w`\"]+)\s+to\s+([\w`\"]+)", action, re.IGNORECASE):
        if found[1].lower() not in ("constraint", "index", "key"):
            engine.link.execute(f"alter table {full} rename column {found[1]} to {found[2]}")
    elif found := re.match(r"rename\s+(?:to\s+|as\s+)?([\w`\"]+)$", action, re.IGNORECASE):
        engine.link.execute(f"alter table {full} rename to {found[1]}")
    engine.link.execute("pragma legacy_alter_table = on")
    return action[:6].lower() == "rename"


def _applied(change: Change, action: str) -> bool:
    """Record an action in the pending change. Return False if there is nothing to record."""
    verb, _, rest = action.partition(" ")
    verb, rest = verb.lower(), rest.strip()
    if index := _INDEX.match(action):
        first = index[2] or re.findall(r"[\w`]+", index[3])[0]
        name = f'"{change.place}"."{change.name}.{bare(first)}"'
        change.engine.link.execute(f'create {"unique " if index[1] else ""}index {name} on "{change.name}" {index[3]}')
        return False
    if found := re.match(r"drop\s+(?:index|key)\s+([\w`]+)", action, re.IGNORECASE):
        change.engine.link.execute(f'drop index "{change.place}"."{change.name}.{bare(found[1])}"')
        return False
    if verb == "alter" and (found := re.match(r"(?:column\s+)?([\w`\"]+)\s+(.*)", rest, re.IGNORECASE | re.DOTALL)):
        change.alter(found[1], found[2])
    elif verb in ("change", "modify"):
        words = re.sub(r"^column\s+", "", rest, flags=re.IGNORECASE)
        change.replace(words.split()[0], words.split(None, 1)[1] if verb == "change" else words)
    elif verb == "add":
        change.add(rest)
    elif found := re.match(r"drop\s+constraint\s+(?:if\s+exists\s+)?[`\"]?(\w+)", action, re.IGNORECASE):
        return change.free(found[1])
    elif UNSEEN.match(action):
        return False
    elif verb == "drop":
        change.drop(rest)
    else:
        raise Absent(f'near "{verb}"', "syntax error")
    return True
