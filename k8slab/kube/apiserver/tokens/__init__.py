"""Service account tokens: issuing, validation, and publication of the keys (`pkg/serviceaccount`)."""

from k8slab.base.lazy import lazy_exports
from k8slab.kube.apiserver.tokens.issuer import AUDIENCE, ISSUER, Issuer, TokenError

with lazy_exports(globals()):
    from k8slab.kube.apiserver.tokens.validator import Authenticated, account_groups, authenticated

__all__ = ["AUDIENCE", "ISSUER", "Authenticated", "Issuer", "TokenError", "account_groups", "authenticated"]
