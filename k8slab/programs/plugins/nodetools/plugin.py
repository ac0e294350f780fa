"""The plugin manifest of the node tools."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ServerSpec

load = Loader(__package__)

PLUGIN = Plugin(
    packages={
        "strace": load.commands({"system.strace": "strace"}),
        "openssh": load.commands({"system.ssh_keys": "ssh-keygen=keygen"}),
        "debian": load.commands({"system.inventory": "lsblk findmnt"}),
        "etcd": load.aliases("etcd.etcdctl:command", "etcdctl etcdutl"),
        "kube-bench": load.commands({"security.kube_bench": "kube-bench=kube_bench"}),
        "kubectl": load.commands({"kubectl": "kubectl"}),
        "kustomize": load.commands({"kustomize": "kustomize"}),
        "machine": load.commands(
            {
                "cri.containerd": "containerd ctr nerdctl runc",
                "cri.crictl": "crictl",
                "docker.command": "docker podman=docker buildah=docker docker-compose=docker",
                "etcd.etcdctl": "etcdctl=command etcdutl=command",
                "helm": "helm",
                "kubeadm.command": "kubeadm",
                "kubectl": "kubectl",
                "kubectx": "kubectx kubens",
                "kustomize": "kustomize",
                "local_clusters": "kind k3d microk8s k3s=microk8s k=kubectl microk8s.kubectl=kubectl",
                "minikube": "minikube",
                "netfilter.conntrack": """
                    conntrack bridge ipvsadm arp route netstat ss=netstat fuser dmesg=messages
                """,
                "netfilter.iptables": """
                    ip iptables ip6tables=iptables iptables-save=save iptables-restore=restore nft
                """,
                "netfilter.netns": "ping",
                "netfilter.ufw": "ufw",
                "security.apparmor": """
                    apparmor_parser=load aa-status=status apparmor_status=status aa-enabled=enabled aa-enforce=mode
                    aa-complain=mode aa-disable=mode aa-genprof=learn aa-logprof=learn
                """,
                "security.kube_bench": "kube-bench=kube_bench",
                "security.kubesec": "kubesec",
                "security.sbom": "bom",
                "security.scanners": "trivy falco=watcher sysdig=watcher tracee=watcher",
                "security.visudo": "visudo",
                "system.host": """
                    hostname ssh reboot kubelet gpg lsb_release=release hostnamectl=release whereis apt-key=keys
                    add-apt-repository=keys
                """,
                "system.inventory": """
                    lsblk findmnt blkid timedatectl last lastb=last vmstat fdisk resolvectl loginctl lsns
                    systemd-analyze=analyze lsmem
                """,
                "system.kernel_modules": "lsmod modinfo modprobe",
                "system.resources": """
                    ps top df free nproc=processors lscpu=processors mkswap swapon=swap swapoff=swap
                """,
                "system.scp": "scp",
                "system.ssh_keys": "ssh-keygen=keygen ssh-copy-id=copy_id",
                "systemd.journalctl": "journalctl",
                "systemd.systemctl": "systemctl service",
            }
        ),
        "netfilter": load.commands(
            {
                "netfilter.conntrack": "conntrack bridge ipvsadm",
                "netfilter.iptables": """
                    iptables ip6tables=iptables iptables-save=save iptables-restore=restore nft
                """,
            }
        ),
        "trivy": load.commands({"security.scanners": "trivy"}),
    },
    servers={"etcd": ServerSpec(administered=f"{load.package}.etcd.server")},
    help_texts={"components": load("component_help:help_of")},
)
