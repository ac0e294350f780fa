"""Software bills of materials (SBOMs) for `trivy` and `bom`, built from an image's known packages."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.nodetools.cri import list_commands
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.options import parse
from k8slab.programs.runtime.packages import packages_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
CYCLONEDX, SPDX = "cyclonedx", "spdx-json"
TAGGED = "spdx"
FORMS = (CYCLONEDX, SPDX, TAGGED)


def refusal(shell: Context, image: str) -> str:
    """Return the pull error if an image is neither on the node nor in its registry, and otherwise ""."""
    if not shell.is_machine:
        return ""
    there = list_commands.known_image(shell, image) is not None
    return "" if there else str(shell.ask(node_queries.PullError(image)))


def bill(shell: Context, image: str, form: str, tool: str) -> str:
    """Return an image's SBOM in one of `FORMS`."""
    now, packages = rfc3339(shell.wall + shell.now), sorted(packages_of(image))
    if form == CYCLONEDX:
        parts = [{"type": "library", "name": name, "bom-ref": f"pkg:generic/{name}"} for name in packages]
        about = {"timestamp": now, "tools": {"components": [{"type": "application", "name": tool}]},
                 "component": {"type": "container", "name": image, "bom-ref": image}}  # fmt: skip
        data: dict[str, Any] = {"bomFormat": "CycloneDX", "specVersion": "1.6", "version": 1, "metadata": about}
        return json.dumps({**data, "components": parts}, indent=2) + "\n"
    if form == TAGGED:
        head = f"SPDXVersion: SPDX-2.3\nDataLicense: CC0-1.0\nSPDXID: SPDXRef-DOCUMENT\nDocumentName: {image}\n"
        head += f"Creator: Tool: {tool}\nCreated: {now}\n"
        return head + "".join(f"\nPackageName: {name}\nSPDXID: SPDXRef-Package-{name}\n" for name in [image, *packages])
    listed = [{"SPDXID": f"SPDXRef-Package-{name}", "name": name} for name in [image, *packages]]
    about = {"created": now, "creators": [f"Tool: {tool}"]}
    data = {"SPDXID": "SPDXRef-DOCUMENT", "name": f"SBOM-SPDX-{image}", "spdxVersion": "SPDX-2.3"}
    return json.dumps({**data, "creationInfo": about, "dataLicense": "CC0-1.0", "packages": listed}, indent=2) + "\n"


def form_of(text: str) -> str:
    """Return the format of an SBOM, or "" if the text is not an SBOM."""
    try:
        data = json.loads(text)
    except ValueError:
        return TAGGED if text.startswith("SPDXVersion:") else ""
    known = {"bomFormat": CYCLONEDX, "spdxVersion": SPDX}
    return next((form for key, form in known.items() if isinstance(data, dict) and key in data), "")


def bom(shell: Context, argv: Argv) -> int:
    """Run `bom generate --image NAME`, with --format and --output, or `bom document outline FILE`."""
    options = parse(shell, argv, "i:o:f:l:n:c:d:", {
        "image": "i", "output": "o", "format": "f", "license": "l", "namespace": "n", "config": "c", "dirs": "d",
        "log-level": "l",
    })  # fmt: skip
    if options.words[:1] == ["version"]:
        shell.write("bom v0.6.0\n")
        return 0
    if options.words[:2] == ["document", "outline"] and len(options.words) == 3:
        return _outline(shell, options.words[2])
    if options.words[:1] != ["generate"] or "i" not in options:
        shell.write(
            "Usage:\n  bom generate --image IMAGE [--format json] [--output FILE]\n  bom document outline FILE\n"
        )
        return int(bool(options.words))
    image = options.get("i")
    if refused := refusal(shell, image):
        shell.complain(f"FATA generating doc: generating SPDX package from image ref {image}: {refused}")
        return 1
    text = bill(shell, image, SPDX if options.get("f") == "json" else TAGGED, "bom-v0.6.0")
    if "o" in options:
        shell.store(shell.path(options.get("o")), text)
    else:
        shell.write(text)
    return 0


def _outline(shell: Context, name: str) -> int:
    text = str(shell.files.get(shell.path(name), ""))
    if form_of(text) != SPDX:
        shell.complain(f"FATA opening doc: {name} is no SPDX document in JSON")
        return 1
    data = json.loads(text)
    packages = [each["name"] for each in data["packages"]]
    shell.write(f" 📂 SPDX Document {data['name']}\n  │ \n  │ 📦 DESCRIBES 1 Packages\n  │ \n  ├ {packages[0]}\n")
    shell.write("".join(f"  │  ├ CONTAINS PACKAGE {each}\n" for each in packages[1:]))
    return 0
