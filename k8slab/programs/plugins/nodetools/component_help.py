"""The `--help` output of the control plane components and the kubelet.

Each line of `FLAGS` has the form `name type default | description`, and a flag without a type is boolean. A `{}` field
in a description is filled in on demand.
"""

from __future__ import annotations

import re
from typing import NamedTuple

ABOUT = {
    "kube-apiserver": "The API server checks and stores the objects of the cluster, and answers for them over HTTPS.",
    "kube-controller-manager": "The controller manager runs the control loops that come with Kubernetes.",
    "kube-scheduler": "The scheduler assigns Pods to nodes.",
    "kube-proxy": "The network proxy runs on each node and brings connections to Services to their Pods.",
    "kubelet": "The kubelet is the agent on each node: it sees to it that the containers of its Pods run.",
}
_LOGS = """
Logs
    log-flush-frequency duration 5s | Longest time between two flushes of the log
    logging-format string "text" | Format of the log: json, text
    v, -v Level | How much is logged: the higher, the more
    vmodule pattern=N,... | Log levels of single files, separated by commas (text format alone)
Global
    -h, help | help for {name}
    version version[=true] | Print the version and quit; --version=vX.Y.Z... sets the version that is reported
"""
_GENERIC = """
Generic
    feature-gates colonSeparatedMultimapStringString | Pairs component:key=value that turn features on and off
"""
_SERVING = """
Secure serving
    bind-address ip 0.0.0.0 | Address on which --secure-port listens; 0.0.0.0 and :: are all of the machine's
    cert-dir string "{certificates}" | Folder of TLS certificates; ignored with --tls-cert-file
    http2-max-streams-per-connection int | Most streams in one HTTP/2 connection; zero: Go's default
    secure-port int {port} | Port on which HTTPS is served, with authentication and authorization
    tls-cert-file string | File with the certificate for HTTPS, followed by those of its authorities, if any
    tls-cipher-suites strings | Ciphers of the server, separated by commas; without it those that Go prefers. Good \
ones: TLS_AES_128_GCM_SHA256, TLS_AES_256_GCM_SHA384, TLS_CHACHA20_POLY1305_SHA256, \
TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, \
TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384
    tls-min-version string | Oldest version of TLS that is spoken: VersionTLS10, VersionTLS11, VersionTLS12, \
VersionTLS13
    tls-private-key-file string | File with the private key of --tls-cert-file
    tls-sni-cert-key namedCertKey [] | Certificate and key, with the names for which they are
"""
_DEBUGGING = """
Features
    contention-profiling | Profile what blocks, if profiling is on
    profiling true | Serve profiles at host:port/debug/pprof/
"""
_LEADER = """
Leader election
    leader-elect true | Become the leader before working; for components that run more than once
    leader-elect-lease-duration duration 15s | How long others wait after the last renewal before they try to lead
    leader-elect-renew-deadline duration 10s | How long a leader tries to renew before it stops leading
    leader-elect-resource-lock string "leases" | Kind of the object that is the lock: leases
    leader-elect-resource-name string "{name}" | Name of the lock
    leader-elect-resource-namespace string "kube-system" | Namespace of the lock
    leader-elect-retry-period duration 2s | How long to wait between two tries
Authentication
    authentication-kubeconfig string | kubeconfig with rights to create tokenreviews.authentication.k8s.io
    client-ca-file string | Who has a client certificate of one of these authorities is known by its common name
Authorization
    authorization-always-allow-paths strings [/healthz,/readyz,/livez] | Paths for which nobody needs any rights
    authorization-kubeconfig string | kubeconfig with rights to create subjectaccessreviews.authorization.k8s.io
"""
FLAGS = {
    "kube-apiserver": """
Generic
    advertise-address ip | Address at which the other members of the cluster reach the API server
    cors-allowed-origins strings | Origins allowed for CORS, separated by commas, as regular expressions
    external-hostname string | Host name in URLs that lead to this server from outside
    feature-gates colonSeparatedMultimapStringString | Pairs component:key=value that turn features on and off
    goaway-chance float | Part of the requests after which a client is asked to connect anew (0 to .02)
    max-mutating-requests-inflight int 200 | With --max-requests-inflight: how many requests are served at a time
    max-requests-inflight int 400 | With --max-mutating-requests-inflight: how many requests are served at a time
    min-request-timeout int 1800 | Seconds for which a watch stays open at least
    request-timeout duration 1m0s | Time after which a request is given up; watches have --min-request-timeout
    shutdown-delay-duration duration | How long the server still serves after it was told to end
Etcd
    delete-collection-workers int 1 | Workers that delete the objects of a collection
    enable-garbage-collector true | Collect garbage; must agree with the flag of kube-controller-manager
    encryption-provider-config string | File that says how resources are encrypted in etcd
    encryption-provider-config-automatic-reload | Read the file of --encryption-provider-config again when it changes
    etcd-cafile string | File of the authority that signed etcd's certificate
    etcd-certfile string | File of the certificate with which the server comes to etcd
    etcd-compaction-interval duration 5m0s | Time between two requests to etcd to compact; 0: never
    etcd-keyfile string | File of the key of --etcd-certfile
    etcd-prefix string "/registry" | What stands before all paths of resources in etcd
    etcd-servers strings | Addresses of etcd (scheme://ip:port), separated by commas
    etcd-servers-overrides strings | etcd servers of single resources: group/resource#servers
    storage-backend string | Where objects are kept: etcd3
    storage-media-type string "application/vnd.kubernetes.protobuf" | How objects are written in etcd
    watch-cache true | Answer watches from a cache
Secure serving
    bind-address ip 0.0.0.0 | Address on which --secure-port listens; 0.0.0.0 and :: are all of the machine's
    cert-dir string "/var/run/kubernetes" | Folder of TLS certificates; ignored with --tls-cert-file
    secure-port int 6443 | Port on which HTTPS is served; it cannot be switched off with 0
    tls-cert-file string | File with the certificate for HTTPS, followed by those of its authorities, if any
{ciphers}
    tls-private-key-file string | File with the private key of --tls-cert-file
    tls-sni-cert-key namedCertKey [] | Certificate and key, with the names for which they are
Auditing
    audit-log-batch-buffer-size int 10000 | Events that wait before they are written (batch mode)
    audit-log-compress | Compress log files that were closed with gzip
    audit-log-format string "json" | Format of saved audits: legacy (a line of text each) or json
    audit-log-maxage int | Days for which closed log files stay, by the time in their names
    audit-log-maxbackup int | How many closed log files stay; 0: all
    audit-log-maxsize int | Megabytes after which a log file is closed and the next one begun
    audit-log-mode string "blocking" | How events are written: batch, blocking, blocking-strict
    audit-log-path string | File of the audit log; '-' means standard out
    audit-policy-file string | File that defines the audit policy
    audit-webhook-config-file string | kubeconfig of a webhook that gets the audit events
    audit-webhook-mode string "batch" | How events are sent: batch, blocking, blocking-strict
Features
    contention-profiling | Profile what blocks, if profiling is on
    profiling true | Serve profiles at host:port/debug/pprof/
Authentication
    anonymous-auth true | Take requests that no other method refuses as those of system:anonymous
    api-audiences strings | Audiences of tokens that the server takes
    authentication-config string | File that says how JWTs and anonymous requests are authenticated
    authentication-token-webhook-config-file string | kubeconfig of a webhook that knows bearer tokens
    client-ca-file string | Who has a client certificate of one of these authorities is known by its common name
    enable-bootstrap-token-auth | Let Secrets of the type bootstrap.kubernetes.io/token in kube-system authenticate
    oidc-client-id string | Client for which OpenID Connect tokens must be made; needed with --oidc-issuer-url
    oidc-groups-claim string | Claim of OpenID Connect tokens that names groups
    oidc-issuer-url string | Issuer of OpenID Connect tokens; only HTTPS is taken
    oidc-username-claim string "sub" | Claim of OpenID Connect tokens that names the user
    requestheader-allowed-names strings | Common names of clients that may say in headers who asks
    requestheader-client-ca-file string | Authorities of clients that may say in headers who asks
    requestheader-group-headers strings | Headers that name groups; X-Remote-Group is suggested
    requestheader-username-headers strings | Headers that name the user; X-Remote-User is common
    service-account-extend-token-expiration true | Extend the lives of injected tokens while workloads move on
    service-account-issuer strings | Issuer of tokens of ServiceAccounts
    service-account-jwks-uri string | Address of the keys in the discovery document
    service-account-key-file strings | Files with keys that verify tokens of ServiceAccounts
    service-account-lookup true | Let a token count only while its ServiceAccount is in etcd
    service-account-max-token-expiration duration | Longest life of a token of a ServiceAccount
    token-auth-file string | File of tokens that authenticate at the secure port
Authorization
    authorization-config string | File that names the authorizers, in the order in which they are asked
    authorization-mode strings | Authorizers in the order in which they are asked, of AlwaysAllow,AlwaysDeny,ABAC,\
Webhook,RBAC,Node; AlwaysAllow without it and --authorization-config
    authorization-policy-file string | File of the ABAC policy, in lines of JSON
    authorization-webhook-config-file string | kubeconfig of a webhook that authorizes
API enablement
    runtime-config mapStringString | Pairs key=value that turn APIs on and off, such as api/beta=true
Admission
    admission-control-config-file string | File with the configuration of admission plugins
    disable-admission-plugins strings | Plugins to turn off, separated by commas in any order. On by default: \
{enabled}. All plugins: {plugins}.
    enable-admission-plugins strings | Plugins to turn on besides those that are on by default ({enabled}), separated \
by commas in any order. All plugins: {plugins}.
Misc
    allow-privileged | Allow privileged containers
    enable-aggregator-routing | Send requests of aggregated APIs to endpoints instead of the cluster IP
    endpoint-reconciler-type string "lease" | How the endpoints of the Service kubernetes are kept: master-count, \
lease, none
    event-ttl duration 1h0m0s | How long events are kept
    kubelet-certificate-authority string | File of the authority that signed the kubelets' certificates
    kubelet-client-certificate string | File of the certificate with which the server comes to kubelets
    kubelet-client-key string | File of the key of --kubelet-client-certificate
    kubelet-preferred-address-types strings [Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP] | Which address \
of a node is used first
    proxy-client-cert-file string | File of the certificate with which the server comes to aggregated APIs
    proxy-client-key-file string | File of the key of --proxy-client-cert-file
    service-account-signing-key-file string | File of the private key that signs tokens of ServiceAccounts
    service-cluster-ip-range string | Range of the cluster IPs of Services; it must not overlap nodes or Pods
    service-node-port-range portRange 30000-32767 | Ports for Services of the type NodePort
""" + _LOGS,
    "kube-controller-manager": """
Debugging
    contention-profiling | Profile what blocks, if profiling is on
    profiling true | Serve profiles at host:port/debug/pprof/
""" + _LEADER + """
Generic
    allocate-node-cidrs | Give each node a range of addresses for its Pods
    cluster-cidr string | Range of the addresses of Pods; needed with --allocate-node-cidrs
    cluster-name string "kubernetes" | Name of the cluster, for cloud providers
    controllers strings [*] | Controllers that run: '*' for all that are on by default, 'foo' for one, '-foo' to leave \
one out
    feature-gates colonSeparatedMultimapStringString | Pairs component:key=value that turn features on and off
    kube-api-burst int 30 | Requests to the API server at once
    kube-api-qps float 20 | Requests to the API server a second
    min-resync-period duration 12h0m0s | Shortest time between two looks at all objects
    node-monitor-period duration 5s | Time between two looks at the status of nodes
    use-service-account-credentials | Let each controller come with a ServiceAccount of its own
CSR signing controller
    cluster-signing-cert-file string | File of the authority that signs certificates of the cluster
    cluster-signing-duration duration 8760h0m0s | Longest life of a certificate that is signed
    cluster-signing-key-file string | File of the key of --cluster-signing-cert-file
Deployment controller
    concurrent-deployment-syncs int 5 | Deployments that are worked on at a time
Horizontalpodautoscaling controller
    horizontal-pod-autoscaler-downscale-stabilization duration 5m0s | How long the autoscaler looks back before it \
scales down
    horizontal-pod-autoscaler-sync-period duration 15s | Time between two looks of the autoscaler
    horizontal-pod-autoscaler-tolerance float 0.1 | How far usage may be off before anything is scaled
Nodeipam controller
    node-cidr-mask-size int | Size of a node's range of addresses; 24 for IPv4
    service-cluster-ip-range string | Range of the cluster IPs of Services
Nodelifecycle controller
    node-monitor-grace-period duration 50s | How long a node may be silent before it counts as unhealthy
    unhealthy-zone-threshold float 0.55 | Part of a zone's nodes that must be not ready for the zone to be unhealthy
Podgc controller
    terminated-pod-gc-threshold int 12500 | How many ended Pods may stay before they are deleted
Serviceaccount controller
    root-ca-file string | File of the authority that each namespace gets in a ConfigMap
    service-account-private-key-file string | File of the key that signs tokens of ServiceAccounts
Misc
    kubeconfig string | File that says how to reach the API server
    master string | Address of the API server, in place of the one in the kubeconfig
""" + _SERVING + _LOGS,
    "kube-scheduler": """
Misc
    config string | File of the scheduler's configuration
    kubeconfig string | DEPRECATED: file that says how to reach the API server; ignored with --config
    master string | Address of the API server, in place of the one in the kubeconfig
    write-config-to string | Write the configuration to this file and end
""" + _SERVING + _LEADER + _DEBUGGING + _GENERIC + _LOGS,
    "kube-proxy": """
Misc
    bind-address ip 0.0.0.0 | Address family by which kube-proxy chooses between IPv4 and IPv6
    cluster-cidr string | Range of the addresses of Pods; what comes from outside of it is masqueraded
    config string | File of the configuration
    conntrack-max-per-core int32 32768 | Connections to remember, a core
    healthz-bind-address ipport 0.0.0.0:10256 | Where the health check is served
    hostname-override string | Name of the node, if it is not the machine's
    iptables-masquerade-bit int32 14 | Bit of the mark of packets that are masqueraded
    iptables-sync-period duration 30s | Longest time between two rounds of rules
    kubeconfig string | File that says how to reach the API server
    masquerade-all | Masquerade all traffic to cluster IPs
    metrics-bind-address ipport 127.0.0.1:10249 | Where metrics are served
    nodeport-addresses strings | Ranges of addresses on which node ports are open
    proxy-mode ProxyMode | How it works: iptables (the default on Linux), ipvs, nftables; kernelspace on Windows
""" + _GENERIC + _LOGS,
    "kubelet": """
Misc
    bootstrap-kubeconfig string | kubeconfig with which the kubelet gets its client certificate, if it has none
    cert-dir string "/var/lib/kubelet/pki" | Folder of the kubelet's certificates
    cgroup-driver string "cgroupfs" | DEPRECATED: who has the cgroups: cgroupfs, systemd (see --config)
    cluster-dns strings | DEPRECATED: addresses of DNS servers for Pods (see --config)
    cluster-domain string | DEPRECATED: domain of the cluster (see --config)
    config string | File of the kubelet's configuration; flags come before what it says
    config-dir string | Folder of further files of configuration
    container-runtime-endpoint string | Socket of the container runtime, such as unix:///run/containerd/containerd.sock
    hostname-override string | Name of the node, if it is not the machine's
    kubeconfig string | File that says how to reach the API server; without it the kubelet works alone
    max-pods int32 110 | DEPRECATED: Pods that run on the node at a time (see --config)
    node-ip string | Address of the node
    node-labels mapStringString | Labels with which the node is registered
    pod-manifest-path string | DEPRECATED: folder of static Pods (see --config: staticPodPath)
    register-node true | DEPRECATED: register the node with the API server (see --config)
    register-with-taints []v1.Taint | DEPRECATED: taints with which the node is registered (see --config)
    root-dir string "/var/lib/kubelet" | Folder of the kubelet's files: volumes, plugins
    system-reserved mapStringString | DEPRECATED: resources for the system (see --config)
""" + _LOGS,
}  # fmt: skip
ETCD = {
    "name 'default'": "What this member is called.",
    "data-dir '${name}.etcd'": "Folder of the data.",
    "snapshot-count '10000'": "After how many transactions a snapshot is written.",
    "heartbeat-interval '100'": "Milliseconds between two signs of life of the leader.",
    "election-timeout '1000'": "Milliseconds without a leader after which members elect one.",
    "listen-peer-urls 'http://localhost:2380'": "Where it listens for other members.",
    "listen-client-urls 'http://localhost:2379'": "Where it listens for clients.",
    "quota-backend-bytes '0'": "Size of the database at which it takes no more writes (0: 2 GB).",
    "initial-cluster 'default=http://localhost:2380'": "Members of the cluster when it begins.",
    "initial-cluster-state 'new'": "State of the cluster when it begins: 'new' or 'existing'.",
    "advertise-client-urls 'http://localhost:2379'": "Where others tell clients to find this member.",
    "auto-compaction-retention '0'": "How much history stays, in hours or revisions (0: all).",
    "cert-file ''": "File of the certificate that clients see.",
    "key-file ''": "File of the key of --cert-file.",
    "client-cert-auth 'false'": "Ask clients for a certificate.",
    "trusted-ca-file ''": "File of the authorities that sign clients' certificates.",
    "peer-cert-file ''": "File of the certificate that other members see.",
    "peer-key-file ''": "File of the key of --peer-cert-file.",
    "peer-client-cert-auth 'false'": "Ask other members for a certificate.",
    "peer-trusted-ca-file ''": "File of the authorities that sign members' certificates.",
    "cipher-suites ''": "Ciphers for clients and members, separated by commas.",
    "tls-min-version 'TLS1.2'": "Oldest version of TLS that is spoken: TLS1.2, TLS1.3.",
    "tls-max-version ''": "Newest version of TLS that is spoken: TLS1.2, TLS1.3.",
    "listen-metrics-urls ''": "Where /metrics and /health are served besides.",
    "log-level 'info'": "From which level on it logs: debug, info, warn, error, panic, fatal.",
}
"""Flags of `etcd` with their defaults."""
OPTIONAL = (
    "AlwaysAdmit AlwaysDeny AlwaysPullImages DenyServiceExternalIPs EventRateLimit ExtendedResourceToleration "
    "ImagePolicyWebhook LimitPodHardAntiAffinityTopology NamespaceAutoProvision NamespaceExists NodeRestriction "
    "OwnerReferencesPermissionEnforcement PodNodeSelector PodTolerationRestriction"
).split()
"""Admission plugins that are off unless `--enable-admission-plugins` names them."""


