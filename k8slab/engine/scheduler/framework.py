"""The scheduling framework: statuses, cycle state and the plugin interface with its extension points.

Follows staging/src/k8s.io/kube-scheduler/framework/interface.go. A plugin is a class that overrides the methods of the
extension points it takes part in. `filter` and `score` judge one node; `filter_nodes` and `score_nodes` see all
candidates at once, and by default call the former for each.
"""

from __future__ import annotations

from collections.abc import Sequence
from enum import IntEnum
from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.engine.scheduler.events import ALL_EVENTS, EventHint
from k8slab.kube.api.core_v1 import Pod
from k8slab.kube.client.calls import CodeError

with lazy_imports(globals()):
    import traceback

if TYPE_CHECKING:
    from k8slab.engine.scheduler.nodeinfo import NodeInfo
    from k8slab.engine.scheduler.podinfo import PodInfo

MAX_NODE_SCORE = 100
MIN_NODE_SCORE = 0

EXTENSION_POINTS = (
    "PreEnqueue",
    "QueueSort",
    "PreFilter",
    "Filter",
    "PostFilter",
    "PreScore",
    "Score",
    "Reserve",
    "Permit",
    "PreBind",
    "Bind",
    "PostBind",
)

METHODS = {
    "PreEnqueue": ("pre_enqueue",),
    "QueueSort": ("less",),
    "PreFilter": ("pre_filter",),
    "Filter": ("filter", "filter_nodes"),
    "PostFilter": ("post_filter",),
    "PreScore": ("pre_score",),
    "Score": ("score", "score_nodes"),
    "Reserve": ("reserve", "unreserve"),
    "Permit": ("permit",),
    "PreBind": ("pre_bind",),
    "Bind": ("bind",),
    "PostBind": ("post_bind",),
}
"""The methods of each extension point; a plugin implements the point if it overrides any of them."""

#: The key in a cycle's state under which a built-in plugin records the code of its failed API request.
REQUEST_ERROR = "RequestError"


class Code(IntEnum):
    """The result code of a plugin's Status."""

    SUCCESS = 0
    ERROR = 1
    UNSCHEDULABLE = 2
    """The Pod does not fit now; preempting other Pods may help."""
    UNSCHEDULABLE_AND_UNRESOLVABLE = 3
    """The Pod does not fit, and preemption would not change that."""
    WAIT = 4
    SKIP = 5
    """From PreFilter or PreScore: skip this plugin's Filter or Score. From Bind: let the next plugin bind."""
    PENDING = 6
    """The Pod does not fit yet, and waits for an external event that the plugin expects."""

    @property
    def text(self) -> str:
        """The code's name in Kubernetes."""
        return _CODE_NAMES[self]


_CODE_NAMES = ("Success", "Error", "Unschedulable", "UnschedulableAndUnresolvable", "Wait", "Skip", "Pending")
_REJECTED = frozenset((Code.UNSCHEDULABLE, Code.UNSCHEDULABLE_AND_UNRESOLVABLE, Code.PENDING))


class Status:
    """A plugin's immutable result: a code and its reasons. None also means success.

    A Status cannot be used as a bool: use `is_success`, or `status is None` if a method may return None.
    """

    __slots__ = ("code", "plugin", "reasons")

    def __init__(self, code: Code = Code.SUCCESS, *reasons: str, plugin: str = "") -> None:
        self.code = code
        self.reasons = reasons
        self.plugin = plugin

    @property
    def is_success(self) -> bool:
        """True if the code is Success."""
        return self.code is Code.SUCCESS

    @property
    def is_rejected(self) -> bool:
        """True if the Pod does not fit, as opposed to an internal error."""
        return self.code in _REJECTED

    @property
    def message(self) -> str:
        """The reasons, joined as the scheduler joins them."""
        return ", ".join(self.reasons)

    def by(self, plugin: str) -> Status:
        """Return the status attributed to a plugin, unless it already names one."""
        return self if self.plugin else Status(self.code, *self.reasons, plugin=plugin)

    def __bool__(self) -> bool:
        raise TypeError("a Status has no truth value: use status.is_success, or `status is None`")

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Status):
            return NotImplemented
        return (self.code, self.reasons, self.plugin) == (other.code, other.reasons, other.plugin)

    def __hash__(self) -> int:
        return hash((int(self.code), self.reasons, self.plugin))

    def __reduce__(self) -> Any:
        return _restore_status, (int(self.code), self.reasons, self.plugin)

    def __repr__(self) -> str:
        by = f" by {self.plugin}" if self.plugin else ""
        return f"<{self.code.text}{by}: {self.message}>" if self.reasons else f"<{self.code.text}{by}>"


