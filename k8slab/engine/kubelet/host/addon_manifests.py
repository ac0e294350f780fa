"""Manifests of the add-ons that kubeadm installs: CoreDNS and kube-proxy."""

from __future__ import annotations

from collections.abc import Sequence

from k8slab.base.kubernetes_version import GIT_VERSION, images_of, retagged
from k8slab.kube.api import codec

VERSION = GIT_VERSION
ETCD_VERSION = images_of(VERSION).etcd
COREDNS_VERSION = images_of(VERSION).coredns
POD_CIDR = "10.244.0.0/16"
SERVICE_CIDR = "10.96.0.0/12"
DNS_ADDRESS = "10.96.0.10"
PROXY_IMAGE = f"registry.k8s.io/kube-proxy:{VERSION}"
ADDRESS = "192.168.0.10"

_COREDNS = """apiVersion: v1
kind: ServiceAccount
metadata: {{name: coredns, namespace: kube-system}}
---
apiVersion: v1
kind: ConfigMap
metadata: {{name: coredns, namespace: kube-system}}
data:
  Corefile: |
    .:53 {{
        errors
        health {{
           lameduck 5s
        }}
        ready
        kubernetes cluster.local in-addr.arpa ip6.arpa {{
           pods insecure
           fallthrough in-addr.arpa ip6.arpa
           ttl 30
        }}
        prometheus :9153
        forward . /etc/resolv.conf {{
           max_concurrent 1000
        }}
        cache 30 {{
           disable success cluster.local
           disable denial cluster.local
        }}
        loop
        reload
        loadbalance
    }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: coredns
  namespace: kube-system
  labels: {{k8s-app: kube-dns}}
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate: {{maxUnavailable: 1}}
  selector:
    matchLabels: {{k8s-app: kube-dns}}
  template:
    metadata:
      labels: {{k8s-app: kube-dns}}
    spec:
      priorityClassName: system-cluster-critical
      serviceAccountName: coredns
      dnsPolicy: Default
      nodeSelector: {{kubernetes.io/os: linux}}
      tolerations:
      - {{key: CriticalAddonsOnly, operator: Exists}}
      - {{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}}
      containers:
      - name: coredns
        image: registry.k8s.io/coredns/coredns:{coredns}
        imagePullPolicy: IfNotPresent
        args: ["-conf", "/etc/coredns/Corefile"]
        resources:
          limits: {{memory: 170Mi}}
          requests: {{cpu: 100m, memory: 70Mi}}
        ports:
        - {{containerPort: 53, name: dns, protocol: UDP}}
        - {{containerPort: 53, name: dns-tcp, protocol: TCP}}
        - {{containerPort: 9153, name: metrics, protocol: TCP}}
        livenessProbe:
          httpGet: {{path: /health, port: 8080, scheme: HTTP}}
          initialDelaySeconds: 60
          timeoutSeconds: 5
          failureThreshold: 5
        readinessProbe:
          httpGet: {{path: /ready, port: 8181, scheme: HTTP}}
        volumeMounts:
        - {{name: config-volume, mountPath: /etc/coredns, readOnly: true}}
      volumes:
      - name: config-volume
        configMap:
          name: coredns
          items:
          - {{key: Corefile, path: Corefile}}
---
apiVersion: v1
kind: Service
metadata:
  name: kube-dns
  namespace: kube-system
  labels: {{k8s-app: kube-dns, kubernetes.io/cluster-service: "true", kubernetes.io/name: CoreDNS}}
spec:
  clusterIP: {dns}
  selector: {{k8s-app: kube-dns}}
  ports:
  - {{name: dns, port: 53, protocol: UDP, targetPort: 53}}
  - {{name: dns-tcp, port: 53, protocol: TCP, targetPort: 53}}
  - {{name: metrics, port: 9153, protocol: TCP, targetPort: 9153}}
"""

_PROXY = """apiVersion: v1
kind: ServiceAccount
metadata: {{name: kube-proxy, namespace: kube-system}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kube-proxy
  namespace: kube-system
  labels: {{app: kube-proxy}}
data:
  config.conf: |
    apiVersion: kubeproxy.config.k8s.io/v1alpha1
    kind: KubeProxyConfiguration
    clusterCIDR: {pods}
    mode: ""
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: kube-proxy
  namespace: kube-system
  labels: {{k8s-app: kube-proxy}}
spec:
  selector:
    matchLabels: {{k8s-app: kube-proxy}}
  updateStrategy: {{type: RollingUpdate}}
  template:
    metadata:
      labels: {{k8s-app: kube-proxy}}
    spec:
      priorityClassName: system-node-critical
      serviceAccountName: kube-proxy
      hostNetwork: true
      nodeSelector: {{kubernetes.io/os: linux}}
      tolerations:
      - {{operator: Exists}}
      containers:
      - name: kube-proxy
        image: {image}
        imagePullPolicy: IfNotPresent
        command:
        - /usr/local/bin/kube-proxy
        - --config=/var/lib/kube-proxy/config.conf
        - --hostname-override=$(NODE_NAME)
        env:
        - name: NODE_NAME
          valueFrom: {{fieldRef: {{fieldPath: spec.nodeName}}}}
        resources:
          requests: {{cpu: "0", memory: "0"}}
        volumeMounts:
        - {{name: kube-proxy, mountPath: /var/lib/kube-proxy}}
      volumes:
      - name: kube-proxy
        configMap: {{name: kube-proxy}}
"""


def coredns_manifest() -> str:
    """Return kubeadm's CoreDNS manifest: ServiceAccount, configuration, Deployment and the kube-dns Service."""
    return _COREDNS.format(coredns=COREDNS_VERSION, dns=DNS_ADDRESS)


def kube_proxy_manifest(pods: str = POD_CIDR) -> str:
    """Return kubeadm's kube-proxy manifest: ServiceAccount, configuration and DaemonSet. `pods` is the Pod CIDR."""
    return _PROXY.format(pods=pods, image=PROXY_IMAGE)


def addon_objects(
    names: Sequence[str] = ("coredns", "kube-proxy"), pods: str = POD_CIDR, version: str = VERSION
) -> list[object]:
    """Return the add-ons' objects in creation order. `pods` is the Pod CIDR."""
    texts = {"coredns": coredns_manifest(), "kube-proxy": kube_proxy_manifest(pods)}
    return [obj for name in names for obj in codec.decode_yaml(retagged(texts[name], version))]
