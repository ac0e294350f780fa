"""The admission chain: a mutating phase, then a validating phase, each in plugin order."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import ApiError, K8sLabError
from k8slab.kube.apiserver.admission.defaulttolerationseconds import DefaultTolerationSeconds
from k8slab.kube.apiserver.admission.dynamic.hooks import REVIEW_GROUPS
from k8slab.kube.apiserver.admission.limitranger import LimitRanger
from k8slab.kube.apiserver.admission.namespacelifecycle import NamespaceLifecycle
from k8slab.kube.apiserver.admission.nodedeclaredfeatures import NodeDeclaredFeatureValidator
from k8slab.kube.apiserver.admission.noderestriction import NodeRestriction
from k8slab.kube.apiserver.admission.plugin import OnDemand, Plugin
from k8slab.kube.apiserver.admission.podresize import PodResizeValidator
from k8slab.kube.apiserver.admission.podsecurity import PodSecurity
from k8slab.kube.apiserver.admission.podtopologylabels import PodTopologyLabels
from k8slab.kube.apiserver.admission.priority import Priority
from k8slab.kube.apiserver.admission.resourcequota import ResourceQuota
from k8slab.kube.apiserver.admission.runtimeclass import RuntimeClass
from k8slab.kube.apiserver.admission.serviceaccount import ServiceAccount
from k8slab.kube.apiserver.admission.taintnodes import TaintNodesByCondition

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules
    from k8slab.kube.apiserver.admission.alwayspullimages import AlwaysPullImages
    from k8slab.kube.apiserver.admission.certificateapproval import CertificateApproval
    from k8slab.kube.apiserver.admission.certificatesigning import CertificateSigning
    from k8slab.kube.apiserver.admission.certificatesubjectrestriction import CertificateSubjectRestriction
    from k8slab.kube.apiserver.admission.clustertrustbundleattest import ClusterTrustBundleAttest
    from k8slab.kube.apiserver.admission.defaultingressclass import DefaultIngressClass
    from k8slab.kube.apiserver.admission.defaultstorageclass import DefaultStorageClass
    from k8slab.kube.apiserver.admission.dynamic.changes import Reinvocation
    from k8slab.kube.apiserver.admission.imagepolicy import ImagePolicyWebhook
    from k8slab.kube.apiserver.admission.mutatingadmissionpolicy import MutatingAdmissionPolicy
    from k8slab.kube.apiserver.admission.mutatingadmissionwebhook import MutatingAdmissionWebhook
    from k8slab.kube.apiserver.admission.namespaceautoprovision import NamespaceAutoProvision
    from k8slab.kube.apiserver.admission.persistentvolumeclaimresize import PersistentVolumeClaimResize
    from k8slab.kube.apiserver.admission.storageobjectinuse import StorageObjectInUseProtection
    from k8slab.kube.apiserver.admission.validatingadmissionpolicy import ValidatingAdmissionPolicy
    from k8slab.kube.apiserver.admission.validatingadmissionwebhook import ValidatingAdmissionWebhook

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

_CLAIMS = frozenset({("", "persistentvolumeclaims")})
_VOLUMES = frozenset({("", "persistentvolumes")})
_INGRESSES = frozenset({("networking.k8s.io", "ingresses")})
_SIGNING_REQUESTS = frozenset({("certificates.k8s.io", "certificatesigningrequests")})
_TRUST_BUNDLES = frozenset({("certificates.k8s.io", "clustertrustbundles")})

PLUGINS: tuple[Plugin, ...] = (
    OnDemand("NamespaceAutoProvision", NamespaceAutoProvision),
    NamespaceLifecycle(),
    LimitRanger(),
    ServiceAccount(),
    NodeRestriction(),
    TaintNodesByCondition(),
    OnDemand("AlwaysPullImages", AlwaysPullImages),
    OnDemand("ImagePolicyWebhook", ImagePolicyWebhook),
    PodSecurity(),
    Priority(),
    DefaultTolerationSeconds(),
    OnDemand("DefaultStorageClass", DefaultStorageClass, _CLAIMS),
    OnDemand("StorageObjectInUseProtection", StorageObjectInUseProtection, _CLAIMS | _VOLUMES),
    OnDemand("PersistentVolumeClaimResize", PersistentVolumeClaimResize, _CLAIMS),
    RuntimeClass(),
    OnDemand("CertificateApproval", CertificateApproval, _SIGNING_REQUESTS),
    OnDemand("CertificateSigning", CertificateSigning, _SIGNING_REQUESTS),
    OnDemand("ClusterTrustBundleAttest", ClusterTrustBundleAttest, _TRUST_BUNDLES),
    OnDemand("CertificateSubjectRestriction", CertificateSubjectRestriction, _SIGNING_REQUESTS),
    OnDemand("DefaultIngressClass", DefaultIngressClass, _INGRESSES),
    PodTopologyLabels(),
    NodeDeclaredFeatureValidator(),
    PodResizeValidator(),
    OnDemand("MutatingAdmissionPolicy", MutatingAdmissionPolicy, is_configured=True),
    OnDemand("MutatingAdmissionWebhook", MutatingAdmissionWebhook, is_configured=True),
    OnDemand("ValidatingAdmissionPolicy", ValidatingAdmissionPolicy, is_configured=True),
    OnDemand("ValidatingAdmissionWebhook", ValidatingAdmissionWebhook, is_configured=True),
    ResourceQuota(),
)
"""All plugins, in the order of `pkg/kubeapiserver/options/plugins.go`.

