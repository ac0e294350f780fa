"""ClusterTrustBundleAttest admission: a signer's bundle needs the `attest` permission (`certificates/ctbattest`)."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import quote
from k8slab.kube.apiserver.admission.plugin import Plugin, refuse
from k8slab.kube.apiserver.admission.signers import GROUP, may_act_for

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context


class ClusterTrustBundleAttest(Plugin):
    """Admission plugin for ClusterTrustBundles that name a signer."""

    name = "ClusterTrustBundleAttest"
    resources = frozenset({(GROUP, "clustertrustbundles")})
    operations = frozenset({"CREATE", "UPDATE"})

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Refuse bundles for signers that the user may not attest for."""
        signer = (obj.spec or {}).get("signerName") if isinstance(obj.spec, dict) else obj.spec.signerName
        if (old is not None and obj.spec == old.spec) or not signer:
            return
        if not may_act_for(call, "attest", signer):
            decision = rules.NOT_FOR_SIGNER.on(rules.sent(obj), user=call.user.name, verb="attest")
            raise refuse(call, obj, f"user not permitted to attest for signerName {quote(signer)}", because=decision)
