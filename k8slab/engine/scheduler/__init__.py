"""kube-scheduler: the framework, its default plugins, queue, preemption, and explanations of every decision."""

from k8slab.base.lazy import lazy_exports
from k8slab.engine.scheduler.configuration import ConfigurationError
from k8slab.engine.scheduler.framework import Code, CycleState, Plugin, PluginError, Status, unresolvable, unschedulable
from k8slab.engine.scheduler.scheduler import Scheduler

with lazy_exports(globals()):
    from k8slab.engine.scheduler.explanation import Explanation

__all__ = [
    "Code",
    "ConfigurationError",
    "CycleState",
    "Explanation",
    "Plugin",
    "PluginError",
    "Scheduler",
    "Status",
    "unresolvable",
    "unschedulable",
]
