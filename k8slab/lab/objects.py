"""Asking for objects and changing them, with kubectl and without."""

from __future__ import annotations

import sys
from functools import lru_cache
from typing import Any

from k8slab.apiserver.registry.endpoint import storage_prefix
from k8slab.kubectl.output import Output
from k8slab.lab.core import Core
from k8slab.lab.naming import CommandError, split, stream
from k8slab.lab.showing import Listing
from k8slab.lazy import lazy_imports
from k8slab.sim.clock import MILLISECOND

with lazy_imports(globals()):
    from k8slab.lab.session import Session

#: What a kubectl command that changes something takes.
COMMAND_TIME = 100 * MILLISECOND


class Objects(Core):
    """A cluster whose objects can be asked for and changed."""

    def kubectl(self, command: str | list[str], stdin: str = "", echo: bool = True, server: str = "") -> Output:
        """Run a kubectl command (a line, or its words) and print what it prints; returns text and exit code.

        With several masters ``server="control-plane-2"`` asks the API server of that one, as `--server` does, instead
        of whichever the balancer finds.

        A command that changed something takes a tenth of a second of virtual time, about what a person's does: so the
        next command meets a cluster that has begun to act on this one.
        """
        from k8slab.kubectl import run

        before = self.cluster.store.revision
        session = self.session()
        session.server = server
        result: Any = self._typed(command, stdin) if isinstance(command, str) and not server else None
        result = result or run(command, session, stdin)
        if self.cluster.store.revision != before:
            self.cluster.advance(COMMAND_TIME)
        output = Output(result.stdout, result.stderr, result.exit_code)
        if echo:
            sys.stdout.write(result.stdout)
            sys.stderr.write(result.stderr)
        return output

    def _typed(self, line: str, stdin: str) -> Output | None:
        """What a line prints that needs a shell; None for a plain one."""
        from k8slab.lab.shell_lines import needs_shell, typed

        return typed(self, line, stdin) if needs_shell(line, self) else None  # type: ignore[arg-type]

    def apply(self, manifest: Any, echo: bool = True) -> list[Any]:
        """``kubectl apply`` a path, YAML text, dict, typed object, or a list of these; returns the live objects.

        Raises CommandError with kubectl's own message where something was refused; what came before it in the
        manifest is applied, as with kubectl.
        """
        text = stream(manifest, self.session().read_file)
        output = self.kubectl(["apply", "-f", "-"], text, echo=False)
        if echo:
            sys.stdout.write(output.stdout)
        if output.exit_code:
            raise CommandError(output.stderr.strip())
        return [self._live(*named) for named in _named(text)]

    def get(self, target: str, name: str | None = None, namespace: str | None = None) -> Any:
        """One object: ``lab.get("deployment/web")``, ``lab.get("pod", "web", namespace="shop")``.

        Raises ApiError (NotFound) where it is not there.
        """
        resource, name = split(target, name)
        return self.cluster.reader.get(resource, name, self._namespace(resource, namespace))

    def list(self, resource: str, namespace: str | None = None, selector: str = "", fields: str = "") -> list[Any]:
        """All objects of a resource, in all namespaces unless one is named; ``selector="app=web"`` chooses by label.

        A notebook shows them as ``kubectl get`` does.
        """
        body = self.cluster.reader.list(resource, namespace, label_selector=selector, field_selector=fields)
        return Listing(body.items, self.cluster)

    def patch(self, target: str, patch: dict[str, Any], namespace: str | None = None) -> Any:
        """Change some fields (a JSON merge patch): ``lab.patch("deployment/web", {"spec": {"replicas": 5}})``."""
        resource, name = split(target, None)
        namespace = self._namespace(resource, namespace)
        return self.client.patch(resource, name, patch, namespace, field_validation="Strict")

    def delete(self, target: str, namespace: str | None = None, **options: Any) -> None:
        """Delete one object: ``lab.delete("pod/web-1")``."""
        resource, name = split(target, None)
        self.client.delete(resource, name, self._namespace(resource, namespace), **options)

    def _live(self, api_version: str, kind: str, namespace: str | None, name: str) -> Any:
        resource = self.client.scheme.by_kind(api_version, kind)
        return self.client.get(resource.plural, name, (namespace or self.namespace) if resource.namespaced else None)

    def _namespace(self, resource: str, namespace: str | None) -> str | None:
        return (namespace or self.namespace) if self.client.scheme.resource(resource).namespaced else None

    def session(self) -> Session:
        """What kubectl needs of this lab: client, clock, namespace, files."""
        return Session(self)

    def _key(self, target: str, namespace: str | None) -> str:
        resource, name = split(target, None)
        found = self.client.scheme.resource(resource)
        return storage_prefix(found) + (f"{namespace or self.namespace}/" if found.namespaced else "") + name


@lru_cache(maxsize=64)
def _named(text: str) -> tuple[tuple[str, str, str | None, str], ...]:
    """The objects of a manifest that was applied: apiVersion, kind, namespace and name."""
    from k8slab.api.codec import load_documents

    return tuple(
        (one["apiVersion"], one["kind"], one["metadata"].get("namespace"), one["metadata"]["name"])
        for one in load_documents(text)
    )
