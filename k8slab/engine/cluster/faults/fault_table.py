"""The table of faults: the parameters, the inverse, the label and the sentence of each one.

All views and the front end word a fault from this table, through `wording.py` or `frontend/src/faults.ts`. The front
end's build imports this module, so it needs only the standard library.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from enum import Enum, auto
from typing import NamedTuple

from k8slab.programs.runtime.mounts import MARK


def N_(message: str) -> str:
    """Mark a message for extraction. `base/sim/decisions.py` has the same marker, but needs msgspec."""
    return message


class Kind(Enum):
    """The kind of thing that a fault's parameter names."""

    NODE = auto()
    #: A node, or the host of a control plane that is not a node.
    LINK_END = auto()
    #: Any number of those. Only the last parameter may have this kind.
    LINK_ENDS = auto()
    CONTROL_PLANE_NODE = auto()
    #: A node's cloud instance.
    INSTANCE = auto()
    COMPONENT = auto()
    CONTROLLER = auto()
    POD = auto()
    #: Any other short value, such as a path, a port or a delay.
    VALUE = auto()
    #: A file's text, a backup or a request's body. It can be large or secret, so it is never shown.
    CONTENT = auto()


class Variant(NamedTuple):
    """The wording of a fault whose ``parameter`` has a value that gives it another meaning."""

    parameter: str
    applies: Callable[[str], bool]
    label: str
    sentence: str


class Fault(NamedTuple):
    """One row of the table. The placeholders of the label and the sentence are the names of parameters."""

    #: The parameters of the method of ``lab.faults``, in order.
    parameters: Mapping[str, Kind]
    #: A short command in lower case, for buttons, time axes, lists of changes and slides.
    label: str
    #: What happens, for walkthroughs.
    sentence: str
    #: The verb that undoes the fault. Repairs have none, and neither do changes that ``heal`` leaves in place.
    inverse: str = ""
    #: The targets of each call of the inverse, from the fault's targets and all nodes. By default there is one call,
    #: with as many of the fault's targets as the inverse takes.
    inverse_targets: Callable[[Sequence[str], Sequence[str]], list[Sequence[str]]] | None = None
    #: The first variant that applies replaces the label and the sentence.
    variants: tuple[Variant, ...] = ()
    #: The method's present name, if journals store the fault under an older one. Both names work.
    method: str = ""
    #: The title of its chapter in a walkthrough. Without one, the chapter has a general title.
    chapter: str = ""


def _links_across(side: Sequence[str], nodes: Sequence[str]) -> list[Sequence[str]]:
    return [(one, other) for one in side for other in nodes if other not in side]


def _is_directory(path: str) -> bool:
    return path.endswith("/")


#: A path that ends with `MARK` holds a file's mode, owner and time.
ATTRIBUTES = Variant(
    "path",
    lambda path: path.endswith(MARK),
    N_("set the attributes of {path} on {node}"),
    N_("The attributes of {path} on {node} change."),
)
_LINK = {"one": Kind.LINK_END, "other": Kind.LINK_END}
_ETCD_LINK = {"one": Kind.CONTROL_PLANE_NODE, "other": Kind.CONTROL_PLANE_NODE}
_ETCD_MEMBER = {"machine": Kind.CONTROL_PLANE_NODE}

