"""The node's file system as seen by hostPath volumes (pkg/volume/hostpath)."""

from __future__ import annotations

from collections.abc import Callable

from k8slab.engine.kubelet.volumes.setup import MountError
from k8slab.kube.api import core_v1 as core

STORES = (
    *("io.containerd.content.v1.content", "io.containerd.grpc.v1.cri", "io.containerd.metadata.v1.bolt"),
    *("io.containerd.runtime.v2.task", "io.containerd.snapshotter.v1.overlayfs", "tmpmounts"),
)
DIRECTORIES = (
    *("/", "/bin", "/boot", "/dev", "/dev/net", "/dev/shm", "/etc"),
    *("/etc/cni/net.d", "/etc/kubernetes", "/etc/kubernetes/manifests", "/etc/kubernetes/pki", "/etc/modprobe.d"),
    *("/etc/modules-load.d", "/etc/ssl", "/etc/ssl/certs", "/etc/sysctl.d", "/etc/systemd", "/etc/systemd/system"),
    *("/etc/udev", "/home", "/lib", "/lib/modules", "/lib/systemd", "/media", "/mnt"),
    *("/opt", "/opt/cni/bin", "/proc", "/root", "/run", "/run/containerd", "/run/lock"),
    *("/run/systemd", "/run/udev", "/sbin", "/srv", "/sys", "/sys/bus/pci", "/sys/class"),
    *("/sys/devices", "/sys/firmware", "/sys/fs/bpf", "/sys/fs/cgroup", "/sys/kernel/debug", "/sys/kernel/tracing"),
    *("/tmp", "/usr", "/usr/bin", "/usr/lib", "/usr/local", "/usr/local/bin", "/usr/sbin"),
    *("/usr/share", "/usr/src", "/var", "/var/cache", "/var/lib", "/var/lib/containerd", "/var/lib/etcd"),
    *(f"/var/lib/containerd/{part}" for part in STORES),
    *("/var/lib/kubelet", "/var/lib/kubelet/device-plugins", "/var/lib/kubelet/pki", "/var/lib/kubelet/plugins"),
    *("/var/lib/kubelet/plugins_registry", "/var/lib/kubelet/pod-resources", "/var/lib/kubelet/pods", "/var/log"),
    *("/var/log/containers", "/var/log/journal", "/var/log/pods", "/var/run", "/var/tmp"),
)
FILES = (
    *("/etc/fstab", "/etc/group", "/etc/hostname", "/etc/hosts", "/etc/localtime", "/etc/machine-id"),
    *("/etc/os-release", "/etc/passwd", "/etc/resolv.conf", "/etc/shadow", "/etc/ssl/certs/ca-certificates.crt"),
    "/etc/timezone",
)
RUNTIME = ("/run/containerd/containerd.sock", "/var/run/containerd/containerd.sock")
SOCKETS = (
    *(*RUNTIME, "/run/dbus/system_bus_socket", "/var/run/dbus/system_bus_socket"),
    *("/var/lib/kubelet/device-plugins/kubelet.sock", "/var/lib/kubelet/pod-resources/kubelet.sock"),
)
CHARACTERS = ("/dev/fuse", "/dev/kmsg", "/dev/net/tun", "/dev/null", "/dev/random", "/dev/urandom", "/dev/zero")
FURNISHED = (
    *("/proc/", "/sys/", "/lib/modules/", "/usr/share/zoneinfo", "/usr/share/ca-certificates", "/usr/lib/os-release"),
    *("/run/netns", "/var/run/netns", "/run/xtables.lock", "/run/log/journal", "/run/dbus", "/var/run/dbus"),
)
"""System paths that the lab does not model fully. They are assumed to have the type that a Pod expects."""
WORDS = {
    "Directory": ("directory", "is not a directory"),
    "File": ("file", "is not a file"),
    "Socket": ("socket", "is not a socket file"),
    "CharDevice": ("char", "is not a character device"),
    "BlockDevice": ("block", "is not a block device"),
}


class HostPaths:
    """The file types of a node's paths. The files that Pods write there are kept in `storage`.

    Attributes:
        kinds: `directory`, `file`, `socket` or `char`, by path.
    """

    __slots__ = ("kinds",)

    def __init__(self) -> None:
        self.kinds = {
            **dict.fromkeys(DIRECTORIES, "directory"),
            **dict.fromkeys(FILES, "file"),
            **dict.fromkeys(SOCKETS, "socket"),
            **dict.fromkeys(CHARACTERS, "char"),
        }

    def mount(self, volume: core.Volume, is_file: Callable[[str], bool], has_files: Callable[[str], bool]) -> str:
        """Check or create a hostPath, and return its path. Raises MountError if its type does not match.

        Args:
            volume: the hostPath volume.
            is_file: returns whether the node has a file at a path.
            has_files: returns whether the node has anything in a directory.
        """
        path, type_ = self.clean(volume.hostPath.path), volume.hostPath.type or ""
        kind = self.kinds.get(path) or ("file" if is_file(path) else None)
        if kind is None and type_ in ("Directory", "File") and path.startswith(FURNISHED):
            kind = self.kinds[path] = WORDS[type_][0]
        if type_ in ("DirectoryOrCreate", "FileOrCreate"):
            wanted = "directory" if type_ == "DirectoryOrCreate" else "file"
            if kind is None and wanted == "file" and not self._has_parent(path, has_files):
                reason = f"open {path}: no such file or directory"
                raise MountError(f'MountVolume.SetUp failed for volume "{volume.name}" : {reason}')
            if kind is None:
                self.kinds[path] = wanted
            elif kind != wanted:
                raise _refused(volume.name, path, f"is not a {wanted}")
        elif type_ in WORDS and kind != WORDS[type_][0]:
            raise _refused(volume.name, path, WORDS[type_][1])
        elif kind is None:
            self.kinds[path] = "directory"  # The runtime creates a missing path as a directory.
        return path

    def _has_parent(self, path: str, has_files: Callable[[str], bool]) -> bool:
        parent = path.rpartition("/")[0]
        is_known = any(f"{each}/".startswith(parent + "/") for each in self.kinds)
        return is_known or path.startswith(FURNISHED) or has_files(parent)

    @staticmethod
    def clean(path: str) -> str:
        """Normalize a path by removing trailing slashes.

        >>> HostPaths.clean("/data/")
        '/data'
        """
        return path.rstrip("/") or "/"


def _refused(volume: str, path: str, what: str) -> MountError:
    return MountError(f'MountVolume.SetUp failed for volume "{volume}" : hostPath type check failed: {path} {what}')
