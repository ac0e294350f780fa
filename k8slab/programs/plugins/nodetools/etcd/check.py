"""`etcdctl check perf`: tests whether etcd writes fast enough for a given cluster size."""

from __future__ import annotations

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.nodetools.etcd.client import LATE, Argv, Client

LOADS = {"s": (150, 50), "m": (1000, 200), "l": (8000, 500), "xl": (15000, 1000)}
"""The target writes per second and the number of clients, for each cluster size."""
MOST = SECOND // 2
"""The maximum acceptable duration of one write, in microseconds."""
PERIOD = 60


def performance(client: Client, words: Argv) -> int:
    """Write for a minute, then print the throughput and the slowest write."""
    load = client.options.get("load", "s")
    if load not in LOADS:
        client.shell.complain(f"unknown load option {load}")
        return 1
    wanted, clients = LOADS[load]
    key = client.options.get("prefix", "/etcdctl-check-perf/") + "0"
    answer = client.ask(client.places[0], "put", key=key, value="0" * 1024)
    if answer is None:
        return LATE
    client.ask(client.places[0], "del", key=key)
    took = max(int(answer.get("took", 0)), 2000)
    reached = min(wanted, clients * SECOND // took)
    slowest, spread = 4 * took, took // 2
    client.shell.sleep(PERIOD * SECOND)
    results = (
        (reached >= wanted * 9 // 10, f"Throughput is {reached} writes/s", f"Throughput too low: {reached} writes/s"),
        (
            slowest <= MOST,
            f"Slowest request took {slowest / SECOND:f}s",
            f"Slowest request took too long: {slowest / SECOND:f}s",
        ),
        (slowest <= MOST, f"Stddev is {spread / SECOND:f}s", f"Stddev too high: {spread / SECOND:f}s"),
    )
    client.shell.write(f" {PERIOD} / {PERIOD} B{'o' * 60}! 100.00% 1m0s\n")
    client.shell.write(
        "".join(f"{'PASS' if good else 'FAIL'}: {said if good else bad}\n" for good, said, bad in results)
    )
    is_fine = all(good for good, _, _ in results)
    client.shell.write("PASS\n" if is_fine else "FAIL\n")
    return int(not is_fine)
