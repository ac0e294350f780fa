"""The advice for three mistakes whose symptom suggests another fix: an env file, a `hostPath` and `port-forward`."""

import pytest

from k8slab import Lab
from tests.explain.diagnosis.mistakes import build, manifest
from tests.tiers import thorough_except

FILE = {"db.env": "# The login\nPOSTGRES_USER=shop\nPOSTGRES_PASSWORD=hunter22\n"}
SOURCES = {
    "configMap": {"kind": "ConfigMap", "name": "login", "data": FILE},
    "secret": {"kind": "Secret", "name": "login", "stringData": FILE},
}
ON_WORKER = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["worker-1"]}]}


@pytest.mark.parametrize(
    "case", thorough_except(["secret envFrom"], ["secret envFrom", "secret env", "configMap envFrom", "configMap env"])
)
def test_an_env_file_under_one_key_is_split_without_showing_its_values(case):
    source, how = case.split()
    key = {"name": "POSTGRES_PASSWORD", "valueFrom": {f"{source}KeyRef": {"name": "login", "key": "POSTGRES_PASSWORD"}}}
    entry = key if how == "env" else {f"{source}Ref": {"name": "login"}}
    lab = build({"objects": [SOURCES[source]], "container": {"image": "postgres:17", how: [entry]}})
    diagnosis = lab.diagnose()
    (finding,) = diagnosis.findings
    assert finding.field == "data.db.env" and "--from-env-file" in finding.fix.description
    assert finding.fix.works and "hunter22" not in f"{diagnosis} {diagnosis.to_dict()}"


def claimed(source):
    shared = {"accessModes": ["ReadWriteOnce"], "storageClassName": "manual"}
    volume = {source: {"path": "/srv/spool"}}
    volume |= {"capacity": {"storage": "1Gi"}, "nodeAffinity": {"required": {"nodeSelectorTerms": [ON_WORKER]}}}
    claim = {"resources": {"requests": {"storage": "1Gi"}}}
    return [
        {"kind": "PersistentVolume", "name": "spool", "spec": shared | volume},
        {"kind": "PersistentVolumeClaim", "name": "spool", "spec": shared | claim},
    ]


def writer(volume, objects=(), **context):
    container = {"image": "busybox:1.37", "command": ["sh", "-ec", "mkdir -p /spool/out; sleep 1d"]}
    container["volumeMounts"] = [{"name": "spool", "mountPath": "/spool"}]
    pod = {"securityContext": {"runAsUser": 2500, **context}, "volumes": [{"name": "spool", **volume}]}
    lab = build({"objects": objects}, with_web=False)
    lab.node("worker-1").run("mkdir -p /srv/spool")
    template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "web", **container}], **pod}}
    spec = {"selector": {"matchLabels": {"app": "web"}}, "template": template}
    lab.apply(manifest(lab, {"kind": "Deployment", "name": "web", "spec": spec}), echo=False)
    lab.run("1m")
    (finding,) = lab.diagnose().findings
    return finding


@pytest.mark.parametrize("case", thorough_except(["volume"], ["volume", "claim"]))
def test_a_host_path_needs_chown_and_not_fs_group(case):
    if case == "volume":
        finding = writer({"hostPath": {"path": "/srv/spool", "type": "DirectoryOrCreate"}}, fsGroup=2500)
    else:
        finding = writer({"persistentVolumeClaim": {"claimName": "spool"}}, claimed("hostPath"), fsGroup=2500)
    assert "`hostPath` `/srv/spool`" in finding.sentence and "fsGroup" in finding.details[0]
    assert finding.fix.works and '["chown","2500","/spool"]' in finding.fix.commands[0]


@pytest.mark.thorough
def test_a_local_volume_needs_fs_group():
    finding = writer({"persistentVolumeClaim": {"claimName": "spool"}}, claimed("local"))
    assert finding.fix.works and "fsGroup" in finding.fix.commands[0]


@pytest.mark.thorough
def test_no_command_changes_the_owner_of_a_directory_of_the_node():
    finding = writer({"hostPath": {"path": "/etc"}})
    assert "hostPath" in finding.sentence and not finding.fix.commands


def test_port_forward_listens_only_where_it_runs():
    lab = Lab(workers=1)
    lab.kubectl("run notes --image=nginx:1.29", echo=False)
    lab.run("20s")
    lab.node("control-plane-1").run("kubectl port-forward pod/notes 7070:80 > /dev/null & sleep 2")
    assert not lab.diagnose("http://localhost:7070", source="node/control-plane-1").findings
    for host, source in (
        ("localhost", "node/worker-1"),
        ("127.0.0.1", "pod/notes"),
        ("control-plane-1", "node/worker-1"),
    ):
        (finding,) = lab.diagnose(f"http://{host}:7070", source=source).findings
        assert "only on `localhost` of `control-plane-1`" in finding.sentence and "PORT(S)" not in str(finding)
    assert "port-forward" not in str(lab.diagnose("http://localhost:7071", source="node/worker-1"))
