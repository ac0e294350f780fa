"""kubectl logs."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.clock import MINUTE, SECOND
from k8slab.errors import ApiError
from k8slab.programs.kubectl import builder, duration
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import INTERRUPTED, CommandError, StoppedWaiting, UsageError
from k8slab.programs.kubectl.flags import SELECTOR, boolean, integer, period, text
from k8slab.programs.kubectl.podspec import all_containers
from k8slab.programs.kubectl.waiting import Steps, is_live
from k8slab.programs.kubectl.watching import LONGEST, follow, goes_on

Pod = dict[str, Any]
_USAGE = (
    "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\n"
    "POD or TYPE/NAME is a required argument for the logs command"
)
_DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container"


ENOUGH = MINUTE
"""The time for which the log of a program that never exits is followed."""


def run(inv: Any) -> Steps[None]:
    """Print container logs."""
    flags = inv.flags
    if len(inv.args) > 2 or (not inv.args and not flags["selector"]):
        raise UsageError(_USAGE, inv.path)
    if inv.args and flags["selector"]:
        raise inv.usage_error("only a selector (-l) or a POD name is allowed")
    if flags["tail"] < -1:
        raise CommandError("--tail must be greater than or equal to -1")
    if flags["since"] != "0s" and flags["since-time"]:
        raise CommandError("at most one of `sinceTime` or `sinceSeconds` may be specified")
    if flags["all-containers"] and flags["container"]:
        raise CommandError("--all-containers=true should not be specified with container name")
    streams = _streams(inv)
    shown = [_show(inv, pod, container, "") for pod, container in streams]
    if flags["follow"]:
        yield from _follow(inv, streams, shown)


def _streams(inv: Any) -> list[tuple[Pod, str]]:
    pods = _pods(inv)
    if inv.flags["follow"] and len(pods) > inv.flags["max-log-requests"]:
        raise CommandError(
            f"you are attempting to follow {len(pods)} log streams, but maximum allowed concurrency is "
            f"{inv.flags['max-log-requests']}, use --max-log-requests to increase the limit"
        )
    return [(pod, container) for pod in pods for container in _containers(inv, pod)]


def _pods(inv: Any) -> list[Pod]:
    resource = inv.access.scheme.resource("pods")
    if inv.flags["selector"]:
        pods = inv.access.list(resource, inv.namespace, inv.flags["selector"])
        if not pods:
            inv.complain(f"No resources found in {inv.namespace} namespace.")
        return pods
    kind, slash, name = inv.args[0].partition("/")
    if not slash:
        return [_named(inv, resource, kind)]
    found = builder.find_resource(inv, kind)
    obj = _named(inv, found, name)
    if found.kind == "Pod":
        return [obj]
    return _of_workload(inv, obj, f"{found.kind.lower()}/{name}")


def _named(inv: Any, resource: Any, name: str) -> Pod:
    try:
        return inv.access.get(resource, name, inv.namespace)
    except ApiError as error:
        if error.reason != "NotFound":
            raise
        raise CommandError(f'error from server (NotFound): {error.message} in namespace "{inv.namespace}"') from None


def selected_pods(inv: Any, obj: dict[str, Any], failing: str) -> list[Pod]:
    """Return the Pods that a workload or Service selects.

    Raises CommandError, prefixed with `failing`, if it has no selector.
    """
    selector = (obj.get("spec") or {}).get("selector") or {}
    labels = selector.get("matchLabels", selector)
    if not labels:
        raise CommandError(f"{failing}: selector is empty")
    query = ",".join(f"{key}={value}" for key, value in sorted(labels.items()))
    return inv.access.list(inv.access.scheme.resource("pods"), obj["metadata"].get("namespace"), query)


SELECTING = ("ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet", "Deployment", "Job", "Service")
"""The kinds whose Pods kubectl can find by selector."""


def _of_workload(inv: Any, obj: dict[str, Any], label: str) -> list[Pod]:
    """Return the workload's preferred Pod (running and ready first), or all Pods with --all-pods."""
    if obj["kind"] not in SELECTING:
        what = f"*{obj['apiVersion'].rpartition('/')[2]}.{obj['kind']}"
        raise CommandError(f"cannot get the logs from {what}: selector for {what} not implemented")
    pods = selected_pods(inv, obj, f"cannot get the logs from *{obj['kind']}")
    if not pods:
        raise CommandError(f"timed out waiting for the condition: no pods of {label}")
    pods.sort(key=preference)
    if inv.flags["all-pods"]:
        return pods
    if len(pods) > 1:
        inv.complain(f"Found {len(pods)} pods, using pod/{pods[0]['metadata']['name']}")
    return pods[:1]


def preference(pod: Pod) -> tuple[Any, ...]:
    """Return kubectl's sort key for choosing a Pod: scheduled first, then running, then ready."""
    status = pod.get("status") or {}
    conditions = (each for each in status.get("conditions") or () if each["type"] == "Ready")
    ready = next((each.get("lastTransitionTime") or "" for each in conditions if each["status"] == "True"), None)
    scheduled = bool((pod.get("spec") or {}).get("nodeName"))
    phase = {"Pending": 2, "Unknown": 1}.get(status.get("phase"), 0)
    metadata = pod["metadata"]
    leaving = "deletionTimestamp" in metadata
    return (
        not scheduled,
        phase,
        ready is None,
        leaving,
        ready or "",
        metadata.get("creationTimestamp", ""),
        metadata["name"],
    )


def _containers(inv: Any, pod: Pod) -> list[str]:
    if inv.flags["all-containers"]:
        return [each["name"] for each in all_containers(pod)]
    return [container_of(inv, pod, inv.args[1] if len(inv.args) > 1 else "")]


