"""The clusters of the site's first page: the node failure at its top, and the sandbox.

The page (`frontend/src/site/`) uses `CALLS` and `sandbox`. The site builder records the same failure as a replay.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable
from functools import cache
from typing import Any

from k8slab import Lab
from k8slab.base.i18n import _
from k8slab.errors import K8sLabError
from k8slab.widgets.view import ClusterView

NODE, REPLICAS = "worker-1", 6
MANIFEST = f"""
apiVersion: apps/v1
kind: Deployment
metadata: {{name: web}}
spec:
  replicas: {REPLICAS}
  selector: {{matchLabels: {{app: web}}}}
  template:
    metadata: {{labels: {{app: web}}}}
    spec:
      containers:
      - {{name: web, image: "nginx:1.29", resources: {{requests: {{cpu: "1", memory: 1Gi}}}}}}
"""

#: What the page shows: a title, a text, and whether the failure has run to its end.
Step = dict[str, Any]


def demo_lab() -> Lab:
    """Return a lab with a healthy Deployment."""
    lab = Lab()
    lab.apply(MANIFEST, echo=False)
    lab.run("30s")
    return lab


class _InterruptedError(Exception):
    """The visitor changed the cluster, so that an expected event did not occur."""


class Demo:
    """A node failure that runs fast between its events. Each step waits for a real change in the cluster."""

    def __init__(self) -> None:
        self.view = ClusterView(demo_lab(), system=False)
        self._begin(self.view.lab)

    def reset(self) -> None:
        """Return to the healthy cluster."""
        lab = self.view.lab
        if (lab, lab.now, len(lab.cluster.journal)) != self._start:
            lab = demo_lab()
            self.view.follow(lab)
        self._begin(lab)

    def _begin(self, lab: Lab) -> None:
        self._start = (lab, lab.now, len(lab.cluster.journal))
        self.steps = self._run(lab)

    async def _run(self, lab: Lab) -> AsyncIterator[Step]:
        # The board switches to a new lab in its next frame.
        await asyncio.sleep(0.05)
        began = lab.now
        lab.fail_node(NODE)
        yield power_step()
        try:
            await self._play(lab, is_not_ready, speed=15, limit=90)
            yield not_ready_step(60)
            # The clock slows down before the five minutes end, so that the eviction can be seen.
            soon = lab.now + 285
            await self._play(lab, lambda lab: lab.now >= soon, speed=60, limit=360)
            await self._play(lab, _is_evicted, speed=10, limit=60)
            yield _step(_("Its Pods are evicted"), _("The ReplicaSet creates replacements on the healthy nodes."))
            read = lab.now + 2.5
            await self._play(lab, lambda lab: lab.now >= read and is_healed(lab), speed=1, limit=60)
            last = healed_step(lab.now - began)
        except _InterruptedError:
            text = _("Keep exploring, or reset it to see the whole node failure.")
            last = _step(_("You have changed the cluster"), text, last=True)
        lab.pause()
        lab.speed = 1.0
        yield last

    async def _play(self, lab: Lab, reached: Callable[[Lab], bool], speed: float, limit: float) -> None:
        """Run the clock until `reached` is true. Raises _InterruptedError after `limit` seconds of lab time."""
        deadline = lab.now + limit
        lab.play(speed)
        while self.view.lab is lab and lab.now < deadline:
            await asyncio.sleep(0.03)
            try:
                if reached(lab):
                    return
            except K8sLabError:  # The visitor has stopped the API server.
                break
        raise _InterruptedError


def is_not_ready(lab: Lab) -> bool:
    """Return whether the control plane has noticed the failure."""
    return any(node.metadata.name == NODE and not _is_ready(node) for node in lab.list("nodes"))


def is_healed(lab: Lab) -> bool:
    """Return whether all replicas are ready on the other nodes."""
    return sum(pod.spec.nodeName != NODE and _is_ready(pod) for pod in _pods(lab)) == REPLICAS


def _is_evicted(lab: Lab) -> bool:
    return any(pod.spec.nodeName == NODE and pod.metadata.deletionTimestamp for pod in _pods(lab))


def _pods(lab: Lab) -> list[Any]:
    return lab.list("pods", "default", "app=web")


def _is_ready(target: Any) -> bool:
    return any(each.type == "Ready" and each.status == "True" for each in target.status.conditions or ())


def power_step() -> Step:
    """Return the caption for the moment of the failure."""
    text = _("Its Pods have stopped, but the control plane has not noticed yet.")
    return _step(_("{node} has lost power").format(node=NODE), text)


def not_ready_step(speed: int) -> Step:
    """Return the caption for the wait, in which the clock runs at this speed."""
    text = _("Kubernetes waits five minutes for it to return. The clock now runs at {speed}×.")
    return _step(_("The node is NotReady"), text.format(speed=speed))


def healed_step(seconds: float) -> Step:
    """Return the last caption, for a recovery that took so many seconds of lab time."""
    title = _("{count} of {count} replicas are ready again").format(count=REPLICAS)
    text = _("That took about {minutes} minutes of lab time. The old Pods stay Terminating until the node returns.")
    return _step(title, text.format(minutes=round(seconds / 60)), last=True)


def _step(title: str, text: str, last: bool = False) -> Step:
    return {"title": title, "text": text, "last": last}


@cache
def sandbox() -> Any:
    """Return the page's sandbox. It is imported on first use, so that the demo starts without it."""
    from k8slab.notebook.sandbox.session import Sandbox

    return Sandbox()


_demo = cache(Demo)
CALLS: dict[str, Callable[..., Any]] = {
    "open_demo": lambda: _demo().view.model_id,
    "reset_demo": lambda: _demo().reset(),
    "next_demo_step": lambda: anext(_demo().steps),
}
