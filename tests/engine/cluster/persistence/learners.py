"""What learners brought into the stored labs, and how their objects are listed: any release can run this."""

from __future__ import annotations

import json

from k8slab.errors import ApiError
from k8slab.kube.api.codec import encode_json

DEFINITION = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "metadata": {"name": "websites.example.com"},
    "spec": {
        "group": "example.com",
        "names": {"kind": "Website", "plural": "websites"},
        "scope": "Namespaced",
        "versions": [
            {
                "name": "v1",
                "served": True,
                "storage": True,
                "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}},
            }
        ],
    },
}


def website(client, request):
    """Keeps a ConfigMap with the text of each Website."""
    try:
        site = client.get("websites", request.name, request.namespace)
    except ApiError:
        return
    body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": site.metadata.name}}
    client.apply(body | {"data": {"text": site.spec["text"]}}, owner=site)


def short_names(request):
    """A webhook: names have less than twenty letters."""
    return len(request["name"] or "") < 20 or "too long"


def objects(lab):
    """All that a lab's API serves, as plain data."""
    found = []
    for resource in lab.cluster.server.scheme.all_resources():
        if "list" in resource.verbs and not resource.group.endswith("metrics.k8s.io"):
            listed = lab.client.list(f"{resource.plural}.{resource.version}.{resource.group}".rstrip("."))
            found += [json.loads(encode_json(each)) for each in listed.items]
    return found
