"""Controllers for ServiceAccounts and their token Secrets (`pkg/controller/serviceaccount`)."""

from k8slab.engine.controllers.serviceaccounts.accounts import ServiceAccountController
from k8slab.engine.controllers.serviceaccounts.cleaner import LegacyTokenCleaner
from k8slab.engine.controllers.serviceaccounts.tokens import TokensController

__all__ = ["LegacyTokenCleaner", "ServiceAccountController", "TokensController"]
