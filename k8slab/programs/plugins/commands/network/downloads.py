"""Simulated downloads of released tools: the files run the lab's own version of each tool.

Courses install their tools from the Internet, but a lab cannot run them. A simulated archive, package or installer
provides copies of the lab's own programs, with the same paths and names as the real one.
"""

from __future__ import annotations

import hashlib
import io
import re
import tarfile
import zipfile
from functools import lru_cache
from typing import NamedTuple
from urllib.parse import unquote

from k8slab.programs.plugins.commands.unix.compressors import packed
from k8slab.programs.runtime.filesystem import BINARY
from k8slab.programs.runtime.internet import PLACEHOLDER_MANIFEST

PACKAGE = "!<arch>\ndebian-binary   "
"""The first bytes of a Debian package."""
ENDINGS = {".tar.gz": "gz", ".tgz": "gz", ".tar.xz": "xz", ".tar.bz2": "bz2", ".zip": "zip", ".deb": "deb"}
SUMS = re.compile(r"\.(sha(?:1|256|512))(sum)?$")
STABLE = re.compile(r"(?:stable|latest)(?:-1)?(?:\.(\d+))?\.txt$")
PLATFORM = re.compile(r"[-_.](?=v?\d|latest|(?i:linux|darwin|windows|amd64|arm64|x86_64|all\b))")
"""Matches the end of the program name in a file name, where the version, OS and architecture begin."""
BUILT = re.compile(r"/bin/linux/|(?i:linux|amd64|x86_64)")
INSTALLER = re.compile(r"(?:get[-_](?!pip)|install_)([a-z]+)(?:-\d)?(?:\.sh)?$")
NOTHING = "k8slab: downloads are not simulated"
_PLUGINS = "bandwidth bridge dhcp firewall host-device host-local ipvlan loopback macvlan portmap ptp static vlan vrf"
LAYOUTS = {
    "cni-plugins": ("./", _PLUGINS),
    "containerd": ("bin/", "containerd containerd-shim-runc-v2 ctr"),
    "etcd": ("{stem}/", "etcd etcdctl etcdutl"),
    "helm": ("linux-amd64/", "helm"),
    "krew": ("./", "krew-linux_amd64"),
    "kubernetes-client": ("kubernetes/client/bin/", "kubectl kubectl-convert"),
    "kubernetes-node": ("kubernetes/node/bin/", "kube-proxy kubeadm kubectl kubelet"),
    "kubernetes-server": (
        "kubernetes/server/bin/",
        "kube-apiserver kube-controller-manager kube-proxy kube-scheduler kubeadm kubectl kubelet",
    ),
    "velero": ("{stem}/", "velero"),
}
"""The folder and the programs in each archive that does not hold just one program of the same name."""


class Published(NamedTuple):
    """The parts of a release file's name: program, version, stem and archive format."""

    name: str
    version: str
    stem: str
    form: str


def _read(file: str) -> Published:
    """
    >>> _read("kube-bench_0.3.1_linux_amd64.deb")
    Published(name='kube-bench', version='0.3.1', stem='kube-bench_0.3.1_linux_amd64', form='deb')
    >>> _read("runc.amd64").name, _read("etcd-v3.5.4-linux-amd64.tar.gz").form
    ('runc', 'gz')
    """
    ending = next((each for each in ENDINGS if file.endswith(each)), "")
    stem = file.removesuffix(ending)
    version = re.search(r"[-_]v?(\d+(?:\.\d+)+)", stem)
    return Published(PLATFORM.split(stem)[0], version[1] if version else "1", stem, ENDINGS.get(ending, ""))


def program(name: str) -> str:
    """Return the content of an executable file that runs one of the lab's programs, even when copied."""
    return f"{BINARY}{name}\0"