#: The faults, by the verb that journals store.
FAULTS = {
    # Nodes
    "fail_node": Fault(
        {"name": Kind.NODE},
        N_("power off {name}"),
        N_("Node {name} loses power."),
        inverse="recover_node",
        chapter=N_("Power cut"),
    ),
    "shutdown_node": Fault(
        {"name": Kind.NODE},
        N_("shut down {name}"),
        N_("Node {name} shuts down."),
        inverse="recover_node",
        chapter=N_("Node shutdown"),
    ),
    "recover_node": Fault(
        {"name": Kind.NODE}, N_("power on {name}"), N_("Node {name} is powered on again."), chapter=N_("Power on")
    ),
    # Components and controllers
    "crash": Fault(
        {"component": Kind.COMPONENT},
        N_("crash {component}"),
        N_("The component {component} crashes."),
        inverse="start",
        chapter=N_("Component crash"),
    ),
    "stop": Fault(
        {"component": Kind.COMPONENT},
        N_("stop {component}"),
        N_("The component {component} is stopped."),
        inverse="start",
        chapter=N_("Component stopped"),
    ),
    "start": Fault(
        {"component": Kind.COMPONENT},
        N_("start {component}"),
        N_("The component {component} is started."),
        chapter=N_("Component started"),
    ),
    "pause": Fault(
        {"controller": Kind.CONTROLLER},
        N_("pause {controller}"),
        N_("The controller {controller} is paused."),
        inverse="resume",
        chapter=N_("Controller paused"),
    ),
    "resume": Fault(
        {"controller": Kind.CONTROLLER},
        N_("resume {controller}"),
        N_("The controller {controller} is resumed."),
        chapter=N_("Controller resumed"),
    ),
    # Probes
    "fail_probe": Fault(
        {"pod": Kind.POD, "kind": Kind.VALUE},
        N_("fail the {kind} probe of {pod}"),
        N_("The {kind} probe of Pod {pod} starts to fail."),
        inverse="pass_probe",
        chapter=N_("Probe fault"),
    ),
    "pass_probe": Fault(
        {"pod": Kind.POD, "kind": Kind.VALUE},
        N_("restore the {kind} probe of {pod}"),
        N_("The {kind} probe of Pod {pod} reports the container's real state again."),
    ),
    # A node's files and container runtime
    "write_manifest": Fault(
        {"node": Kind.NODE, "file": Kind.VALUE, "text": Kind.CONTENT},
        N_("write the manifest {file} on {node}"),
        N_("The static Pod manifest {file} is written on {node}."),
    ),
    "remove_manifest": Fault(
        {"node": Kind.NODE, "file": Kind.VALUE},
        N_("remove the manifest {file} from {node}"),
        N_("The static Pod manifest {file} is removed from {node}."),
    ),
    "write_file": Fault(
        {"node": Kind.NODE, "path": Kind.VALUE, "text": Kind.CONTENT},
        N_("write {path} on {node}"),
        N_("The file {path} is written on {node}."),
        variants=(
            ATTRIBUTES,
            Variant(
                "path",
                _is_directory,
                N_("create the directory {path} on {node}"),
                N_("The directory {path} is created on {node}."),
            ),
        ),
    ),
    "remove_file": Fault(
        {"node": Kind.NODE, "path": Kind.VALUE},
        N_("remove {path} from {node}"),
        N_("The file {path} is removed from {node}."),
        variants=(
            ATTRIBUTES,
            Variant(
                "path",
                _is_directory,
                N_("remove the directory {path} from {node}"),
                N_("The directory {path} is removed from {node}."),
            ),
        ),
    ),
    "order_runtime": Fault(
        # The target of the command `write` includes a file's text.
        {"node": Kind.NODE, "verb": Kind.VALUE, "target": Kind.CONTENT},
        N_('send "{verb}" to the container runtime on {node}'),
        N_('The container runtime on {node} receives the command "{verb}".'),
    ),
    # The network
    "partition": Fault(
        {"machines": Kind.LINK_ENDS},
        N_("cut {machines} off from the other nodes"),
        N_("A network partition separates {machines} from the other nodes."),
        inverse="mend_link",
        inverse_targets=_links_across,
        chapter=N_("Network partition"),
    ),
    "cut_link": Fault(
        _LINK,
        N_("cut the link between {one} and {other}"),
        N_("The link between {one} and {other} fails."),
        inverse="mend_link",
    ),
    "slow_link": Fault(
        {**_ETCD_LINK, "delay": Kind.VALUE},
        N_("delay the link between {one} and {other} by {delay}"),
        N_("The link between {one} and {other} starts to delay each message by {delay}."),
        inverse="mend_link",
    ),
    "lossy_link": Fault(
        {**_ETCD_LINK, "loss": Kind.VALUE},
        N_("drop {loss} of the messages between {one} and {other}"),
        N_("The link between {one} and {other} starts to lose {loss} of its messages."),
        inverse="mend_link",
    ),
    "mend_link": Fault(
        _LINK,
        N_("restore the link between {one} and {other}"),
        N_("The link between {one} and {other} works again."),
        method="restore_link",
    ),
    "take_route": Fault(
        {"machine": Kind.NODE, "other": Kind.NODE},
        N_("remove the route from {machine} to {other}"),
        N_("Node {machine} loses its route to the Pods on {other}."),
        inverse="restore_route",
        method="remove_route",
    ),
    "restore_route": Fault(
        {"machine": Kind.NODE, "other": Kind.NODE},
        N_("restore the route from {machine} to {other}"),
        N_("Node {machine} has its route to the Pods on {other} again."),
    ),
    "remove_plugin": Fault(
        {"machine": Kind.NODE},
        N_("remove the CNI configuration from {machine}"),
        N_("Node {machine} loses the configuration of its CNI plugin."),
        inverse="restore_plugin",
    ),
    "restore_plugin": Fault(
        {"machine": Kind.NODE},
        N_("restore the CNI configuration on {machine}"),
        N_("Node {machine} has the configuration of its CNI plugin again."),
    ),
    "close_port": Fault(
        {"machine": Kind.NODE, "port": Kind.VALUE},
        N_("close port {port} on {machine}"),
        N_("The firewall of {machine} closes port {port}."),
        inverse="open_port",
    ),
    "open_port": Fault(
        {"machine": Kind.NODE, "port": Kind.VALUE},
        N_("open port {port} on {machine}"),
        N_("The firewall of {machine} opens port {port}."),
    ),
    # etcd
    "slow_disk": Fault(
        {**_ETCD_MEMBER, "delay": Kind.VALUE},
        N_("delay the disk of {machine} by {delay}"),
        N_("The disk of {machine} starts to take {delay} for each write."),
        inverse="mend_disk",
    ),
    "fill_disk": Fault(
        _ETCD_MEMBER,
        N_("fill etcd's database on {machine}"),
        N_("The database of the etcd member on {machine} reaches its quota."),
        inverse="mend_disk",
    ),
    "wipe_disk": Fault(
        _ETCD_MEMBER,
        N_("destroy etcd's data on {machine}"),
        N_("The etcd member on {machine} loses its data."),
        inverse="mend_disk",
    ),
    "mend_disk": Fault(
        _ETCD_MEMBER, N_("repair the disk of {machine}"), N_("The disk of {machine} is repaired."), method="repair_disk"
    ),
    "time_out": Fault(
        _ETCD_MEMBER, N_("time out {machine}"), N_("The election timeout of the etcd member on {machine} expires.")
    ),
    "drop_message": Fault(
        {"source": Kind.CONTROL_PLANE_NODE, "to": Kind.CONTROL_PLANE_NODE, "kind": Kind.VALUE},
        N_("drop {kind} from {source} to {to}"),
        N_("The Raft message {kind} from {source} to {to} is lost."),
    ),
    "restore_etcd": Fault(
        {"backup": Kind.CONTENT}, N_("restore etcd from a backup"), N_("etcd is restored from a backup.")
    ),
    "tell_etcd": Fault(
        {"machine": Kind.NODE, "address": Kind.VALUE, "port": Kind.VALUE, "body": Kind.CONTENT, "tls": Kind.VALUE},
        N_("send a write request to etcd from {machine}"),
        N_("A client on {machine} sends a write request directly to etcd."),
    ),
    # The cloud
    "stop_machine": Fault(
        {"machine": Kind.INSTANCE},
        N_("stop the instance of {machine}"),
        N_("The cloud instance of {machine} is stopped."),
        inverse="start_machine",
    ),
    "start_machine": Fault(
        {"machine": Kind.INSTANCE},
        N_("start the instance of {machine}"),
        N_("The cloud instance of {machine} is started."),
    ),
    "delete_machine": Fault(
        {"machine": Kind.INSTANCE},
        N_("delete the instance of {machine}"),
        N_("The cloud instance of {machine} is deleted."),
    ),
    "fail_cloud": Fault(
        {"api": Kind.VALUE, "message": Kind.CONTENT},
        N_("fail the cloud API {api}"),
        N_("The cloud API {api} starts to reject every request."),
        inverse="recover_cloud",
    ),
    "recover_cloud": Fault(
        {"api": Kind.VALUE}, N_("restore the cloud API {api}"), N_("The cloud API {api} works again.")
    ),
    "limit_cloud": Fault(
        {"api": Kind.VALUE, "limit": Kind.VALUE},
        N_("set the cloud quota {api} to {limit}"),
        N_("The cloud quota {api} is set to {limit}."),
        inverse="limit_cloud",
        inverse_targets=lambda targets, _nodes: [(targets[0], "")],
        variants=(
            Variant(
                "limit",
                lambda limit: not limit,
                N_("remove the cloud quota {api}"),
                N_("The cloud quota {api} is removed."),
            ),
        ),
    ),
    # All of them
    "heal": Fault({}, N_("undo all faults"), N_("All faults are undone."), chapter=N_("Faults undone")),
}
_ALIASES = {fault.method: fault for fault in FAULTS.values() if fault.method}
#: The names that `Faults.apply` accepts.
VERBS = frozenset((*FAULTS, *_ALIASES))


