"""The Redis configuration: its directives with their defaults, and the parser for configuration files."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterable

_TABLE = """
acl-pubsub-default resetchannels | aclfile | acllog-max-len 128 | active-defrag-cycle-max 25 |
active-defrag-cycle-min 1 | active-defrag-ignore-bytes 104857600 | active-defrag-max-scan-fields 1000 |
active-defrag-threshold-lower 10 | active-defrag-threshold-upper 100 | active-expire-effort 1 | activedefrag no |
activerehashing yes | always-show-logo no | aof-disable-auto-gc no | aof-load-truncated yes |
aof-rewrite-incremental-fsync yes | aof-timestamp-enabled no | aof-use-rdb-preamble yes | aof_rewrite_cpulist |
appenddirname appendonlydir | appendfilename appendonly.aof | appendfsync everysec | appendonly no |
auto-aof-rewrite-min-size 67108864 | auto-aof-rewrite-percentage 100 | bgsave_cpulist | bind * -::* |
bind-source-addr | bio_cpulist | busy-reply-threshold 5000 | client-output-buffer-limit normal 0 0 0 slave
268435456 67108864 60 pubsub 33554432 8388608 60 | client-query-buffer-limit 1073741824 |
cluster-allow-pubsubshard-when-down yes | cluster-allow-reads-when-down no | cluster-allow-replica-migration yes |
cluster-announce-bus-port 0 | cluster-announce-hostname | cluster-announce-ip | cluster-announce-port 0 |
cluster-announce-tls-port 0 | cluster-config-file nodes.conf | cluster-enabled no | cluster-link-sendbuf-limit 0 |
cluster-migration-barrier 1 | cluster-node-timeout 15000 | cluster-port 0 | cluster-preferred-endpoint-type ip |
cluster-replica-no-failover no | cluster-replica-validity-factor 10 | cluster-require-full-coverage yes |
cluster-slave-no-failover no | cluster-slave-validity-factor 10 | crash-log-enabled yes | crash-memcheck-enabled
yes | daemonize no | databases 16 | dbfilename dump.rdb | dir /data | disable-thp yes | dynamic-hz yes |
enable-debug-command no | enable-module-command no | enable-protected-configs no | hash-max-listpack-entries 512 |
hash-max-listpack-value 64 | hash-max-ziplist-entries 512 | hash-max-ziplist-value 64 | hll-sparse-max-bytes 3000
| hz 10 | ignore-warnings | io-threads 1 | io-threads-do-reads no | jemalloc-bg-thread yes |
latency-monitor-threshold 0 | latency-tracking yes | latency-tracking-info-percentiles 50 99 99.9 |
lazyfree-lazy-eviction no | lazyfree-lazy-expire no | lazyfree-lazy-server-del no | lazyfree-lazy-user-del no |
lazyfree-lazy-user-flush no | lfu-decay-time 1 | lfu-log-factor 10 | list-compress-depth 0 |
list-max-listpack-size -2 | list-max-ziplist-size -2 | logfile | loglevel notice | lua-time-limit 5000 |
masterauth | masteruser | maxclients 10000 | maxmemory 0 | maxmemory-clients 0 | maxmemory-eviction-tenacity 10 |
maxmemory-policy noeviction | maxmemory-samples 5 | min-replicas-max-lag 10 | min-replicas-to-write 0 |
min-slaves-max-lag 10 | min-slaves-to-write 0 | no-appendfsync-on-rewrite no | notify-keyspace-events |
oom-score-adj no | oom-score-adj-values 0 200 800 | pidfile | port 6379 | proc-title-template {title}
{listen-addr} {server-mode} | propagation-error-behavior ignore | protected-mode no | proto-max-bulk-len
536870912 | rdb-del-sync-files no | rdb-save-incremental-fsync yes | rdbchecksum yes | rdbcompression yes |
repl-backlog-size 1048576 | repl-backlog-ttl 3600 | repl-disable-tcp-nodelay no | repl-diskless-load disabled |
repl-diskless-sync yes | repl-diskless-sync-delay 5 | repl-diskless-sync-max-replicas 0 | repl-ping-replica-period
10 | repl-ping-slave-period 10 | repl-timeout 60 | replica-announce-ip | replica-announce-port 0 |
replica-announced yes | replica-ignore-disk-write-errors no | replica-ignore-maxmemory yes | replica-lazy-flush no
| replica-priority 100 | replica-read-only yes | replica-serve-stale-data yes | replicaof | requirepass |
sanitize-dump-payload no | save 3600 1 300 100 60 10000 | server_cpulist | set-max-intset-entries 512 |
set-proc-title yes | shutdown-on-sigint default | shutdown-on-sigterm default | shutdown-timeout 10 |
slave-announce-ip | slave-announce-port 0 | slave-ignore-maxmemory yes | slave-lazy-flush no | slave-priority 100
| slave-read-only yes | slave-serve-stale-data yes | slaveof | slowlog-log-slower-than 10000 | slowlog-max-len 128
| socket-mark-id 0 | stop-writes-on-bgsave-error yes | stream-node-max-bytes 4096 | stream-node-max-entries 100 |
supervised no | syslog-enabled no | syslog-facility local0 | syslog-ident redis | tcp-backlog 511 | tcp-keepalive
300 | timeout 0 | tls-auth-clients yes | tls-ca-cert-dir | tls-ca-cert-file | tls-cert-file | tls-ciphers |
tls-ciphersuites | tls-client-cert-file | tls-client-key-file | tls-client-key-file-pass | tls-cluster no |
tls-dh-params-file | tls-key-file | tls-key-file-pass | tls-port 0 | tls-prefer-server-ciphers no | tls-protocols
| tls-replication no | tls-session-cache-size 20480 | tls-session-cache-timeout 300 | tls-session-caching yes |
tracking-table-max-keys 1000000 | unixsocket | unixsocketperm 0 | zset-max-listpack-entries 128 |
zset-max-listpack-value 64 | zset-max-ziplist-entries 128 | zset-max-ziplist-value 64
"""
DEFAULTS: dict[str, str] = {
    name: value for name, _, value in (row.strip().partition(" ") for row in " ".join(_TABLE.split()).split("|"))
}
"""The default settings, as `CONFIG GET` reports them for a new server in a container."""
POLICIES = (
    "volatile-lru", "volatile-lfu", "volatile-random", "volatile-ttl", "allkeys-lru", "allkeys-lfu", "allkeys-random",
    "noeviction",
)  # fmt: skip
_CHOICES = {"maxmemory-policy": POLICIES, "appendfsync": ("always", "everysec", "no")}
_UNITS = {"": 1, "b": 1, "k": 1000, "kb": 1024, "m": 10**6, "mb": 1 << 20, "g": 10**9, "gb": 1 << 30}
_SIZES = frozenset(("maxmemory", "repl-backlog-size", "proto-max-bulk-len", "auto-aof-rewrite-min-size"))
_OTHERS = frozenset("user include rename-command loadmodule sentinel tls-auth-clients latency-tracking-info".split())
FIXED = frozenset("databases daemonize cluster-enabled logfile appendfilename io-threads aclfile".split())
PROTECTED = frozenset(("dir", "dbfilename"))
"""`CONFIG SET` never changes the `FIXED` settings, and changes `PROTECTED` ones only if the configuration allows it."""
MONITORED = len(("monitor", "name", "host", "port", "quorum"))
FEWEST = {"replicaof": 2, "slaveof": 2}
"""The minimum number of arguments of the directives that need more than one."""


class BadSetting(ValueError):
    """Raised for an invalid directive or value, with Redis's error message."""


