"""containerd's configuration file."""

from __future__ import annotations

from collections.abc import Mapping

from k8slab.base.lazy import lazy_imports

with lazy_imports(globals()):
    import tomllib

NO_CRI = "Unimplemented desc = unknown service runtime.v1.RuntimeService"
LOADED = "/run/containerd/config.toml"
"""The path of the configuration that containerd last started with.

The file is absent while the configuration is unchanged.
"""
CONFIGURATION = "/etc/containerd/config.toml"
USUAL = """version = 3
root = '/var/lib/containerd'
state = '/run/containerd'
oom_score = 0
imports = ['/etc/containerd/conf.d/*.toml']

[grpc]
  address = '/run/containerd/containerd.sock'
  uid = 0
  gid = 0

[plugins]
  [plugins.'io.containerd.cri.v1.images']
    snapshotter = 'overlayfs'
    max_concurrent_downloads = 3

    [plugins.'io.containerd.cri.v1.images'.pinned_images]
      sandbox = 'registry.k8s.io/pause:3.10.1'

    [plugins.'io.containerd.cri.v1.images'.registry]
      config_path = '/etc/containerd/certs.d:/etc/docker/certs.d'

  [plugins.'io.containerd.cri.v1.runtime']
    enable_selinux = false
    max_container_log_line_size = 16384
    disable_apparmor = false
    enable_cdi = true

    [plugins.'io.containerd.cri.v1.runtime'.containerd]
      default_runtime_name = 'runc'

      [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes]
        [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
          runtime_type = 'io.containerd.runc.v2'
          sandboxer = 'podsandbox'

          [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
            BinaryName = ''
            Root = ''
            SystemdCgroup = false

    [plugins.'io.containerd.cri.v1.runtime'.cni]
      bin_dirs = ['/opt/cni/bin']
      conf_dir = '/etc/cni/net.d'
"""
"""The output of `containerd config default`, reduced to the parts that are commonly changed for Kubernetes."""


def complaint(text: str) -> str:
    """Return containerd's startup error for an invalid configuration, or "" if it is valid."""
    try:
        tomllib.loads(text)
    except tomllib.TOMLDecodeError as error:
        return f"containerd: failed to load TOML: {CONFIGURATION}: {error}"
    return ""


def is_without_cri(files: Mapping[str, str]) -> bool:
    """Return whether containerd runs with the CRI plugin disabled, as in Docker's package."""
    text = str(files.get(LOADED, ""))
    disabled = () if complaint(text) else tomllib.loads(text).get("disabled_plugins", ())
    return isinstance(disabled, list) and any(name in ("cri", "io.containerd.grpc.v1.cri") for name in disabled)
