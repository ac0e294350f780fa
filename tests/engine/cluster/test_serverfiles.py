"""What an API server makes of the files that its command line names."""

from __future__ import annotations

import pytest

from k8slab import Lab
from k8slab.engine.cluster.controlplane.apiserver_files import AuthenticationError, authentication
from k8slab.engine.cluster.controlplane.encryption import Vault
from tests.engine.cluster.manifests import with_file

KIND = "apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\n"
FOUND = "must have at least 3 columns (token, user name, user uid), found 2"
STORED = "deployments/default/web secrets/default/pass example.com/pandas/default/po services/specs/default/kubernetes"


def vault(*rules):
    """What keeps values by these rules: resources with the provider that writes them."""
    entries = ", ".join(f"{{resources: [{resources}], providers: [{provider}]}}" for resources, provider in rules)
    made = Vault()
    made.change(0, f"kind: EncryptionConfiguration\nresources: [{entries}]")
    return made


SEALING, PLAIN = f"{{aescbc: {{keys: [{{name: one, secret: {'a' * 43}=}}]}}}}", "{identity: {}}"


@pytest.mark.parametrize(
    ("resources", "sealed"),
    [
        ("'*.apps'", "deployments/default/web"),
        ("'*.'", "secrets/default/pass services/specs/default/kubernetes"),
        ("deployments.apps, services", "deployments/default/web services/specs/default/kubernetes"),
        ("deployments", ""),
        ("pandas.example.com", "example.com/pandas/default/po"),
        ("'*.*'", STORED),
    ],
)
def test_resources_are_encrypted_by_group_and_name(resources, sealed):
    kept = vault((resources, SEALING))
    found = [key for key in STORED.split() if kept.sealed(f"/registry/{key}", 5, b"plain") != b"plain"]
    assert sorted(found) == sorted(sealed.split())


def test_what_is_said_of_a_resource_itself_comes_first():
    kept = vault(("'*.*'", SEALING), ("events", PLAIN))
    assert kept.sealed("/registry/events/default/one", 5, b"plain") == b"plain"


@pytest.mark.parametrize(
    ("text", "flags", "said"),
    [
        ("", {}, "empty config data"),
        ("anonymous: {enabled: true}", {}, "Object 'Kind' is missing in '{"),
        (KIND.replace("/v1", "/v9"), {}, 'no kind "AuthenticationConfiguration" is registered for version'),
        (KIND + "anonymus: {enabled: true}", {}, 'strict decoding error: unknown field "anonymus"'),
        (KIND + "anonymous: {enabled: true, conditions: [/livez]}", {}, "json: cannot unmarshal string into Go "),
        (KIND + "anonymous: {conditions: [{path: /livez}]}", {}, "enabled should be set to true when conditions are"),
        (KIND + "anonymous: {enabled: true}", {"anonymous-auth": "true"}, "--anonymous-auth flag cannot be set when"),
    ],
)
def test_an_api_server_says_what_is_wrong_with_its_authentication(text, flags, said):
    with pytest.raises(AuthenticationError) as error:
        authentication(text, flags)
    assert said in str(error.value)


def test_lines_of_a_token_file_have_three_columns():
    lab = Lab(workers=0)
    with_file(lab, "token-auth-file", "one,visitor,7\n\ntwo,guest\n")
    assert FOUND in lab.node("control-plane-1").sh("cat /var/log/pods/*apiserver*/*/*.log", echo=False).stdout


def test_a_wrong_authentication_configuration_keeps_the_api_server_down():
    lab = Lab(workers=0)
    with_file(lab, "authentication-config", KIND + "anonymous: {enabled: true, conditions: [/livez]}")
    assert "was refused" in lab.kubectl("get nodes", echo=False).stderr
    node = lab.node("control-plane-1")
    log = node.sh("crictl logs $(crictl ps -aq --name kube-apiserver | head -1)", echo=False)
    assert "json: cannot unmarshal string into Go struct field" in log.stdout + log.stderr
    node.files["/etc/kubernetes/more/file.yaml"] = KIND + "anonymous: {enabled: true, conditions: [{path: /livez}]}"
    lab.run("6m")
    assert lab.kubectl("get nodes", echo=False).exit_code == 0