@lru_cache(maxsize=64)
def published(path: str, host: str) -> str | None:
    """Return the content of a release file on an Internet host, or None for any other page.

    Args:
        path: the URL's path.
        host: the host name, which can determine what an installer script installs.
    """
    path = unquote(path.partition("?")[0])
    file = path.rpartition("/")[2]
    if found := STABLE.fullmatch(file):
        from k8slab.programs.plugins.nodetools.system.kubernetes_packages import FIRST

        return f"v1.{found[1]}.0" if found[1] else f"v{FIRST}"
    if found := SUMS.search(file):
        of = published(path.removesuffix(found[0]), host)
        digest = hashlib.new(found[1], (of or "").encode("utf-8", "surrogateescape")).hexdigest()
        return None if of is None else f"{digest}  {file[: found.start()]}\n" if found[2] else digest
    if installed := _installed(path, file, host):
        return _installer(installed)
    if file.endswith((".yaml", ".yml")):
        return PLACEHOLDER_MANIFEST
    if re.search(r"^/repos/.*/releases/latest$", path):
        return '{\n  "tag_name": "v1.0.0",\n  "name": "v1.0.0"\n}\n'
    if file.endswith(".sh") or re.match(r"download[A-Z]", file):
        return f"#!/bin/sh\necho '{NOTHING}: the script {file} is not here' >&2\nexit 1\n"
    known = _read(file)
    if known.form == "deb":
        return f"{PACKAGE}\nPackage: {known.name}\nVersion: {known.version}\n"
    if known.form:
        return _archive(known)
    return program(known.name) if "." not in known.name and file and BUILT.search(path) else None


def is_tool(path: str, host: str) -> bool:
    """Return whether a URL is the program, installer or checksum of a tool that the lab has its own version of."""
    from k8slab.programs.runtime.packages import anywhere

    path = SUMS.sub("", unquote(path.partition("?")[0]))
    file = path.rpartition("/")[2]
    is_built = BUILT.search(path) and not file.endswith((".yaml", ".yml", ".sh")) and published(path, host)
    name = _installed(path, file, host) or (_read(file).name if is_built else "")
    return bool(name) and (name in LAYOUTS or anywhere(name) is not None)


def _archive(known: Published) -> str:
    folder, names = LAYOUTS.get(known.name, ("", known.name))
    files = {folder.format(stem=known.stem) + name: program(name) for name in names.split()}
    buffer = io.BytesIO()
    if known.form == "zip":
        with zipfile.ZipFile(buffer, "w") as zipped:
            for name, text in files.items():
                zipped.writestr(zipfile.ZipInfo(name), text)
        return buffer.getvalue().decode("utf-8", "surrogateescape")
    with tarfile.open(fileobj=buffer, mode="w", format=tarfile.USTAR_FORMAT) as archive:
        if folder:
            top = tarfile.TarInfo(folder.format(stem=known.stem))
            top.type, top.mode = tarfile.DIRTYPE, 0o755
            archive.addfile(top)
        for name, text in files.items():
            member = tarfile.TarInfo(name)
            member.size, member.mode = len(text.encode()), 0o755
            archive.addfile(member, io.BytesIO(text.encode()))
    return packed(buffer.getvalue(), known.form).decode("utf-8", "surrogateescape")


def _installed(path: str, file: str, host: str) -> str:
    """Return the program that the installer script at a URL installs, or "" if it is not an installer."""
    from k8slab.programs.runtime.packages import anywhere

    if found := INSTALLER.fullmatch(file):
        return found[1]
    if path in ("", "/") and host.startswith("get."):
        return host.split(".")[1]
    if file == "install.sh":
        return next((each for each in path.split("/")[::-1] if anywhere(each) is not None), "")
    return ""


def _installer(name: str) -> str:
    """Return a script that installs one program into /usr/local/bin, or the directory given with `-b`."""
    text = "".join(f"\\{ord(letter):03o}" for letter in program(name))
    place = '"$PWD"' if name == "kustomize" else "/usr/local/bin"
    return (
        f"#!/bin/sh\nplace={place}\n"
        'while [ $# -gt 0 ]; do\n  case "$1" in -b) place="$2"; shift ;; esac\n  shift\ndone\n'
        f'mkdir -p "$place"\nprintf \'{text}\' > "$place/{name}"\nchmod 755 "$place/{name}"\n'
        f'echo "{name} installed into $place/{name}"\n'
    )
