"""Behavior of real clusters that people report in public issue trackers."""

import json

import pytest

from k8slab import Lab
from k8slab.base.pki import ecdsa, keyfiles
from k8slab.base.pki.key_pair import pair_error
from k8slab.base.pki.serving import serving
from k8slab.engine.cluster.cluster import enter_recorded


def make(kind, name, version="v1", **fields):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}


def volume(name, size="1Gi", **more):
    spec = {"storageClassName": "manual", "capacity": {"storage": size}, "accessModes": ["ReadWriteOnce"]}
    return make("PersistentVolume", name, spec=spec | {"hostPath": {"path": f"/mnt/{name}"}} | more)


def claim(name, mode="ReadWriteOnce", storage_class="manual"):
    spec = {"storageClassName": storage_class, "accessModes": [mode], "resources": {"requests": {"storage": "1Gi"}}}
    return make("PersistentVolumeClaim", name, spec=spec)


def run(lab, command):
    return lab.kubectl(command, echo=False).text


@pytest.fixture
def lab():
    return Lab(workers=1)


@pytest.mark.parametrize("storage_class", ["manual", "standard"])
def test_a_claim_binds_at_once_to_the_smallest_volume_of_its_own_file(lab, storage_class):
    volumes = [volume(name, size, storageClassName=storage_class) for name, size in (("big", "9Gi"), ("fit", "1Gi"))]
    lab.apply([*volumes, claim("data", storage_class=storage_class)], echo=False)
    lab.run("1s")
    found = lab.get("pvc/data")
    assert (found.status.phase, found.spec.volumeName) == ("Bound", "fit")
    assert "No events" in run(lab, "events --for pvc/data")


@pytest.mark.parametrize(("mode", "phase"), [("ReadWriteOnce", "Bound"), ("ReadOnlyMany", "Pending")])
def test_a_reserved_volume_must_offer_the_access_mode(lab, mode, phase):
    lab.apply([volume("kept", claimRef={"namespace": "default", "name": "data"}), claim("data", mode)], echo=False)
    lab.run("40s")
    assert lab.get("pvc/data").status.phase == phase


def test_a_lab_without_a_network_plugin_settles_with_ready_control_plane_pods():
    lab = Lab(workers=1, network="none")
    assert lab.settle(timeout="3m")
    conditions = lab.get("pod/etcd-control-plane-1", namespace="kube-system").status.conditions
    assert {each.type: each.status for each in conditions}["Ready"] == "True"


def test_databases_refuse_the_root_of_a_new_ext4_disk(lab):
    data = "/var/lib/postgresql/data"
    cases = {
        "root": ("ext4", "postgres:17", {"mountPath": data}, {}),
        "subpath": ("ext4", "postgres:17", {"mountPath": data, "subPath": "pg"}, {}),
        "pgdata": ("ext4", "postgres:17", {"mountPath": data}, {"PGDATA": f"{data}/pg"}),
        "xfs": ("xfs", "postgres:17", {"mountPath": data}, {}),
        "mysql5": ("ext4", "mysql:5.7", {"mountPath": "/var/lib/mysql"}, {}),
        "mysql8": ("ext4", "mysql:8.4", {"mountPath": "/var/lib/mysql"}, {}),
    }
    for name, (file_system, image, mount, env) in cases.items():
        disk = {"provisioner": "pd.csi.storage.gke.io", "parameters": {"csi.storage.k8s.io/fstype": file_system}}
        env = env | {"POSTGRES_PASSWORD": "x", "MYSQL_ROOT_PASSWORD": "x"}
        container = {"name": "db", "image": image, "volumeMounts": [{"name": "disk", **mount}]}
        container["env"] = [{"name": key, "value": value} for key, value in env.items()]
        spec = {"containers": [container], "volumes": [{"name": "disk", "persistentVolumeClaim": {"claimName": name}}]}
        objects = [make("StorageClass", name, "storage.k8s.io/v1", **disk), claim(name, storage_class=name)]
        lab.apply([*objects, make("Pod", name, spec=spec)], echo=False)
    lab.run("3m")
    restarts = {pod.metadata.name: pod.status.containerStatuses[0].restartCount for pod in lab.list("pods", "default")}
    assert {name for name, count in restarts.items() if count} == {"root", "mysql5"}
    assert "It contains a lost+found directory" in run(lab, "logs root")
    assert "data directory has files in it" in run(lab, "logs mysql5")
    assert run(lab, f"exec pgdata -- ls {data}").split() == ["lost+found", "pg"]
    assert "lost+found" not in run(lab, "exec mysql8 -- mysql -px -e 'show databases'")


