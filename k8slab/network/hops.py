"""What is told of a packet's way: from where it sets out, what happens, and where it ends."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from k8slab.lazy import lazy_imports

with lazy_imports(globals()):
    from k8slab.network.ends import Reason

if TYPE_CHECKING:
    from k8slab.api.core_v1 import Pod

REACHED = 1
"""An End's outcome: somebody has the address."""


class Hop(NamedTuple):
    """Something that happened to a packet, or to the question that went before it.

    Attributes:
        place: where: `pod/NAMESPACE/NAME`, `node/NAME`, `service/NAMESPACE/NAME` or `internet`.
        action: what, in a word or two: `resolve`, `allow`, `deny`.
        detail: the same for people, as a sentence.
        rule: what decided it: a line of iptables, a NetworkPolicy, a record of the DNS; "" where nothing did.
        remedy: what to do where the way ends here too early.
    """

    place: str
    action: str
    detail: str
    rule: str = ""
    remedy: str = ""


class Source(NamedTuple):
    """From where a packet sets out.

    Attributes:
        node: the machine; "": somewhere in the Internet.
        address: of the sender.
        pod: the sender, where it has an address for itself.
    """

    node: str
    address: str
    pod: Pod | None = None

    @property
    def place(self) -> str:
        """As hops name it."""
        if self.pod is not None:
            return f"pod/{self.pod.metadata.namespace}/{self.pod.metadata.name}"
        return f"node/{self.node}" if self.node else "internet"


class End(NamedTuple):
    """Where a packet's way ended.

    Attributes:
        outcome: REACHED, REFUSED or NO_ANSWER.
        address, port: to which it was addressed in the end.
        client: the sender's address as the receiver sees it.
        node: the machine where it ended; "": outside of the cluster.
    """

    outcome: int
    address: str
    port: int
    client: str
    node: str


def ended(place: str, reason: Reason, rule: str = "", **facts: object) -> Hop:
    """The hop with which a way ends too early."""
    return Hop(place, reason.action, reason.detail.format(**facts), rule, reason.remedy.format(**facts))
