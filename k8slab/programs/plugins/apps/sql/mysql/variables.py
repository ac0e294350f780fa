"""The variables and status counters of MySQL and MariaDB, as set by files, options and `SET GLOBAL`."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql.engine import identifier

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.mysql.server import Talk

CONFIGURATION = ("/etc/mysql/", "/etc/my.cnf")
"""The path prefixes of the configuration files."""
SETTINGS = dict(
    pair.partition("=")[::2]
    for pair in """
    autocommit=ON basedir=/usr/ bind_address=* binlog_format=ROW character_set_client=utf8mb4
    character_set_connection=utf8mb4 character_set_database=utf8mb4 character_set_filesystem=binary
    character_set_results=utf8mb4 character_set_server=utf8mb4 character_set_system=utf8mb3
    character_sets_dir=/usr/share/mysql/charsets/ collation_connection=utf8mb4_0900_ai_ci
    collation_database=utf8mb4_0900_ai_ci collation_server=utf8mb4_0900_ai_ci connect_timeout=10
    datadir=/var/lib/mysql/ default_storage_engine=InnoDB event_scheduler=ON general_log=OFF gtid_mode=OFF
    enforce_gtid_consistency=OFF have_ssl=YES innodb_buffer_pool_instances=1 innodb_buffer_pool_size=134217728
    innodb_file_per_table=ON innodb_flush_log_at_trx_commit=1 innodb_log_file_size=50331648
    interactive_timeout=28800 join_buffer_size=262144 key_buffer_size=8388608 local_infile=OFF log_bin=ON
    log_error=stderr log_slave_updates=ON log_replica_updates=ON long_query_time=10.000000 lower_case_table_names=0
    foreign_key_checks=ON unique_checks=ON sql_notes=ON max_allowed_packet=67108864
    max_connections=151 max_heap_table_size=16777216 max_user_connections=0
    performance_schema=ON pid_file=/var/run/mysqld/mysqld.pid port=3306 protocol_version=10 read_only=OFF relay_log=
    require_secure_transport=OFF secure_file_priv=/var/lib/mysql-files/ server_id=1 skip_name_resolve=ON
    skip_networking=OFF slow_query_log=OFF socket=/var/run/mysqld/mysqld.sock sort_buffer_size=262144
    sql_mode=ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION
    super_read_only=OFF sync_binlog=1 system_time_zone=UTC table_open_cache=4000 thread_cache_size=9 time_zone=SYSTEM
    tmp_table_size=16777216 transaction_isolation=REPEATABLE-READ version_compile_machine=x86_64
    version_compile_os=Linux wait_timeout=28800
    delayed_insert_timeout=300 have_statement_timeout=YES innodb_flush_log_at_timeout=1 innodb_lock_wait_timeout=50
    innodb_rollback_on_timeout=OFF lock_wait_timeout=31536000 mysqlx_connect_timeout=30
    mysqlx_idle_worker_thread_timeout=60 mysqlx_interactive_timeout=28800 mysqlx_port_open_timeout=0
    mysqlx_read_timeout=30 mysqlx_wait_timeout=28800 mysqlx_write_timeout=60 net_read_timeout=30 net_write_timeout=60
    replica_net_timeout=60 rpl_stop_replica_timeout=31536000 rpl_stop_slave_timeout=31536000 slave_net_timeout=60
    ssl_session_cache_timeout=300 binlog_expire_logs_seconds=2592000 binlog_row_image=FULL max_binlog_size=1073741824
    max_connect_errors=100 back_log=151 open_files_limit=1048576 innodb_flush_method=fsync innodb_io_capacity=200
    innodb_log_buffer_size=16777216 innodb_page_size=16384 log_output=FILE log_queries_not_using_indexes=OFF
    max_execution_time=0 read_buffer_size=131072 auto_increment_increment=1 auto_increment_offset=1
    """.split()
)
"""The default variables of MySQL 8."""
MARIADB = dict(
    pair.partition("=")[::2]
    for pair in """
    binlog_format=MIXED character_set_database=utf8mb4 collation_connection=utf8mb4_general_ci
    collation_database=utf8mb4_general_ci collation_server=utf8mb4_general_ci event_scheduler=OFF
    innodb_log_file_size=100663296 key_buffer_size=134217728 local_infile=ON log_bin=OFF log_error=
    log_slave_updates=OFF max_allowed_packet=16777216 performance_schema=OFF secure_file_priv= sort_buffer_size=2097152
    skip_name_resolve=ON
    sql_mode=STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION
    sync_binlog=0 table_open_cache=2000 thread_cache_size=151 tx_isolation=REPEATABLE-READ
    version_compile_os=debian-linux-gnu
    binlog_expire_logs_seconds=0 innodb_flush_method=O_DIRECT back_log=80
    wsrep_on=OFF deadlock_timeout_long=50000000 deadlock_timeout_short=10000 idle_readonly_transaction_timeout=0
    idle_transaction_timeout=0 idle_write_transaction_timeout=0 lock_wait_timeout=86400
    rpl_semi_sync_master_timeout=10000 rpl_semi_sync_slave_kill_conn_timeout=5 thread_pool_idle_timeout=60
    """.split()
)
"""The defaults that differ in MariaDB."""
ABSENT = (
    "super_read_only", "gtid_mode", "enforce_gtid_consistency", "log_replica_updates", "require_secure_transport",
    "have_statement_timeout", "replica_net_timeout", "rpl_stop_replica_timeout", "rpl_stop_slave_timeout",
    "ssl_session_cache_timeout", "max_execution_time", *(name for name in SETTINGS if name.startswith("mysqlx_")),
)  # fmt: skip
"""The variables that MariaDB does not have."""
UNITS = {"K": 10, "M": 20, "G": 30}
ON = {"1": "ON", "0": "OFF", "TRUE": "ON", "FALSE": "OFF", "ON": "ON", "OFF": "OFF"}


def grouped(text: str, groups: tuple[str, ...]) -> list[str]:
    """Return the lines of an option file that are in groups with these name prefixes."""
    part, lines = "", []
    for line in text.splitlines():
        part = line.strip("[] \t").lower() if line.startswith("[") else part
        if part.startswith(groups) and line.strip()[:1] not in ("[", "#", ";", ""):
            lines.append(line.partition("#")[0].strip())
    return lines


def configured(files: Mapping[str, str], options: tuple[str, ...]) -> dict[str, str]:
    """Return the variables set by the server groups of the configuration files and by the command line."""
    paths = sorted(path for path in files if path.startswith(CONFIGURATION) and path.endswith(".cnf"))
    lines = [line for path in paths for line in grouped(str(files[path]), ("mysqld", "mariadb", "server"))]
    found = {}
    for line in (*lines, *(option.removeprefix("--") for option in options)):
        name, sign, value = (each.strip() for each in line.partition("="))
        if name:
            name, value = name.lower().replace("-", "_"), value.strip("'\"") if sign else "ON"
            found[name.removeprefix("loose_")] = kept(name, value)
    return found


def kept(name: str, value: str) -> str:
    """Normalize a variable's value: sizes to bytes, and booleans to `ON` or `OFF`.

    >>> kept("innodb_buffer_pool_size", "1G"), kept("read_only", "1"), kept("server_id", "1"), kept("log_bin", "bin")
    ('1073741824', 'ON', '1', 'bin')
    """
    if found := re.fullmatch(r"(\d+)([KMG])B?", value, re.IGNORECASE):
        return str(int(found[1]) << UNITS[found[2].upper()])
    switch = SETTINGS.get(name) in ("ON", "OFF") or name.startswith(("skip_", "log_"))
    return ON.get(value.upper(), value) if switch else value


USUAL_FOLDER = "/var/lib/mysql"


def settings(talk: Talk) -> dict[str, str]:
    """Return all variables of a server."""
    maria, version = talk.server.maria, talk.server.version
    found = {**SETTINGS, **(MARIADB if maria else {})}
    found = {name: value for name, value in found.items() if not (maria and name in ABSENT)}
    older = version.startswith("5.")
    about = (
        "mariadb.org binary distribution"
        if maria
        else "MySQL Community Server - GPL"
        if not older
        else "MySQL Community Server (GPL)"
    )
    found |= {"hostname": talk.site.hostname, "version": version, "version_comment": about}
    found |= {
        "innodb_version": version.partition("-")[0],
        "server_uuid": identifier(talk.site.hostname),
        "general_log_file": f"/var/lib/mysql/{talk.site.hostname}.log",
    }
    found |= {"slow_query_log_file": f"/var/lib/mysql/{talk.site.hostname}-slow.log"}
    if older:
        found |= {"log_bin": "OFF", "character_set_server": "latin1", "collation_server": "latin1_swedish_ci"}
    own = configured(talk.files, talk.server.options)
    if (name := own.get("log_bin", "OFF")) != "OFF":
        base = posixpath.join(
            "/var/lib/mysql", f"{own.get('log_basename', talk.site.hostname)}-bin" if name == "ON" else name
        )
        own |= {"log_bin": "ON", "log_bin_basename": base, "log_bin_index": f"{base}.index"}
    elif found["log_bin"] == "ON" and "skip_log_bin" not in own and "disable_log_bin" not in own:
        found |= {"log_bin_basename": "/var/lib/mysql/binlog", "log_bin_index": "/var/lib/mysql/binlog.index"}
    else:
        found["log_bin"] = "OFF"
    if talk.server.folder != USUAL_FOLDER:
        found = {name: value.replace(USUAL_FOLDER, talk.server.folder) for name, value in found.items()}
    own |= {"datadir": own["datadir"].rstrip("/") + "/"} if "datadir" in own else {}
    return {**found, **own, **talk.site.memory.get("globals", {}), **talk.asked.get("set", {})}


def counters(talk: Talk) -> dict[str, Any]:
    """Return the server's status counters."""
    served = talk.site.served + 1
    uptime = max(talk.site.wall - talk.site.started, 0) // 10**6
    found = {
        "Aborted_clients": 0, "Aborted_connects": 0, "Bytes_received": 180 * served, "Bytes_sent": 900 * served,
        "Com_insert": 0, "Com_select": served, "Connections": served + 7, "Innodb_buffer_pool_pages_free": 7170,
        "Innodb_buffer_pool_pages_total": 8191, "Innodb_buffer_pool_read_requests": 14000 + 10 * served,
        "Innodb_buffer_pool_reads": 900, "Innodb_rows_read": served, "Max_used_connections": 1, "Open_tables": 100,
        "Queries": served, "Questions": served, "Slow_queries": 0, "Ssl_cipher": "", "Threads_cached": 0,
        "Threads_connected": 1, "Threads_created": 1, "Threads_running": 1 if talk.server.maria else 2,
        "Uptime": uptime,
    }  # fmt: skip
    galera = {"wsrep_cluster_size": 0, "wsrep_cluster_status": "Disconnected", "wsrep_connected": "OFF",
              "wsrep_local_state_comment": "", "wsrep_ready": "OFF"}  # fmt: skip
    return {**found, **(galera if talk.server.maria else {})}