class Flag(NamedTuple):
    """One flag in the help output: its syntax and its description."""

    written: str
    about: str


def help_of(name: str) -> str:
    """Return a component's `--help` output, or "" if the program is not a cluster component."""
    if name == "etcd":
        flags = "".join(f"  --{flag}\n    {about}\n" for flag, about in ETCD.items())
        return f"Usage:\n\n  etcd [flags]\n    Start an etcd server.\n\n{flags}"
    if name not in FLAGS:
        return ""
    groups = re.split(r"^(\S.*)\n", _filled(name), flags=re.MULTILINE)
    found: dict[str, list[Flag]] = {}
    for title, lines in zip(groups[1::2], groups[2::2], strict=True):
        found.setdefault(title, []).extend(_flag(line.strip()) for line in lines.splitlines() if line.strip())
    text = f"{ABOUT[name]}\n\nUsage:\n  {name} [flags]\n"
    for title, group in found.items():
        width = max(len(flag.written) for flag in group)
        text += f"\n{title} flags:\n\n" + "".join(f"{flag.written:<{width}}   {flag.about}\n" for flag in group)
    return text


def _filled(name: str) -> str:
    from k8slab.kube.apiserver.admission.chain import PLUGINS

    ciphers = "\n".join(line for line in _SERVING.splitlines() if "cipher" in line or "min-version" in line)
    usual = [plugin.name for plugin in PLUGINS if plugin.name not in OPTIONAL]
    ports = {"kube-scheduler": ("10259", ""), "kube-controller-manager": ("10257", "")}
    port, certificates = ports.get(name, ("", ""))
    values = {
        "ciphers": ciphers, "enabled": ", ".join(usual), "plugins": ", ".join(sorted([*usual, *OPTIONAL])),
        "name": name, "port": port, "certificates": certificates,
    }  # fmt: skip
    text = FLAGS[name]
    for key, value in values.items():
        text = text.replace("{" + key + "}", value)
    return text


def _flag(line: str) -> Flag:
    """Format a line of `FLAGS` as pflag prints it.

    >>> _flag("event-ttl duration 1h0m0s | How long events are kept")
    Flag(written='      --event-ttl duration', about='How long events are kept (default 1h0m0s)')
    """
    head, _, about = line.partition(" | ")
    words = head.split()
    short = next((word.rstrip(",") for word in words if re.fullmatch(r"-\w,?", word)), "")
    name, *rest = [word for word in words if not re.fullmatch(r"-\w,?", word)]
    kind = "" if rest[:1] in ([], ["true"]) else rest.pop(0)
    usual = f" (default {rest[0]})" if rest and rest[0] != '""' else ""
    start = f"  {short}, " if short else "      "
    return Flag(f"{start}--{name.rstrip(',')}{' ' * bool(kind)}{kind}", about + usual)
