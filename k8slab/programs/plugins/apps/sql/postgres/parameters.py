"""PostgreSQL's settings: from its configuration files, its command line, `ALTER SYSTEM` and `SET`."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import NamedTuple

_STARTED = """
archive_mode=off config_file= data_directory= hba_file= hot_standby=on huge_pages=try listen_addresses=*
logging_collector=off max_connections=100 max_files_per_process=1000 max_locks_per_transaction=64
max_prepared_transactions=0 max_replication_slots=10 max_wal_senders=10 max_worker_processes=8 port=5432
shared_buffers=16384:8kB shared_preload_libraries= superuser_reserved_connections=3
unix_socket_directories=/var/run/postgresql wal_buffers=512:8kB wal_level=replica wal_log_hints=off
"""
"""The settings that need a restart, with their defaults. A suffix after a colon is the setting's base unit."""
_LATER = """
application_name=psql archive_command= archive_timeout=0:s autovacuum=on block_size=8192
bytea_output=hex check_function_bodies=on checkpoint_completion_target=0.9 checkpoint_timeout=300:s
client_encoding=UTF8 client_min_messages=notice data_checksums=off default_table_access_method=heap
default_tablespace= extra_float_digits=1 row_security=on transaction_timeout=0:ms xmlbinary=base64 xmloption=content
DateStyle=ISO,_MDY deadlock_timeout=1000:ms default_transaction_isolation=read_committed
default_transaction_read_only=off effective_cache_size=524288:8kB effective_io_concurrency=1 fsync=on
full_page_writes=on hot_standby_feedback=off idle_in_transaction_session_timeout=0:ms in_hot_standby=off jit=on
lc_collate=en_US.utf8 lock_timeout=0:ms log_connections=off log_destination=stderr log_directory=log
log_disconnections=off log_duration=off log_line_prefix=%m_[%p]_ log_min_duration_statement=-1:ms log_statement=none
log_timezone=Etc/UTC maintenance_work_mem=65536:kB max_parallel_workers=8 max_parallel_workers_per_gather=2
max_standby_streaming_delay=30000:ms max_wal_size=1024:MB min_wal_size=80:MB password_encryption=scram-sha-256
primary_conninfo= primary_slot_name= random_page_cost=4 restore_command= search_path="$user",_public
server_encoding=UTF8 server_version= server_version_num= ssl=off standard_conforming_strings=on statement_timeout=0:ms
synchronous_commit=on synchronous_standby_names= temp_buffers=1024:8kB TimeZone=Etc/UTC track_activities=on
transaction_isolation=read_committed transaction_read_only=off wal_compression=off wal_keep_size=0:MB
wal_segment_size=16777216:B work_mem=4096:kB
"""
SIZES = {"B": 1, "kB": 1 << 10, "8kB": 1 << 13, "MB": 1 << 20, "GB": 1 << 30, "TB": 1 << 40}
TIMES = {"ms": 1, "s": 1000, "min": 60_000, "h": 3_600_000, "d": 86_400_000}
ON = {"true": "on", "yes": "on", "false": "off", "no": "off"}


class Parameter(NamedTuple):
    """A setting: its internal value, its unit, and whether a change needs a restart."""

    value: str
    unit: str
    waits: bool


def _read(text: str, waits: bool) -> dict[str, Parameter]:
    found = {}
    for word in text.split():
        name, _, rest = word.partition("=")
        value, _, unit = rest.partition(":")
        found[name] = Parameter(value.replace("_", " ") if name not in ("lc_collate",) else value, unit, waits)
    return found


USUAL = {**_read(_STARTED, True), **_read(_LATER, False)}


def kept(name: str, text: str) -> str:
    """Convert a value to its internal form: a number of base units, or `on` or `off`.

    >>> kept("shared_buffers", "256MB"), kept("ssl", "true"), kept("work_mem", "64"), kept("checkpoint_timeout", "5min")
    ('32768', 'on', '64', '300')
    """
    known = USUAL.get(name)
    found = re.fullmatch(r"(-?\d+)\s*([A-Za-z]+)", text.strip())
    if not known or not known.unit or not found:
        return ON.get(text.lower(), text) if known and known.value in ("on", "off") else text
    units = SIZES if known.unit in SIZES else TIMES
    if found[2] not in units:
        return text
    return str(int(found[1]) * units[found[2]] // units[known.unit])


def measured(value: str, unit: str) -> str:
    """Format a number of base units like `SHOW`, in the largest unit that keeps it whole.

    >>> measured("16384", "8kB"), measured("4100", "kB"), measured("300", "s"), measured("0", "ms")
    ('128MB', '4100kB', '5min', '0')
    """
    if not unit or not re.fullmatch(r"\d+", value) or value == "0":
        return value
    units = SIZES if unit in SIZES else TIMES
    amount = int(value) * units[unit]
    best = max((size, name) for name, size in units.items() if name != "8kB" and amount % size == 0)
    return f"{amount // best[0]}{best[1]}"


def written(text: str) -> dict[str, str]:
    """Parse the settings in a configuration file.

    >>> written("# a\\nport = 5433   # b\\nlog_line_prefix '%t '\\n")
    {'port': '5433', 'log_line_prefix': '%t '}
    """
    found = {}
    for line in text.splitlines():
        hit = re.match(r"\s*([\w.]+)\s*=?\s*('(?:[^']|'')*'|[^#\s][^#]*)", line)
        if hit and not line.lstrip().startswith("#"):
            found[hit[1]] = hit[2].strip().strip("'").replace("''", "'")
    return found


def of_command(options: tuple[str, ...]) -> dict[str, str]:
    """Parse the settings in a server's command line: `-c name=value`, `--name=value`, `-p PORT`, `-N COUNT`.

    >>> of_command(("postgres", "-c", "max_connections=200", "--work-mem=8MB", "-p", "5433"))
    {'max_connections': '200', 'work_mem': '8MB', 'port': '5433'}
    """
    short = {"-p": "port", "-N": "max_connections", "-B": "shared_buffers", "-D": "data_directory"}
    found: dict[str, str] = {}
    for at, word in enumerate(options):
        pair = (
            options[at + 1] if word == "-c" and at + 1 < len(options) else word[2:] if word[:2] in ("-c", "--") else ""
        )
        name, sign, value = pair.partition("=")
        if sign:
            found[name.replace("-", "_")] = value
        elif word in short and at + 1 < len(options):
            found[short[word]] = options[at + 1]
    return found


def settings(
    files: Mapping[str, str], folder: str, options: tuple[str, ...], own: Mapping[str, str]
) -> dict[str, Parameter]:
    """Return all effective settings of a server.

    Args:
        files: the container's files.
        folder: the server's data directory.
        options: the server's command line.
        own: the settings that the server derives itself, and those that the session has set.
    """
    given = of_command(options)
    path = given.get("config_file") or f"{folder}/postgresql.conf"
    found = {**written(str(files.get(path, ""))), **written(str(files.get(f"{folder}/postgresql.auto.conf", "")))}
    places = {"config_file": path, "data_directory": folder, "hba_file": f"{folder}/pg_hba.conf"}
    names = {name.lower(): name for name in USUAL}
    result = dict(USUAL)
    for name, value in {**places, **found, **given, **own}.items():
        known = names.get(name.lower(), name)
        before = USUAL.get(known, Parameter("", "", False))
        result[known] = before._replace(value=kept(known, value))
    return result
