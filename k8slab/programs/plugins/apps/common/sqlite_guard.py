"""SQLite connections for containers: in memory, without access to real files or to process-wide settings."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable
from typing import Any

_ACTIONS = frozenset(
    getattr(sqlite3, f"SQLITE_{name}")
    for name in (
        "ALTER_TABLE ANALYZE CREATE_INDEX CREATE_TABLE CREATE_TEMP_INDEX CREATE_TEMP_TABLE CREATE_TEMP_TRIGGER "
        "CREATE_TEMP_VIEW CREATE_TRIGGER CREATE_VIEW DELETE DETACH DROP_INDEX DROP_TABLE DROP_TEMP_INDEX "
        "DROP_TEMP_TABLE DROP_TEMP_TRIGGER DROP_TEMP_VIEW DROP_TRIGGER DROP_VIEW DROP_VTABLE INSERT READ RECURSIVE "
        "REINDEX SAVEPOINT SELECT TRANSACTION UPDATE"
    ).split()
)
_PRAGMAS = frozenset(
    "application_id auto_vacuum automatic_index busy_timeout cache_size case_sensitive_like collation_list "
    "data_version database_list defer_foreign_keys encoding foreign_key_check foreign_key_list foreign_keys "
    "freelist_count ignore_check_constraints incremental_vacuum index_info index_list index_xinfo integrity_check "
    "journal_mode journal_size_limit legacy_alter_table locking_mode optimize page_count query_only quick_check "
    "read_uncommitted recursive_triggers secure_delete synchronous table_info table_list table_xinfo user_version "
    "wal_autocheckpoint wal_checkpoint".split()
)
"""Pragmas that concern only their own connection."""
_FIXED = frozenset("max_page_count mmap_size page_size schema_version temp_store".split())
"""Pragmas that scripts may read. Setting them has no effect, because they bound memory and keep data off the disk."""
_MODULES = frozenset("fts3 fts4 fts5 rtree".split())
_FUNCTIONS = frozenset(
    # Core, aggregate and window functions.
    "abs avg changes char coalesce concat concat_ws count cume_dist dense_rank first_value format glob group_concat "
    "hex if ifnull iif instr lag last_insert_rowid last_value lead length like likelihood likely lower ltrim match max "
    "min nth_value ntile nullif octet_length percent_rank printf quote random randomblob rank replace round row_number "
    "rtrim sign soundex sqlite_version string_agg substr substring sum total total_changes trim typeof unhex unicode "
    "unlikely upper zeroblob "
    # Dates and mathematics.
    "current_date current_time current_timestamp date datetime julianday strftime time timediff unixepoch acos acosh "
    "asin asinh atan atan2 atanh ceil ceiling cos cosh degrees exp floor ln log log10 log2 mod pi pow power radians "
    "sin sinh sqrt tan tanh trunc "
    # JSON and full-text search.
    "-> ->> json json_array json_array_length json_error_position json_extract json_group_array json_group_object "
    "json_insert json_object json_patch json_pretty json_quote json_remove json_replace json_set json_type json_valid "
    "jsonb bm25 highlight matchinfo offsets snippet "
    # SQLite calls these itself for ALTER TABLE.
    "sqlite_drop_column sqlite_rename_column sqlite_rename_quotefix sqlite_rename_table sqlite_rename_test".split()
)
_IN_MEMORY = (":memory:", "")
"""The names of databases without a file. `VACUUM` attaches the empty name, which `temp_store` keeps in memory."""
MAX_LENGTH = 2_000_000
"""The maximum size of one value in bytes."""


class GuardedConnection(sqlite3.Connection):
    """An in-memory database whose statements pass an allow-list of actions, pragmas and functions.

    The list applies to every statement, also to the lab's own, since these contain names that scripts chose.
    """

    def __init__(self, isolation_level: Any = None) -> None:
        super().__init__(":memory:", isolation_level=isolation_level)
        self._functions = set(_FUNCTIONS)
        self._further: Callable[..., int] | None = None
        self._trusted = False
        self.execute("pragma temp_store = memory")
        self.setlimit(sqlite3.SQLITE_LIMIT_LENGTH, MAX_LENGTH)
        super().set_authorizer(self._authorize)

    def limit_size(self, name: str, page_size: int, size: int) -> None:
        """Limit a database to a size in bytes. The page size applies only if the database is still empty."""
        quoted = '"' + name.replace('"', '""') + '"'
        self._trusted = True
        try:
            self.execute(f"pragma {quoted}.page_size = {page_size}")
            (actual,) = self.execute(f"pragma {quoted}.page_size").fetchone()
            self.execute(f"pragma {quoted}.max_page_count = {size // actual}")
        finally:
            self._trusted = False

    def deserialize(self, data: Any, /, *, name: str = "main") -> None:
        """Load a database from bytes. SQLite attaches it internally under a file name that it never opens."""
        self._trusted = True
        try:
            super().deserialize(data, name=name)
        finally:
            self._trusted = False

    def create_function(self, name: str, *args: Any, **named: Any) -> None:
        """Define a function of the lab, which statements may then call."""
        self._functions.add(name.lower())
        super().create_function(name, *args, **named)

    def set_authorizer(self, authorizer_callback: Callable[..., int] | None) -> None:
        """Add an authorizer that can refuse more; it cannot permit what the allow-list refuses."""
        self._further = authorizer_callback
        super().set_authorizer(self._authorize)  # this call expires the statements that SQLite has cached

    def _authorize(self, action: int, first: str | None, second: str | None, *more: str | None) -> int:
        if self._trusted:
            return sqlite3.SQLITE_OK
        verdict = self._verdict(action, (first or "").lower(), second) if action not in _ACTIONS else sqlite3.SQLITE_OK
        if action == sqlite3.SQLITE_ATTACH and first in _IN_MEMORY:
            verdict = sqlite3.SQLITE_OK
        if verdict == sqlite3.SQLITE_DENY or self._further is None:
            return verdict
        return self._further(action, first, second, *more) or verdict

    def _verdict(self, action: int, first: str, second: str | None) -> int:
        if action == sqlite3.SQLITE_PRAGMA and first in _FIXED:
            return sqlite3.SQLITE_OK if second is None else sqlite3.SQLITE_IGNORE
        allowed = (
            (action == sqlite3.SQLITE_PRAGMA and first in _PRAGMAS)
            or (action == sqlite3.SQLITE_FUNCTION and (second or "").lower() in self._functions)
            or (action == sqlite3.SQLITE_CREATE_VTABLE and (second or "").lower() in _MODULES)
        )
        return sqlite3.SQLITE_OK if allowed else sqlite3.SQLITE_DENY
