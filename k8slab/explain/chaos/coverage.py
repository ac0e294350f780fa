"""What a chaos report assumed, and what it could not test."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from k8slab.base.i18n import _
from k8slab.explain.analysis import volumes
from k8slab.explain.analysis.assumptions import clauses, statement
from k8slab.explain.analysis.behaviour.table import CALL
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.graph import Key
from k8slab.explain.chaos import options
from k8slab.explain.chaos.application import Application
from k8slab.kube.api import core_v1 as core
from k8slab.programs.containers.assumptions import Fact, Knowledge


def conditions(app: Application, experiments: list[str]) -> Iterator[str]:
    """Yield the conditions under which the figures hold."""
    text = _(
        "A client inside the cluster sends {rps} requests per second to each of {names}, without retries. "
        "A request is lost if it gets an error, or no answer within 5 seconds. "
        "An endpoint gets one more request when it fails or is removed, so that no short gap is missed."
    )
    yield from _about(text.replace("{rps}", f"{app.options.rps:g}"), (one.name for one in app.destinations))
    if app.policies:
        yield _("Additional NetworkPolicies admit this client.")
    if options.BAD_ROLLOUT in experiments:
        yield _("One bad version exits after 5 seconds, and another never listens. They stay for at least a minute.")
    if options.DRAIN in experiments:
        yield _("A drained node is uncordoned after at most 2 minutes.")
    if {*options.OUTAGES} & {*experiments}:
        yield _("A failed node stays off for at least 7 minutes, and keeps its disk. The control plane keeps running.")
    if app.graph.all("HorizontalPodAutoscaler"):
        yield _("The autoscalers have had time to scale down without any load.")


def guesses(app: Application) -> Iterator[str]:
    """Yield the assumptions about this application's images and volumes, which only its owner can confirm."""
    if app.options.rps < app.requested_rps:
        text = _("The rate was lowered from {rps} per second, which the assumed CPU time per request does not allow.")
        yield text.format(rps=f"{app.requested_rps:g}")
    yield from _images(app)
    text = _(
        "Every node can mount the ReadWriteOnce volume of {names}. A real disk is attached to one node at a time, so "
        "a rolling update can hang, and a move to another node takes longer."
    )
    yield from _about(text, (app.name(key) for key in app.pods if any(map(_is_everywhere, app.mounts(key)))))


def untested(app: Application, experiments: list[str]) -> Iterator[str]:
    """Yield the parts of the application about which the report says nothing."""
    proxies = {key for one in app.destinations for key in one.servers}
    outside = (key for key in app.table.workloads if key not in app.pods and (key in app.candidates or key in proxies))
    daemons = (key for key in app.pods if key.kind == "DaemonSet" and options.DRAIN in experiments)
    placeholders = (key for key in app.pods if app.table.placeholders([key]))
    unserved = (key for key in app.pods if not app.served_by(key))
    with_data = [key for key in app.pods if _has_untested_data(app, key)]
    volatile = [key for key in with_data if not any(one.keeps_data for one in app.mounts(key))]
    for text, keys in (
        (_("The calls and data inside {names}: a placeholder runs instead of the real program."), placeholders),
        (
            _("The work of {names}: there is no Service port to send requests to, so only the recovery was tested."),
            unserved,
        ),
        (_("The data of {names}: no test data could be written."), with_data),
        (_("Whether {names} must keep any data: without a persistent volume, it is deleted with the Pod."), volatile),
        (_("Disruptions of {names}: these Pods are outside the tested application."), outside),
        (_("Some routes of {names}: no controller answered them with a page."), app.unrouted),
        (_("The eviction of {names}: a drain leaves the Pods of a DaemonSet running."), daemons),
    ):
        yield from _about(text, map(app.name, keys))
    plain = (one.name for one in app.destinations if one.url[:3] == "tcp" and not one.servers & {*app.databases})
    yield from _about(_("The pages of {names}: there is none at `/`, so only connections were tested."), plain)
    yield from _about(_("The data in {names}: these files change all the time."), app.changing_files)
    rows = [(row.detail, one.works) for key in app.pods for row, one in app.table.rows_of(key) if row.kind == CALL]
    calls = (address for address, _works in rows if (address, True) not in rows)
    yield from _about(_("Calls to {names}: these addresses are configured, but cannot be reached."), calls)


def _about(text: str, names: Iterable[str]) -> Iterator[str]:
    if joined := ", ".join(f"`{name}`" for name in dict.fromkeys(names)):
        yield text.format(names=joined)


def _images(app: Application) -> Iterator[str]:
    """Yield the assumptions about the images. Images with the same assumptions share a sentence."""
    groups: dict[str, tuple[list[Knowledge], list[Fact], core.Pod]] = {}
    hooks = []
    for pod, *_others in app.pods.values():
        for spec in pod.spec.containers:
            if (known := app.table.view.knowledge(pod, spec.name)) is None:
                continue
            # The CPU cost matters only if the load takes a good part of a replica's capacity.
            is_tight = 4 * app.requested_rps > known.capacity
            wanted = (Fact.KIND, Fact.START_UP, Fact.SHUTDOWN, *([Fact.CPU] if is_tight else []))
            # A placeholder ignores all settings, and the report already lists it as not tested.
            settings = () if known.image.only_answers else (Fact.SETTINGS,)
            if facts := [one for one in (*wanted, *settings) if known.assumes(one)]:
                groups.setdefault(clauses(known, facts), ([], facts, pod))[0].append(known)
            if known.program.stand_in and known.assumes(Fact.PROGRAMS) and field(spec, "lifecycle.preStop.exec"):
                hooks.append(spec.image)
    yield from (statement(*one) for one in groups.values())
    text = _("k8slab assumes that {names} can run the command of the `preStop` hook. The `sleep` action needs none.")
    yield from _about(text, hooks)


def _has_untested_data(app: Application, key: Key) -> bool:
    if key in app.databases:
        return not app.records[key] and key not in app.followers
    return not app.files[key] and (app.has_data_volume(key) or any(one.keeps_data for one in app.mounts(key)))


def _is_everywhere(mount: volumes.Mounted) -> bool:
    return mount.kind == volumes.DISK and not mount.is_pinned
