"""The checks of `kube-bench`, numbered as in the CIS Kubernetes Benchmark 1.10.

Each line has the form `NUMBER SUBJECT OPERATOR VALUE [manual]`. The subject is a file or a component's flag; a kubelet
flag is followed by its field in the configuration file. The operators are `mode` (at most these permissions), `owner`,
`is`, `isnot`, `has` and `lacks` (for lists), `least`, `set` and `unset`. With a `?` suffix, an unset flag also passes.
"""

from __future__ import annotations

from typing import NamedTuple

BENCHMARK = "cis-1.10"
_MANIFESTS = "/etc/kubernetes/manifests"
MASTER = f"""
1.1 Control Plane Node Configuration Files
1.1.1 {_MANIFESTS}/kube-apiserver.yaml mode 600
1.1.2 {_MANIFESTS}/kube-apiserver.yaml owner root:root
1.1.3 {_MANIFESTS}/kube-controller-manager.yaml mode 600
1.1.4 {_MANIFESTS}/kube-controller-manager.yaml owner root:root
1.1.5 {_MANIFESTS}/kube-scheduler.yaml mode 600
1.1.6 {_MANIFESTS}/kube-scheduler.yaml owner root:root
1.1.7 {_MANIFESTS}/etcd.yaml mode 600
1.1.8 {_MANIFESTS}/etcd.yaml owner root:root
1.1.11 /var/lib/etcd mode 700
1.1.12 /var/lib/etcd owner etcd:etcd
1.1.13 /etc/kubernetes/admin.conf mode 600
1.1.14 /etc/kubernetes/admin.conf owner root:root
1.1.15 /etc/kubernetes/scheduler.conf mode 600
1.1.16 /etc/kubernetes/scheduler.conf owner root:root
1.1.17 /etc/kubernetes/controller-manager.conf mode 600
1.1.18 /etc/kubernetes/controller-manager.conf owner root:root
1.1.19 /etc/kubernetes/pki/* owner root:root
1.1.20 /etc/kubernetes/pki/*.crt mode 600 manual
1.1.21 /etc/kubernetes/pki/*.key mode 600 manual
1.2 API Server
1.2.1 kube-apiserver --anonymous-auth is false manual
1.2.2 kube-apiserver --token-auth-file unset -
1.2.3 kube-apiserver --enable-admission-plugins has DenyServiceExternalIPs manual
1.2.4 kube-apiserver --kubelet-client-certificate,--kubelet-client-key set -
1.2.5 kube-apiserver --kubelet-certificate-authority set -
1.2.6 kube-apiserver --authorization-mode lacks AlwaysAllow
1.2.7 kube-apiserver --authorization-mode has Node
1.2.8 kube-apiserver --authorization-mode has RBAC
1.2.9 kube-apiserver --enable-admission-plugins has EventRateLimit manual
1.2.10 kube-apiserver --enable-admission-plugins lacks? AlwaysAdmit
1.2.11 kube-apiserver --enable-admission-plugins has AlwaysPullImages manual
1.2.12 kube-apiserver --disable-admission-plugins lacks? ServiceAccount
1.2.13 kube-apiserver --disable-admission-plugins lacks? NamespaceLifecycle
1.2.14 kube-apiserver --enable-admission-plugins has NodeRestriction
1.2.15 kube-apiserver --profiling is false
1.2.16 kube-apiserver --audit-log-path set -
1.2.17 kube-apiserver --audit-log-maxage least 30
1.2.18 kube-apiserver --audit-log-maxbackup least 10
1.2.19 kube-apiserver --audit-log-maxsize least 100
1.2.21 kube-apiserver --service-account-lookup is? true
1.2.22 kube-apiserver --service-account-key-file set -
1.2.23 kube-apiserver --etcd-certfile,--etcd-keyfile set -
1.2.24 kube-apiserver --tls-cert-file,--tls-private-key-file set -
1.2.25 kube-apiserver --client-ca-file set -
1.2.26 kube-apiserver --etcd-cafile set -
1.2.27 kube-apiserver --encryption-provider-config set - manual
1.3 Controller Manager
1.3.1 kube-controller-manager --terminated-pod-gc-threshold set - manual
1.3.2 kube-controller-manager --profiling is false
1.3.3 kube-controller-manager --use-service-account-credentials isnot false
1.3.4 kube-controller-manager --service-account-private-key-file set -
1.3.5 kube-controller-manager --root-ca-file set -
1.3.6 kube-controller-manager --feature-gates lacks? RotateKubeletServerCertificate=false
1.3.7 kube-controller-manager --bind-address is? 127.0.0.1
1.4 Scheduler
1.4.1 kube-scheduler --profiling is false
1.4.2 kube-scheduler --bind-address is? 127.0.0.1
"""
ETCD = """
2 Etcd Node Configuration
2.1 etcd --cert-file,--key-file set -
2.2 etcd --client-cert-auth is true
2.3 etcd --auto-tls isnot? true
2.4 etcd --peer-cert-file,--peer-key-file set -
2.5 etcd --peer-client-cert-auth is true
2.6 etcd --peer-auto-tls isnot? true
2.7 etcd --trusted-ca-file set - manual
"""
NODE = """
4.1 Worker Node Configuration Files
4.1.1 /usr/lib/systemd/system/kubelet.service mode 600
4.1.2 /usr/lib/systemd/system/kubelet.service owner root:root
4.1.5 /etc/kubernetes/kubelet.conf mode 600
4.1.6 /etc/kubernetes/kubelet.conf owner root:root
4.1.7 /etc/kubernetes/pki/ca.crt mode 600 manual
4.1.8 /etc/kubernetes/pki/ca.crt owner root:root manual
4.1.9 /var/lib/kubelet/config.yaml mode 600
4.1.10 /var/lib/kubelet/config.yaml owner root:root
4.2 Kubelet
4.2.1 kubelet --anonymous-auth:authentication.anonymous.enabled is false
4.2.2 kubelet --authorization-mode:authorization.mode lacks AlwaysAllow
4.2.3 kubelet --client-ca-file:authentication.x509.clientCAFile set -
4.2.4 kubelet --read-only-port:readOnlyPort is? 0 manual
4.2.5 kubelet --streaming-connection-idle-timeout:streamingConnectionIdleTimeout isnot? 0 manual
4.2.6 kubelet --make-iptables-util-chains:makeIPTablesUtilChains is? true
4.2.7 kubelet --hostname-override unset - manual
4.2.8 kubelet --event-qps:eventRecordQPS least? 0 manual
4.2.9 kubelet --tls-cert-file:tlsCertFile,--tls-private-key-file:tlsPrivateKeyFile set - manual
4.2.10 kubelet --rotate-certificates:rotateCertificates is? true
"""
CONTROL_PLANE = """
3.1 Authentication and Authorization
3.1.1 ? People do not log in with client certificates
3.1.2 ? People do not log in with tokens of ServiceAccounts
3.1.3 ? People do not log in with bootstrap tokens
3.2 Logging
3.2.1 kube-apiserver --audit-policy-file set - manual
3.2.2 ? The audit policy covers Secrets, Pods, exec and what else matters
"""
POLICIES = """
5.1 RBAC and Service Accounts
5.1.1 ? The role cluster-admin is bound only where it is needed
5.1.2 ? Few may read Secrets
5.1.3 ? Roles use no wildcards
5.1.4 ? Few may create Pods
5.1.5 ? Nothing uses the ServiceAccounts called default
5.1.6 ? Pods get tokens only where they need them
5.1.7 ? Nobody uses the group system:masters
5.1.8 ? Few may bind, impersonate and escalate
5.2 Pod Security Standards
5.2.1 ? Every namespace with applications has a policy for its Pods
5.2.2 ? Privileged containers are not admitted
5.2.3 ? Containers do not share the machine's process IDs
5.2.4 ? Containers do not share the machine's IPC
5.2.5 ? Containers do not share the machine's network
5.2.6 ? Containers may not gain privileges
5.2.7 ? Containers do not run as root
5.2.8 ? Containers do not have NET_RAW
5.3 Network Policies and CNI
5.3.1 ? The network plugin enforces NetworkPolicies
5.3.2 ? Every namespace has NetworkPolicies
5.4 Secrets Management
5.4.1 ? Secrets are mounted as files rather than given as variables
5.4.2 ? Secrets are kept outside of the cluster
5.5 Extensible Admission Control
5.5.1 ? Images are checked before they are admitted
5.7 General Policies
5.7.1 ? Namespaces divide the cluster
5.7.2 ? Pods have the seccomp profile RuntimeDefault
5.7.3 ? Pods and containers have a securityContext
5.7.4 ? The namespace default is not used
"""
"""The policy checks. A check that cannot be automated starts with a question mark."""


