"""Labs and manifests for the cases of the cluster's own controllers."""

from tests.explain.walkthrough.situations import played


def small(*lines, **options):
    """Return a lab with one worker after these lines."""
    return played(*lines, **{"workers": 1, **options})


def thing(kind, name, api="v1", metadata=None, **fields):
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name, **(metadata or {})}, **fields}


def manager_flags(**values):
    """Return the `flags` of a lab whose kube-controller-manager has these values."""
    return {"kube-controller-manager": {name.replace("_", "-"): value for name, value in values.items()}}


def patched(resource, name, patch, namespace=None, subresource=""):
    """Return a line that writes as another component would, so that the last command stays the walkthrough's start."""
    return lambda lab: lab.cluster.client.patch(resource, name, patch, namespace, subresource)
