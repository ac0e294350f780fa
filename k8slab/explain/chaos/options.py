"""The arguments of `lab.chaos`, and the objectives that decide whether a run passes."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from math import inf
from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import parse_duration
from k8slab.errors import CommandError
from k8slab.explain.analysis.graph import Key

EXPERIMENTS = ("delete-pod", "rollout", "bad-rollout", "drain", "node-failure", "zone-failure")
DELETE_POD, ROLLOUT, BAD_ROLLOUT, DRAIN, NODE_FAILURE, ZONE_FAILURE = EXPERIMENTS
ROLLOUTS, OUTAGES = (ROLLOUT, BAD_ROLLOUT), (NODE_FAILURE, ZONE_FAILURE)
ALL, DATABASES, ANY = "all", "databases", "any"
MAX_RPS = 1000
_SHORT_KINDS = {"deploy": "deployment", "sts": "statefulset", "ds": "daemonset", "rs": "replicaset", "po": "pod"}


class Objective(NamedTuple):
    """The lost requests and the seconds of downtime that a run may have, and whether the data must survive it.

    With ``force_delete``, an administrator deletes the Pods that stay terminating on a failed node.
    """

    lost: float = 0
    downtime: float = inf
    keep_data: bool = True
    force_delete: bool = False


#: A bad rollout may stop some old replicas. The requests that this cuts off are the subject of `rollout`.
_DEFAULTS = {BAD_ROLLOUT: Objective(inf, 2), **dict.fromkeys(OUTAGES, Objective(inf, 90))}


class Options(NamedTuple):
    """The checked arguments of `lab.chaos`.

    Attributes:
        experiments: The user's function for each chosen name, or None for a built-in one. It is empty by default.
        objectives: The fields of `Objective`, by experiment and workload. Either of these can be `ALL`.
    """

    targets: tuple[str, ...]
    experiments: dict[str, Callable[..., Any] | None]
    objectives: dict[tuple[str, str], dict[str, Any]]
    check: Callable[..., Any] | None
    namespace: str | None
    rps: float

    def objective(self, experiment: str, key: Key, is_database: bool) -> Objective:
        """Return the objective for the disruption of a workload. More specific settings override the others."""
        found = _DEFAULTS.get(experiment, Objective())
        for workload in (ALL, *([DATABASES] if is_database else []), *names_of(key)):
            for scope in (ALL, experiment):
                found = found._replace(**self.objectives.get((scope, workload), {}))
        return found


def names_of(key: Key) -> tuple[str, str]:
    """Return a workload's name as ``kind/name`` and as ``kind/namespace/name``."""
    return f"{key.kind.lower()}/{key.name}", f"{key.kind.lower()}/{key.namespace}/{key.name}"


def parse_options(
    target: Any = None,
    experiments: Any = None,
    objectives: Any = None,
    check: Any = None,
    namespace: str | None = None,
    rps: Any = 50,
) -> Options:
    """Check the arguments of `lab.chaos`. Raises CommandError."""
    targets = () if target is None else _listed(target)
    if not all(isinstance(one, str) and one.strip() for one in targets):
        raise CommandError("the target must be a Service such as svc/web, a URL, or a list of these")
    if check is not None and not callable(check):
        raise CommandError("check must be a function that takes a lab")
    if type(rps) not in (int, float) or not 1 <= rps <= MAX_RPS:
        raise CommandError(f"rps must be a number from 1 to {MAX_RPS}")
    if objectives is not None and not isinstance(objectives, Mapping):
        raise CommandError("objectives must be a dict with an entry for each experiment or workload")
    chosen = {} if experiments is None else _experiments(_listed(experiments))
    known = list(dict.fromkeys((*EXPERIMENTS, *chosen)))
    limits = {_scope(str(scope), known): _limits(scope, value) for scope, value in (objectives or {}).items()}
    return Options(targets, chosen, limits, check, namespace, rps)


def _listed(value: Any) -> tuple[Any, ...]:
    return tuple(value) if isinstance(value, list | tuple) else (value,)


def _experiments(given: Sequence[Any]) -> dict[str, Callable[..., Any] | None]:
    found: dict[str, Callable[..., Any] | None] = {}
    for one in given:
        if callable(one):
            name = getattr(one, "__name__", "custom").replace("<lambda>", "custom")
            found[f"{name}-{len(found) + 1}" if name in (*found, *EXPERIMENTS) else name] = one
        elif one in EXPERIMENTS:
            found[one] = None
        else:
            raise CommandError(f"there is no experiment {one!r}: choose from {', '.join(EXPERIMENTS)}")
    if not found:
        raise CommandError("the list of experiments is empty: leave it out to run all of them")
    return found


def _scope(text: str, experiments: list[str]) -> tuple[str, str]:
    words = text.split() or [""]
    experiment = words.pop(0) if words[0] in (ALL, *experiments) else ALL
    if not words:
        return experiment, ALL
    kind, slash, name = words[0].lower().partition("/")
    if words[1:] or not (name or words[0] == DATABASES):
        known = ", ".join((ALL, *experiments, DATABASES))
        raise CommandError(f"an objective cannot apply to {text!r}: name a workload as kind/name, or one of {known}")
    return experiment, _SHORT_KINDS.get(kind, kind) + slash + name


def _limits(scope: object, given: object) -> dict[str, Any]:
    if not isinstance(given, Mapping) or not given or given.keys() - set(Objective._fields):
        raise CommandError(
            f"the objective for {scope!r} must set lost, downtime, keep_data or force_delete, and nothing else"
        )
    lost, switches = given.get("lost", 0), {"keep_data", "force_delete"}
    if type(lost) is not int or lost < 0 or not all(isinstance(given.get(one, True), bool) for one in switches):
        raise CommandError(f"in the objective for {scope!r}, lost must be a whole number, and a switch true or false")
    found = dict(given)
    if "downtime" in found:
        found["downtime"] = inf if found["downtime"] == ANY else parse_duration(found["downtime"]) / SECOND
    # One limit replaces both defaults, because an allowed downtime would be useless if no request might be lost.
    return {"lost": inf, "downtime": inf} | found if found.keys() - switches else found
