"""Helpers that read Kubernetes objects, for controllers, scheduler plugins and checks.

>>> from k8slab.objects import milli, value
>>> milli("0.5"), value("1Ki")
(500, 1024)
"""

from k8slab.kube.api.balancing import source_ranges
from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.ownership import controller_of, is_controlled_by
from k8slab.kube.api.quantity import milli, value
from k8slab.kube.api.resources import amounts, pod_limits, pod_requests
from k8slab.kube.api.selector import selector_text
from k8slab.kube.api.storageclasses import is_default
from k8slab.kube.api.taints import tolerated

__all__ = [
    "amounts", "controller_of", "is_controlled_by", "is_default", "milli", "pod_limits", "pod_requests",
    "selector_text", "source_ranges", "to_dict", "tolerated", "value",
]  # fmt: skip
