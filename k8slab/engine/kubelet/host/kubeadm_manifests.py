"""`/etc/kubernetes/manifests` as kubeadm v1.36 writes it: the control plane's static Pods."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from k8slab.engine.kubelet.host.addon_manifests import ADDRESS, ETCD_VERSION, POD_CIDR, SERVICE_CIDR, VERSION
from k8slab.programs.machine.pki_paths import PKI

_STATIC_POD = """apiVersion: v1
kind: Pod
metadata:
{about}  labels:
    component: {name}
    tier: control-plane
  name: {name}
  namespace: kube-system
spec:
  containers:
  - command:
    - {name}
{flags}
    image: {image}
    imagePullPolicy: IfNotPresent
{probes}
    name: {name}
    resources:
      requests:
        cpu: {cpu}
{memory}    volumeMounts:
{mounts}
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  securityContext:
    seccompProfile:
      type: RuntimeDefault
  volumes:
{volumes}
status: {{}}
"""
_TRUSTED = {
    "ca-certs": "/etc/ssl/certs",
    "etc-ca-certificates": "/etc/ca-certificates",
    "k8s-certs": PKI,
    "usr-local-share-ca-certificates": "/usr/local/share/ca-certificates",
    "usr-share-ca-certificates": "/usr/share/ca-certificates",
}
"""The CA certificate directories mounted into the API server and kube-controller-manager."""


def control_plane_manifests(
    components: Sequence[str] | None = None, address: str = ADDRESS, members: Mapping[str, str] | None = None
) -> dict[str, str]:
    """Return a control plane node's `/etc/kubernetes/manifests`, as a mapping from file name to YAML.

    Args:
        components: the components to run besides etcd. The default is kube-apiserver, kube-controller-manager and
            kube-scheduler; cloud-controller-manager is optional.
        address: the node's IP address.
        members: the names and IP addresses of all control plane nodes.
    """
    manifests = {
        "etcd.yaml": _etcd(address, members or {}),
        "kube-apiserver.yaml": _apiserver(address),
        "kube-controller-manager.yaml": _controller_manager("cloud-controller-manager" in (components or ())),
        "kube-scheduler.yaml": _scheduler(),
        "cloud-controller-manager.yaml": _cloud_manager(),
    }
    wanted = {"etcd", "kube-apiserver"}
    wanted |= set(components) if components is not None else {"kube-controller-manager", "kube-scheduler"}
    return {name: text for name, text in manifests.items() if name.removesuffix(".yaml") in wanted}


def _manifest(
    name: str, image: str, flags: Sequence[str], port: int, paths: Sequence[str], cpu: str, volumes: Mapping[str, str],
    memory: str = "", about: str = "",
) -> str:  # fmt: skip
    startup, liveness, *readiness = paths
    scheme = "HTTP" if name == "etcd" else "HTTPS"
    probes = [_probe("livenessProbe", liveness, port, scheme, 8, 10, 15)]
    probes += [_probe("readinessProbe", path, port, scheme, 3, 1, 15) for path in readiness]
    probes.append(_probe("startupProbe", startup, port, scheme, 24, 10, 15))
    return _STATIC_POD.format(
        about=f"  annotations:\n    kubeadm.kubernetes.io/{about}\n" if about else "",
        name=name,
        image=image,
        flags="\n".join(f"    - --{flag}" for flag in flags),
        probes="\n".join(probes),
        cpu=cpu,
        memory=f"        memory: {memory}\n" if memory else "",
        mounts="\n".join(_mount(volume, path) for volume, path in volumes.items()),
        volumes="\n".join(_volume(volume, path) for volume, path in volumes.items()),
    )


def _mount(name: str, path: str) -> str:
    read_only = "" if name.startswith(("etcd", "flexvolume")) else "\n      readOnly: true"
    return f"    - mountPath: {path}\n      name: {name}{read_only}"


def _volume(name: str, path: str) -> str:
    kind = "FileOrCreate" if path.endswith(".conf") else "DirectoryOrCreate"
    return f"  - hostPath:\n      path: {path}\n      type: {kind}\n    name: {name}"


def _probe(kind: str, path: str, port: int, scheme: str, failures: int, period: int, timeout: int) -> str:
    delay = "" if kind == "readinessProbe" else "\n      initialDelaySeconds: 10"
    return (
        f"    {kind}:\n      failureThreshold: {failures}\n      httpGet:\n        path: {path}\n        port: {port}\n"
        f"        scheme: {scheme}{delay}\n      periodSeconds: {period}\n      timeoutSeconds: {timeout}"
    )


def _etcd(address: str, members: Mapping[str, str]) -> str:
    members = members or {"control-plane-1": address}
    name = next(name for name, each in members.items() if each == address)
    flags = (
        f"advertise-client-urls=https://{address}:2379",
        f"cert-file={PKI}/etcd/server.crt",
        "client-cert-auth=true",
        "data-dir=/var/lib/etcd",
        "feature-gates=InitialCorruptCheck=true",
        f"initial-advertise-peer-urls=https://{address}:2380",
        f"initial-cluster={','.join(f'{one}=https://{at}:2380' for one, at in members.items())}",
        f"key-file={PKI}/etcd/server.key",
        f"listen-client-urls=https://127.0.0.1:2379,https://{address}:2379",
        "listen-metrics-urls=http://127.0.0.1:2381",
        f"listen-peer-urls=https://{address}:2380",
        f"name={name}",
        f"peer-cert-file={PKI}/etcd/peer.crt",
        "peer-client-cert-auth=true",
        f"peer-key-file={PKI}/etcd/peer.key",
        f"peer-trusted-ca-file={PKI}/etcd/ca.crt",
        "snapshot-count=10000",
        f"trusted-ca-file={PKI}/etcd/ca.crt",
        "watch-progress-notify-interval=5s",
    )
    image = f"registry.k8s.io/etcd:{ETCD_VERSION}"
    volumes = {"etcd-data": "/var/lib/etcd", "etcd-certs": f"{PKI}/etcd"}
    about = f"etcd.advertise-client-urls: https://{address}:2379"
    paths = ("/readyz", "/livez", "/readyz")
    return _manifest("etcd", image, flags, 2381, paths, "100m", volumes, "100Mi", about)


def _apiserver(address: str) -> str:
    flags = (
        f"advertise-address={address}",
        "allow-privileged=true",
        "authorization-mode=Node,RBAC",
        f"client-ca-file={PKI}/ca.crt",
        "enable-admission-plugins=NodeRestriction",
        "enable-bootstrap-token-auth=true",
        f"etcd-cafile={PKI}/etcd/ca.crt",
        f"etcd-certfile={PKI}/apiserver-etcd-client.crt",
        f"etcd-keyfile={PKI}/apiserver-etcd-client.key",
        "etcd-servers=https://127.0.0.1:2379",
        f"kubelet-client-certificate={PKI}/apiserver-kubelet-client.crt",
        f"kubelet-client-key={PKI}/apiserver-kubelet-client.key",
        "kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname",
        f"proxy-client-cert-file={PKI}/front-proxy-client.crt",
        f"proxy-client-key-file={PKI}/front-proxy-client.key",
        "requestheader-allowed-names=front-proxy-client",
        f"requestheader-client-ca-file={PKI}/front-proxy-ca.crt",
        "requestheader-extra-headers-prefix=X-Remote-Extra-",
        "requestheader-group-headers=X-Remote-Group",
        "requestheader-username-headers=X-Remote-User",
        "secure-port=6443",
        "service-account-issuer=https://kubernetes.default.svc.cluster.local",
        f"service-account-key-file={PKI}/sa.pub",
        f"service-account-signing-key-file={PKI}/sa.key",
        f"service-cluster-ip-range={SERVICE_CIDR}",
        f"tls-cert-file={PKI}/apiserver.crt",
        f"tls-private-key-file={PKI}/apiserver.key",
    )
    image = f"registry.k8s.io/kube-apiserver:{VERSION}"
    about = f"kube-apiserver.advertise-address.endpoint: {address}:6443"
    paths = ("/livez", "/livez", "/readyz")
    return _manifest("kube-apiserver", image, flags, 6443, paths, "250m", _TRUSTED, about=about)


def _kubeconfig(name: str) -> tuple[str, ...]:
    """Return the flags with which a component delegates authentication and authorization to the API server."""
    path = f"/etc/kubernetes/{name}.conf"
    return (f"authentication-kubeconfig={path}", f"authorization-kubeconfig={path}", "bind-address=127.0.0.1")


def _controller_manager(cloud: bool = False) -> str:
    flags = (
        "allocate-node-cidrs=true",
        *_kubeconfig("controller-manager"),
        f"client-ca-file={PKI}/ca.crt",
        *(("cloud-provider=external",) if cloud else ()),
        f"cluster-cidr={POD_CIDR}",
        "cluster-name=kubernetes",
        f"cluster-signing-cert-file={PKI}/ca.crt",
        f"cluster-signing-key-file={PKI}/ca.key",
        "controllers=*,bootstrapsigner,tokencleaner",
        "kubeconfig=/etc/kubernetes/controller-manager.conf",
        "leader-elect=true",
        f"requestheader-client-ca-file={PKI}/front-proxy-ca.crt",
        f"root-ca-file={PKI}/ca.crt",
        f"service-account-private-key-file={PKI}/sa.key",
        f"service-cluster-ip-range={SERVICE_CIDR}",
        "use-service-account-credentials=true",
    )
    image = f"registry.k8s.io/kube-controller-manager:{VERSION}"
    plugins = {"flexvolume-dir": "/usr/libexec/kubernetes/kubelet-plugins/volume/exec"}
    volumes = {**_TRUSTED, **plugins, "kubeconfig": "/etc/kubernetes/controller-manager.conf"}
    return _manifest(
        "kube-controller-manager", image, flags, 10257, ("/healthz", "/healthz"), "200m", dict(sorted(volumes.items()))
    )


def _cloud_manager() -> str:
    flags = (
        "allocate-node-cidrs=true",
        "cloud-provider=lab",
        f"cluster-cidr={POD_CIDR}",
        "configure-cloud-routes=true",
        "kubeconfig=/etc/kubernetes/cloud-controller-manager.conf",
        "leader-elect=true",
    )
    image = f"registry.k8s.io/cloud-controller-manager:{VERSION}"
    volumes = {"kubeconfig": "/etc/kubernetes/cloud-controller-manager.conf"}
    return _manifest("cloud-controller-manager", image, flags, 10258, ("/healthz", "/healthz"), "100m", volumes)


def _scheduler() -> str:
    flags = (*_kubeconfig("scheduler"), "kubeconfig=/etc/kubernetes/scheduler.conf", "leader-elect=true")
    image = f"registry.k8s.io/kube-scheduler:{VERSION}"
    volumes = {"kubeconfig": "/etc/kubernetes/scheduler.conf"}
    return _manifest("kube-scheduler", image, flags, 10259, ("/livez", "/livez", "/readyz"), "100m", volumes)
