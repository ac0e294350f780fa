"""The diagnosis, and the views that show it, mask the values of Secrets in what containers print."""

import pytest

from k8slab import Lab
from k8slab.explain.analysis.secret_masking import MASK, SecretMask
from k8slab.explain.diagnosis.engine import find
from k8slab.widgets.inspection import Inspection

#: Every value that must be hidden starts with these letters, so that a cut value is found too.
START = "zq"
FROM_KEY = {"env": [{"name": "VALUE", "valueFrom": {"secretKeyRef": {"name": "db", "key": "PASSWORD"}}}]}
MOUNTED = {"volumeMounts": [{"name": "key", "mountPath": "/key"}]}
FAILING = {"exec": {"command": ["sh", "-c", 'echo "error: $VALUE"; exit 1']}}
CONTAINERS = {
    "env": ('echo "error: $VALUE"; exit 1', FROM_KEY),
    "envfrom": ('echo "error: $OLD"; exit 1', {"envFrom": [{"secretRef": {"name": "deleted"}}]}),
    "volume": ("echo error: $(cat /key/pem); cat /key/pem; exit 1", MOUNTED),
    "cut": (f'echo "error: {"x" * 389} $VALUE"; exit 1', FROM_KEY),
    "message": ('echo "error: $VALUE" > /dev/termination-log; exit 1', FROM_KEY),
    "probe": ("sleep 999", FROM_KEY | {"readinessProbe": FAILING}),
}


def secret(name, **data):
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": data}


def pod(name, script, fields):
    container = {"name": "app", "image": "busybox:1.37", "command": ["sh", "-c", script], **fields}
    spec = {"containers": [container], "volumes": [{"name": "key", "secret": {"secretName": "key"}}]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec | {"restartPolicy": "Never"}}


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    secrets = [
        secret("db", PASSWORD="zq-first-password", short="1", word="root", image="busybox", quoted='zq"quo\\ted'),
        secret("deleted", OLD="zq-deleted-value"),
        secret("key", pem="zq-line-one\nzq-line  two\n"),
    ]
    for manifest in (*secrets, *(pod(name, *parts) for name, parts in CONTAINERS.items())):
        lab.apply(manifest, echo=False)
    lab.run("90s")
    lab.patch("secret/db", {"stringData": {"PASSWORD": "zq-second-password"}})
    lab.patch("secret/key", {"stringData": {"pem": "zq-new"}})
    lab.delete("secret/deleted")
    return lab


@pytest.mark.parametrize("name", CONTAINERS)
def test_no_view_quotes_a_value(lab, name):
    found, why = lab.diagnose(f"pod/{name}", verify=False), lab.why(f"pod/{name}")
    causes = Inspection(lab).card(f"pod/default/{name}", None)["card"]["diagnosis"]
    shown = "\n".join((found.text, found.html, repr(found.findings), why.text, why.html, str(causes)))
    assert START not in shown and MASK[:2] in found.text


def test_the_map_masks_values_and_kubectl_does_not(lab):
    view = lab.map()
    assert START not in view.text + view.html and f"error: {MASK}" in view.text
    assert lab.kubectl("logs env", echo=False).text.strip() == "error: zq-first-password"


def test_a_variable_is_masked_after_the_history_of_its_secret_is_compacted(lab):
    fork = lab.fork()
    fork.cluster.store.compact(fork.cluster.store.revision)
    assert SecretMask(fork.cluster).log("zq-first-password") == MASK


def test_short_values_and_names_leave_other_text_alone(lab):
    mask = SecretMask(lab.cluster)
    assert mask.log("1 error in chroot as root, true") == f"1 error in chroot as {MASK}, true"
    assert mask.log('{"key":"azq\\"quo\\\\ted"}') == f'{{"key":"a{MASK}"}}'
    assert mask.report('exited with 1, message: "zq-new"') == f'exited with 1, message: "{MASK}"'
    assert mask.report('Failed to pull image "busybox:9"') == 'Failed to pull image "busybox:9"'


def test_a_rule_still_recognizes_an_address_from_a_secret():
    lab = Lab(workers=1)
    source = {"envFrom": [{"secretRef": {"name": "key"}}]}
    lab.apply(secret("key", DB_HOST="database"), echo=False)
    lab.apply(pod("app", "nc $DB_HOST 5432", source), echo=False)
    lab.run("30s")
    assert "has no Service `database`" in find(lab).findings[0].sentence


def test_a_value_is_masked_in_a_url_and_in_base64():
    lab = Lab(workers=0)
    lab.kubectl("create secret generic db --from-literal=password=p@ss/word", echo=False)
    with lab.lock:
        masked = SecretMask(lab.cluster).log("pg://me:p%40ss%2Fword@db cEBzcy93b3Jk cEBzcy93b3JkCg==")
    assert masked == f"pg://me:{MASK}@db {MASK} {MASK}"
