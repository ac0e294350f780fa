"""kube-scheduler: the framework, its default plugins, queue, preemption, and explanations of every decision."""

from k8slab.lazy import lazy_exports
from k8slab.scheduler.configuration import ConfigurationError
from k8slab.scheduler.framework import Code, CycleState, Plugin, PluginError, Status, unresolvable, unschedulable
from k8slab.scheduler.scheduler import Scheduler

with lazy_exports(globals()):
    from k8slab.scheduler.explanation import Explanation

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
