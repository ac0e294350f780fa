"""The check that the version and the changelog describe the same release."""

from __future__ import annotations

import re
from datetime import date

from packaging.version import Version


def problem(version: str, changelog: str, today: date) -> str:
    """Return why this version cannot be released, or ""."""
    if not re.fullmatch(r"\d+\.\d+\.\d+", version):
        return f"{version} is not the version of a release: set __version__ in k8slab/__init__.py"
    heading, text, *earlier = re.split(r"^## (.*)\n", changelog, flags=re.M)[1:]
    advice = f"begin CHANGELOG.md with the section '## {version} ({today})'"
    dated = re.fullmatch(rf"{re.escape(version)} \((.*)\)", heading)
    try:
        if date.fromisoformat(dated[1] if dated else "") > today:
            return f"the date in {heading!r} is in the future: {advice}"
    except ValueError:
        return f"the first section is {heading!r}: {advice}"
    if any(Version(one.split()[0]) >= Version(version) for one in earlier[::2]):
        return f"{version} is not later than every release in CHANGELOG.md, so pip would not install it: raise it"
    return "" if text.strip() else f"the section {heading!r} is empty: list the changes"
