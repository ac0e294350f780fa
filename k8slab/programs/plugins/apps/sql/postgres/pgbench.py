"""`pgbench`: PostgreSQL's benchmark, with its account tables and transactions."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.sql.postgres.libpq import Options, Order, reached

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import TerminalContext

Argv = list[str]
MOST = 10_000
"""The maximum number of account rows, and of transaction history rows, that the simulation stores."""
SCALE = 100_000
TABLES = {
    "accounts": "aid int not null, bid int, abalance int, filler char(84)",
    "branches": "bid int not null, bbalance int, filler char(88)",
    "history": "tid int, bid int, aid int, delta int, mtime timestamp, filler char(22)",
    "tellers": "tid int not null, bid int, tbalance int, filler char(84)",
}
LATENCY = 0.9
"""The base latency of a transaction in milliseconds. A read-only transaction takes a third of that."""


def pgbench(shell: TerminalContext, argv: Argv) -> int:
    """Run `pgbench -i [-s SCALE]` or `pgbench [-c CLIENTS] [-j THREADS] [-t COUNT | -T SECONDS] [-S]`."""
    long = {"client": "c", "jobs": "j", "transactions": "t", "time": "T", "scale": "s", "initialize": "i",
            "select-only": "S", "progress": "P", "file": "f", "no-vacuum": "n", "protocol": "M", "quiet": "q",
            "builtin": "b", "rate": "R"}  # fmt: skip
    order = Order(shell, argv, "cjtTsPfMFbRLD", long)
    options = order.options
    if "i" in order:
        return _filled(shell, options, int(order.value("s", "1")))
    found = reached(shell, "pgbench", options)
    if found is None:
        shell.complain("pgbench: error: could not create connection for setup")
        return 1
    counted = reached(shell, "pgbench", options, sql="select count(*) from pgbench_branches")
    if counted is None:
        shell.complain('pgbench: hint: Perhaps you need to do initialization ("pgbench -i") in database '
                       f'"{options.db}"')  # fmt: skip
        return 1
    return _measured(shell, order, int(counted["rows"][0][0]))


def _filled(shell: TerminalContext, options: Options, scale: int) -> int:
    """Create and fill the benchmark's tables."""
    shell.complain("dropping old tables...")
    for name, columns in TABLES.items():
        reply = reached(shell, "pgbench", options, sql=f"drop table if exists pgbench_{name}")
        if reply is None:
            return 1
        if reply.get("notice"):
            shell.complain(reply["notice"])
        reached(shell, "pgbench", options, sql=f"create table pgbench_{name} ({columns})")
    shell.complain("creating tables...\ngenerating data (client-side)...")
    kept = min(scale * SCALE, MOST)
    rows = {
        "branches(bid, bbalance)": ("n, 0", scale),
        "tellers(tid, bid, tbalance)": ("n, (n - 1) / 10 + 1, 0", scale * 10),
        "accounts(aid, bid, abalance)": (f"n, (n - 1) / {SCALE} + 1, 0", kept),
    }
    for into, (values, count) in rows.items():
        sql = f"insert into pgbench_{into} select {values} from generate_series(1, {count}) as t(n)"
        if reached(shell, "pgbench", options, sql=sql) is None:
            return 1
    shell.sleep(scale * SECOND // 5)
    shell.complain(
        f"{scale * SCALE} of {scale * SCALE} tuples (100%) done (elapsed {scale / 8:.2f} s, remaining 0.00 s)"
    )
    shell.complain(
        not_simulated(
            f"k8slab: only the first {kept} of these accounts are stored, and the times are invented", "placeholder"
        )
    )
    shell.complain("vacuuming...\ncreating primary keys...")
    for name, key in (("branches", "bid"), ("tellers", "tid"), ("accounts", "aid")):
        reached(shell, "pgbench", options, sql=f"alter table pgbench_{name} add primary key ({key})")
    parts = {"drop tables": 0.0, "create tables": 0.01, "client-side generate": scale / 8, "vacuum": 0.08,
             "primary keys": scale / 16}  # fmt: skip
    told = ", ".join(f"{name} {seconds:.2f} s" for name, seconds in parts.items())
    shell.complain(f"done in {sum(parts.values()):.2f} s ({told}).")
    return 0


def _measured(shell: TerminalContext, order: Order, scale: int) -> int:
    """Run the transactions, and print the latency and throughput."""
    clients, seconds, each = int(order.value("c", "1")), int(order.value("T", "0")), int(order.value("t", "10"))
    reads = "S" in order
    latency = LATENCY * (1 + clients / 8) / (3 if reads else 1)
    speed = clients * 1000 / latency
    total = int(speed * seconds) if seconds else clients * each
    if "n" not in order:
        shell.complain("starting vacuum...end.")
    every = int(order.value("P", "0"))
    for at in range(every, seconds + 1, every) if every else ():
        shell.sleep(every * SECOND)
        shell.complain(f"progress: {at}.0 s, {speed:.1f} tps, lat {latency:.3f} ms stddev {latency / 4:.3f}, 0 failed")
    rest = seconds % every if every else seconds
    shell.sleep(rest * SECOND if seconds else int(total / speed * 1000) * MILLISECOND)
    if not reads:
        values = f"n % {scale * 10} + 1, 1, n, n % 5000, now() from generate_series(1, {min(total, MOST // 5)}) as t(n)"
        sql = f"insert into pgbench_history(tid, bid, aid, delta, mtime) select {values}"
        reached(shell, "pgbench", order.options, sql=sql)
    kind = "<builtin: select only>" if reads else "<builtin: TPC-B (sort of)>"
    version = shell.vars.get("PG_VERSION", "18.1")
    about = version.partition("-")[0] + (f" (Debian {version})" if "-" in version else "")
    count = f"duration: {seconds} s" if seconds else f"number of transactions per client: {each}"
    shell.complain(
        not_simulated(
            "k8slab: the load is not simulated: the latency and tps below are invented, not measured", "placeholder"
        )
    )
    shell.write(
        f"pgbench ({about})\ntransaction type: {kind}\nscaling factor: {scale}\nquery mode: simple\n"
        f"number of clients: {clients}\nnumber of threads: {order.value('j', '1')}\n"
        f"maximum number of tries: 1\n{count}\n"
        f"number of transactions actually processed: {total}{'' if seconds else f'/{total}'}\n"
        f"number of failed transactions: 0 (0.000%)\nlatency average = {latency:.3f} ms\n"
        f"initial connection time = {clients * 1.8:.3f} ms\ntps = {speed:.6f} (without initial connection time)\n"
    )
    return 0
