"""Translation of PostgreSQL's SQL dialect to SQLite. The `functions` module adds what SQLite lacks."""

from __future__ import annotations

import re

from k8slab.programs.plugins.apps.sql.statements import closing, masked, unmasked

_SERIES = r"generate_series\s*\(\s*(-?\d+)\s*,\s*(-?\d+)\s*\)"
_ALIAS = r"(?:\s+(?:as\s+)?(?!where\b|order\b|limit\b|group\b|join\b|on\b)([a-z_]\w*)(?:\s*\(\s*(\w+)\s*\))?)?"
RULES = (
    (r"\bextract\s*\(\s*(\w+)\s+from\s+", r"date_part('\1', "),
    (r"\bposition\s*\(\s*(\S+)\s+in\s+([^()]+)\)", r"strpos(\2, \1)"),
    (r"\bsubstring\s*\(([^()]*?)\s+from\s+(\d+)(?:\s+for\s+(\d+))?\)", r"substr(\1, \2, coalesce(\3, 999999))"),
    (r"\b(current_user|session_user|current_role|current_catalog|current_schema|localtimestamp)\b(?!\s*\()", r"\1()"),
    (r"\bnot\s+ilike\b", "not match"), (r"\bilike\b", "match"),
    (r"!~\*", " not glob "), (r"!~", " not regexp "), (r"~\*", " glob "), (r"(?<![|~!@])~(?![~*])", " regexp "),
    (r"=\s*any\s*\(\s*array\s*\[([^\]]*)\]\s*\)", r"in (\1)"),
    (r"\barray_agg\s*\(([^()]+)\)", r"'{' || group_concat(\1) || '}'"), (r"\bstring_agg\s*\(", "group_concat("),
    (r"\barray\s*\[([^\]]*)\]", r"array_(\1)"),
    (r"(«\d+»|[\w.]+)\s*=\s*any\s*\(([\w.]+(?:\([^()]*\))?)\)", r"has_(\2, \1)"),
    (r"\bexists\s*\(\s*select\s+from\b", "exists (select 1 from"),
    (r"^select\s+\*\s+from\s+(pg_create_physical_replication_slot)\s*\((«\d+»)[^)]*\)$",
     r"select \2 as slot_name, null as lsn where \1(\2) is not null"),
    (r"\bbool_or\s*\(", "max("), (r"\b(?:bool_and|every)\s*\(", "min("),
    (r"\bjsonb?_build_object\s*\(", "json_object("), (r"\bjsonb?_agg\s*\(", "json_group_array("),
    (r"\bjsonb?_array_length\s*\(", "json_array_length("),
    (r"\bfetch\s+(?:first|next)\s+(\d+)\s+rows?\s+only\b", r"limit \1"),
    (r"\bfor\s+(?:no\s+key\s+)?update\b(?:\s+of\s+\w+)?(?:\s+(?:skip\s+locked|nowait))?\s*$", ""),
    (r"\s+cascade\s*$|\s+restrict\s*$", ""),
    (r"\bdrop\s+(index|view)\s+concurrently\b", r"drop \1"), (r"\bcreate\s+or\s+replace\s+view\b", "create view"),
    (r"\b(create|drop)\s+materialized\s+view\b", r"\1 view"),
)  # fmt: skip
_COMPILED = [(re.compile(pattern, re.IGNORECASE), by) for pattern, by in RULES]
MAX_ARRAYS = 4
"""The maximum number of `unnest` calls in a statement."""


def from_postgres(text: str) -> str:
    """Translate a statement to SQLite. Its string literals must already be in single quotes."""
    plain, held = masked(text)
    plain = re.sub(r"\bpg_catalog\.(?=\w+\s*\()", "", plain, flags=re.IGNORECASE)
    if re.match(r"\s*create\s+(?:\w+\s+)?table\b(?!.*\bas\s+select\b)|\s*alter\s+table\b", plain, re.I | re.DOTALL):
        return text  # The `tables` module translates column definitions.
    plain = _series(plain)
    for pattern, by in _COMPILED:
        plain = pattern.sub(by, plain)
    return unmasked(_unnested(plain), held)


def _unnested(plain: str) -> str:
    """Rewrite `unnest(...)`, in `FROM` or in the select list, as a table of rows.

    >>> _unnested("select unnest(tags) from t")
    'select unnest_0.value as unnest from t, json_each(listed_(tags)) unnest_0'
    """
    for number in range(MAX_ARRAYS):
        found = re.search(r"(\b(?:from|join|,)\s*)?\bunnest\s*\(", plain, re.IGNORECASE)
        if not found:
            break
        end, name = closing(plain, found.end() - 1), f"unnest_{number}"
        rows, rest = f"json_each(listed_({plain[found.end() : end]}))", plain[end + 1 :]
        if found[1] and (not found[1].startswith(",") or re.search(r"\bfrom\b", plain[: found.start()], re.IGNORECASE)):
            alias = re.match(_ALIAS, rest, re.IGNORECASE)
            table = (alias and alias[1]) or "unnest"
            rest = rest[alias.end() if alias else 0 :]
            column = (alias and alias[2]) or table
            plain = f"{plain[: found.start()]}{found[1]}(select value as {column} from {rows}) {table}{rest}"
            continue
        title = "" if re.match(r"\s+as\b", rest, re.IGNORECASE) else " as unnest"
        head = f"{plain[: found.start()]}{found[1] or ''}{name}.value{title}"
        place = re.search(
            r"\bfrom\s+[\w.\"]+(?:\s+(?!where\b|order\b|group\b|limit\b|join\b)\w+)?", rest, re.IGNORECASE
        )
        plain = (
            f"{head}{rest[: place.end()]}, {rows} {name}{rest[place.end() :]}"
            if place
            else f"{head}{rest} from {rows} {name}"
        )
    return plain


def _series(text: str) -> str:
    """Rewrite `generate_series` as a subquery."""
    text = re.sub(r"\b(from|join|,)\s*" + _SERIES + _ALIAS, _from_series, text, flags=re.IGNORECASE)
    found = re.search(r"\bselect\b(.*?)" + _SERIES + r"([^;]*)$", text, re.IGNORECASE | re.DOTALL)
    if found and " from " not in found[4].lower():
        numbers = _numbers("generate_series", found[2], found[3])
        text = f"{text[: found.start()]}select {found[1]} generate_series {found[4]} from {numbers}"
    return text


def _numbers(column: str, first: str, last: str) -> str:
    """Return a subquery that generates a range of numbers."""
    return (
        f"(with recursive numbers({column}) as (select {first} where {first} <= {last} union all "
        f"select {column} + 1 from numbers where {column} < {last}) select {column} from numbers)"
    )


def _from_series(found: re.Match[str]) -> str:
    name = found[4] or "generate_series"
    return f"{found[1]} {_numbers(found[5] or name, found[2], found[3])} {name}"