def _restore_status(code: int, reasons: tuple[str, ...], plugin: str) -> Status:
    return Status(Code(code), *reasons, plugin=plugin)


SUCCESS = Status()
SKIP = Status(Code.SKIP)


def unschedulable(*reasons: str, plugin: str = "") -> Status:
    """Return an Unschedulable status: the Pod does not fit now."""
    return Status(Code.UNSCHEDULABLE, *reasons, plugin=plugin)


def unresolvable(*reasons: str, plugin: str = "") -> Status:
    """Return an UnschedulableAndUnresolvable status: the Pod does not fit, and preemption would not help."""
    return Status(Code.UNSCHEDULABLE_AND_UNRESOLVABLE, *reasons, plugin=plugin)


def failed(*reasons: str, plugin: str = "") -> Status:
    """Return an Error status; the Pod is retried later."""
    return Status(Code.ERROR, *reasons, plugin=plugin)


class PluginError(CodeError):
    """Raised when a plugin fails or returns an invalid value. The message names the plugin and the location."""


class blame:  # noqa: N801 - used as a with statement
    """Context manager that converts a plugin's exception into a PluginError naming its source."""

    __slots__ = ("name", "point")

    def __init__(self, point: str, name: str) -> None:
        self.point = point
        self.name = name

    def __enter__(self) -> None:
        return None

    def __exit__(self, kind: Any, error: BaseException | None, tb: Any) -> None:
        if isinstance(error, Exception):
            raise accused(self.point, self.name, error) from error


def accused(point: str, name: str, error: Exception) -> PluginError:
    """Build the PluginError for an exception that a plugin raised at an extension point."""
    if isinstance(error, PluginError):
        return error
    frame = traceback.extract_tb(error.__traceback__)[-1]
    place = f"{type(error).__name__}: {error} ({frame.name}, line {frame.lineno})"
    doing = "initializing" if point == "new" else f"running {point}"
    return PluginError(f'{doing} plugin "{name}": {place}')


class PreFilterResult:
    """The result of a PreFilter plugin that restricts scheduling to these nodes."""

    __slots__ = ("node_names",)

    def __init__(self, node_names: Sequence[str]) -> None:
        self.node_names = tuple(node_names)


class PostFilterResult:
    """The result of a PostFilter plugin for a Pod that fits nowhere: the nominated node ("" clears a nomination)."""

    __slots__ = ("nominated_node", "victims")

    def __init__(self, nominated_node: str, victims: Sequence[Any] = ()) -> None:
        self.nominated_node = nominated_node
        self.victims = tuple(victims)


class CycleState:
    """The state that plugins share during one attempt to schedule one Pod.

    Attributes:
        pod: the Pod, as the scheduler took it from its queue.
        pod_info: the Pod with its precomputed requests and affinity terms.
        cache: the cluster as the scheduler sees it.
        skip_filter, skip_score: the names of the plugins that returned SKIP.
        tallies: counts over all nodes, which must be updated when a node is changed in a dry run (see `tally`).
    """

    __slots__ = (
        "cache",
        "data",
        "framework",
        "pod",
        "pod_info",
        "pre_filter_answers",
        "skip_filter",
        "skip_score",
        "tallies",
    )

    def __init__(self, pod_info: PodInfo, cache: Any, framework: Any = None) -> None:
        self.pod_info = pod_info
        self.pod = pod_info.pod
        self.cache = cache
        self.framework = framework
        self.data: dict[str, Any] = {}
        self.skip_filter: set[str] = set()
        self.skip_score: set[str] = set()
        self.tallies: list[Any] = []
        self.pre_filter_answers: dict[str, Status | PreFilterResult] = {}

    def read(self, key: str) -> Any:
        """Return the value stored under `key`, or None."""
        return self.data.get(key)

    def write(self, key: str, value: Any) -> None:
        """Remember `value` for later extension points of this attempt."""
        self.data[key] = value


