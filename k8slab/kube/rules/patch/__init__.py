"""JSON patch, merge patch and strategic merge patch, applied to and computed from plain JSON documents.

None of the functions changes its arguments. Documents are what JSON decodes to: dicts, lists and scalars.
"""

from k8slab.base.lazy import lazy_exports
from k8slab.kube.rules.patch.failure import go_text
from k8slab.kube.rules.patch.merge import merge_diff, merge_patch, merge_three_way
from k8slab.kube.rules.patch.strategic import strategic_merge, strategic_merge_rest

with lazy_exports(globals()):
    from k8slab.kube.rules.patch.diff import three_way, two_way
    from k8slab.kube.rules.patch.operations import json_patch

__all__ = [
    "go_text",
    "json_patch",
    "merge_diff",
    "merge_patch",
    "merge_three_way",
    "strategic_merge",
    "strategic_merge_rest",
    "three_way",
    "two_way",
]
