"""Masking of the output of containers: of the Secrets' values in it for a diagnosis, and of all of it for an export."""

from __future__ import annotations

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Iterator
from contextlib import suppress
from functools import cached_property
from typing import Any
from urllib.parse import quote

from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import named_by

MASK = "[REDACTED]"
#: Shorter values, such as "1" or "db", are not masked, because they occur in unrelated text.
MIN_LENGTH = 4
#: Shorter values are masked only as whole words.
MIN_LENGTH_IN_WORD = 8
#: The parts of Events and of `kubectl describe` that repeat what a container, a probe or a hook has printed.
_CONTAINER_OUTPUT = re.compile(
    r"Message: .*?\n +(?:Exit Code|Last State|Ready):"
    r"|(?<=probe )(?:failed|warning|errored)\b.*?(?=\n *(?:\S+ +)?(?:Normal|Warning) |\Z)"
    r"|(?<=, message: )[^\n]*",
    re.DOTALL,
)
#: The results of probes that the kubelet words itself. Any other result is the output of the probe's command.
_KUBELET_RESULT = re.compile(
    r'HTTP probe failed with statuscode: \d+|Get "[^"\s]+": [\w .:/()-]+|dial tcp[ :][\w .:/-]+|command timed out'
    r'|service unhealthy \(responded with "\w+"\)|timeout: (?:failed to connect service|health rpc) .+'
    r"|error: this server does not implement the grpc .+|rpc error: .+ executable file not found in \$PATH"
)
_PROBE_RESULT = re.compile(r"((?:Liveness|Readiness|Startup) probe \w[\w ]*: )(.+)", re.DOTALL)
_HOOK_RESULT = re.compile(r"(command )'.*'( exited with \d+).*|(, message: ).+", re.DOTALL)


def without_output(message: str) -> str:
    """Return the message of an Event or a status without what a probe's or a hook's command has printed.

    >>> without_output("Liveness probe failed: no disk"), without_output("command 'ls a' exited with 2, message: no a")
    ('Liveness probe failed: [REDACTED]', 'command [REDACTED] exited with 2')
    """
    if probe := _PROBE_RESULT.search(message):
        own = _KUBELET_RESULT.match(probe[2])
        kept = own[0] if own else ""
        return message if kept == probe[2] else message[: probe.end(1)] + f"{kept} {MASK}".lstrip()
    return _HOOK_RESULT.sub(lambda found: f"{found[1] or found[3]}{MASK}{found[2] or ''}", message)


class SecretMask:
    """Replaces the present and earlier values of a cluster's Secrets in text. It reads them on first use."""

    def __init__(self, cluster: Any) -> None:
        self._cluster = cluster

    def log(self, text: str) -> str:
        """Mask a container's output. Do this before the text is cut, because a part of a value is not recognized."""
        # Longer values come first, because one may contain another.
        found = sorted((one for one in self._values if one in text), key=lambda one: (-len(one), one)) if text else ()
        patterns = [
            re.escape(one) if len(one) >= MIN_LENGTH_IN_WORD else rf"(?<![^\W_]){re.escape(one)}(?![^\W_])"
            for one in found
        ]
        return re.sub("|".join(patterns), MASK, text) if patterns else text

    def report(self, text: str) -> str:
        """Mask the output of containers within an Event or kubectl's output. Names and images stay readable."""
        return _CONTAINER_OUTPUT.sub(lambda found: self.log(found[0]), text)

    @cached_property
    def _values(self) -> set[str]:
        """Each value and each of its lines, also as ``echo`` prints them, and in JSON, in a URL and in base64."""
        parts = {part.strip() for value in self._read() for part in (value, *value.splitlines())}
        forms = {form for part in parts for form in (part, " ".join(part.split()), json.dumps(part)[1:-1])}
        for data in (part.encode(errors="replace") for part in parts if len(part) >= MIN_LENGTH):
            # `echo` adds a line break before `base64` encodes the value.
            forms |= {quote(data, safe=""), b64encode(data).decode(), b64encode(data + b"\n").decode()}
        return {form for form in forms if len(form) >= MIN_LENGTH}

    def _read(self) -> Iterator[str]:
        snapshot, store = self._cluster.snapshot(), self._cluster.store
        pods = snapshot.list("pods")
        # Other types count only if a Pod uses them, because tokens hold words such as "true" and "default".
        opaque = (one.metadata for one in snapshot.list("secrets") if one.type == "Opaque")
        used = (one.target for pod in pods for one in named_by(pod) if one.target.kind == "Secret")
        keys: dict[tuple[str, str], set[str]] = {(one.namespace, one.name): set() for one in (*opaque, *used)}
        for (namespace, name), own in keys.items():
            for version in store.versions(f"/registry/secrets/{namespace}/{name}", snapshot.revision):
                for key, value in field(version.value, "data", {}).items():
                    own.add(key)
                    with suppress(ValueError):
                        yield (value if isinstance(value, bytes) else b64decode(value)).decode(errors="replace")
        # A container can be older than the retained history of its Secrets.
        for kubelet in self._cluster.kubelets.values():
            for worker in kubelet.workers.values():
                for container in worker.containers:
                    env = getattr(container.process, "env", {})
                    yield from (env[name] for name in _variables(container.spec, worker.pod, keys) if name in env)


def _variables(container: Any, pod: Any, keys: dict[tuple[str, str], set[str]]) -> Iterator[str]:
    """Yield the names of the variables that a container gets from Secrets, whose keys are given."""
    yield from (one.name for one in container.env or () if field(one, "valueFrom.secretKeyRef"))
    for source in container.envFrom or ():
        for _path, name in matches(source, "secretRef.name"):
            yield from ((source.prefix or "") + key for key in keys.get((pod.metadata.namespace, name), ()))
