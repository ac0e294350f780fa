"""The reader of Killercoda scenarios: a folder with `index.json`."""

from __future__ import annotations

import posixpath
import re
import shlex
from fnmatch import fnmatchcase
from pathlib import Path

import msgspec

from k8slab.course.importer.markdown_blocks import LessonPage
from k8slab.course.importer.material import Folder, Material, MaterialError, MaterialPage
from k8slab.course.importer.scripts import StepScripts

INDEX = "index.json"
#: Killercoda's control plane node runs ordinary Pods, its default StorageClass is local-path, and its shell knows `k`.
_PREPARE = """\
kubectl taint node "$(hostname)" node-role.kubernetes.io/control-plane-
kubectl delete storageclass standard
kubectl apply -f - <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local-path, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
EOF
alias k=kubectl
"""


class _Page(msgspec.Struct, rename="camel"):
    title: str = ""
    text: str = ""
    verify: str = ""
    background: str = ""
    foreground: str = ""
    course_data: str = ""
    code: str = ""


class _Asset(msgspec.Struct):
    file: str
    target: str
    chmod: str = ""


class _Details(msgspec.Struct):
    intro: _Page = msgspec.field(default_factory=_Page)
    steps: list[_Page] = []
    finish: _Page = msgspec.field(default_factory=_Page)
    assets: dict[str, list[_Asset]] = {}


class _Index(msgspec.Struct):
    title: str
    description: str = ""
    time: str | int = ""
    details: _Details = msgspec.field(default_factory=_Details)
    backend: dict[str, object] = {}


def read_scenario(root: Path, name: str) -> Material:
    """Read the scenario in a folder. Raises K8sLabError."""
    folder = Folder(root)
    try:
        index = msgspec.json.decode(folder.read(INDEX), type=_Index)
    except (msgspec.MsgspecError, RecursionError) as error:
        raise MaterialError(f"{root / INDEX} is not a Killercoda scenario: {error}") from None
    details, image = index.details, str(index.backend.get("imageid", ""))
    nodes = ["controlplane", "node01"] if "2nodes" in image else ["controlplane"]
    pages = (details.intro, *details.steps, details.finish)
    steps = [_step(folder, page) for page in pages]
    steps[0].scripts.prepare = _PREPARE
    minutes = re.search(r"(\d{1,3}) *(?:min|$)", str(index.time))
    material = Material(folder, name, index.title, steps, nodes, int(minutes[1]) if minutes else 0)
    if not image.startswith("kubernetes-kubeadm"):
        material.warnings.append(f"{INDEX}: the image {image!r} is not simulated, so the lesson has a kubeadm cluster")
    for host, assets in details.assets.items():
        if host != "host01":
            material.warnings.append(f"{INDEX}: the assets of {host} are left out")
        for asset in assets if host == "host01" else ():
            _add_asset(material, asset)
    material.fill(steps[0], LessonPage(index.description, needs_marker=True))
    for step, page in zip(steps, pages, strict=True):
        # Unmarked code in a step with a check is an example or the answer, so it must not run with the other cells.
        text = folder.read(page.text) if page.text else ""
        material.fill(step, LessonPage(text, needs_marker=bool(step.scripts.verify), follows_markers=True))
    return material


def _step(folder: Folder, page: _Page) -> MaterialPage:
    names = (page.background or page.course_data, page.foreground or page.code, page.verify)
    background, foreground, verify = (folder.read(name) if name else "" for name in names)
    scripts = StepScripts(" ".join(page.title.split()), background=background, foreground=foreground, verify=verify)
    return MaterialPage(page.text or INDEX, [], scripts)


def _add_asset(material: Material, asset: _Asset) -> None:
    names = [name for name in material.folder.below("assets") if _matches(name, asset.file)]
    if not names:
        material.warnings.append(f"{INDEX}: no file in assets/ matches {asset.file!r}")
    for name in names:
        target = posixpath.normpath(posixpath.join("/root", re.sub(r"^~", "/root", asset.target), name))
        if material.add_file(f"assets/{name}", target) and asset.chmod:
            material.steps[0].scripts.prepare += shlex.join(["chmod", asset.chmod, target]) + "\n"


def _matches(name: str, pattern: str) -> bool:
    """Return whether a file or one of its folders matches a pattern in which `**` is any number of folders."""
    parts, matched = name.split("/"), {0}
    for word in posixpath.normpath(pattern).split("/"):
        if word == "**" and matched:
            matched = set(range(min(matched), len(parts) + 1))
        else:
            matched = {at + 1 for at in matched if at < len(parts) and fnmatchcase(parts[at], word)}
    return bool(matched)
