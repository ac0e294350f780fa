"""The cloud provider's console: list, stop, delete and limit machines, load balancers and routes."""

# i18n: engine-errors

from __future__ import annotations

from k8slab.engine.cluster.node_groups import NodeGroup, NodeGroups
from k8slab.engine.cluster.parts import System
from k8slab.engine.controllers.cloud import Cloud, Machine
from k8slab.engine.controllers.cloud.provider import Balancer, Route
from k8slab.errors import K8sLabError


class Console:
    """The cloud provider's console, available as ``lab.cloud`` in a ``Lab(cloud=True)``.

    ``print(lab.cloud)`` lists all cloud resources. Changes are recorded as faults, so forks and saved labs include
    them. Methods raise ``NoSuchTargetError`` for an unknown name.

    Examples:
        >>> lab = Lab(cloud=True)
        >>> lab.cloud.stop("worker-1")
        >>> [machine.name for machine in lab.cloud.machines if machine.state == "stopped"]
        ['worker-1']
    """

    def __init__(self, cluster: System) -> None:
        self._cluster = cluster

    @property
    def _cloud(self) -> Cloud:
        if self._cluster.provider is None:
            raise K8sLabError("this lab has no cloud provider: create one with Lab(cloud=True)")
        return self._cluster.provider

    @property
    def machines(self) -> list[Machine]:
        """The cloud instances, including deleted ones."""
        return list(self._cloud.machines.values())

    @property
    def load_balancers(self) -> list[Balancer]:
        """The load balancers."""
        return list(self._cloud.balancers.values())

    @property
    def routes(self) -> list[Route]:
        """The routes to the nodes' Pod CIDRs."""
        return list(self._cloud.routes.values())

    def stop(self, machine: str) -> None:
        """Stop a node's instance. The cloud reports it as stopped."""
        self._cluster.faults.stop_machine(machine)

    def start(self, machine: str) -> None:
        """Start a stopped instance."""
        self._cluster.faults.start_machine(machine)

    def delete(self, machine: str) -> None:
        """Delete a node's instance permanently."""
        self._cluster.faults.delete_machine(machine)

    def fail(self, api: str, message: str = "") -> None:
        """Make a cloud API reject every request.

        Args:
            api: ``"instances"``, ``"loadbalancers"`` or ``"routes"``.
            message: The error message that the API returns.
        """
        self._cluster.faults.fail_cloud(api, message)

    def recover(self, api: str) -> None:
        """Make a cloud API work again after ``fail``."""
        self._cluster.faults.recover_cloud(api)

    def quota(self, api: str, limit: int | None) -> None:
        """Set a quota.

        Args:
            api: ``"loadbalancers"`` or ``"routes"``.
            limit: The maximum number, or None for no limit.
        """
        self._cluster.faults.limit_cloud(api, "" if limit is None else str(limit))

    def __repr__(self) -> str:
        sections: list[tuple[str, list[tuple[str, ...]]]] = [
            ("MACHINE", [(m.name, m.identity, m.state, m.instance_type, m.zone, m.external) for m in self.machines]),
            ("LOAD BALANCER", [(b.service, b.address, _ports(b), ",".join(b.nodes)) for b in self.load_balancers]),
            ("ROUTE", [(r.cidr, r.node) for r in self.routes]),
        ]
        if (groups := self._cluster.node_groups) is not None:
            sections.append(("NODE GROUP", [_group_row(groups, group) for group in groups.groups.values()]))
        lines = []
        for title, rows in sections:
            lines += [title, *("  " + "  ".join(row) for row in rows)]
        return "\n".join(lines)


def _group_row(groups: NodeGroups, group: NodeGroup) -> tuple[str, ...]:
    names = [one.name + (" (booting)" if groups.is_booting(one.name) else "") for one in groups.members(group.name)]
    return group.name, f"min={group.min}", f"max={group.max}", ", ".join(names)


def _ports(balancer: Balancer) -> str:
    return ",".join(f"{port}:{node_port}/{protocol}" for protocol, port, node_port in balancer.ports)
