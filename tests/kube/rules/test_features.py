"""Fields of features that are off stay on objects that have them already, as `pkg/api/pod/util.go` keeps them."""

from __future__ import annotations

import pytest

from k8slab.kube.api.codec import from_dict, to_dict
from k8slab.kube.rules.features import without_disabled

BUNDLE = {"clusterTrustBundle": {"name": "a", "path": "a.pem"}}
KEY = {"podCertificate": {"signerName": "example.com/s", "keyType": "ED25519", "credentialBundlePath": "b.pem"}}


def with_sources(kind, *sources):
    pod = {
        "containers": [{"name": "c", "image": "app:1"}],
        "volumes": [{"name": "v", "projected": {"sources": sources}}],
    }
    api, spec = ("v1", pod) if kind == "Pod" else ("apps/v1", {"template": {"spec": pod}})
    return from_dict({"apiVersion": api, "kind": kind, "metadata": {"name": "w"}, "spec": spec})


@pytest.mark.parametrize("kind", ["Pod", "Deployment"])
@pytest.mark.parametrize("source", [BUNDLE, KEY])
def test_certificates_that_were_there_stay(kind, source):
    stored, both = with_sources(kind, source), with_sources(kind, BUNDLE, KEY)
    assert without_disabled(stored, stored) == stored
    other = KEY if source is BUNDLE else BUNDLE
    expected = with_sources(kind, *({} if one is other else one for one in (BUNDLE, KEY)))
    assert to_dict(without_disabled(both, stored)) == to_dict(expected)
