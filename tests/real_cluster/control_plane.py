"""A real Kubernetes control plane on loopback, without kubelets. `install` provides its programs."""

import base64
import contextlib
import datetime
import ipaddress
import os
import secrets
import socket
import ssl
import subprocess
import time
from pathlib import Path

import httpx2 as httpx
import yaml
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

VERSION = "1.34.3"
PROGRAMS = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / f"k8slab/control-plane/{VERSION}/bin"
MISSING = "" if (PROGRAMS / "kube-apiserver").exists() else "no real control plane: run tests/real_cluster/install"
#: The groups of each user. The audit log has every request of `viewer` and `tenant`.
USERS = {
    "kubernetes-admin": "system:masters",
    "viewer": "system:masters",
    "tenant": "tenants",
    "system:kube-controller-manager": "components",
    "system:kube-scheduler": "components",
}
AUDIT = {
    "apiVersion": "audit.k8s.io/v1",
    "kind": "Policy",
    "rules": [{"level": "Metadata", "users": ["viewer", "tenant"]}],
}
#: The flags of both kube-controller-manager and kube-scheduler.
COMMON = "--bind-address=127.0.0.1 --secure-port=0 --leader-elect=false --kube-api-qps=500 --kube-api-burst=500"


def free_ports(count):
    """Return free ports below the ephemeral range, where no outgoing connection can take them before their server."""
    ports = set()
    while len(ports) < count:
        port = 20000 + secrets.randbelow(10000)
        with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", port)):
            ports.add(port)
    return list(ports)


def eventually(condition, seconds=120):
    """Return the first true value of a function. The limit is generous because CI machines can be very busy."""
    deadline = time.monotonic() + seconds
    while not (found := condition()):
        assert time.monotonic() < deadline, "the condition did not become true"
        time.sleep(0.1)
    return found


