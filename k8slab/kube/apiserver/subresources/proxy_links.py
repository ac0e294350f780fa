"""Rewriting of a proxied response's links, so that they lead through the API server's proxy too.

Follows `apimachinery/pkg/util/proxy/transport.go`, except that the rest of a tag keeps its spelling.
"""

from __future__ import annotations

import re
from typing import NamedTuple
from urllib.parse import urlsplit, urlunsplit

ELEMENTS = {
    "action": ("form",),
    "background": ("body",),
    "cite": ("blockquote", "del", "ins", "q"),
    "classid": ("object",),
    "codebase": ("applet", "object"),
    "data": ("object",),
    "formaction": ("button", "input"),
    "href": ("a", "area", "base", "link"),
    "icon": ("command",),
    "longdesc": ("frame", "iframe", "img"),
    "manifest": ("html",),
    "poster": ("video",),
    "profile": ("head",),
    "src": ("audio", "embed", "frame", "iframe", "img", "input", "script", "source", "video"),
    "usemap": ("img", "input", "object"),
}
"""For each attribute, the HTML elements in which it holds a URL."""
_MARKUP = re.compile(
    r"""<!--.*?(?:-->|\Z)
    | <(?P<element>(?P<raw>script|style|textarea|title)(?![\w-])|[a-z][\w-]*)
      (?P<attributes>(?:=\s*"[^"]*"|=\s*'[^']*'|[^>])*)
      (?P<text>(?(raw).*?(?=</(?P=raw)|\Z)))""",
    re.DOTALL | re.IGNORECASE | re.VERBOSE,
)
"""Matches a comment or a start tag. The text of an element such as `script` is included, because it has no tags."""
_ATTRIBUTE = re.compile(r"""([^\s=]+)(?:\s*=\s*("[^"]*"|'[^']*'|\S*))?""")


class LinkRewriter(NamedTuple):
    """A rewriter of the links to `host` (an address and port), which the proxy serves at the path `prefix`."""

    prefix: str
    host: str

    def url(self, url: str) -> str:
        """Prefix an absolute path. Relative links, and links to other hosts, stay as they are."""
        try:
            parts = urlsplit(url)
        except ValueError:
            return url
        if parts.netloc not in ("", self.host, self.host.removesuffix(":80")) or not parts.path.startswith("/"):
            return url
        path = parts.path if parts.path.startswith(self.prefix) else self.prefix + parts.path
        return urlunsplit(("", "", path, parts.query, parts.fragment))

    def html(self, page: str) -> str:
        """Rewrite the URLs in a page's tags."""
        return _MARKUP.sub(self._tag, page)

    def _tag(self, tag: re.Match[str]) -> str:
        if not (element := tag["element"]):
            return tag[0]
        attributes = _ATTRIBUTE.sub(lambda each: self._attribute(element, each), tag["attributes"])
        return f"<{element}{attributes}{tag['text']}"

    def _attribute(self, element: str, attribute: re.Match[str]) -> str:
        name, value = attribute.groups()
        if not value or element.lower() not in ELEMENTS.get(name.lower(), ()):
            return attribute[0]
        quote = value[0] if value[0] in "'\"" else ""
        return f"{name}={quote}{self.url(value.strip(quote))}{quote}"