class Check(NamedTuple):
    """One check. `program` is "" if the subject is a file, and a `manual` check only warns."""

    number: str
    program: str
    subject: str
    operator: str
    value: str
    manual: bool

    @property
    def title(self) -> str:
        """The check's title, which states the expected condition."""
        if self.operator == "?":
            return f"{self.subject} (Manual)"
        names = " and ".join(each.partition(":")[0] for each in self.subject.split(","))
        verb = "are" if "," in self.subject else "is"
        said = {
            "mode": f"Permissions of {names} are {self.value} or stricter", "owner": f"{names} belongs to {self.value}",
            "is": f"{names} is {self.value}", "isnot": f"{names} is not {self.value}", "set": f"{names} {verb} set",
            "has": f"{names} includes {self.value}", "lacks": f"{names} does not include {self.value}",
            "least": f"{names} is {self.value} or more", "unset": f"{names} is not set",
        }[self.operator.rstrip("?")]  # fmt: skip
        return f"{self.program + ': ' if self.program else ''}{said} ({'Manual' if self.manual else 'Automated'})"

    @property
    def remedy(self) -> str:
        """The remediation text for a failed check."""
        if self.operator == "?":
            return f"Look yourself whether this is so: {self.subject[:1].lower()}{self.subject[1:]}."
        if not self.program:
            tool = "chmod" if self.operator == "mode" else "chown"
            return f"Run on this machine: {tool} {self.value} {self.subject}"
        names = " and ".join(each.partition(":")[0] for each in self.subject.split(","))
        wish = {
            "is": f"set {names}={self.value}", "isnot": f"take {names}={self.value} out", "set": f"set {names}",
            "has": f"add {self.value} to {names}", "lacks": f"take {self.value} out of {names}",
            "least": f"set {names}={self.value}", "unset": f"take {names} out",
        }[self.operator.rstrip("?")]  # fmt: skip
        if self.program != "kubelet":
            return f"In {_MANIFESTS}/{self.program}.yaml {wish}."
        fields = " and ".join(filter(None, (each.partition(":")[2] for each in self.subject.split(","))))
        place = f"In /var/lib/kubelet/config.yaml change {fields}, or" if fields else "In the kubelet's flags"
        return f"{place} {wish}; then run: systemctl restart kubelet"