def fault_of(verb: str) -> Fault | None:
    """Return the row of a journal's verb or a method's name. A stored journal is untrusted, so there may be none."""
    return FAULTS.get(verb) or _ALIASES.get(verb)


def method_of(verb: str) -> str:
    """Return the present name of the method of ``lab.faults`` for a journal's verb.

    >>> method_of("take_route"), method_of("crash")
    ('remove_route', 'crash')
    """
    fault = fault_of(verb)
    return fault.method if fault and fault.method else verb


def undone_by(inverse: str) -> frozenset[str]:
    """Return the verbs of the faults that a verb undoes.

    >>> sorted(undone_by("start"))
    ['crash', 'stop']
    """
    return frozenset(verb for verb, fault in FAULTS.items() if fault.inverse == inverse)


def inverse_calls(verb: str, targets: Sequence[str], nodes: Sequence[str]) -> list[tuple[str, ...]]:
    """Return the calls that undo a fault in a cluster with these nodes, each as a verb and its targets.

    >>> inverse_calls("slow_disk", ["a", "1s"], ["a", "b", "c"])
    [('mend_disk', 'a')]
    >>> inverse_calls("partition", ["a"], ["a", "b", "c"])
    [('mend_link', 'a', 'b'), ('mend_link', 'a', 'c')]
    """
    fault = fault_of(verb)
    if fault is None or not fault.inverse or not targets:
        return []
    if fault.inverse_targets is not None:
        return [(fault.inverse, *each) for each in fault.inverse_targets(targets, nodes)]
    return [(fault.inverse, *targets[: len(FAULTS[fault.inverse].parameters)])]
