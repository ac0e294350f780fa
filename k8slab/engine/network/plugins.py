"""Network plugins that administrators apply after `kubeadm init`: kindnet (host routes) and Flannel (VXLAN).

The manifests match the projects' own, without the containers that only copy files onto the node. They request no CPU or
memory, so that a node has the same room for Pods with either plugin.
"""

from __future__ import annotations

from typing import NamedTuple

from k8slab.errors import K8sLabError
from k8slab.kube.api import codec

ROUTES, VXLAN, NONE, BUILTIN = "routes", "vxlan", "none", "builtin"
KINDNET_IMAGE = "docker.io/kindest/kindnetd:v20250512-df8de77b"
FLANNEL_IMAGE = "docker.io/flannel/flannel:v0.27.4"

_KINDNET = """apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {{name: kindnet}}
rules:
- apiGroups: [""]
  resources: [nodes, pods, namespaces]
  verbs: [list, watch, patch]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {{name: kindnet}}
roleRef: {{apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kindnet}}
subjects:
- {{kind: ServiceAccount, name: kindnet, namespace: kube-system}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{name: kindnet, namespace: kube-system}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: kindnet
  namespace: kube-system
  labels: {{tier: node, app: kindnet, k8s-app: kindnet}}
spec:
  selector:
    matchLabels: {{app: kindnet}}
  template:
    metadata:
      labels: {{tier: node, app: kindnet, k8s-app: kindnet}}
    spec:
      hostNetwork: true
      nodeSelector: {{kubernetes.io/os: linux}}
      tolerations:
      - {{operator: Exists}}
      serviceAccountName: kindnet
      containers:
      - name: kindnet-cni
        image: {image}
        env:
        - name: HOST_IP
          valueFrom: {{fieldRef: {{fieldPath: status.hostIP}}}}
        - name: POD_IP
          valueFrom: {{fieldRef: {{fieldPath: status.podIP}}}}
        - {{name: POD_SUBNET, value: {pods}}}
        resources:
          requests: {{cpu: "0", memory: "0"}}
        securityContext:
          capabilities: {{add: [NET_RAW, NET_ADMIN]}}
        volumeMounts:
        - {{name: cni-cfg, mountPath: /etc/cni/net.d}}
      volumes:
      - name: cni-cfg
        hostPath: {{path: /etc/cni/net.d}}
"""

_FLANNEL = """apiVersion: v1
kind: Namespace
metadata:
  name: kube-flannel
  labels: {{k8s-app: flannel, pod-security.kubernetes.io/enforce: privileged}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{name: flannel, namespace: kube-flannel, labels: {{k8s-app: flannel}}}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {{name: flannel, labels: {{k8s-app: flannel}}}}
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [get]
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [nodes/status]
  verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {{name: flannel, labels: {{k8s-app: flannel}}}}
roleRef: {{apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: flannel}}
subjects:
- {{kind: ServiceAccount, name: flannel, namespace: kube-flannel}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kube-flannel-cfg
  namespace: kube-flannel
  labels: {{tier: node, k8s-app: flannel, app: flannel}}
data:
  net-conf.json: |
    {{"Network": "{pods}", "EnableNFTables": false, "Backend": {{"Type": "vxlan"}}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: kube-flannel-ds
  namespace: kube-flannel
  labels: {{tier: node, app: flannel, k8s-app: flannel}}
spec:
  selector:
    matchLabels: {{app: flannel}}
  template:
    metadata:
      labels: {{tier: node, app: flannel, k8s-app: flannel}}
    spec:
      priorityClassName: system-node-critical
      hostNetwork: true
      nodeSelector: {{kubernetes.io/os: linux}}
      tolerations:
      - {{operator: Exists, effect: NoSchedule}}
      serviceAccountName: flannel
      containers:
      - name: kube-flannel
        image: {image}
        command: [/opt/bin/flanneld]
        args: [--ip-masq, --kube-subnet-mgr]
        resources:
          requests: {{cpu: "0", memory: "0"}}
        securityContext:
          privileged: false
          capabilities: {{add: [NET_ADMIN, NET_RAW]}}
        env:
        - name: POD_NAME
          valueFrom: {{fieldRef: {{fieldPath: metadata.name}}}}
        - name: POD_NAMESPACE
          valueFrom: {{fieldRef: {{fieldPath: metadata.namespace}}}}
        volumeMounts:
        - {{name: run, mountPath: /run/flannel}}
        - {{name: flannel-cfg, mountPath: /etc/kube-flannel/}}
      volumes:
      - name: run
        hostPath: {{path: /run/flannel}}
      - name: flannel-cfg
        configMap: {{name: kube-flannel-cfg}}
"""


class Plugin(NamedTuple):
    """A network plugin.

    Attributes:
        name: the project's name.
        manifest: the YAML that an administrator applies; `{pods}` is replaced by the Pod CIDR.
        image: the image of its DaemonSet.
        program: the process that runs on each node.
        enforces: true if the plugin enforces NetworkPolicies.
    """

    name: str
    manifest: str
    image: str
    program: str
    enforces: bool


PLUGINS = {
    ROUTES: Plugin("kindnet", _KINDNET, KINDNET_IMAGE, "kindnetd", True),
    VXLAN: Plugin("flannel", _FLANNEL, FLANNEL_IMAGE, "flanneld", False),
}
CHOICES = (*PLUGINS, NONE, BUILTIN)
OTHERS = {"calico/node": ROUTES, "cilium/cilium": ROUTES}
"""Third-party plugins that learners may apply, by image, each mapped to the most similar simulated plugin."""


class UnknownPluginError(K8sLabError):
    """Raised when a lab is created with an unknown network."""


def of_image(image: str) -> str:
    """Return the plugin type of an image, or an empty string if it is not a network plugin.

    >>> of_image("docker.io/kindest/kindnetd:v20250512-df8de77b"), of_image("docker.io/library/nginx:latest")
    ('routes', '')
    """
    name = image.partition("@")[0].rpartition(":")[0]
    known = {each.image.rpartition(":")[0].partition("/")[2]: kind for kind, each in PLUGINS.items()} | OTHERS
    return next((kind for part, kind in known.items() if name.endswith(part)), "")


def name_of(kind: str, image: str = "") -> str:
    """Return the name of the project behind a plugin type and its image, or "" if there is no plugin.

    >>> name_of("routes"), name_of("routes", "docker.io/calico/node:v3.28.2")
    ('kindnet', 'calico')
    """
    usual = PLUGINS[kind].name if kind in PLUGINS else ""
    return next((part.partition("/")[0] for part in OTHERS if part in image), usual)


def checked(network: str) -> str:
    """Validate a network name and return it. Raise UnknownPluginError if it is unknown."""
    if network not in CHOICES:
        raise UnknownPluginError(f"there is no network {network!r}: choose from {', '.join(CHOICES)}")
    return network


def default_network(components: object = None) -> str:
    """Return the default network of a new cluster. A cluster with only some components has no add-ons."""
    return ROUTES if components is None else BUILTIN


def plugin_manifest(network: str, pods: str = "10.244.0.0/16") -> str:
    """Return a network plugin's YAML manifest: kindnet for `routes`, Flannel for `vxlan`.

    Raise UnknownPluginError otherwise.
    """
    plugin = PLUGINS.get(network)
    if plugin is None:
        raise UnknownPluginError(f"there is no network plugin {network!r}: choose from {', '.join(PLUGINS)}")
    return plugin.manifest.format(image=plugin.image, pods=pods)


def objects(text: str) -> list[object]:
    """Decode the objects of a manifest, in order."""
    return list(codec.decode_yaml(text))
