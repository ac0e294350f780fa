"""The base class of operators, which reconcile a custom object when it or one of its dependents changes."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

from k8slab.base.sim.timestamps import rfc3339
from k8slab.errors import ApiError, K8sLabError
from k8slab.kube.api.codec import from_dict
from k8slab.kube.api.ownership import controller_of, controller_reference
from k8slab.kube.api.scheme import NoMatch
from k8slab.kube.client import Informer, Loop, RateLimiter, Recorder, Result, WorkQueue
from k8slab.programs.runtime.api_client import ClientInput

UNFIT = (K8sLabError, ArithmeticError, AttributeError, LookupError, TypeError, ValueError)
"""The errors from a rejected API request, or from a malformed object that a schemaless CRD accepted."""
Sync = Callable[[Any], "Result | None"]
"""A bound method that reconciles one object."""


class Key(NamedTuple):
    """The work queue key of a custom object."""

    resource: str
    namespace: str
    name: str


class Written(NamedTuple):
    """The desired state last written for an object, and the generation that the API server assigned."""

    wanted: Any
    generation: int | None


class Operator:
    """An operator, which watches custom objects and reconciles their dependents.

    Args:
        task: the operator's task.
        name: the actor name for its writes and events.
        kinds: the reconcile function for each resource, such as `rollouts.argoproj.io`.
        owned: the resources of the dependents that it creates.
        also: the resources whose changes trigger a reconcile of all its objects.
    """

    def __init__(
        self,
        task: ClientInput,
        name: str,
        kinds: Mapping[str, Sync],
        owned: Iterable[str] = (),
        also: Iterable[str] = (),
    ) -> None:
        client = self.client = task.client
        self.clock, self.kinds = client.clock, dict(kinds)
        self.recorder = Recorder(client, client.clock, client.trace, name)
        self._queue = WorkQueue(client.clock, client.trace, name, RateLimiter(client.clock))
        self._loop = Loop(name, self._queue, self._sync, client.clock, client.trace, catch=UNFIT)
        self.seen = {each: Informer(client, client.clock, each) for each in (*self.kinds, *owned, *also)}
        self._written: dict[tuple[str, str | None, str], Written] = {}
        for resource in self.kinds:
            self.seen[resource].add_handler(self._own, self._own_changed, self._own)
        for resource in owned:
            self.seen[resource].add_handler(self._dependent_event, self._dependent_changed, self._dependent_event)
        for resource in also:
            self.seen[resource].add_handler(self._any, self._any_changed, self._any)

    def start(self) -> None:
        """Start the informers and the reconcile loop."""
        for informer in self.seen.values():
            informer.start()
        self._loop.start()

    def stop(self) -> None:
        """Stop the reconcile loop and the informers when the container exits."""
        self._loop.stop()
        for informer in self.seen.values():
            informer.stop()
        self._written.clear()

    def keep(self, resource: str, wanted: dict[str, Any], owner: Any = None) -> Any:
        """Create or update an object to match `wanted`, with an optional owner. Changes by others are reverted.

        Raises ApiError if the operator's ServiceAccount lacks permission.
        """
        obj = from_dict(wanted, scheme=self.client.scheme)
        if owner is not None:
            obj = obj.replace(metadata=obj.metadata.replace(ownerReferences=(controller_reference(owner),)))
        key = (resource, obj.metadata.namespace, obj.metadata.name)
        found = self.find(*key)
        known = self._written.get(key)
        if found is not None and known == Written(wanted, found.metadata.generation):
            return found
        made = self.client.create(obj) if found is None else self.client.update(obj)
        self._written[key] = Written(wanted, made.metadata.generation)
        return made

    def find(self, resource: str, namespace: str | None, name: str) -> Any:
        """Return an object from the API server, or None if it does not exist."""
        try:
            return self.client.get(resource, name, namespace)
        except ApiError as error:
            if error.code == 404:
                return None
            raise

    def report(self, obj: Any, status: dict[str, Any]) -> None:
        """Update an object's status if it differs."""
        if obj.status != status:
            self.client.update_status(obj.with_fields(status=status))

    def condition(self, obj: Any, kind: str, status: str | bool, reason: str, message: str = "") -> dict[str, Any]:
        """Return a status condition. Its transition time is kept if its status is unchanged."""
        known = {each["type"]: each for each in (obj.status or {}).get("conditions") or ()}
        said, status = known.get(kind, {}), str(status)
        since = said["lastTransitionTime"] if said.get("status") == status else f"{rfc3339(self.clock.unix_us)[:19]}Z"
        found = {"type": kind, "status": status, "reason": reason, "lastTransitionTime": since}
        return found | ({"message": message} if message else {})

    def _own(self, obj: Any) -> None:
        resource = next((each for each in self.kinds if self.seen[each].get(*_place(obj)) is obj), None)
        if resource is not None:
            self._queue.add(Key(resource, *_place(obj)))

    def _own_changed(self, old: Any, new: Any) -> None:
        self._own(new)

    def _dependent_event(self, obj: Any) -> None:
        """Enqueue the owner of a dependent object."""
        owner = controller_of(obj)
        for resource in self.kinds if owner is not None else ():
            found = self.seen[resource].get(obj.metadata.namespace, owner.name)
            if found is not None and found.metadata.uid == owner.uid:
                self._queue.add(Key(resource, *_place(found)))

    def _dependent_changed(self, old: Any, new: Any) -> None:
        self._dependent_event(new)

    def _any(self, obj: Any) -> None:
        for resource in self.kinds:
            for each in self.seen[resource].items():
                self._queue.add(Key(resource, *_place(each)))

    def _any_changed(self, old: Any, new: Any) -> None:
        self._any(new)

    def _sync(self, key: Key) -> Result | None:
        try:
            obj = self.client.get(key.resource, key.name, key.namespace or None)
        except (ApiError, NoMatch):
            return None  # the object was deleted, and its dependents with it
        if obj.metadata.deletionTimestamp:
            return None
        return self.kinds[key.resource](obj if obj.spec is not None else obj.with_fields(spec={}))


def _place(obj: Any) -> tuple[str, str]:
    return obj.metadata.namespace or "", obj.metadata.name
