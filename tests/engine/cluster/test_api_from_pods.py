"""The API server answers programs in Pods, as courses show it with curl."""

import json

import pytest

from k8slab import Lab

ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"
CURL = f'curl -s --cacert {ACCOUNT}/ca.crt -H "Authorization: Bearer $(cat {ACCOUNT}/token)" '
API = "https://kubernetes.default.svc"
CONFIG_MAPS = f"{API}/api/v1/namespaces/default/configmaps"


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.kubectl("run client --image=curlimages/curl --command -- sleep infinity", echo=False)
    lab.kubectl("create rolebinding edits --clusterrole=edit --serviceaccount=default:default", echo=False)
    assert lab.run_until_ready("1m")
    return lab


def sh(lab, script):
    return lab.kubectl(["exec", "client", "--", "sh", "-c", script], echo=False)


def asked(lab, script):
    return json.loads(sh(lab, script).stdout)


def test_pods_are_listed_for_who_may(lab):
    found = asked(lab, f"{CURL} {API}/api/v1/namespaces/default/pods")
    assert (found["kind"], [each["metadata"]["name"] for each in found["items"]]) == ("PodList", ["client"])


def test_who_may_not_is_told_so(lab):
    found = asked(lab, f"{CURL} {API}/api/v1/nodes")
    assert found["code"] == 403
    assert found["message"] == (
        'nodes is forbidden: User "system:serviceaccount:default:default" cannot list resource "nodes" in API group "" '
        "at the cluster scope"
    )


def test_without_a_token_one_is_anonymous_and_with_a_wrong_one_nobody(lab):
    assert 'User "system:anonymous" cannot list' in asked(lab, f"curl -sk {CONFIG_MAPS}")["message"]
    assert asked(lab, f"curl -sk -H 'Authorization: Bearer x' {CONFIG_MAPS}")["code"] == 401


def test_objects_are_made_changed_watched_and_removed(lab):
    body = '{"metadata": {"name": "m"}, "data": {"a": "1"}}'
    made = asked(lab, f"{CURL} -H 'Content-Type: application/json' -d '{body}' {CONFIG_MAPS}")
    assert made["data"] == {"a": "1"}
    patch = '-X PATCH -H \'Content-Type: application/merge-patch+json\' -d \'{"data": {"a": "2"}}\''
    assert asked(lab, f"{CURL} {patch} {CONFIG_MAPS}/m")["data"] == {"a": "2"}
    since = f"resourceVersion={made['metadata']['resourceVersion']}"
    change = asked(lab, f"{CURL} '{CONFIG_MAPS}?watch=1&{since}'")
    assert (change["type"], change["object"]["data"]) == ("MODIFIED", {"a": "2"})
    assert asked(lab, f"{CURL} -X DELETE {CONFIG_MAPS}/m")["status"] == "Success"
    assert asked(lab, f"{CURL} {CONFIG_MAPS}/m")["reason"] == "NotFound"


def test_it_is_found_by_its_variables_and_tells_its_health_and_version(lab):
    there = "https://$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT"
    assert sh(lab, f"curl -sk {there}/livez").stdout == "ok"
    assert asked(lab, f"curl -sk {there}/version")["gitVersion"].startswith("v1.")
    plain = "Client sent an HTTP request to an HTTPS server.\n"
    assert sh(lab, "curl -s http://kubernetes.default:443/livez").stdout == plain


def test_curl_wants_to_know_who_issued_the_servers_certificate(lab):
    unknown = sh(lab, f"curl {API}/livez")
    assert (unknown.exit_code, unknown.stdout) == (60, "")
    assert "SSL certificate problem: unable to get local issuer certificate" in unknown.stderr
    assert sh(lab, f"curl --cacert /nowhere {API}/livez").exit_code == 77


def test_on_its_machine_it_answers_until_it_is_taken_away():
    lab = Lab(workers=1)
    machine = lab.node("control-plane-1")
    assert machine.sh("curl -k https://localhost:6443/livez", echo=False).stdout == "ok"
    authority = "--cacert /etc/kubernetes/pki/ca.crt"
    assert machine.sh(f"curl {authority} https://control-plane-1:6443/livez", echo=False).stdout == "ok"
    machine.sh("mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/", echo=False)
    lab.run("1m")
    assert machine.sh("curl -k https://localhost:6443/livez", echo=False).exit_code == 7
