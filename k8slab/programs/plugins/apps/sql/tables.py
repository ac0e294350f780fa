"""Translation of MySQL's and PostgreSQL's `CREATE TABLE` and `CREATE INDEX` to SQLite.

Details that SQLite cannot express are kept in SQL comments. For example, `/*:bigint*/` after an auto-increment column
is its declared type.
"""

from __future__ import annotations

import re

from k8slab.programs.plugins.apps.sql.statements import parts, placed

HEAD = re.compile(
    r"create\s+(?:temporary\s+|temp\s+|unlogged\s+)?table\s+(if\s+not\s+exists\s+)?(?:([\w`\"]+)\.)?([\w`\"]+)\s*\((.*)\)",
    re.IGNORECASE | re.DOTALL,
)
_INDEX = re.compile(
    r"create\s+(unique\s+)?(?:fulltext\s+|spatial\s+)?index\s+(?:concurrently\s+)?(if\s+not\s+exists\s+)?"
    r"(?:(?!on\b)([\w`\"-]+)\s+)?on\s+(?:only\s+)?(?:([\w`\"]+)\.)?([\w`\"]+)\s*(?:using\s+(\w+)\s*)?\((.*)\)(.*)",
    re.IGNORECASE | re.DOTALL,
)
COUNTING = re.compile(
    r"\bauto_increment\b|\b(?:big|small)?serial\b|\bgenerated\s+(?:always|by\s+default)\s+as\s+identity", re.I
)
_REPLACED = (
    (r"\s+comment\s*=?\s*'[^']*'", ""),
    (r"\s+(?:character\s+set|charset|collate)\s+[\w\"]+", ""),
    (r"\s+on\s+update\s+(?:current_timestamp|now)(?:\s*\(\d*\))?", ""),
    (r"\b((?:enum|set)\s*\([^)]*\))", r'"\1"'),
    (r"::\w+(?:\s+(?:varying|precision|with(?:out)?\s+time\s+zone))?(?:\(\d+\))?(?:\[\])?", ""),
    (r"\bdefault\s+(?:current_timestamp|now|localtimestamp)\s*\(\d+\)", "default current_timestamp"),
    (r"\bdefault\s+(current_(?:timestamp|date|time))\s*\(\)", r"default \1"),
    (r"\bdefault\s+(\w+\([^)]*\))", r"default (\1)"),
    (r"\b(timestamp|time)(\s*\(\d\))?\s+with\s+time\s+zone", r"\1tz"),
    (r"\b(timestamp|time)(\s*\(\d\))?\s+without\s+time\s+zone", r"\1"),
    (r"\bcharacter\s+varying", "varchar"),
    (r"(\w+(?:\(\d+\))?)\s*\[\d*\]", r'"\1[]"'),
    (
        r"\breferences\s+[\w\"]+\.[\w\"]+\s*(?:\([^)]*\))?(?:\s+on\s+(?:delete|update)\s+(?:set\s+\w+|no\s+action|\w+))*",
        "",
    ),
)
_TEXTS = re.compile(r"(\S+\s+(?:(?:var)?char|(?:tiny|medium|long)?text)\b(?:\s*\(\d+\))?)", re.IGNORECASE)
_UNSIGNED = re.compile(r"\b(\w+\s*\([\d,\s]+\)\s+unsigned(?:\s+zerofill)?)", re.IGNORECASE)
ALONE = " alone"
"""Marks an auto-increment column that is not its table's primary key."""
_TYPES = {"bigserial": "bigint", "serial": "integer", "smallserial": "smallint"}


NO_COLUMN = "(none)"
"""The placeholder column for a table without columns, which PostgreSQL allows and SQLite does not."""


def bare(name: str) -> str:
    """Return a name without its quotes."""
    return name.strip('`"')


def prepared(text: str, schema: str, mysql: bool = False) -> list[str]:
    """Translate CREATE TABLE or CREATE INDEX to SQLite statements. Other statements are returned unchanged.

    Args:
        text: the statement.
        schema: the current database.
        mysql: whether strings compare case-insensitively and index names are scoped to their table.
    """
    text = placed(text, {schema: "main"}) if schema else text
    if found := HEAD.match(text):
        return _table(found, mysql)
    if found := _INDEX.match(text):
        return [_index(found, mysql)]
    return [text]


def near(part: str, *places: str) -> str:
    """Remove the database name from a foreign key that references the table's own database.

    >>> near("a int references public.users(id)", "main", "public")
    'a int references users(id)'
    """
    return re.sub(rf"(\breferences\s+)\"?(?:{'|'.join(places)})\"?\.", r"\1", part, flags=re.IGNORECASE)