PodGroupProtection, PodGroupWorkloadExists and JobValidation are omitted, because their features are off by default and
their resources are not served.
"""
OFF_BY_DEFAULT = frozenset({"AlwaysPullImages", "ImagePolicyWebhook", "NamespaceAutoProvision", "NodeRestriction"})
OWN_KINDS = frozenset({"binding", "eviction", "scale", "token"})
"""Subresources whose objects have a different kind from the parent resource."""

Key = tuple[bool, str, str, str, str]
"""The plugin cache key: whether no webhook or policy is configured, the operation, group, plural and subresource."""


class Chain:
    """The enabled admission plugins.

    Args:
        names: the plugins to enable, or None for the defaults.
        extra: additional plugins (`--enable-admission-plugins`).
        disabled: plugins to disable (`--disable-admission-plugins`), unless they are in `extra`.

    Raises:
        K8sLabError: if a plugin name is unknown.
    """

    def __init__(
        self, names: Sequence[str] | None = None, extra: Sequence[str] = (), disabled: Sequence[str] = ()
    ) -> None:
        known = {plugin.name: plugin for plugin in PLUGINS}
        unknown = [name for name in (*(names or ()), *extra) if name not in known]
        if unknown:
            raise K8sLabError(f'unknown admission plugin "{unknown[0]}", known are {", ".join(known)}')
        wanted = {*(known.keys() - OFF_BY_DEFAULT - set(disabled) if names is None else names), *extra}
        self.plugins = tuple(plugin for plugin in PLUGINS if plugin.name in wanted)
        self._guards = tuple(
            one for one in self.plugins if one.is_configured or type(one).check_delete is not Plugin.check_delete
        )
        self._admitting: dict[Key, tuple[Plugin, ...]] = {}
        self._validating: dict[Key, tuple[Plugin, ...]] = {}

    def has(self, name: str) -> bool:
        """Return whether a plugin is enabled."""
        return any(plugin.name == name for plugin in self.plugins)

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Run the mutating phase and return the resulting object. Raises ApiError if a plugin rejects it."""
        resource, idle = call.endpoint.resource, call.hooks.idle
        key = (idle, call.operation, resource.group, resource.plural, call.subresource)
        plugins = self._admitting.get(key)
        if plugins is None:
            plugins = self._admitting[key] = self._interested(key, "admit")
        rounds = call.reinvocation = None if idle else Reinvocation()
        try:
            for plugin in plugins:
                obj = plugin.admit(call, obj, old)
            if rounds is not None and rounds.wanted:
                # Reinvoke all plugins, because one plugin's change may be relevant to another.
                rounds.repeating = True
                for plugin in plugins:
                    obj = plugin.admit(call, obj, old)
        except ApiError as error:
            rules.blame(error, plugin.name)
            raise
        return obj

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Run the validating phase on the final object. Raises ApiError if a plugin rejects it."""
        resource = call.endpoint.resource
        key = (call.hooks.idle, call.operation, resource.group, resource.plural, call.subresource)
        plugins = self._validating.get(key)
        if plugins is None:
            plugins = self._validating[key] = self._interested(key, "validate")
        try:
            for plugin in plugins:
                plugin.validate(call, obj, old)
        except ApiError as error:
            rules.blame(error, plugin.name)
            raise

    def run(self, call: Context, operation: str, obj: Any, old: Any = None) -> Any:
        """Run both phases, and return the resulting object. Raises ApiError if a plugin rejects it."""
        call.operation = operation
        obj = self.admit(call, obj, old)
        self.validate(call, obj, old)
        return obj

    def check_delete(self, call: Context, obj: Any) -> None:
        """Run admission for a deletion. Raises ApiError if a plugin rejects it."""
        call.operation = "DELETE"
        call.reinvocation = Reinvocation()
        idle = call.hooks.idle
        try:
            for plugin in self._guards:
                if not (idle and plugin.is_configured):
                    plugin.load().check_delete(call, obj)
        except ApiError as error:
            rules.blame(error, plugin.name)
            raise

    def _interested(self, key: Key, method: str) -> tuple[Plugin, ...]:
        idle, operation, group, plural, subresource = key
        is_virtual = subresource in OWN_KINDS or group in REVIEW_GROUPS or (group, plural) == ("", "bindings")
        guarded = is_virtual or (subresource == "status" and method == "admit")
        loaded = (plugin.load() for plugin in self.plugins if plugin.concerns(group, plural, idle))
        return tuple(
            plugin
            for plugin in loaded
            if operation in plugin.operations
            and plugin.concerns(group, plural, idle)
            and (plugin.sees_subresources or not guarded)
            and getattr(type(plugin), method) is not getattr(Plugin, method)
        )
