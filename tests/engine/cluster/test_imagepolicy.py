"""What an API server says of the files of the plugin ImagePolicyWebhook, as people write them."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from k8slab.engine.cluster.controlplane.image_policy import complaint, wanted
from k8slab.kube.api.codec import decode_yaml
from k8slab.kube.apiserver.admission.imagepolicy import ImagePolicy

ARGV = ["kube-apiserver", "--enable-admission-plugins=ImagePolicyWebhook", "--admission-control-config-file=/pki/a"]
HEAD = "apiVersion: apiserver.config.k8s.io/v1\nkind: AdmissionConfiguration\n"
SETTINGS = "{imagePolicy: {kubeConfigFile: /pki/k, allowTTL: 50, denyTTL: 50, retryBackoff: 500, defaultAllow: true}}"
KUBECONFIG = """kind: Config
clusters: [{name: one, cluster: {server: "https://checker:1234"}}]
contexts: [{name: here, context: {cluster: one}}]
current-context: here
"""
(POD,) = decode_yaml("""apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver}
spec:
  containers: [{name: a, image: b, volumeMounts: [{name: pki, mountPath: /pki}]}]
  volumes: [{name: pki, hostPath: {path: /etc/pki}}]
""")


def machine(**files):
    return SimpleNamespace(files={f"/etc/pki/{name}": text for name, text in files.items()})


@pytest.mark.parametrize(
    "files",
    [
        {"a": f"{HEAD}plugins: [{{name: ImagePolicyWebhook, configuration: {SETTINGS}}}]"},
        {"a": f"{HEAD}plugins: [{{name: ImagePolicyWebhook, path: own.yaml}}]", "own.yaml": SETTINGS},
        {"a": SETTINGS},
    ],
)
def test_the_plugins_part_stands_in_the_file_or_beside_it(files):
    assert wanted(machine(**files, k=KUBECONFIG), POD, ARGV) == ImagePolicy("https://checker:1234/", True)


@pytest.mark.parametrize(
    ("text", "kubeconfig", "said"),
    [
        (f"{HEAD}plugins: [ImagePolicyWebhook]", KUBECONFIG, "json: cannot unmarshal string into Go "),
        ("imagePolicy: {retryBackoff: 30s}", KUBECONFIG, "json: cannot unmarshal string into Go "),
        ("imagePolicy: [1]", KUBECONFIG, "json: cannot unmarshal array into Go "),
        ("imagePolicy: {allowTTL: 1801}", KUBECONFIG, "valid value is between 1s and 30m0s, got 1801s"),
        (SETTINGS, "contexts: [{a: 1}]\ncurrent-context: here", 'context \\"here\\" does not exist'),
        (SETTINGS, "- one", "cannot unmarshal array into Go "),
        (SETTINGS, KUBECONFIG.replace("cluster: one", "cluster: two"), 'cluster \\"two\\" does not exist'),
    ],
)
def test_a_server_with_mistakes_in_its_files_ends_with_words(text, kubeconfig, said):
    (line,) = complaint(machine(a=text, k=kubeconfig), POD, ARGV)
    assert said in line