class ControlPlane(contextlib.ExitStack):
    """etcd, kube-apiserver and, if wanted, kube-controller-manager and kube-scheduler. Use it in a `with` statement.

    The node lifecycle controller is off, so Nodes stay Ready without heartbeats. `programs` is the folder of the
    programs. `flags` has further flags by program, which replace those of the same name.
    """

    users = USERS
    uids = {}

    def __init__(self, folder, scheduler=True, controllers=True, programs=PROGRAMS, flags=None):
        super().__init__()
        self.folder, self._scheduler, self._controllers = Path(folder), scheduler, controllers
        self.programs, self._flags = programs, flags or {}
        self.tokens = {user: secrets.token_hex(16) for user in self.users}
        self.controller_managers = []
        self.port, self._etcd, self._peer = free_ports(3)
        self._processes = []

    def __enter__(self):
        try:
            self._write_files()
            self._start_all()
        except BaseException:
            self.close()
            raise
        return self

    def _write_files(self):
        authority = self._certificate("ca", "kubernetes")
        self._certificate("api", "kube-apiserver", authority)
        self._certificate("viewer", "viewer", authority, "system:masters")
        rows = (f"{self.tokens[user]},{user},{self.uids.get(user, '')},{group}\n" for user, group in self.users.items())
        (self.folder / "tokens.csv").write_text("".join(rows))
        (self.folder / "audit.yaml").write_text(yaml.safe_dump(AUDIT))

    def _certificate(self, file, name, authority=None, group=None):
        key, now = ec.generate_private_key(ec.SECP256R1()), datetime.datetime.now(datetime.UTC)
        subject = x509.Name.from_rfc4514_string(f"CN={name},O={group}" if group else f"CN={name}")
        issuer, signer = authority or (subject, key)
        day = datetime.timedelta(days=1)
        made = x509.CertificateBuilder(
            issuer, subject, key.public_key(), x509.random_serial_number(), now - day, now + day
        )
        loopback = x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address("127.0.0.1"))])
        made = made.add_extension(loopback if authority else x509.BasicConstraints(True, None), not authority)
        pem, form = serialization.Encoding.PEM, serialization.PrivateFormat.TraditionalOpenSSL
        (self.folder / f"{file}.crt").write_bytes(made.sign(signer, hashes.SHA256()).public_bytes(pem))
        (self.folder / f"{file}.key").write_bytes(key.private_bytes(pem, form, serialization.NoEncryption()))
        return subject, key

    def _start(self, command):
        program, *flags = command.split()
        by_name = {flag.partition("=")[0]: flag for flag in (*flags, *self._flags.get(program, "").split())}
        log = self.enter_context((self.folder / f"{program}.log").open("a"))
        words = [self.programs / program, *by_name.values()]
        process = subprocess.Popen(words, cwd=self.folder, env={}, stdout=log, stderr=log)
        self._processes.append(process)
        self.callback(process.wait)
        self.callback(process.kill)
        return process

    def _start_etcd(self):
        """Start etcd, and return its address."""
        etcd, peer = (f"http://127.0.0.1:{port}" for port in (self._etcd, self._peer))
        self._start(f"""etcd --data-dir=etcd --unsafe-no-fsync
            --listen-client-urls={etcd} --advertise-client-urls={etcd}
            --listen-peer-urls={peer} --initial-advertise-peer-urls={peer} --initial-cluster=default={peer}""")
        return etcd

    def _start_all(self):
        etcd = self._start_etcd()
        self._start(f"""kube-apiserver --etcd-servers={etcd} --bind-address=127.0.0.1 --advertise-address=127.0.0.1
            --endpoint-reconciler-type=none --secure-port={self.port} --tls-cert-file=api.crt
            --tls-private-key-file=api.key --client-ca-file=ca.crt --token-auth-file=tokens.csv
            --authorization-mode=Node,RBAC --enable-admission-plugins=NodeRestriction --allow-privileged=true
            --service-cluster-ip-range=10.96.0.0/12 --service-account-key-file=api.key
            --service-account-signing-key-file=api.key --audit-policy-file=audit.yaml --audit-log-path=audit.log
            --service-account-issuer=https://kubernetes.default.svc.cluster.local""")
        self.tls = ssl.create_default_context(cafile=self.folder / "ca.crt")
        self.tls.verify_flags &= ~ssl.VERIFY_X509_STRICT
        headers = {"Authorization": f"Bearer {self.tokens['kubernetes-admin']}"}
        url = f"https://127.0.0.1:{self.port}"
        self.http = self.enter_context(
            httpx.Client(base_url=url, verify=self.tls, headers=headers, trust_env=False, timeout=60)
        )
        self.admin = self.kubeconfig("kubernetes-admin")
        eventually(lambda: self._answers("/readyz"))
        if self._scheduler:
            self._start(f"kube-scheduler {COMMON} --kubeconfig={self.kubeconfig('system:kube-scheduler').name}")
        if self._controllers:
            self.start_controller_manager()
            eventually(lambda: self._answers("/api/v1/namespaces/default/serviceaccounts/default"))

    def start_controller_manager(self):
        process = self._start(f"""kube-controller-manager {COMMON} --use-service-account-credentials
            --kubeconfig={self.kubeconfig("system:kube-controller-manager").name} --root-ca-file=ca.crt
            --service-account-private-key-file=api.key --cluster-signing-cert-file=ca.crt
            --cluster-signing-key-file=ca.key --flex-volume-plugin-dir=flex
            --controllers=*,-node-lifecycle-controller""")
        self.controller_managers.append(process)

    def stop_controller_manager(self, process, signal):
        self.controller_managers.remove(process)
        self._processes.remove(process)
        process.send_signal(signal)

    def clients(self):
        """Return the processes of the scheduler and the controller managers."""
        return [each for each in self._processes if each.args[0].name not in ("etcd", "kube-apiserver")]

    def check_running(self):
        """Fail with the end of a program's log if that program has exited."""
        for process in self._processes:
            assert process.poll() is None, (self.folder / f"{process.args[0].name}.log").read_text()[-2000:]

    def _answers(self, path):
        self.check_running()
        with contextlib.suppress(httpx.TransportError):
            return self.http.get(path).is_success

    def kubeconfig(self, user, credentials=None, port=None, namespace=None):
        """Write a kubeconfig whose context is `test`, and return its path."""
        authority = base64.b64encode((self.folder / "ca.crt").read_bytes()).decode()
        cluster = {"server": f"https://127.0.0.1:{port or self.port}", "certificate-authority-data": authority}
        content = {
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "test",
            "clusters": [{"name": "loopback", "cluster": cluster}],
            "users": [{"name": user, "user": credentials or {"token": self.tokens[user]}}],
            "contexts": [{"name": "test", "context": {"cluster": "loopback", "user": user, "namespace": namespace}}],
        }
        path = self.folder / f"{secrets.token_hex(4)}.kubeconfig"
        path.write_text(yaml.safe_dump(content))
        return path

    def run(self, words, stdin="", cwd=None, kubeconfig=None, program=None):
        """Run the real kubectl, by default as the administrator, and return the finished process."""
        environment = {"HOME": str(self.folder), "KUBECONFIG": str(kubeconfig or self.admin), "PATH": os.defpath}
        options = {"input": stdin, "capture_output": True, "text": True, "timeout": 120}
        program = program or self.programs / "kubectl"
        return subprocess.run([program, *words], env=environment, cwd=cwd, check=False, **options)

    def kubectl(self, command, stdin=""):
        """Return the output of a command that must succeed."""
        done = self.run(command.split(), stdin)
        assert done.returncode == 0, done.stderr
        return done.stdout

    def compact(self):
        """Compact etcd, so that earlier resource versions expire for Events, which the API server does not cache."""
        revision = self.http.get("/api/v1/events?limit=1").json()["metadata"]["resourceVersion"]
        url = f"http://127.0.0.1:{self._etcd}/v3/kv/compaction"
        httpx.post(url, json={"revision": revision}, trust_env=False, timeout=60).raise_for_status()

    def items(self, path):
        return self.http.get(path).raise_for_status().json()["items"]

    def patch(self, path, patch):
        headers = {"Content-Type": "application/merge-patch+json"}
        return self.http.patch(path, json=patch, headers=headers)

    def add_node(self, node):
        """Create a Node. The node lifecycle controller is off, so remove the taint that admission gives it."""
        self.http.post("/api/v1/nodes", json=node).raise_for_status()
        spec = {"taints": node["spec"].get("taints")}
        self.patch(f"/api/v1/nodes/{node['metadata']['name']}", {"spec": spec}).raise_for_status()