def _table(found: re.Match[str], mysql: bool) -> list[str]:
    place, name = bare(found[2] or "main"), bare(found[3])
    there = [_without_extras(near(part, place)) for part in parts(found[4])]
    counting = {bare(part.split()[0]) for part in there if COUNTING.search(part)}
    lines = [line for part in there if (line := column(part, counting, mysql))]
    if not mysql and not any(re.search(r"\bprimary\s+key\b", part, re.IGNORECASE) for part in there):
        lines = [line.replace("*/", ALONE + "*/") if "autoincrement" in line else line for line in lines]
    if not mysql and not found[4].strip():
        lines = [f'"{NO_COLUMN}"']
    made = [f'create table {found[1] or ""}"{place}"."{name}" ({", ".join(lines)})']
    for part in there:
        if index := re.match(r"(?:key|index)\s+([\w`]+)?\s*(\(.*\))", part, re.IGNORECASE | re.DOTALL):
            first = bare(re.findall(r"[\w`]+", index[2])[0])
            full = f'"{place}"."{name}.{bare(index[1] or first)}"'
            made.append(f'create index if not exists {full} on "{name}" {_plain(index[2])}')
    return made


def _plain(columns: str) -> str:
    """Return an index's columns without the parts that SQLite lacks: prefix lengths and operator classes."""
    columns = re.sub(r"([\w`\"]+)\s*\(\d+\)", r"\1", columns)
    return re.sub(r"\s+\w+_ops\b|\s+nulls\s+(?:first|last)", "", columns, flags=re.IGNORECASE)


def _index(found: re.Match[str], mysql: bool) -> str:
    unique, absent, name, place, table, method, inner, rest = found.groups()
    columns = [bare(part.split()[0]) for part in parts(inner)]
    name = bare(name or "_".join([bare(table), *columns, "idx"]))
    own = f"{bare(table)}.{name}" if mysql else name
    how = f" /*:{method.lower()}*/" if method and method.lower() != "btree" else ""
    where = rest if re.match(r"\s*where\b", rest, re.IGNORECASE) else ""
    full = f'"{bare(place or "main")}"."{own}"'
    return f"create {unique or ''}index {absent or ''}{full} on {table} ({_plain(inner)}){where}{how}"


def _without_extras(part: str) -> str:
    for pattern, text in _REPLACED:
        part = re.sub(pattern, text, part, flags=re.IGNORECASE)
    return part


def column(part: str, counting: set[str], mysql: bool = False) -> str:
    """Translate a column or constraint to SQLite. Return "" for a plain index or an auto-increment column's key."""
    if re.match(r"(?:unique\s+|fulltext\s+)?(?:key|index)\b", part, re.IGNORECASE):
        columns = re.search(r"\(.*\)", part, re.DOTALL)
        index = re.match(r"unique\s+(?:key|index)\s+([\w`]+)", part, re.IGNORECASE)
        named = f"constraint {index[1]} " if index else ""
        return f"{named}unique {_plain(columns[0])}" if columns and part.lower().startswith("unique") else ""
    if re.match(r"(?:constraint\s+\S+\s+)?foreign\s+key\s*\([^)]*\)\s*$", part, re.IGNORECASE):
        return ""  # the key referenced a table in another database, which SQLite does not support
    key = re.match(r"(?:constraint\s+\S+\s+)?primary\s+key\s*\((.*)\)", part, re.IGNORECASE)
    if key and bare(key[1].strip()) in counting:
        return ""
    name = part.split()[0]
    if bare(name) not in counting:
        part = _UNSIGNED.sub(r'"\1"', part)
        return _TEXTS.sub(r"\1 collate nocase", part, count=1) if mysql else part
    kind = re.match(r"\S+\s+(\w+(?:\s*\(\d+\))?(?:\s+unsigned)?)", part, re.IGNORECASE)
    declared = kind[1].lower() if kind else "integer"
    return f"{name} integer primary key autoincrement /*:{_TYPES.get(declared, declared)}*/"


def described(part: str) -> str:
    """Translate a single added or changed column or constraint, as `column` does for whole tables."""
    part = _without_extras(part)
    return column(part, {bare(part.split()[0])} if COUNTING.search(part) else set())


def shown_type(declared: str, mysql: bool) -> str:
    """Return a column's type as MySQL or PostgreSQL displays it.

    >>> shown_type("varchar(50)", False), shown_type("int", False), shown_type("integer", True)
    ('character varying(50)', 'integer', 'int')
    """
    kind = declared.lower() or "text"
    if mysql:
        return {"integer": "int", "boolean": "tinyint(1)", "bool": "tinyint(1)", "numeric": "decimal(10,0)"}.get(
            kind, kind
        )
    kind = re.sub(r"^(?:varchar)\b", "character varying", re.sub(r"^decimal\b", "numeric", kind))
    kind = re.sub(r"^char\b", "character", re.sub(r"^character$|^char$", "character(1)", kind))
    names = {
        "int": "integer", "int2": "smallint", "int4": "integer", "int8": "bigint", "bool": "boolean",
        "float": "double precision", "float8": "double precision", "float4": "real",
        "timestamp": "timestamp without time zone", "timestamptz": "timestamp with time zone",
        "time": "time without time zone", "timetz": "time with time zone",
    }  # fmt: skip
    name, bracket, rest = kind.partition("[")
    return names.get(name, name) + bracket + rest
