"""Shorthand forms of a scheduler configuration, for comparing profiles and setting up labs."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.engine.scheduler.configuration import API_VERSION, KIND, ConfigurationError

with lazy_imports(globals()):
    from k8slab.engine.scheduler import validation

Source = str | Mapping[str, Any] | None
"""A scheduler configuration: a KubeSchedulerConfiguration (YAML text or dict), a NodeResourcesFit strategy such as
`MostAllocated`, or score weights such as `{"ImageLocality": 5, "NodeResourcesFit": 0}` (0 disables a plugin's score).
None or `default` selects kube-scheduler's defaults.
"""


def expand(source: Source) -> str | dict[str, Any] | None:
    """Expand a shorthand to a KubeSchedulerConfiguration, or None for the defaults.

    Raise ConfigurationError if it is invalid.

    >>> expand("default") is None
    True
    >>> expand({"ImageLocality": 5})["profiles"][0]["plugins"]["score"]["enabled"]
    [{'name': 'ImageLocality', 'weight': 5}]
    """
    if source is None or source == "default":
        return None
    if isinstance(source, str):
        return _strategy(source) if source in validation.STRATEGIES else source
    if not isinstance(source, Mapping):
        raise ConfigurationError(f"a scheduler configuration must be YAML text or a dict, not {type(source).__name__}")
    if not source or any(key in source for key in ("apiVersion", "kind", "profiles")):
        return dict(source)
    return _weights(source)


def plain(source: Source) -> Any:
    """Return the configuration as text or JSON data for the journal.

    Raise ConfigurationError if it is not serializable.
    """
    if source is None or isinstance(source, str):
        return source
    try:
        return json.loads(json.dumps(source))
    except (TypeError, ValueError, RecursionError) as error:
        raise ConfigurationError(
            f"a scheduler configuration must be YAML text or a dict of plain data: {error}"
        ) from None


def title(source: Source) -> str:
    """Return a short heading for a shorthand, or an empty string for a full configuration."""
    if source is None or source == "default":
        return "default"
    if isinstance(source, str) and source in validation.STRATEGIES:
        return source
    if isinstance(source, Mapping) and source and not any(key in source for key in ("apiVersion", "kind", "profiles")):
        return ", ".join(f"{name} ×{weight}" for name, weight in source.items())
    return ""


def _strategy(name: str) -> dict[str, Any]:
    strategy: dict[str, Any] = {"type": name}
    strategy["resources"] = [{"name": "cpu", "weight": 1}, {"name": "memory", "weight": 1}]
    if name == validation.STRATEGIES[2]:
        shape = [{"utilization": 0, "score": 0}, {"utilization": 100, "score": 10}]
        strategy["requestedToCapacityRatio"] = {"shape": shape}
    return _configuration({"pluginConfig": [{"name": "NodeResourcesFit", "args": {"scoringStrategy": strategy}}]})


def _weights(weights: Mapping[str, Any]) -> dict[str, Any]:
    enabled = [{"name": name, "weight": weight} for name, weight in weights.items() if weight != 0]
    disabled = [{"name": name} for name, weight in weights.items() if weight == 0]
    score = {key: value for key, value in (("enabled", enabled), ("disabled", disabled)) if value}
    return _configuration({"plugins": {"score": score}})


def _configuration(profile: dict[str, Any]) -> dict[str, Any]:
    return {"apiVersion": API_VERSION, "kind": KIND, "profiles": [{"schedulerName": "default-scheduler", **profile}]}
