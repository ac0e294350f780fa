"""kubectl commands that choose or copy objects, such as `drain` and `rollout undo`, which a what-if runs again.

Their recorded requests have the Pods or the template of the original history, and the other history may have others.
"""

from __future__ import annotations

import shlex
from collections.abc import Callable
from copy import copy
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.sim.clock import Clock
from k8slab.base.sim.user_actions import UserAction
from k8slab.kube.api.request import Request, Response
from k8slab.kube.client import Client
from k8slab.programs.kubectl.preview import preview
from k8slab.programs.kubectl.program import steps
from k8slab.programs.kubectl.waiting import Until

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

_VERBS = ("delete", "label", "annotate")
#: These commands copy fields from an object into their request. So does `create job --from`.
_COPYING = ("expose", "rollout undo")
_SELECTORS = ("all", "selector", "field-selector")
#: These flags need the user's files or contexts, which a replay does not have.
_EXTERNAL = ("filename", "kustomize", "kubeconfig", "context", "cluster", "user", "server", "token", "interactive")
_SHELL_SYNTAX = frozenset("|&;<>$`\n")


class _Session(NamedTuple):
    """All that a repeated command can reach. It has no disk, because a saved lab's commands are untrusted."""

    client: Client
    clock: Clock
    namespace: str


def selecting_words(action: UserAction) -> list[str]:
    """Return the arguments of an action that is one kubectl command which chooses or copies objects, or []."""
    command = action.command
    text = command.text.strip() if command else ""
    if not command or not text.startswith(("kubectl ", "k ")) or _SHELL_SYNTAX & set(text):
        return []
    try:
        words = shlex.split(text, comments=True)[1:]
    except ValueError:
        return []
    parsed = preview(words)
    selects = parsed.verb == "drain" or (parsed.verb in _VERBS and any(map(parsed.given.get, _SELECTORS)))
    copies = parsed.verb in _COPYING or (parsed.verb == "create job" and parsed.given.get("from"))
    has_other_user = any(one.entry is not None and "user" in one.entry.data for one in action.inputs)
    return words if (selects or copies) and not has_other_user and not any(map(parsed.given.get, _EXTERNAL)) else []


class RepeatedCommand:
    """A command that runs beside the replay, so that later inputs keep their times if it takes longer.

    Attributes:
        end: the lab time at which its current wait ends, or None if the command has ended.
        error: its last complaint if it has failed.
    """

    def __init__(self, cluster: Cluster, action: UserAction, send: Callable[[Request], Response]) -> None:
        assert action.command is not None
        client = copy(cluster.client)
        client.handle = send
        self.action, self._clock, self._stop = action, cluster.clock, action.command.interrupted_at
        self._errors: list[str] = []
        session = _Session(client, cluster.clock, action.command.namespace or "default")
        self._steps = steps(selecting_words(action), session, "", [], self._errors)
        self._wait: Until | None = None
        self._holds = False
        self.end: int | None = cluster.clock.now
        self.error = ""

    def is_due(self) -> bool:
        """Return whether the command can go on."""
        if self.end is None:
            return False
        # A predicate may consume the events that made it true, so its answer is kept.
        self._holds = self._holds or self._wait is None or bool(self._wait.predicate())
        return self._holds or self._clock.now >= self.end

    def stop(self) -> None:
        """End the command and its watches."""
        self.end = None
        self._steps.close()

    def resume(self) -> None:
        """Run the command up to its next wait. It stops where the user interrupted the original."""
        holds, self._holds, self.end = self._holds, False, None
        if self._wait is not None and self._stop is not None and self._clock.now >= self._stop:
            self.stop()
            return
        try:
            wait = self._steps.send(None if self._wait is None else holds)
        except StopIteration as ending:
            self.error = "".join(self._errors).strip().rpartition("\n")[2] if ending.value else ""
            return
        assert isinstance(wait, Until)
        self._wait, self.end = wait, self._clock.now + wait.timeout
        if self._stop is not None:
            self.end = min(self.end, max(self._stop, self._clock.now))
