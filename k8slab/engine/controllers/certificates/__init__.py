"""Controllers that approve, sign and clean up CertificateSigningRequests (`pkg/controller/certificates`)."""

from k8slab.engine.controllers.certificates.approving import CertificateApprovingController
from k8slab.engine.controllers.certificates.cleaner import CertificateCleaner
from k8slab.engine.controllers.certificates.signing import CertificateSigningController

__all__ = ["CertificateApprovingController", "CertificateCleaner", "CertificateSigningController"]
