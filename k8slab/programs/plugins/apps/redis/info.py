"""The `INFO` command, section by section."""

from __future__ import annotations

import hashlib
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.redis.keyspace import load
from k8slab.programs.runtime.numbers_text import size
from k8slab.programs.runtime.system_files import KERNEL

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.redis.server import Conversation

Row = dict[str, Any]
NOBODY = "0" * 40


def sections(talk: Conversation) -> dict[str, str]:
    """Return all sections of INFO, by lowercase name."""
    kept = talk.kept
    rows: dict[str, Row] = {
        "Server": _server(talk),
        "Clients": {
            "connected_clients": 1, "cluster_connections": 0, "maxclients": talk.settings["maxclients"],
            "client_recent_max_input_buffer": 20480, "client_recent_max_output_buffer": 0, "blocked_clients": 0,
            "tracking_clients": 0, "clients_in_timeout_table": 0,
        },
        "Memory": _memory(talk, kept),
        "Persistence": _persistence(talk),
        "Stats": _stats(talk),
        "Replication": _replication(talk),
        "CPU": {
            "used_cpu_sys": "0.151712", "used_cpu_user": "0.122269", "used_cpu_sys_children": "0.000000",
            "used_cpu_user_children": "0.000000",
        },
        "Modules": {}, "Errorstats": {}, "Cluster": {"cluster_enabled": int(talk.clustered)},
        "Keyspace": {
            f"db{name}": f"keys={len(table)},expires={sum(held[2] is not None for held in table.values())},avg_ttl=0"
            for name, table in load(kept).items()
            if table
        },
    }  # fmt: skip
    return {
        title.lower(): "\r\n".join([f"# {title}", *(f"{key}:{value}" for key, value in row.items()), ""])
        for title, row in rows.items()
    }


def run_id(talk: Conversation) -> str:
    """Return the server's run ID, which changes with each restart."""
    return hashlib.sha1(f"{talk.site.hostname} {talk.site.started}".encode()).hexdigest()


def _server(talk: Conversation) -> Row:
    up = (talk.site.wall - talk.site.started) // SECOND
    return {
        "redis_version": talk.server.version, "redis_git_sha1": "00000000", "redis_git_dirty": 0,
        "redis_build_id": "ae4d7c971a948f0", "redis_mode": "cluster" if talk.clustered else "standalone",
        "os": f"Linux {KERNEL} x86_64", "arch_bits": 64, "multiplexing_api": "epoll", "process_id": 1,
        "process_supervised": "no", "run_id": run_id(talk), "tcp_port": talk.settings["port"],
        "server_time_usec": talk.site.wall, "uptime_in_seconds": up, "uptime_in_days": up // 86400, "hz": 10,
        "configured_hz": 10, "executable": "/data/redis-server", "config_file": talk.server.file,
        "io_threads_active": 0,
    }  # fmt: skip


def _memory(talk: Conversation, kept: str) -> Row:
    used, most, machine = 900_000 + 2 * len(kept), int(talk.settings["maxmemory"]), size("16Gi")
    return {
        "used_memory": used, "used_memory_human": human(used), "used_memory_rss": 12 * used,
        "used_memory_rss_human": human(12 * used), "used_memory_peak": used, "used_memory_peak_human": human(used),
        "used_memory_peak_perc": "100.00%", "used_memory_overhead": 876_256, "used_memory_startup": 875_984,
        "used_memory_dataset": used - 876_256, "total_system_memory": machine,
        "total_system_memory_human": human(machine), "used_memory_lua": 31744, "maxmemory": most,
        "maxmemory_human": human(most), "maxmemory_policy": talk.settings["maxmemory-policy"],
        "mem_fragmentation_ratio": "12.00", "mem_allocator": "jemalloc-5.3.0", "active_defrag_running": 0,
        "lazyfree_pending_objects": 0, "lazyfreed_objects": 0,
    }  # fmt: skip


def _persistence(talk: Conversation) -> Row:
    memory = talk.site.memory
    return {
        "loading": 0, "async_loading": 0, "rdb_changes_since_last_save": memory.get("changes", 0),
        "rdb_bgsave_in_progress": 0, "rdb_last_save_time": memory.get("saved", talk.site.started) // SECOND,
        "rdb_last_bgsave_status": "err" if memory.get("unsaved") else "ok",
        "rdb_last_bgsave_time_sec": -1, "rdb_current_bgsave_time_sec": -1, "rdb_saves": memory.get("saves", 0),
        "aof_enabled": int(talk.settings["appendonly"] == "yes"), "aof_rewrite_in_progress": 0,
        "aof_rewrite_scheduled": 0, "aof_last_bgrewrite_status": "ok", "aof_last_write_status": "ok",
    }  # fmt: skip


def _stats(talk: Conversation) -> Row:
    served = talk.site.served
    return {
        "total_connections_received": served + 1, "total_commands_processed": served, "instantaneous_ops_per_sec": 0,
        "total_net_input_bytes": 31 * served, "total_net_output_bytes": 420 * served,
        "instantaneous_input_kbps": "0.00", "instantaneous_output_kbps": "0.00", "rejected_connections": 0,
        "sync_full": len(talk.replicas), "sync_partial_ok": 0, "sync_partial_err": 0, "expired_keys": 0,
        "evicted_keys": 0, "keyspace_hits": talk.site.memory.get("hits", 0),
        "keyspace_misses": talk.site.memory.get("misses", 0), "pubsub_channels": 0,
        "pubsub_patterns": 0, "latest_fork_usec": 0, "total_forks": 0, "total_error_replies": 0,
        "total_reads_processed": served, "total_writes_processed": served,
    }  # fmt: skip


def _replication(talk: Conversation) -> Row:
    master, found = talk.master, {}
    if master is not None:
        found = {
            "role": "slave", "master_host": master[0], "master_port": master[1],
            "master_link_status": "up" if talk.follows(*master) else "down",
            "master_last_io_seconds_ago": 1, "master_sync_in_progress": 0, "slave_read_repl_offset": 14,
            "slave_repl_offset": 14, "slave_priority": 100, "slave_read_only": 1, "replica_announced": 1,
        }  # fmt: skip
    copies = talk.replicas
    return {
        **(found or {"role": "master"}),
        "connected_slaves": len(copies),
        **{f"slave{at}": f"ip={ip},port={port},state=online,offset=14,lag=0" for at, (ip, port) in enumerate(copies)},
        "master_failover_state": "no-failover",
        "master_replid": run_id(talk),
        "master_replid2": NOBODY,
        "master_repl_offset": 14 if copies or master else 0,
        "second_repl_offset": -1,
        "repl_backlog_active": int(bool(copies or master)),
        "repl_backlog_size": talk.settings["repl-backlog-size"],
        "repl_backlog_first_byte_offset": int(bool(copies or master)),
        "repl_backlog_histlen": 14 if copies or master else 0,
    }


def human(amount: int) -> str:
    """Format a byte count in Redis's human-readable form.

    >>> human(941544), human(0)
    ('919.48K', '0B')
    """
    for unit, name in ((size("1Gi"), "G"), (size("1Mi"), "M"), (size("1Ki"), "K")):
        if amount >= unit:
            return f"{amount / unit:.2f}{name}"
    return f"{amount}B"