def normal(name: str, value: str) -> str:
    """Normalize a value to the form that `CONFIG GET` shows. Raises BadSetting."""
    if name in _SIZES:
        found = re.fullmatch(r"(\d+)([a-z]*)", value.lower())
        if not found or found[2] not in _UNITS:
            raise BadSetting("argument must be a memory value")
        return str(int(found[1]) * _UNITS[found[2]])
    if name in _CHOICES and value not in _CHOICES[name]:
        raise BadSetting("argument(s) must be one of the following: " + ", ".join(_CHOICES[name]))
    if DEFAULTS.get(name) in ("yes", "no") and value not in ("yes", "no"):
        raise BadSetting("argument must be 'yes' or 'no'")
    if re.fullmatch(r"\d+", DEFAULTS.get(name, "")) and not re.fullmatch(r"-?\d+", value):
        raise BadSetting("argument couldn't be parsed into an integer")
    return value


def read(lines: Iterable[str]) -> dict[str, str]:
    """Parse a configuration file. Raises BadSetting with Redis's error output, except its first line."""
    found: dict[str, str] = {}
    for number, line in enumerate(lines, 1):
        text = line.strip()
        if not text or text.startswith("#"):
            continue
        try:
            name, *words = shlex.split(text)
        except ValueError:
            raise BadSetting(_where(number, text, "Unbalanced quotes in configuration line")) from None
        name = name.lower()
        if not words and name in DEFAULTS:
            raise BadSetting(_where(number, text, "wrong number of arguments"))
        if not words or (name not in DEFAULTS and name not in _OTHERS) or len(words) < FEWEST.get(name, 0):
            raise BadSetting(_where(number, text, "Bad directive or wrong number of arguments"))
        value = " ".join(words)
        if name == "save":
            found[name] = f"{found[name]} {value}".strip() if name in found and value else value
            continue
        if name in ("sentinel", "user", "rename-command"):
            if name == "sentinel" and words[0] == "monitor" and len(words) != MONITORED:
                raise BadSetting(_where(number, text, "Unrecognized sentinel configuration statement."))
            found[name] = f"{found.get(name, '')}\n{value}".strip()
            continue
        try:
            found[name] = normal(name, value)
        except BadSetting as error:
            raise BadSetting(_where(number, text, str(error))) from None
    if "slaveof" in found:
        found["replicaof"] = found["slaveof"]
    return found


def _where(number: int, text: str, why: str) -> str:
    return f"Reading the configuration file, at line {number}\n>>> '{text}'\n{why}"
