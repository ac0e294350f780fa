"""etcd's members: several servers that keep one history between them (etcd.io/docs: "Failure modes").

All members apply the same committed entries, so the store holds each revision once, and a member is a place in that
history: the end of its own Raft log, with what it has that is not agreed on.

`talk` has what passes between them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Any

from k8slab.errors import ApiError, unexpected
from k8slab.etcd.links import PERFECT, Link, Links
from k8slab.etcd.post import Post
from k8slab.etcd.store import CompareFailed
from k8slab.etcd.talk import TICK, Talk
from k8slab.raft import Change, Dropped, Entry, Node, Snapshot, Step
from k8slab.raft.group import Group
from k8slab.raft.membership import ADD, ADD_LEARNER, REMOVE
from k8slab.raft.quorum import majority
from k8slab.sim.clock import MILLISECOND, SECOND

if TYPE_CHECKING:
    from k8slab.etcd.store import Store
    from k8slab.sim.clock import Clock

EXPECTED = 100 * MILLISECOND
"""Longer requests are worth a warning."""
PATIENCE = 7 * SECOND
"""So long a request waits for being committed (`ReqTimeout`: 5 s and two election timeouts)."""
TIMED_OUT = "etcdserver: request timed out"
NO_SPACE = "etcdserver: mvcc: database space exceeded"


class Unsure:
    """A write that a leader took and could not commit: its client was told that it timed out; it may yet happen."""

    __slots__ = ("args", "done", "write")

    def __init__(self, write: Callable[..., object], args: tuple[Any, ...]) -> None:
        self.write, self.args, self.done = write, args, False

    def __repr__(self) -> str:
        return f"{self.write.__name__} {self.args[0]}"


class Members(Talk):
    """The members of a lab's etcd, by the names of their machines.

    Args:
        store: their common history.
        clock: the lab's.
        chance: the stream of chance of a member, by its name.
        names: of the machines; the first one leads at the beginning.

    Attributes:
        on_change: a bound method, called when who can be written to has changed.
        on_slow: a bound method, called with the key of a write that takes long, and how many microseconds that is.
        on_late: a bound method, called with the key of a write that happened after its client had given up.
        serving: the members through which the store can be read and written now.
        full: members whose database has reached its quota, and whether there is anything to free in it.
        alarms: members that have noticed that: nobody can write until they are disarmed.
        compacted: what `etcdctl` was told to forget.
        lost: members whose data are gone; they come back as new ones (`mend`).
        gone: machines that belong to the members no more.
        joining: members whose process has not begun yet since they were added.
    """

    def __init__(self, store: Store, clock: Clock, chance: Callable[[str], Any], names: Iterable[str]) -> None:
        self.store, self.clock = store, clock
        self.on_change: Callable[[], None] | None = None
        self.on_slow: Callable[[str, int], None] | None = None
        self.on_late: Callable[[str], None] | None = None
        self._chance = chance
        self.links = Links(chance("links"))
        self.post = Post(clock, self.links, self._arrive)
        self.full: dict[str, bool] = {}
        self.alarms: dict[str, None] = {}
        self.lost: dict[str, None] = {}
        self.gone: dict[str, None] = {}
        self.joining: dict[str, None] = {}
        self.compacted = self._filled = 0
        self.group = Group(names, chance, self._applied)
        self.known = store.revision
        self._busy: dict[str, int] = {}  # until when members with slow disks write
        self.serving: frozenset[str] = frozenset()
        self.begin(min(self.group.nodes))
        self._guard()

    def begin(self, leader: str, term: int = 1) -> None:
        """Have a member lead from now on, with the votes of all that run: as a lab finds its etcd when it begins."""
        node = self.group.nodes[leader]
        node.term = max(node.term, term)
        node.campaign(asked=True)
        self.group.work(leader)
        self.group.settle(self._passes)
        self.serving = self._find_serving()

    def _guard(self) -> None:
        """One member alone agrees with itself at once, unless something is wrong with its disk."""
        wrong = self.alarms or self.full or self.links.disks
        self.store.consensus = self if len(self.group.disks) > 1 or wrong else None

    def dump(self) -> dict[str, Any]:
        """Where the members stand, as plain data."""
        self.catch_up()
        leader, nodes = self.leader, self.group.nodes
        logs = [node.log for node in self._nodes()]
        kept = [disk.hard_state for disk in self.group.disks.values()]  # all there is while no member runs
        committed = max((log.committed for log in logs), default=max((each.commit for each in kept), default=0))
        return {
            "members": [*self.group.disks],
            "running": [*nodes],
            "leader": leader,
            "term": max((node.term for node in self._nodes()), default=max([1, *(each.term for each in kept)])),
            # Beside the newest revision, so that this stays the same while nothing but writes happens.
            "ahead": (nodes[leader].log.last if leader else committed) - self.known,
            "full": dict(self.full),
            "alarms": [*self.alarms],
            "lost": [*self.lost],
            "gone": [*self.gone],
            **self.links.dump(),
        }

    def resume(self, record: dict[str, Any]) -> None:
        """Stand where `dump` says; what was not agreed on is gone, as with a leader that falls silent."""
        start = Snapshot(self.store.revision + record["ahead"] - 1, record["term"] - 1, data=self.store.revision)
        self.full, self.alarms = dict(record["full"]), dict.fromkeys(record["alarms"])
        self.lost, self.gone = dict.fromkeys(record["lost"]), dict.fromkeys(record.get("gone", ()))
        self._found(record["members"], record["running"], start, record["leader"])
        self.links.resume(record)
        self.serving = self._find_serving()
        self._guard()
        if not record["leader"] or self.links:
            self.disturb()

    def begin_anew(self) -> None:
        """The store was restored from a backup: a new cluster of the same members, whose logs begin with that."""
        self._found([*self.group.disks], [*self.group.nodes], Snapshot(1, 1, data=self.store.revision), "")
        self.disturb()

    def force_new_cluster(self, name: str) -> list[str]:
        """Make one member the only one, with the data as they are (`--force-new-cluster`); returns the others."""
        record = self.dump()
        others = [each for each in (*record["members"], *record["lost"]) if each != name]
        own = {
            "full": {each: state for each, state in self.full.items() if each == name},
            "alarms": [each for each in self.alarms if each == name],
            "gone": [each for each in (*self.gone, *others) if each != name],
        }
        self.joining.clear()
        self.resume(record | own | {"members": [name], "running": [], "lost": [], "leader": ""})
        return others

    def _found(self, members: Iterable[str], running: Iterable[str], start: Snapshot, leader: str) -> None:
        """Have members whose logs all begin in the same place, of which only some run."""
        running = list(running)
        self.group = Group(members, self._chance, self._applied, start=start)
        self.post.flights.clear()
        self.known = self.store.revision
        self._ticked = self.clock.now - self.clock.now % TICK - TICK
        self.begin(leader or min(running or self.group.nodes))
        for name in list(self.group.nodes):
            if name not in running:
                self.group.crash(name)

    # -- reading ------------------------------------------------------------------------------------------------

    @property
    def leader(self) -> str:
        """Who leads, with a majority behind it; "" where nobody does."""
        node = self.group.leader
        return node.name if node is not None and node.name in self.serving else ""

    def place(self, name: str) -> tuple[int, int, int]:
        """A member's term, the last entry of its log, and the last one that it has applied."""
        self.catch_up()
        if name in self.group.nodes:
            node = self.group.nodes[name]
            return node.term, node.log.last, node.log.applied
        disk = self.group.disks.get(name)
        return (0, 0, 0) if disk is None else (disk.hard_state.term, disk.last, disk.hard_state.commit)

    def revision(self, name: str) -> int:
        """The newest revision that a member has applied."""
        self.catch_up()
        node = self.group.nodes[name]
        for entry in reversed(node.log.slice(node.log.offset + 1, node.log.applied)):
            if isinstance(entry.data, int):
                return entry.data
        return node.log.snapshot.data or 1

    # -- writing ------------------------------------------------------------------------------------------------

    def agree(self, write: Callable[..., object], *args: Any) -> None:
        """Whether a write is committed. Raises ApiError (500) in etcd's words where it is not, or not for sure."""
        if self.serving:
            if not self.full and not self.alarms:
                self._written = self.clock.now
                return self._take_time(write, args) if self.links else None
            self.alarms |= dict.fromkeys(self.full)
            if write == self.store.delete:
                return None  # that needs no room
            raise unexpected(NO_SPACE)
        self._try(write, args)
        raise unexpected(TIMED_OUT)

    def write_time(self) -> int:
        """How many microseconds a write takes that comes in now; 0 where nothing slows it down."""
        leader = self.group.leader
        if not self.links or leader is None or not self.serving:
            return 0
        voters = leader.configuration.voters
        others = sorted(voters & self.group.nodes.keys() - {leader.name})
        return self.links.commit_time(leader.name, others, majority(len(voters)), self.clock.now)

    def _take_time(self, write: Callable[..., object], args: tuple[Any, ...]) -> None:
        """A write over slow links or to slow disks: its client may give up before it is committed."""
        took = self.write_time()
        if took > EXPECTED and self.on_slow is not None:
            self.on_slow(args[0], took)
        if took >= PATIENCE:
            self.clock.call_after(took - PATIENCE, self._happen, Unsure(write, args))
            raise unexpected(TIMED_OUT)

    def _try(self, write: Callable[..., object], args: tuple[Any, ...]) -> None:
        """Let a leader who does not know yet that it is alone note the write in its log."""
        node = self.group.leader
        if node is not None:
            try:
                node.propose(Unsure(write, args))
            except Dropped:
                return
            self.group.work(node.name)
            self._carry(self.clock.now)

    def _applied(self, name: str, entry: Entry) -> None:
        """A member applies an entry; the first to do so makes an unsure write happen."""
        if isinstance(entry.data, Unsure) and not entry.data.done:
            self._happen(entry.data)
            self.known = self.store.revision

    def _happen(self, late: Unsure) -> None:
        """A write is committed after its client has given up."""
        late.done, self.store.consensus = True, None
        try:
            late.write(*late.args)
            if self.on_late is not None:
                self.on_late(late.args[0])
        except (CompareFailed, ApiError):
            pass
        finally:
            self._guard()

    # -- what happens to members ----------------------------------------------------------------------------------

    def start(self, name: str) -> None:
        """A member's process begins."""
        if name not in self.group.nodes and name in self.group.disks:
            self.catch_up()
            self.joining.pop(name, None)
            self._wake()  # the time until now has passed without it
            self.group.start(name)
            self.disturb()

    def crash(self, name: str) -> None:
        """A member's process ends; its disk stays."""
        if name in self.group.nodes:
            self.catch_up()
            self.group.crash(name)
            self.disturb()

    def connect(self, one: str, other: str, link: Link = PERFECT) -> None:
        """Change the connection between two members."""
        self.catch_up()
        self.links.set(one, other, link)
        self.disturb()

    def slow(self, name: str, delay: int) -> None:
        """Let a member's disk delay whatever it says by so many microseconds."""
        self.catch_up()
        self.links.disks[name] = delay
        self._guard()
        self.disturb()

    def heal(self) -> None:
        """Make all links and disks as fast as they should be."""
        if self.links:
            self.links.heal()
            self._guard()
            self.disturb()

    def fill(self, name: str) -> None:
        """A member's database reaches its quota (`--quota-backend-bytes`)."""
        self.full[name], self._filled = False, self.store.revision
        self.alarms[name] = None
        self._guard()

    def compact(self, revision: int) -> None:
        """Revisions before that one are forgotten: databases have room inside, which `defragment` gives back.

        The lab itself remembers them.
        """
        self.compacted = revision
        if revision >= self._filled:
            self.full = dict.fromkeys(self.full, True)

    def defragment(self, name: str) -> None:
        """Rewrite a member's database without what is free in it."""
        if self.full.get(name):
            del self.full[name]
        self._guard()

    def disarm(self) -> None:
        """Allow writes again; where a database is still full, the next one raises the alarm anew."""
        self.alarms.clear()
        self._guard()

    def wipe(self, name: str) -> None:
        """Destroy a member's data: it is down until it is taken in anew."""
        self.catch_up()
        self.group.remove(name)
        self.lost[name] = None
        self.disturb()

    def mend(self, name: str) -> None:
        """Give a member a disk as it should be; one whose data are lost joins anew as soon as there is a leader."""
        self.catch_up()
        self.links.disks.pop(name, None)
        self.full.pop(name, None)
        self.alarms.pop(name, None)
        self._guard()
        if name in self.lost or name in self.gone:
            self._take_in(name)
        self.disturb()

    def _take_in(self, name: str) -> None:
        """`etcdctl member remove` and `member add`; without a majority a new cluster from what is stored."""
        self.lost.pop(name, None)
        leader = self.group.leader
        if leader is not None and leader.name in self.serving:
            self.remove(name)
            self.add(name)
            return
        self.gone.pop(name, None)
        members = sorted({*self.group.disks, *self.lost, name})
        self.resume({**self.dump(), "members": members, "lost": [], "leader": ""})

    def remove(self, name: str) -> None:
        """Have the members agree that one of them belongs to them no more; its data are of no use then."""
        self.catch_up()
        self._agree_on(Step(REMOVE, name))
        self.group.remove(name)
        self.lost.pop(name, None)
        self.gone[name] = None
        self.disturb()

    def add(self, name: str, learner: bool = False) -> None:
        """Have the members agree on one more, which begins without data as soon as its process does."""
        self.catch_up()
        self._agree_on(Step(ADD_LEARNER if learner else ADD, name))
        leader = self.group.leader
        self.gone.pop(name, None)
        self.joining[name] = None
        self.group.add(name, leader.term if leader else 0, leader.name if leader else "")
        self.group.crash(name)
        self._guard()
        self.disturb()

    def promote(self, name: str) -> None:
        """Have a learner vote."""
        self.catch_up()
        self._agree_on(Step(ADD, name))
        self.disturb()

    def _agree_on(self, step: Step) -> None:
        leader = self.group.leader
        if leader is not None:
            leader.propose_change(Change((step,)))
            self.group.work(leader.name)
            self.group.settle(self._passes)

    @property
    def learners(self) -> frozenset[str]:
        """Members that have all data and no vote."""
        leader = self.group.leader
        return frozenset() if leader is None else leader.configuration.learners

    @property
    def hosts(self) -> list[str]:
        """The machines that are members, should be, or were."""
        return sorted({*self.group.disks, *self.lost, *self.gone})

    def transfer(self, to: str) -> None:
        """Have the leader hand its office over."""
        self.catch_up()
        node = self.group.leader
        if node is not None:
            node.transfer(to)
            self.group.work(node.name)
            self.group.settle(self._passes)
        self.disturb()

    def time_out(self, name: str) -> None:
        """Have a member's patience with its leader end: it stands for election."""
        self.look()
        if name in self.group.nodes:
            self.group.nodes[name].campaign()
            self.group.work(name)
            self._carry(self.clock.now)
        self.disturb()

    def lose(self, source: str, to: str, kind: str) -> None:
        """Have a message that is on its way get lost."""
        self.look()
        message = self.post.take(source, to, kind)
        if message is not None:
            self.group.lose(message)
            self.disturb()

    # -- who can be written to -----------------------------------------------------------------------------------

    def _judge(self) -> None:
        """Find out through whom the store can be written to, and tell where that has changed."""
        serving = self._find_serving()
        if serving != self.serving:
            self.serving = serving
            if self.on_change is not None:
                self.on_change()

    @property
    def may_elect(self) -> bool:
        """Whether enough members run and hear each other to have a leader soon."""
        return any(self._is_heard(node) for node in self._nodes())

    def _is_heard(self, node: Node) -> bool:
        """Whether a member reaches a majority."""
        voters = node.configuration.voters
        return sum(self.links.reaches(node.name, name) for name in voters & self.group.nodes.keys()) >= majority(
            len(voters)
        )

    def _find_serving(self) -> frozenset[str]:
        leader = self.group.leader
        if leader is None or leader.log.committed < leader.log.last or not self._is_heard(leader):
            return frozenset()
        heard = [name for name in self.group.nodes if self.links.reaches(leader.name, name)]
        following = (name for name in heard if self.group.nodes[name].leader == leader.name)
        return frozenset(following)
