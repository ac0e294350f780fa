"""The real side: many sequences share a cluster, each in its own namespace.

They advance in rounds: one command of each, and then a wait until the whole cluster is at rest.
"""

import itertools
import shlex
import time
from collections import deque
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from msgspec import Struct

from tests.real_cluster.differential.backoff import JobBackoff
from tests.real_cluster.differential.real_cluster import RealCluster, start_cluster
from tests.real_cluster.differential.recording import Answer, Recording
from tests.real_cluster.differential.resources import namespace_name
from tests.sequences.generator import Commands
from tests.sequences.placeholders import fill
from tests.sequences.steps import Manifest

#: The number of sequences that share a cluster, and of kubectl processes at one time.
WIDTH, CLIENTS = 40, 8
#: The seconds between a sequence's last command and its end, and the same while its namespace is terminating. The
#: namespace controller starts after 5 seconds, and looks again after half of the Pods' grace period.
AT_END, WHILE_TERMINATING = 6, 60
MOST_SKIPPED_ROUNDS = 3
#: The API server assigns the node ports from 30000 to 30085 only on request.
FIRST_NODE_PORT, NODE_PORTS = 30000, 86


class Task(Struct, frozen=True):
    """A sequence to record.

    Attributes:
        quiet: the seconds without a change after which the controllers count as finished.
        done: receives the recording.
    """

    commands: Commands
    quiet: float
    done: Callable[[Recording], None]


class Run:
    """A task in progress."""

    def __init__(self, cluster: RealCluster, task: Task, number: int) -> None:
        self.task, self.is_finished = task, False
        self._cluster, self._namespace = cluster, namespace_name(number)
        self._node_port = FIRST_NODE_PORT + number % NODE_PORTS
        self._steps = deque(task.commands.steps)
        self._recording, self._backoff = Recording(), JobBackoff()
        self._last_activity, self._skipped = time.monotonic(), 0
        cluster.create_namespace(self._namespace)

    def advance(self) -> None:
        """Run the next command or end the sequence, unless it has to wait."""
        objects = self._objects()
        if self._backoff.is_waiting(objects, time.monotonic()):
            return
        # A round takes time, in which a controller's timer may expire. Some sequences never come to rest.
        if self._cluster.seconds_at_rest(self._namespace) < self.task.quiet and self._skipped < MOST_SKIPPED_ROUNDS:
            self._skipped += 1
            return
        self._skipped = 0
        self._recording.note_hashes(objects)
        if self._steps:
            self._run_command()
        elif time.monotonic() > self._last_activity + (WHILE_TERMINATING if _is_terminating(objects) else AT_END):
            self.task.done(self._recording.finish(self._cluster.objects_as_read(self._namespace), self._namespace))
            self._cluster.remove_sequence(self._namespace)
            if self.task.commands.is_exclusive:
                self._cluster.restore_shared_objects()
            self.is_finished = True

    def _objects(self) -> list[Manifest]:
        return self._cluster.objects(self._namespace)

    def _run_command(self) -> None:
        step = self._steps.popleft()
        command = fill(step.command, self._namespace, self._objects, self._node_port)
        stdin = fill(step.stdin, self._namespace, self._objects, self._node_port)
        process = self._cluster.kubectl(["-n", self._namespace, *shlex.split(command)], stdin)
        self._recording.answers.append(Answer(step, process.returncode, process.stdout + process.stderr))
        self._last_activity = time.monotonic()


def _is_terminating(objects: list[Manifest]) -> bool:
    return any(obj["kind"] == "Namespace" and "deletionTimestamp" in obj["metadata"] for obj in objects)


def record(tasks: list[Task], clusters: int) -> None:
    """Run tasks on several real clusters. More clusters help even on few cores, because they mostly wait."""
    exclusive = deque(task for task in tasks if task.commands.is_exclusive)
    shared = deque(task for task in tasks if not task.commands.is_exclusive)
    needed = min(clusters, len(exclusive) + bool(shared))
    with ThreadPoolExecutor(clusters) as pool:
        # One cluster starts with the shared tasks, and then each takes whatever is left.
        queues = [(exclusive, shared) if number else (shared, exclusive) for number in range(needed)]
        for future in [pool.submit(_serve, *each) for each in queues]:
            future.result()


def _serve(*queues: deque[Task]) -> None:
    numbers = itertools.count()
    with start_cluster() as cluster, ThreadPoolExecutor(CLIENTS) as clients:
        for tasks in queues:
            runs: list[Run] = []
            while True:
                while _has_room(runs) and (task := _take(tasks)):
                    runs.append(Run(cluster, task, next(numbers)))
                if not runs:
                    break
                cluster.settle(max(run.task.quiet for run in runs))
                list(clients.map(Run.advance, runs))
                runs = [run for run in runs if not run.is_finished]


def _has_room(runs: list[Run]) -> bool:
    return len(runs) < WIDTH and not any(run.task.commands.is_exclusive for run in runs)


def _take(tasks: deque[Task]) -> Task | None:
    """Return the next task, or None. Another thread may take the last one at any time."""
    try:
        return tasks.popleft()
    except IndexError:
        return None
