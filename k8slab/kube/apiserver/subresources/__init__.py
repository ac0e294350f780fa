"""Subresources with their own handlers. All others, such as `/status` and `/resize`, are views of the object."""

from __future__ import annotations

from collections.abc import Callable

from k8slab.base.lazy import lazy_imports
from k8slab.kube.api.request import Response
from k8slab.kube.apiserver.call import Call
from k8slab.kube.apiserver.subresources.tokenrequest import create_token

with lazy_imports(globals()):
    from k8slab.kube.apiserver.componentstatus import component_statuses
    from k8slab.kube.apiserver.subresources.binding import bind, bind_by_body
    from k8slab.kube.apiserver.subresources.connecting import connect
    from k8slab.kube.apiserver.subresources.eviction import evict
    from k8slab.kube.apiserver.subresources.finalize import finalize
    from k8slab.kube.apiserver.subresources.log import log
    from k8slab.kube.apiserver.subresources.node import pass_on
    from k8slab.kube.apiserver.subresources.proxying import pass_to_pod, pass_to_service
    from k8slab.kube.apiserver.subresources.reviews import (
        review_access,
        review_local_access,
        review_own_access,
        review_own_rules,
        review_self,
        review_token,
    )
    from k8slab.kube.apiserver.subresources.scale import get_scale, patch_scale, update_scale

Handler = Callable[[Call], Response]
PASSED = ("get", "create", "update", "patch", "delete")
"""The verbs that the proxy subresource forwards, one for each HTTP method."""

SUBRESOURCES: dict[tuple[str, str], dict[str, Handler]] = {
    ("pods", "binding"): {"create": bind},
    ("pods", "eviction"): {"create": evict},
    ("pods", "log"): {"get": log},
    ("pods", "exec"): {"create": connect, "get": connect},
    ("pods", "attach"): {"create": connect, "get": connect},
    ("pods", "portforward"): {"create": connect, "get": connect},
    ("pods", "proxy"): dict.fromkeys(PASSED, pass_to_pod),
    ("services", "proxy"): dict.fromkeys(PASSED, pass_to_service),
    ("nodes", "proxy"): {"get": pass_on},
    ("namespaces", "finalize"): {"update": finalize},
    ("serviceaccounts", "token"): {"create": create_token},
    ("", "scale"): {"get": get_scale, "update": update_scale, "patch": patch_scale},
}
"""Handlers by (plural, subresource) and verb. An empty plural matches every resource with that subresource."""

RESOURCES: dict[str, Handler] = {
    "bindings": bind_by_body,
    "componentstatuses": component_statuses,
    "localsubjectaccessreviews": review_local_access,
    "selfsubjectaccessreviews": review_own_access,
    "selfsubjectreviews": review_self,
    "selfsubjectrulesreviews": review_own_rules,
    "subjectaccessreviews": review_access,
    "tokenreviews": review_token,
}
"""The handlers of virtual resources, which are not stored."""

__all__ = ["RESOURCES", "SUBRESOURCES"]