class Plugin:
    """Base class of all scheduler plugins. Override the methods of the extension points that you need.

    The plugin's name is the class name unless `name` is set. Set `local` for speed if Filter and Score depend only on
    the Pod's spec and on the one node (its object and its Pods). Results are then cached until the node changes, and
    pre_filter and pre_score are called with no nodes.
    """

    name: str = ""
    local: bool = False
    weight: int = 1
    """The score weight to use if the configuration sets none."""

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        if "name" not in cls.__dict__:
            cls.name = cls.__name__

    def setup(self, args: dict[str, Any], handle: Any) -> None:
        """Initialize from the profile's pluginConfig args and the handle (`cache`, `client`, `clock`, `rng`, ...)."""

    # -- queue

    def pre_enqueue(self, pod: Pod) -> Status | None:
        """Run PreEnqueue: any result but success keeps the Pod out of the active queue."""
        return None

    def less(self, one: Any, other: Any) -> bool:
        """Return whether the queued Pod `one` comes before `other` (QueueSort)."""
        raise NotImplementedError

    def events_to_register(self) -> Sequence[EventHint]:
        """Return the events that may make a Pod rejected by this plugin schedulable; all by default
        (EnqueueExtensions).
        """
        return ALL_EVENTS

    # -- filtering

    def pre_filter(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> Status | PreFilterResult | None:
        """Run PreFilter: prepare state, reject the Pod, restrict the nodes, or return SKIP to skip Filter."""
        return None

    def filter(self, state: CycleState, pod: Pod, node: NodeInfo) -> Status | None:
        """Run Filter: return None if the Pod fits on the node, otherwise a Status with the reason."""
        return None

    def filter_nodes(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> list[Status | None]:
        """Run Filter for several nodes at once, and return the results in the same order."""
        return [self.filter(state, pod, node) for node in nodes]

    def post_filter(self, state: CycleState, pod: Pod, statuses: Any) -> tuple[PostFilterResult | None, Status]:
        """Run PostFilter, which is called when no node fits. `statuses` has each node's reason."""
        return None, unschedulable()

    # -- scoring

    def pre_score(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> Status | None:
        """Run PreScore: prepare state, or return SKIP to skip Score. `nodes` are those that passed all filters."""
        return None

    def score(self, state: CycleState, pod: Pod, node: NodeInfo) -> int:
        """Run Score: return an integer rating of the node, which must be 0 to 100 after normalization."""
        return 0

    def score_nodes(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> list[int] | int:
        """Run Score for several nodes at once. Return the scores in order, or one int that applies to all."""
        return [self.score(state, pod, node) for node in nodes]

    def normalize(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo], scores: list[int]) -> list[int]:
        """Run NormalizeScore: scale the raw scores to the range 0 to 100."""
        return scores

    # -- binding

    def reserve(self, state: CycleState, pod: Pod, node_name: str) -> Status | None:
        """Run Reserve: record that the Pod will be bound to the node."""
        return None

    def unreserve(self, state: CycleState, pod: Pod, node_name: str) -> None:
        """Run Unreserve: undo a reservation. This must not fail, and may be called without `reserve`."""

    def permit(self, state: CycleState, pod: Pod, node_name: str) -> tuple[Status | None, int]:
        """Run Permit: allow, deny or WAIT. Return the status and the timeout in microseconds."""
        return None, 0

    def pre_bind(self, state: CycleState, pod: Pod, node_name: str) -> Status | None:
        """Run PreBind: do the work needed before binding. Return WAIT to be called again shortly."""
        return None

    def bind(self, state: CycleState, pod: Pod, node_name: str) -> Status | None:
        """Run Bind: bind the Pod, or return SKIP to leave it to the next plugin."""
        return SKIP

    def post_bind(self, state: CycleState, pod: Pod, node_name: str) -> None:
        """Run PostBind, which is called after the Pod is bound."""


def implements(plugin: Plugin, point: str) -> bool:
    """Return whether a plugin implements an extension point such as `Filter`."""
    return any(getattr(type(plugin), name) is not getattr(Plugin, name) for name in METHODS[point])


def normalizes(plugin: Plugin) -> bool:
    """Return whether a Score plugin overrides NormalizeScore."""
    return type(plugin).normalize is not Plugin.normalize


def default_normalize(scores: list[int], reverse: bool = False) -> list[int]:
    """Scale scores so that the largest is 100, truncating (plugins/helper/normalize_score.go).

    With `reverse`, lower raw scores are better.
    """
    largest = max(scores, default=0)
    if largest == 0:
        return [MAX_NODE_SCORE] * len(scores) if reverse else scores
    if reverse:
        return [MAX_NODE_SCORE - MAX_NODE_SCORE * score // largest for score in scores]
    return [MAX_NODE_SCORE * score // largest for score in scores]
