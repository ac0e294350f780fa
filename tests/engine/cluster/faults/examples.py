"""A lab in which every fault is possible, and valid targets for each one.

lab = fault_lab()
for verb in FAULTS:
    fork = lab.fork()
    fork.faults.apply(verb, *valid_targets(fork, verb))
"""

import json

from k8slab import Lab
from k8slab.engine.cluster.controlplane.etcd_backup import take
from k8slab.engine.cluster.faults.fault_table import FAULTS, method_of

#: Every file, message and request below includes this word, which no view may show.
SECRET = "hunter2"
PROBED = """
apiVersion: v1
kind: Pod
metadata: {name: probed}
spec:
  nodeName: worker-2
  containers:
  - {name: web, image: nginx, readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}}
"""
STATIC_POD = f"""
apiVersion: v1
kind: Pod
metadata: {{name: static}}
spec:
  containers:
  - {{name: web, image: nginx, env: [{{name: PASSWORD, value: {SECRET}}}]}}
"""
_MEMBERS = "control-plane-2", "control-plane-3"
_TARGETS = {
    ("fail_node", "shutdown_node", "recover_node", "remove_plugin", "restore_plugin"): ["worker-1"],
    ("stop_machine", "start_machine", "delete_machine"): ["worker-1"],
    ("crash", "stop", "start"): ["kubelet/worker-1"],
    ("pause", "resume"): ["replicaset-controller"],
    ("fail_probe", "pass_probe"): ["default/probed", "readiness"],
    ("write_manifest",): ["worker-1", "static.yaml", STATIC_POD],
    ("remove_manifest",): ["worker-1", "static.yaml"],
    ("write_file",): ["worker-1", "/etc/motd", SECRET],
    ("remove_file",): ["worker-1", "/etc/motd"],
    ("order_runtime",): ["worker-1", "write", json.dumps(["0" * 64, "/tmp/password", SECRET])],
    ("partition", "cut_link", "mend_link", "take_route", "restore_route"): ["worker-1", "worker-2"],
    ("slow_link",): [*_MEMBERS, "200ms"],
    ("lossy_link",): [*_MEMBERS, "30%"],
    ("close_port", "open_port"): ["worker-1", "10250"],
    ("slow_disk",): [_MEMBERS[0], "500ms"],
    ("fill_disk", "wipe_disk", "mend_disk", "time_out"): [_MEMBERS[0]],
    ("fail_cloud",): ["loadbalancers", SECRET],
    ("recover_cloud",): ["loadbalancers"],
    ("limit_cloud",): ["loadbalancers", "0"],
    ("heal",): [],
}


def fault_lab(seed=0):
    """Return a lab with a cloud, three control plane nodes, two workers and the ready Pod `probed`."""
    lab = Lab(control_planes=3, workers=2, cloud=True, seed=seed)
    lab.apply(PROBED, echo=False)
    lab.run("10s")
    return lab


def valid_targets(lab, verb):
    """Return targets for a verb or its alias in a `fault_lab`, as the journal stores them. The lab gets no input.

    Only for `drop_message` lab time passes, until a Raft message is in flight. That verb and `tell_etcd` need a
    working control plane.
    """
    verb = next(one for one in FAULTS if method_of(one) == method_of(verb))
    with lab.lock:
        if verb == "drop_message":
            return _message_in_flight(lab)
        if verb == "restore_etcd":
            return [take(lab.cluster.store)]
        if verb == "tell_etcd":
            return _put_request(lab)
    return next(list(targets) for verbs, targets in _TARGETS.items() if verb in verbs)


def _message_in_flight(lab):
    etcd = lab.cluster.etcd
    for _step in range(100):
        etcd.look()
        for flight in etcd.post.flights:
            return [flight.message.source, flight.message.to, flight.message.type]
        lab.cluster.advance(etcd.next_moment - lab.clock.now)
    raise AssertionError("no Raft message is in flight")


def _put_request(lab):
    fork, pki = lab.fork(), "/etc/kubernetes/pki/etcd"
    flags = f"--cacert={pki}/ca.crt --cert={pki}/server.crt --key={pki}/server.key"
    fork.node("control-plane-1").run(f"etcdctl {flags} put /password {SECRET}")
    return next(
        one.data["targets"] for one in fork.cluster.journal.entries[::-1] if one.data.get("verb") == "tell_etcd"
    )
