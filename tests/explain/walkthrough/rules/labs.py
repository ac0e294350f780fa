"""Labs and manifests for the cases of the cluster's own controllers."""

from msgspec.structs import replace

from tests.explain.walkthrough.situations import played


def small(*lines, **options):
    """Return a lab with one worker after these lines."""
    return played(*lines, **{"workers": 1, **options})


def thing(kind, name, api="v1", metadata=None, **fields):
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name, **(metadata or {})}, **fields}


def flags(**options):
    """Return a line that gives the running controllers other flags, which saves the wait for their restart."""

    def change(lab):
        for controller in lab.cluster.manager.controllers.values():
            controller.options = replace(controller.options, **options)

    return change


def patched(resource, name, patch, namespace=None, subresource=""):
    """Return a line that writes as another component would, so that the last command stays the walkthrough's start."""
    return lambda lab: lab.cluster.client.patch(resource, name, patch, namespace, subresource)
