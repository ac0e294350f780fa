"""Write the lists of flags and fields in docs/limits.md from the table in `k8slab/kubelet/config/flag_support.py`.

Usage: python tools/generate_limits.py
"""

from __future__ import annotations

import textwrap
from collections.abc import Iterable
from pathlib import Path

from k8slab.cluster.controlplane.flags import FLAGS
from k8slab.kubelet.config import field_types, flags
from k8slab.kubelet.config.configuration import KIND
from k8slab.kubelet.config.flag_support import SUPPORT

PAGE = Path(__file__).parent.parent / "docs" / "limits.md"
MARKER = "<!-- tools/generate_limits.py writes the rest of this page. -->\n"
KNOWN = {
    **{program: set(names.split()) for program, names in FLAGS.items()},
    "kubelet": flags.SWITCHES | flags.VALUED,
    KIND: field_types.TYPES.keys() - field_types.STRUCTS.keys() - {"apiVersion", "kind"},
}
"""All settings that a component accepts, for the sections whose list the source has."""


def page() -> str:
    """Return the page as it should be: its own introduction, then one section for each row of the table."""
    parts = [PAGE.read_text(encoding="utf-8").partition(MARKER)[0] + MARKER]
    for section, support in SUPPORT.items():
        prefix = "" if section.endswith("Configuration") else "--"
        simulated = support.simulated.split()
        items = [f"**Simulated:** {_listed(simulated, prefix)}."]
        items += [f"**Partly simulated:** `{prefix}{name}`: {text}." for name, (_, text) in support.partly.items()]
        others = KNOWN.get(section, set()) - {*simulated, *support.partly}
        items.append(f"**Not simulated:** {_listed(others, prefix) or 'all others'}.")
        wrapper = textwrap.TextWrapper(120, "- ", "  ", break_long_words=False, break_on_hyphens=False)
        parts.append(f"### {section}\n\n" + "".join(wrapper.fill(item) + "\n" for item in items))
    return "\n".join(parts)


def _listed(names: Iterable[str], prefix: str) -> str:
    return ", ".join(f"`{prefix}{name}`" for name in sorted(names))


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
