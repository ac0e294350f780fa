"""`kubeadm reset` on the only control plane, and a new cluster on the same machines."""

from k8slab import Lab
from k8slab.base.sim.journal import Journal
from k8slab.engine.cluster.cluster import replay

RESET = "kubeadm reset -f && rm -rf /etc/cni/net.d ~/.kube"


def test_a_cluster_is_made_anew():
    lab = Lab(workers=1)
    lab.kubectl("create deployment old --image=nginx", echo=False)
    lab.run("20s")
    master, worker = lab.node("control-plane-1"), lab.node("worker-1")
    assert [each.sh(RESET, echo=False).exit_code for each in (worker, master)] == [0, 0]
    assert "was refused" in lab.kubectl("get nodes", echo=False).stderr

    made = master.sh("kubeadm init --service-cidr 10.0.0.0/16", echo=False)
    assert "--service-cidr is ignored" in made.stderr
    assert made.exit_code == 0 and "Your Kubernetes control-plane has initialized successfully!" in made.stdout
    assert "localhost:8080 was refused" in master.sh("kubectl get nodes", echo=False).stderr
    assert worker.sh(made.stdout.splitlines()[-1], echo=False).exit_code == 0
    lab.run("1m")
    assert lab.kubectl("get nodes", echo=False).stdout.count("NotReady") == 2
    phases = {pod.metadata.name.split("-")[0]: pod.status.phase for pod in lab.list("pods")}
    assert phases == {"coredns": "Pending", "etcd": "Running", "kube": "Running"}

    master.sh("kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f /etc/kubernetes/network.yaml", echo=False)
    lab.kubectl("run new --image=nginx", echo=False)
    assert lab.run_until_ready(120)
    assert replay(Journal.loads(lab.cluster.dump_journal())).history.digest() == lab.cluster.history.digest()


def test_init_minds_the_runtime_unless_it_is_told_not_to():
    master = Lab(workers=0).node("control-plane-1")
    refused = master.sh(f"{RESET}; systemctl stop containerd; kubeadm init", echo=False)
    assert refused.exit_code == 1 and refused.stderr.count("[ERROR ") == 1 and "[ERROR CRI]" in refused.stderr
    warned = master.sh("kubeadm init phase preflight --ignore-preflight-errors=CRI", echo=False)
    assert warned.exit_code == 0 and "[WARNING CRI]" in warned.stderr


def test_a_renewed_certificate_is_there_for_the_same_script():
    dates = "openssl x509 -noout -enddate -in /etc/kubernetes/pki/apiserver.crt"
    script = f"sleep 1000; {dates}; kubeadm certs renew apiserver >/dev/null; {dates}"
    before, after = Lab(workers=0).node("control-plane-1").sh(script, echo=False).stdout.splitlines()
    assert "00:00:00 2027" in before and "00:16:40 2027" in after
