"""`CREATE TABLE` as MySQL writes it: for `SHOW CREATE TABLE` and for dumps."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from k8slab.programs.plugins.apps.sql.engine import Index, Link

NUMBER = re.compile(r"-?\d+(\.\d+)?")
USUAL = "ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci"


def definition(
    table: str,
    columns: Iterable[Sequence[str]],
    indexes: Iterable[Index] = (),
    links: Iterable[Link] = (),
    end: str = USUAL,
) -> str:
    """Return the `CREATE TABLE` statement for a table.

    Args:
        table: the table's name.
        columns: the rows of `DESCRIBE`: name, type, nullability, key, default, extra.
        indexes: the indexes, primary key first. If empty, they are derived from the columns' keys.
        links: the foreign keys.
        end: the table options after the closing parenthesis.

    >>> print(definition("t", [("id", "int", "NO", "PRI", "NULL", "auto_increment")]))
    CREATE TABLE `t` (
      `id` int NOT NULL AUTO_INCREMENT,
      PRIMARY KEY (`id`)
    ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
    """
    columns = list(columns)
    lines = [_column(*column) for column in columns]
    usual = [Index("PRIMARY", (name,), True, "pk", None) for name, _, _, key, *_ in columns if key == "PRI"]
    usual += [Index(name, (name,), True, "u", None) for name, _, _, key, *_ in columns if key == "UNI"]
    for each in indexes or usual:
        inner = ",".join(f"`{name}`" for name in each.columns)
        kind = "PRIMARY KEY" if each.origin == "pk" else f"{'UNIQUE ' if each.different else ''}KEY `{each.name}`"
        lines.append(f"  {kind} ({inner})")
    for at, link in enumerate(links, 1):
        own, theirs = (", ".join(f"`{name}`" for name in names) for names in (link.own, link.theirs))
        more = "".join(
            f" ON {what} {how}"
            for what, how in (("DELETE", link.deleted), ("UPDATE", link.updated))
            if how != "NO ACTION"
        )
        lines.append(f"  CONSTRAINT `{table}_ibfk_{at}` FOREIGN KEY ({own}) REFERENCES `{link.table}` ({theirs}){more}")
    inner = ",\n".join(lines)
    return f"CREATE TABLE `{table}` (\n{inner}\n) {end}"


def _column(name: str, kind: str, null: str, key: str, default: str, extra: str) -> str:
    without = extra == "auto_increment" or (default == "NULL" and (null == "NO" or kind.endswith(("text", "blob"))))
    usual = "" if without else f" DEFAULT {literal(default)}"
    counts = " AUTO_INCREMENT" if extra == "auto_increment" else ""
    may = " NOT NULL" if null == "NO" else " NULL" if kind.startswith("timestamp") else ""
    return f"  `{name}` {kind}{may}{usual}{counts}"


def literal(value: str) -> str:
    """Format a value as an SQL literal."""
    quoted = value.replace("\\", "\\\\").replace("\n", "\\n").replace("'", "\\'")
    plain = value in ("NULL", "CURRENT_TIMESTAMP", "current_timestamp()") or NUMBER.fullmatch(value)
    return value if plain else f"'{quoted}'"
