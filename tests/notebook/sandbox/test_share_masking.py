"""Share replaces a cluster's secrets, and the recipient's copy still runs."""

import base64
import contextlib
import gzip
import json
import re
import zlib

import pytest

from k8slab import Lab
from k8slab.engine.cluster.persistence import savedlab

KINDS = "nodes,all,controllerrevisions,configmaps,secrets,events"


def readable(text, depth=4):
    """Return a text together with all that it has in base64, compressed or not."""
    for blob in set(re.findall(r"[\w+/-]{8,}", text)) if depth else ():
        data = base64.urlsafe_b64decode(blob + "A" * (-len(blob) % 4))
        with contextlib.suppress(zlib.error):
            data = zlib.decompressobj(47).decompress(data)
        inner = data.decode(errors="ignore")
        text += readable(inner, depth - 1) if len(inner) > 0.9 * len(data) else ""
    return text


def run(lab, *commands):
    for command in commands:
        output = lab.node(next(iter(lab.cluster.kubelets))).run(command)
        assert output.exit_code == 0, output.text
        lab.run("15s")


def workload(kind, name, password, **spec):
    container = {"name": "a", "image": "nginx:1.29", "env": [{"name": "DB_PASSWORD", "value": password}]}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
    spec |= {"selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}


def open_twin(sandbox, real):
    twin = Lab.from_cluster(real.kubectl(f"get {KINDS} -A -o yaml", echo=False).text)
    sandbox.restore(savedlab.dumps(twin.cluster))


def open_shared(sandbox, shared):
    assert shared["error"] == ""
    sandbox.open_upload(base64.b64encode(shared["file"].encode()).decode())
    return sandbox.lab


def pods(lab):
    return [(one.metadata.name, one.status.phase) for one in lab.list("pods", "default")]


@pytest.fixture(scope="module")
def real():
    lab = Lab(workers=1)
    for password in ("zq-old-revision", "dragon"):
        lab.apply([workload("Deployment", "web", password), workload("StatefulSet", "db", password)], echo=False)
        lab.run("20s")
    run(
        lab,
        "kubectl create job once --image=busybox:1.36 -- sh -c 'TOKEN=zq-in-a-job true'",
        "kubectl run broken --image=busybox:1.36 -- sh -c 'echo --password=zq-in-args; exit 3'",
        "kubectl create configmap settings --from-literal=url=postgres://me:zq-in-a-map@db",
        "kubectl create secret generic keys --from-literal=password=zq-in-a-secret",
        "helm create shop; helm install shop ./shop --set password=zq-in-a-release",
    )
    return lab


def test_a_shared_twin_has_no_password_and_is_diagnosed_like_the_original(sandbox, real):
    open_twin(sandbox, real)
    assert {"zq-old-revision", "zq-in-a-job", "zq-in-args"} <= set(re.findall(r"zq-[\w-]+", readable(sandbox.dump())))
    before, causes = pods(sandbox.lab), [one.explanation for one in sandbox.lab.diagnose().findings]
    shared = sandbox.share("Why is dragon refused?", mask=False)
    assert not re.search("zq-[a-z]{2,3}-|dragon", readable(shared["file"]) + readable(shared["link"]))
    assert "the value of DB_PASSWORD" in shared["secrets"] and shared["isTwin"]
    copy = open_shared(sandbox, shared)
    assert causes and [one.explanation for one in copy.diagnose().findings] == causes
    copy.run("1m")
    # One placeholder for both revisions would roll the workloads back.
    assert pods(copy) == before
    assert copy.get("pod/broken").status.containerStatuses[0].lastState.terminated.exitCode == 3


def test_a_shared_twin_has_no_password_of_later_commands(sandbox, real):
    open_twin(sandbox, real)
    for command in (
        "set env deployment/web API_TOKEN=zq-set-later",
        "create secret generic late --from-literal=a=zq-new-secret",
        "scale deployment web --replicas=2",
    ):
        sandbox.lab.kubectl(command, echo=False)
    run(sandbox.lab, "echo PASSWORD=zq-in-a-file > .env", "helm create a; helm install a ./a --set token=zq-in-helm")
    shared = sandbox.share()
    assert not re.search("zq-[a-z]{2,3}-|dragon", readable(shared["file"]))
    copy = open_shared(sandbox, shared)
    copy.run("30s")
    assert copy.get("deployment/web").status.readyReplicas == 2


@pytest.mark.parametrize("case", ["image", "compressed"])
def test_a_twin_whose_password_cannot_be_replaced_is_not_shared(sandbox, case):
    lab = Lab(workers=1)
    if case == "image":
        lab.kubectl("run db --image=postgres:17 --env=POSTGRES_PASSWORD=postgres", echo=False)
    else:
        data = {"a.gz": base64.b64encode(gzip.compress(b"password: zq-zipped\n" * 9)).decode()}
        lab.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}, "binaryData": data}, echo=False)
    open_twin(sandbox, lab)
    shared = sandbox.share(mask=False)
    assert "Replace the value in the dump" in shared["error"] and (shared["file"], shared["link"]) == ("", "")


def test_a_learners_cluster_is_masked_unless_they_choose_otherwise(sandbox):
    run(
        sandbox.lab,
        "kubectl create secret generic gone --from-literal=password=zq-deleted; kubectl delete secret gone",
        "kubectl create secret generic db --from-literal=password=dragon",
        "kubectl create deployment db --image=postgres:17",
        "kubectl set env deployment/db --from=secret/db --prefix=POSTGRES_",
        "echo API_TOKEN=zq-in-a-file > .env",
    )
    whole, shared = sandbox.share(mask=False), sandbox.share()
    assert "dragon" in readable(whole["link"]) and "zq-deleted" in readable(whole["file"])
    assert not re.search("zq-[a-z]{2}|dragon", readable(shared["file"]) + readable(shared["link"]))
    assert sandbox.open_link(shared["link"])["notice"] == ""
    login = "PGPASSWORD=$POSTGRES_PASSWORD psql -h $(hostname -i) -U postgres -c 'select 1'"
    assert (
        sandbox.lab.kubectl(f"exec deploy/db -- sh -c {json.dumps(login).replace('$', chr(92) + '$')}").exit_code == 0
    )


@pytest.mark.parametrize(
    "command",
    [
        "tar czf a.tgz .env",
        "printf 'FROM nginx\\nCOPY .env /a\\n' > Dockerfile; docker build -t mine .",
        "kubectl create secret generic a --from-env-file=.env; cd /etc/kubernetes/pki/etcd; "
        "etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /root/a.db",
    ],
    ids=["archive", "image", "snapshot"],
)
def test_a_password_in_packed_data_is_not_shared(sandbox, command):
    run(sandbox.lab, "echo PASSWORD=zq-in-a-file > .env", command)
    shared = sandbox.share()
    assert "share it without masking" in shared["error"] and (shared["file"], shared["link"]) == ("", "")
    assert sandbox.share(mask=False)["file"]


def test_a_cluster_without_secrets_is_shared_as_it_is(sandbox):
    run(sandbox.lab, "kubectl create deployment more --image=nginx:1.29")
    assert sandbox.share() == sandbox.share(mask=False)
