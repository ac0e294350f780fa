"""The resources that are compared, and the sequence to which an object belongs."""

import re

from tests.sequences.steps import Manifest

#: The API path of each resource. Owners come before what they own, which is the order for deleting them.
API_PATHS = {
    "cronjobs": "/apis/batch/v1",
    "jobs": "/apis/batch/v1",
    "deployments": "/apis/apps/v1",
    "statefulsets": "/apis/apps/v1",
    "daemonsets": "/apis/apps/v1",
    "replicasets": "/apis/apps/v1",
    "controllerrevisions": "/apis/apps/v1",
    "pods": "/api/v1",
    "services": "/api/v1",
    "endpoints": "/api/v1",
    "endpointslices": "/apis/discovery.k8s.io/v1",
    "poddisruptionbudgets": "/apis/policy/v1",
    "persistentvolumeclaims": "/api/v1",
    "persistentvolumes": "/api/v1",
    "storageclasses": "/apis/storage.k8s.io/v1",
    "priorityclasses": "/apis/scheduling.k8s.io/v1",
    "configmaps": "/api/v1",
    "resourcequotas": "/api/v1",
    "limitranges": "/api/v1",
    "serviceaccounts": "/api/v1",
    "roles": "/apis/rbac.authorization.k8s.io/v1",
    "rolebindings": "/apis/rbac.authorization.k8s.io/v1",
    "clusterroles": "/apis/rbac.authorization.k8s.io/v1",
    "clusterrolebindings": "/apis/rbac.authorization.k8s.io/v1",
    "namespaces": "/api/v1",
    "events": "/api/v1",
}
NAMESPACE = re.compile(r"zone\d{4}")


def namespace_name(number: int) -> str:
    return f"zone{number:04}"


def path_of(plural: str, obj: Manifest) -> str:
    metadata = obj["metadata"]
    scope = f"/namespaces/{metadata['namespace']}" if "namespace" in metadata else ""
    return f"{API_PATHS[plural]}{scope}/{plural}/{metadata['name']}"


def subject_of(obj: Manifest) -> Manifest:
    """Return the name and namespace of an object, or of the object that an Event is about."""
    return obj.get("involvedObject") or obj["metadata"]


def home_of(obj: Manifest) -> str:
    """Return the namespace of the sequence that an object's name or namespace shows, or ""."""
    subject = subject_of(obj)
    found = NAMESPACE.match(subject.get("namespace") or subject.get("name", ""))
    return found[0] if found else ""