def container_of(inv: Any, pod: Pod, named: str = "") -> str:
    """Choose a container: from `-c` or `named`, the default-container annotation, or else the first, with a notice.

    Raises CommandError if the Pod has no container of that name.
    """
    titles = _titles(pod)
    wanted = inv.flags["container"] or named
    if wanted in titles:
        return wanted
    others = ", ".join(titles.values())
    if wanted:
        raise CommandError(f"container {wanted} is not valid for pod {pod['metadata']['name']} out of: {others}")
    regular = [each["name"] for each in pod["spec"]["containers"]]
    preferred = (pod["metadata"].get("annotations") or {}).get(_DEFAULT_CONTAINER)
    if preferred in regular:
        return preferred
    if len(titles) > 1 and not inv.flags.get("quiet"):
        inv.complain(f'Defaulted container "{regular[0]}" out of: {others}')
    return regular[0]


def _titles(pod: Pod) -> dict[str, str]:
    """Map each container's name to the form in which kubectl lists it: `sh (ephem)`."""
    kinds = (("containers", ""), ("ephemeralContainers", " (ephem)"), ("initContainers", " (init)"))
    return {each["name"]: each["name"] + suffix for kind, suffix in kinds for each in pod["spec"].get(kind) or ()}


def _show(inv: Any, pod: Pod, container: str, seen: str) -> str:
    """Print the part of a container's log after `seen`, and return the whole log."""
    try:
        text = _read(inv, pod, container)
    except ApiError as error:
        if inv.flags["ignore-errors"]:
            inv.complain(f"error: {error.message}")
            return seen
        raise
    fresh = text[len(seen) :] if text.startswith(seen) else text
    inv.write(_prefixed(inv, pod, container, fresh))
    return text


def _prefixed(inv: Any, pod: Pod, container: str, text: str) -> str:
    if not (inv.flags["prefix"] or inv.flags["all-pods"]):
        return text
    return "".join(f"[pod/{pod['metadata']['name']}/{container}] {line}\n" for line in text.splitlines())


def _read(inv: Any, pod: Pod, container: str) -> str:
    flags = inv.flags
    parameters = {"container": container}
    for flag, name in (("previous", "previous"), ("timestamps", "timestamps")):
        if flags[flag]:
            parameters[name] = "true"
    tail = 10 if flags["tail"] == -1 and flags["selector"] and "tail" not in inv.given else flags["tail"]
    if tail >= 0:
        parameters["tailLines"] = str(tail)
    since = duration.parse(flags["since"])
    if since:
        parameters["sinceSeconds"] = str(-(-since // SECOND))
    if flags["since-time"]:
        parameters["sinceTime"] = flags["since-time"]
    if flags["limit-bytes"]:
        parameters["limitBytes"] = str(flags["limit-bytes"])
    return inv.access.logs(pod["metadata"]["name"], pod["metadata"]["namespace"], parameters)


def _follow(inv: Any, streams: list[tuple[Pod, str]], shown: list[str]) -> Steps[None]:
    """Print new log lines as virtual time advances, until the log has been quiet for a while."""
    inv.flags["tail"] = -1
    inv.given["tail"] = -1
    texts = [_everything(inv, pod, container) for pod, container in streams]

    def progress() -> int:
        for index, (pod, container) in enumerate(streams):
            now = _everything(inv, pod, container)
            fresh = now[len(texts[index]) :]
            if fresh:
                texts[index] = now
                inv.write(_prefixed(inv, pod, container, fresh))
        return sum(len(text) for text in texts)

    ends = all(pod["spec"].get("restartPolicy", "Always") != "Always" for pod, _ in streams)
    if goes_on(inv, progress, is_over=lambda: all(_has_ended(inv, *each) for each in streams)):
        return
    is_stopped = yield from follow(inv, progress, LONGEST if ends else ENOUGH)
    if is_stopped and not all(_has_ended(inv, *each, is_exact=True) for each in streams):
        progress()
        raise StoppedWaiting(
            "k8slab: the lab stopped waiting for the container to exit. It keeps running in the background. "
            "To follow its log for a set time, use --request-timeout",
            INTERRUPTED,
        )


def _has_ended(inv: Any, pod: Pod, container: str, is_exact: bool = False) -> bool:
    """Return whether a Pod has ended or, in a terminal or with `is_exact`, whether the followed container has."""
    metadata = pod["metadata"]
    try:
        found = inv.access.get(inv.access.scheme.resource("pods"), metadata["name"], metadata["namespace"])
    except ApiError as error:
        return error.code == 404
    running = _running(found, container)
    if (is_exact or is_live(inv)) and (running is None or running != _running(pod, container)):
        return True
    return found["metadata"]["uid"] != metadata["uid"] or found["status"].get("phase") in ("Succeeded", "Failed")


def _running(pod: Pod, container: str) -> str | None:
    """Return the ID of a container that is running; otherwise None."""
    kinds = ("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses")
    statuses = (each for kind in kinds for each in pod["status"].get(kind) or () if each["name"] == container)
    return next((each.get("containerID") for each in statuses if "running" in (each.get("state") or {})), None)


def _everything(inv: Any, pod: Pod, container: str) -> str:
    try:
        return _read(inv, pod, container)
    except ApiError:
        return ""


COMMAND = Command(
    "logs",
    run,
    (
        *SELECTOR,
        boolean("all-containers"),
        boolean("all-pods"),
        text("container", "c"),
        boolean("follow", "f"),
        boolean("ignore-errors"),
        boolean("insecure-skip-tls-verify-backend"),
        integer("limit-bytes"),
        integer("max-log-requests", default=5),
        period("pod-running-timeout", "20s"),
        boolean("prefix"),
        boolean("previous", "p"),
        period("since"),
        text("since-time"),
        integer("tail", default=-1),
        boolean("timestamps"),
    ),
)
