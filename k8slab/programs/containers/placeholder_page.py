"""The page of a placeholder server: text for most clients, and a card in the colour of the image's tag for browsers."""

from __future__ import annotations

import re
from html import escape
from textwrap import indent
from zlib import crc32

import msgspec

from k8slab.programs.runtime.origin import Origin

HUES = {"red": 0, "orange": 28, "yellow": 52, "canary": 52, "green": 130, "blue": 212, "purple": 275, "pink": 325}
_VERSION = re.compile(r"v?(\d+)(?:\.(\d+))?(?:\.(\d+))?")
_CSS = """:root{color-scheme:light dark}
main{max-width:560px;margin:0 auto;border:1px solid #8885;border-radius:12px;overflow:hidden;
 font:14px/1.5 system-ui,sans-serif;overflow-wrap:anywhere}
header,.facts{display:flex;flex-wrap:wrap;align-items:center;gap:0 16px}header{padding:12px 16px;color:#14161a}
header p{flex:1 220px}h1{margin:0;font-size:28px}p{margin:0;font-size:13px}
section{padding:7px 16px}section+section{border-top:1px solid #8883}h2{margin:0;font-size:12px}
h2,span{color:var(--k8s-muted,GrayText)}b{font-weight:600}
pre{margin:0;font:13px/1.5 ui-monospace,Menlo,Consolas,monospace;white-space:pre-wrap}
pre.file{margin:2px 0 6px;padding:4px 10px;border-radius:6px;background:#8882}"""


class Configuration(msgspec.Struct, frozen=True, omit_defaults=True):
    """What Kubernetes gave a container, without the values of Secrets. `files` holds the contents by path."""

    arguments: tuple[str, ...] = ()
    variables: tuple[str, ...] = ()
    secrets: tuple[str, ...] = ()
    files: dict[str, str] = {}


class PlaceholderPage:
    """A placeholder's page. Its text is built once, so that a request costs the same whatever the page shows.

    Args:
        image: the image name in the Pod's spec.
        summary: the first lines: the image with a remark, and then facts as `Name: value`.
        reason: why the image's own program does not run, or "".
        configuration: the container's configuration.
    """

    def __init__(self, image: str, summary: str, reason: str, configuration: Configuration) -> None:
        self.image, self.summary, self.reason = image, summary, reason
        self.show(configuration)

    def show(self, configuration: Configuration) -> None:
        """Replace the configuration on the page."""
        self.configuration = configuration
        files = [f"{path}\n{indent(text, '  ')}".rstrip() for path, text in configuration.files.items()]
        sections = [*self._lists(), ("ConfigMap files", files)]
        parts = ["\n".join((f"{title}:", *(indent(row, "  ") for row in rows))) for title, rows in sections if rows]
        self.text = self.summary + "".join(f"\n{part}\n" for part in (self.reason, *parts) if part)

    def _lists(self) -> list[tuple[str, tuple[str, ...]]]:
        shown = self.configuration
        return [("Arguments", shown.arguments), ("Variables", shown.variables), ("Mounted Secrets", shown.secrets)]

    def html(self, title: str = "") -> str:
        """Return the page as a card. `title` is HTML, and replaces the image's name as the document's title."""
        first, *lines = escape(self.summary).splitlines()
        facts = (line.partition(" ") for line in lines)
        row = "".join(f"<p><span>{name}</span> <b>{value}</b></p>" for name, _, value in facts)
        sections = [f'<div class="facts">{row}</div>']
        reason = re.sub("`([^`]*)`", r"<code>\1</code>", escape(self.reason))
        sections += [f"<h2>Why a placeholder runs</h2><p>{reason}</p>"] if reason else []
        for name, rows in self._lists():
            sections += [f"<h2>{name}</h2>" + "".join(f"<pre>{escape(one)}</pre>" for one in rows)] if rows else []
        files = "".join(
            f"<pre><b>{escape(path)}</b></pre>" + (text and f'<pre class="file">{escape(text)}</pre>')
            for path, text in self.configuration.files.items()
        )
        sections += [f"<h2>ConfigMap files</h2>{files}"] if files else []
        tag = Origin(self.image).tag
        return (
            f'<!DOCTYPE html><meta charset="utf-8"><title>{title or escape(self.image)}</title><style>{_CSS}</style>'
            f'<main class="k8slab-page"><header style="background:hsl({hue(tag + self.image.partition("@")[2])},65%,'
            f'72%)"><h1>{escape(tag)}</h1><p>{first}</p></header>'
            f"{''.join(f'<section>{each}</section>' for each in sections)}</main>\n"
        )


def hue(tag: str) -> int:
    """Return the hue of an image tag in degrees: that of the colour that it names, or else one for its version."""
    if named := [HUES[word] for word in re.findall("[a-z]+", tag.lower()) if word in HUES]:
        return named[0]
    steps = crc32(_VERSION.sub("", tag, 1).encode())
    if version := _VERSION.search(tag):
        major, minor, patch = map(int, version.groups("0"))
        steps += major - 1 if version[2] is None else 12 * (major - 1) + minor + 2 * patch + 3
    # Each step is the golden angle, so that versions which follow each other get distant hues.
    return (HUES["blue"] + steps * 275 // 2) % 360
