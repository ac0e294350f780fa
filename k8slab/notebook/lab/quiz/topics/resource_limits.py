"""Experiments with ResourceQuotas and LimitRanges."""

# i18n: results

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from random import Random

from k8slab.errors import K8sLabError
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import Key
from k8slab.kube.api import quantity
from k8slab.notebook.lab.quiz.experiment import Cause, Change, Experiment, Result, Unfair, at
from k8slab.notebook.lab.quiz.trial import Trial, tool_pod
from k8slab.notebook.lab.quiz.work import Manifest, Work

IDEA = "Quotas and limits"
_MEBIBYTE, _TRIED = 2**20, 12
#: The field of a container's resources that each name of a quota counts.
_COUNTED = {
    "cpu": ("requests", "cpu"),
    "memory": ("requests", "memory"),
    **{f"{part}.{name}": (part, name) for part in ("requests", "limits") for name in ("cpu", "memory")},
}


def _amount(name: str, text: str | int) -> int:
    """Return CPU in millicores, and memory in mebibytes."""
    return quantity.milli(text) if name == "cpu" else quantity.value(text) // _MEBIBYTE


def _text(name: str, amount: int) -> str:
    return f"{amount}m" if name == "cpu" else f"{amount}Mi"


def _pod(name: str, namespace: str, resources: Manifest) -> Manifest:
    pod = tool_pod(name, namespace)
    pod["spec"]["containers"][0]["resources"] = resources
    return pod


def of_quota(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Create equal Pods until a quota refuses one."""
    hard = field(work[key], "spec.hard", {})
    names = [one for one in hard if one in (*_COUNTED, "pods", "count/pods")]
    if not names or field(work[key], "spec.scopes") or field(work[key], "spec.scopeSelector"):
        return
    amounts = {(part, name): 100 if name == "cpu" else 64 for part, name in _COUNTED.values()}
    for one in names:
        if one in _COUNTED:
            step = 50 if _COUNTED[one][1] == "cpu" else 32
            amounts[_COUNTED[one]] = max(_amount(_COUNTED[one][1], hard[one]) // rng.randint(2, 9) // step, 1) * step
    resources: Manifest = {"requests": {}, "limits": {}}
    for name in ("cpu", "memory"):
        request, limit = amounts["requests", name], amounts["limits", name]
        if not any(_COUNTED.get(one) == ("limits", name) for one in names):
            limit = 2 * request
        resources["requests"][name], resources["limits"][name] = _text(name, min(request, limit)), _text(name, limit)
    changes, causes = [], []
    for one in names:
        path = at("spec.hard", one)
        kind = _COUNTED.get(one, ("", ""))[1]
        sizes = [
            _text(kind, _amount(kind, hard[one]) * factor // 4) if kind else str(max(int(hard[one]) * factor // 4, 1))
            for factor in (2, 3, 6)
        ]
        changes += [Change(key, path, size) for size in sizes]
        causes.append(Cause("Which line refuses the next one?", Change(key, path, None)))
    requests, limits = resources["requests"], resources["limits"]
    yield Experiment(
        IDEA,
        [key],
        [
            f"Then you try to create {_TRIED} Pods in that namespace, which has none yet.",
            f"Each requests `{requests['cpu']}` of CPU and `{requests['memory']}` of memory, with limits of `{limits['cpu']}` and `{limits['memory']}`.",
        ],
        "How many of them are created?",
        "The number of Pods that are created is {value}.",
        partial(_admitted, key, resources),
        most=_TRIED,
        changes=changes,
        causes=causes,
        obvious=[_TRIED],
        places_pods=True,
    )


def _admitted(key: Key, resources: Manifest, trial: Trial) -> Result:
    trial.advance(5)
    for count in range(_TRIED):
        try:
            trial.create(_pod(f"pod-{count + 1}", key.namespace, resources))
        except K8sLabError as error:
            _before, found, reason = str(error).partition("exceeded quota")
            if not found:
                raise Unfair("something other than the quota refuses the Pod") from None
            summing = (
                "A quota limits the sum over all Pods of its namespace, and the first limit that is reached decides."
            )
            return Result(count, (summing, f"The API server refuses the next Pod with `{found}{reason}`."))
    return Result(_TRIED, ("All Pods together stay within the quota.",))


def of_limit_range(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Create a Pod whose containers state their resources in part, and sum up what it requests."""
    found = [(path, one) for path, one in matches(work[key], "spec.limits[]") if one.get("type") == "Container"]
    if len(found) != 1:
        return
    path, limits = found[0]
    for name in ("cpu", "memory"):
        parts = [part for part in ("defaultRequest", "default", "max") if field(limits, f"{part}.{name}")]
        if not parts:
            continue
        default = _amount(name, limits[parts[0]][name])
        plain, limit = rng.randint(1, 4), _text(name, default * rng.choice((3, 4, 5, 6)) // 4)
        deciding = at(f"{path}.{parts[0]}.{name}")
        changes = [Change(key, deciding, _text(name, default * factor // 4)) for factor in (2, 3)]
        changes.append(Change(key, deciding, None))
        pod = f"Then you create a Pod there. One container has only `limits.{name}: {limit}`, and the number of further containers, which have no `resources`, is {plain}."
        yield Experiment(
            IDEA,
            [key],
            [pod],
            "How many millicores of CPU does the Pod request in all?"
            if name == "cpu"
            else "How many mebibytes of memory does the Pod request in all?",
            "In all, the Pod requests `{value}m` of CPU."
            if name == "cpu"
            else "In all, the Pod requests `{value}Mi` of memory.",
            partial(_requested, key, name, plain, limit),
            changes=changes,
            causes=[Cause("Which line gives the containers without `resources` this request?", changes[0])],
            places_pods=True,
        )


def _requested(key: Key, name: str, plain: int, limit: str, trial: Trial) -> Result:
    pod = _pod("example", key.namespace, {"limits": {name: limit}})
    first = pod["spec"]["containers"][0]
    pod["spec"]["containers"] += [first | {"name": f"plain-{number + 1}", "resources": {}} for number in range(plain)]
    requests = [field(one, f"resources.requests.{name}", "0") for one in trial.create(pod).spec.containers]
    trial.advance(10)
    reasons = (
        f"A container with a limit and no request gets its own limit as its request, here `{requests[0]}`.",
        f"Each of the others requests `{requests[1]}`: the `defaultRequest`, or else the `default`, or else the `max`.",
    )
    return Result(sum(_amount(name, one) for one in requests), reasons)