class Target(NamedTuple):
    """A value of `--targets`: its number and title, the components that must be running, and its checks."""

    number: str
    title: str
    programs: tuple[str, ...]
    lines: str

    def sections(self) -> list[tuple[str, str, list[Check]]]:
        """Return the number, title and checks of each section."""
        found: list[tuple[str, str, list[Check]]] = []
        for line in self.lines.strip().splitlines():
            number, rest = line.split(" ", 1)
            if rest.startswith("? "):
                found[-1][2].append(Check(number, "", rest[2:], "?", "", True))
                continue
            words = rest.removesuffix(" manual").split()
            if len(words) < 3 or not ({words[0][0], words[1][0]} & {"/", "-"}):
                found.append((number, rest, []))
                continue
            program = "" if words[0][0] == "/" else words.pop(0)
            found[-1][2].append(Check(number, program, words[0], words[1], words[2], rest.endswith(" manual")))
        return found


TARGETS = {
    "master": Target("1", "Control Plane Security Configuration",
                     ("kube-apiserver", "kube-scheduler", "kube-controller-manager"), MASTER),
    "etcd": Target("2", "Etcd Node Configuration", ("etcd",), ETCD),
    "controlplane": Target("3", "Control Plane Configuration", ("kube-apiserver",), CONTROL_PLANE),
    "node": Target("4", "Worker Node Security Configuration", ("kubelet",), NODE),
    "policies": Target("5", "Kubernetes Policies", ("kube-apiserver",), POLICIES),
}  # fmt: skip
