"""The running timers that the board counts down, from the components' record of their waits."""

from __future__ import annotations

from msgspec import Struct

from k8slab.base.i18n import N_, _
from k8slab.base.sim.activity import WAIT, Activity, Subject
from k8slab.base.sim.clock import SECOND

#: What happens when each kind of wait runs out.
TEXTS = {
    "heartbeat": N_("NotReady in {time}"),
    "toleration": N_("evicted in {time}"),
    "crash-back-off": N_("restart in {time}"),
    "pull-back-off": N_("next pull in {time}"),
    "probe-delay": N_("first probe in {time}"),
    "Readiness-failing": N_("not ready in {time}"),
    "Liveness-failing": N_("killed in {time}"),
    "Startup-failing": N_("killed in {time}"),
    "pre-stop": N_("preStop ends in {time}"),
    "grace": N_("SIGKILL in {time}"),
    "stabilization": N_("may scale in {time}"),
    "job-back-off": N_("next Pod in {time}"),
    "deadline": N_("deadline in {time}"),
    "ttl": N_("deleted in {time}"),
    "schedule": N_("next run in {time}"),
    "min-ready": N_("available in {time}"),
}


class Timer(Struct, frozen=True, tag="timer"):
    """A timer of a node, a Pod or a workload. It runs out at the lab time ``until``, and ``text`` has ``{time}``."""

    kind: str
    namespace: str
    name: str
    text: str
    until: int

    @property
    def subject(self) -> Subject:
        """The kind, namespace and name of its object."""
        return self.kind, self.namespace, self.name

    def text_at(self, time: int) -> str:
        """Return the text with the time that is left, in whole seconds.

        >>> Timer("Pod", "default", "web", "evicted in {time}", 203_500_000).text_at(0)
        'evicted in 3:24'
        """
        minutes, seconds = divmod(max(1, (self.until - time + SECOND // 2) // SECOND), 60)
        left = f"{minutes}:{seconds:02}" if minutes < 60 else f"{minutes // 60}:{minutes % 60:02}:{seconds:02}"
        return self.text.format(time=left)


def timer_of(activity: Activity, subject: Subject) -> Timer | None:
    """Return the timer that a record starts, to be shown beside ``subject``, or None if it ends one or has none."""
    if activity.kind != WAIT or activity.until is None:
        return None
    return Timer(*subject, _(TEXTS[activity.what]), activity.until)
