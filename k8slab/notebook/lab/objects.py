"""The methods of `Lab` that read and change API objects."""

# i18n: engine-errors

from __future__ import annotations

import builtins
import sys
from collections.abc import Callable
from contextlib import suppress
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import NotFound
from k8slab.kube.apiserver.registry.endpoint import storage_prefix
from k8slab.notebook.lab.core import Core
from k8slab.notebook.lab.formatters import Listing
from k8slab.notebook.lab.naming import CommandError, split, stream
from k8slab.notebook.self_applying import SelfApplying
from k8slab.programs.kubectl.output import Output

with lazy_imports(globals()):
    from k8slab.notebook.terminal.kubectl_session import Session

if TYPE_CHECKING:
    from k8slab.engine.cluster.observation import ObjectChange, Observation
    from k8slab.kube.api.object_types import APIObject, Manifest


class Objects(Core):
    """The methods of `Lab` for API objects."""

    if TYPE_CHECKING:
        # Commands call this method of the subclass `Networked`.
        def _open_view(self, url: str, is_cell: bool) -> str: ...

    def kubectl(
        self, command: str | builtins.list[str], stdin: str = "", echo: bool = True, server: str = ""
    ) -> Output:
        """Run a kubectl command and print its output.

        A command that changes something takes 0.1 seconds of lab time, so controllers have started to react by the time
        the next command runs. A failed command does not raise an error: check its ``exit_code``.

        Args:
            command: The command without ``kubectl``, as a line or a list of arguments.
            stdin: The command's standard input.
            echo: Whether to print the output.
            server: The control plane node whose API server gets the request, such as ``"control-plane-2"``. By default
                the load balancer chooses one.

        Returns:
            The output and the exit code.

        Examples:
            >>> output = Lab().kubectl("create deployment web --image=nginx")
            deployment.apps/web created
            >>> output.exit_code
            0
        """
        from k8slab.notebook.terminal.command_line import run_kubectl

        output = run_kubectl(self, command, stdin, server)
        if echo:
            output.show()
        return output

    def apply(self, manifest: Manifest, echo: bool = True) -> builtins.list[APIObject]:
        """Apply a manifest, like ``kubectl apply``.

        Args:
            manifest: YAML text, the path of a file or directory, a dict, an API object, or a list of these. With
                ``Lab(downloads=True)``, also a URL.
            echo: Whether to print kubectl's output.

        Returns:
            The applied objects, as the API server stores them, except any that a controller has already deleted.

        Raises:
            CommandError: The manifest cannot be read, or an object was rejected. As with kubectl, the objects before
                the rejected one are still applied.

        Examples:
            >>> Lab().apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}})
            namespace/shop created
            [<Namespace shop>]
        """
        if isinstance(manifest, SelfApplying):
            text = stream(manifest.apply_to(self), self)
        else:
            text = stream(manifest, self)
            output = self.kubectl(["apply", "-f", "-"], text, echo=False)
            if echo:
                sys.stdout.write(output.stdout)
            if output.exit_code:
                raise CommandError(output.stderr.strip())
        applied = []
        for named in _named(text):
            with suppress(NotFound):
                applied.append(self._live(*named))
        return applied

    def get(self, target: str, name: str | None = None, namespace: str | None = None) -> APIObject:
        """Return the current state of one object.

        Args:
            target: ``kind/name``, such as ``"deployment/web"``, or only the kind if you pass ``name``.
            name: The object's name.
            namespace: The object's namespace. The default is ``lab.namespace``.

        Returns:
            A read-only object with the same field names as in YAML.

        Raises:
            NotFound: The object does not exist.
            CommandError: No name was given.

        Examples:
            >>> Lab().get("deployment/coredns", namespace="kube-system").spec.replicas
            2
        """
        resource, name = split(target, name)
        return self.cluster.reader.get(resource, name, self._namespace(resource, namespace))

    def list(
        self, resource: str, namespace: str | None = None, selector: str = "", fields: str = ""
    ) -> builtins.list[APIObject]:
        """List the objects of one resource type.

        Args:
            resource: Any name that kubectl accepts, such as ``"pods"`` or ``"deploy"``.
            namespace: The namespace. The default is all namespaces.
            selector: A label selector, such as ``"app=web"``.
            fields: A field selector, such as ``"spec.nodeName=worker-1"``.

        Returns:
            A list of read-only objects. A notebook shows it as the table of ``kubectl get``.

        Raises:
            NoMatch: The resource type does not exist.

        Examples:
            >>> Lab().list("nodes", selector="node-role.kubernetes.io/control-plane")
            [<Node control-plane-1>]
        """
        body = self.cluster.reader.list(resource, namespace, label_selector=selector, field_selector=fields)
        return Listing(body.items, self.cluster)

    def observe(
        self,
        callback: Callable[[ObjectChange], object],
        resource: str,
        namespace: str | None = None,
        selector: str = "",
        fields: str = "",
        *,
        initial: bool = False,
    ) -> Observation:
        """Call a function with each change of one object, or of those that ``list`` would return, in order.

        The callback may read the lab, but a write or an advance of time raises ``RuntimeError``. If it raises an
        error, the traceback is shown and the lab continues. Forks and saved labs have no callbacks.

        Args:
            callback: A function that takes an ``ObjectChange``, with its ``time``, ``type``, ``old`` and ``new``.
            resource: Any name that kubectl accepts, such as ``"pods"``, or one object, such as ``"deployment/web"``.
                The object need not exist yet.
            namespace: The namespace. The default is all namespaces, or ``lab.namespace`` for one object.
            selector: A label selector, such as ``"app=web"``.
            fields: A field selector, such as ``"spec.nodeName=worker-1"``.
            initial: Whether to start with the present state. The callback then gets each existing object at once, as
                an ``ADDED`` change.

        Returns:
            The observation, which lasts until you call its ``cancel()``.

        Raises:
            CommandError: ``callback`` is not a function, or the resource type cannot be watched.
            NoMatch: The resource type does not exist.
            ApiError: A selector is invalid.

        Examples:
            >>> lab, changes = Lab(), []
            >>> observation = lab.observe(changes.append, "configmaps", "default")
            >>> lab.run("10s")
            >>> _ = lab.kubectl("create configmap settings", echo=False)
            >>> [(change.time, change.type, change.new) for change in changes]
            [(10.0, 'ADDED', <ConfigMap default/settings>)]
            >>> observation.cancel()
            >>> lab.observe(lambda change: print(change["new"]), "configmap/settings", initial=True).cancel()
            <ConfigMap default/settings>
        """
        from k8slab.engine.cluster.observation import Observation, observers_of
        from k8slab.kube.apiserver.selection import selection_for
        from k8slab.widgets.callback_errors import CellErrorOutput

        if not callable(callback) or not isinstance(resource, str):
            raise CommandError("observe needs a function and a resource type, as in lab.observe(print, 'pods')")
        with self.lock:
            if "/" in resource:
                resource, name = split(resource, None)
                namespace = self._namespace(resource, namespace)
                fields = ",".join(filter(None, (fields, f"metadata.name={name}")))
            self.list(resource, namespace, selector, fields)  # This reports an unknown type or an invalid selector.
            found = self.client.scheme.resource(resource)
            if "watch" not in found.verbs:
                raise CommandError(f"{resource} are not stored, so they cannot be observed: read them with lab.list")
            endpoint = self.cluster.server.endpoint(found.plural, found.group, found.version)
            selection = selection_for(found, selector, fields)
            observation = Observation(callback, CellErrorOutput().show, endpoint, namespace, selection)
            observers_of(self).add(observation, initial)
        return observation

    def patch(self, target: str, patch: dict[str, Any], namespace: str | None = None) -> APIObject:
        """Change fields of an object with a JSON merge patch.

        Args:
            target: ``kind/name``, such as ``"deployment/web"``.
            patch: The fields to change. None removes a field, and a list replaces the whole list.
            namespace: The object's namespace. The default is ``lab.namespace``.

        Returns:
            The changed object.

        Raises:
            ApiError: The object does not exist, a field is unknown, or the result is invalid.

        Examples:
            >>> Lab().patch("node/worker-1", {"spec": {"unschedulable": True}}).spec.unschedulable
            True
        """
        resource, name = split(target, None)
        namespace = self._namespace(resource, namespace)
        return self.client.patch(resource, name, patch, namespace, field_validation="Strict")

    def delete(self, target: str, namespace: str | None = None, **options: Any) -> None:
        """Delete one object, without waiting for it to terminate.

        Args:
            target: ``kind/name``, such as ``"pod/web"``.
            namespace: The object's namespace. The default is ``lab.namespace``.
            **options: ``grace_period_seconds``, ``propagation_policy``, and the preconditions ``uid`` and
                ``resource_version``.

        Raises:
            ApiError: The object does not exist, or a precondition failed.

        Examples:
            >>> Lab().delete("storageclass/standard")
        """
        resource, name = split(target, None)
        self.client.delete(resource, name, self._namespace(resource, namespace), **options)

    def _live(self, api_version: str, kind: str, namespace: str | None, name: str) -> APIObject:
        resource = self.client.scheme.by_kind(api_version, kind)
        return self.client.get(resource.plural, name, (namespace or self.namespace) if resource.namespaced else None)

    def _namespace(self, resource: str, namespace: str | None) -> str | None:
        return (namespace or self.namespace) if self.client.scheme.resource(resource).namespaced else None

    def _kubectl_without_files(self, command: str) -> Output:
        from k8slab.notebook.terminal.typed_paths import Composed

        return self.kubectl(Composed(command), echo=False)

    def session(self) -> Session:
        """Return the context that kubectl runs in: the client, clock, namespace and files of this lab."""
        return Session(self)

    def _key(self, target: str, namespace: str | None) -> str:
        resource, name = split(target, None)
        found = self.client.scheme.resource(resource)
        return storage_prefix(found) + (f"{namespace or self.namespace}/" if found.namespaced else "") + name


@lru_cache(maxsize=64)
def _named(text: str) -> tuple[tuple[str, str, str | None, str], ...]:
    """Return the apiVersion, kind, namespace and name of each object in an applied manifest."""
    from k8slab.kube.api.codec import load_documents

    return tuple(
        (one["apiVersion"], one["kind"], one["metadata"].get("namespace"), one["metadata"]["name"])
        for one in load_documents(text)
        if "name" in (one.get("metadata") or {})
    )