@pytest.mark.parametrize(("path", "works"), [("/opt/bitnami/nginx/tmp", True), ("/var/cache/nginx", False)])
def test_bitnami_nginx_needs_its_own_temporary_directory(lab, path, works):
    container = {"name": "web", "image": "bitnami/nginx", "securityContext": {"readOnlyRootFilesystem": True}}
    container |= {"volumeMounts": [{"name": "tmp", "mountPath": path}], "readinessProbe": {"httpGet": {"port": 8080}}}
    lab.apply(make("Pod", "web", spec={"containers": [container], "volumes": [{"name": "tmp"}]}), echo=False)
    lab.run("1m")
    assert lab.get("pod/web").status.containerStatuses[0].ready == works
    assert ("/opt/bitnami/nginx/tmp/client_body" in run(lab, "logs web")) != works


def test_a_terminating_crd_forbids_new_objects(lab):
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    spec = {"group": "a.io", "scope": "Cluster", "names": {"plural": "toys", "kind": "Toy"}, "versions": [version]}
    lab.apply(make("CustomResourceDefinition", "toys.a.io", "apiextensions.k8s.io/v1", spec=spec), echo=False)
    lab.run("2s")
    lab.apply(make("Toy", "old", "a.io/v1", metadata={"name": "old", "finalizers": ["a.io/keep"]}), echo=False)
    run(lab, "delete crd toys.a.io --wait=false")
    lab.run("5s")
    error = lab.kubectl("apply -f -", "apiVersion: a.io/v1\nkind: Toy\nmetadata: {name: new}", echo=False).stderr
    assert "(Forbidden)" in error
    assert "create not allowed while custom resource definition is terminating" in error


def test_ingress_nginx_logs_ignored_ingresses_and_failed_upstreams(lab):
    lab.apply(make("IngressClass", "nginx", "networking.k8s.io/v1", spec={"controller": "k8s.io/ingress-nginx"}))
    run(lab, "create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default")
    run(lab, "create ingress early --rule=a.test/*=web:80")
    run(lab, "run proxy --image=registry.k8s.io/ingress-nginx/controller:v1.14.0 --port=80 --expose")
    run(lab, "run web --image=nginx --port=81 --expose")
    lab.run("1m")
    run(lab, "create ingress late --class=ngnix --rule=b.test/*=web:81")
    run(lab, "create ingress served --class=nginx --rule=c.test/*=web:81")
    assert "502" in run(lab, "exec web -- curl -s -H 'Host: c.test' proxy/cart")
    log = run(lab.fork(), "logs proxy")
    assert 'ingress="default/early" error="ingress does not contain a valid IngressClass"' in log
    assert r'ingress="default/late" error="no object matching key \"ngnix\" in local store"' in log
    assert 'ingress="default/served" error' not in log
    assert "connect() failed (111: Connection refused) while connecting to upstream" in log
    assert f'upstream: "http://{lab.get("pod/web").status.podIP}:81/cart"' in log


def test_a_tls_secret_without_pem_is_created_with_a_warning(lab):
    secret = make("Secret", "a", type="kubernetes.io/tls", stringData={"tls.crt": "x", "tls.key": "z"})
    output = lab.kubectl("create -f -", json.dumps(secret), echo=False)
    assert output.text == "secret/a created\nWarning: tls: failed to find any PEM data in certificate input\n"


def test_the_errors_of_a_key_pair():
    served = serving(1, ["a.test"], 0)
    certificate, key = served.certificate, served.key
    assert pair_error(certificate, key) == pair_error(key + certificate, certificate + key) == ""
    assert "may have been switched" in pair_error(key, certificate)
    assert "any PEM data in key input" in pair_error(certificate, "")
    assert "does not match" in pair_error(certificate, keyfiles.Key(ecdsa.generate(99)).text())


@pytest.mark.parametrize("verb", ["replace", "apply"])
def test_a_recorded_update_is_replayed_in_a_lab_with_other_resource_versions(lab, verb):
    other = lab.fork()
    run(other, "create configmap earlier")
    for each in (lab, other):
        run(each, "create configmap app --from-literal=port=9000")
    lab.kubectl(f"{verb} -f -", run(lab, "get configmap app -o yaml").replace('"9000"', '"8080"'), echo=False)
    enter_recorded(other.cluster, [entry for entry in lab.cluster.journal if entry.kind == "request"][-1])
    assert other.get("configmap/app").data == {"port": "8080"}
