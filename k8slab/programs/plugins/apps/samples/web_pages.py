"""The layout of the pages that the shop and the guestbook send to browsers."""

from __future__ import annotations

from html import escape
from urllib.parse import parse_qs

from k8slab.programs.runtime.exchange import Answer, HTTPRequest

MAX_FIELD, MAX_ROWS = 200, 50
#: `lab.browser` defines the `--k8s-` colours. Other browsers use the system colours.
_CSS = """
html{color-scheme:light dark;background:var(--k8s-panel,Canvas);color:var(--k8s-ink,CanvasText);
 --line:var(--k8s-line,GrayText);--card:var(--k8s-card,Canvas)}
*{box-sizing:border-box}body{margin:0;max-width:none;font:14px/1.45 system-ui,sans-serif}
header,main{padding:14px max(16px,50% - 360px)}
header{display:flex;align-items:center;justify-content:space-between;gap:12px;background:var(--brand);color:var(--card)}
h1{margin:0;font-size:21px}h2{margin:0 0 8px;font-size:14px}
header p{margin:0;padding:3px 12px;border-radius:16px;background:var(--card);color:var(--brand);font-weight:700}
main{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(270px,100%),1fr));gap:16px 24px}
form{display:flex;gap:8px;margin:0 0 8px}
input,button{min-width:0;padding:7px 12px;border:1px solid var(--line);border-radius:8px;background:var(--card);
 color:inherit;font:inherit}
input{flex:1}button{cursor:pointer}button:hover{border-color:var(--brand)}
input+button{flex:none;border-color:var(--brand);background:var(--brand);color:var(--card);font-weight:600}
:focus-visible{outline:2px solid var(--brand);outline-offset:1px}
ul,.empty,.error{margin:0;padding:0;border:1px solid var(--line);border-radius:8px;background:var(--card)}
li{display:flex;gap:10px;padding:6px 12px;overflow-wrap:anywhere}li+li{border-top:1px solid var(--line)}
li b{flex:none;color:var(--brand)}.empty,.error{padding:14px}
.empty{border-style:dashed;background:none;text-align:center}.empty,small{color:var(--k8s-muted,GrayText)}
.error{border-color:currentColor;color:var(--k8s-vermillion-line,CanvasText)}small{display:block;margin-top:6px}
"""


def wants_html(request: HTTPRequest) -> bool:
    """Tell whether a request comes from a browser. curl, wget and probes do not ask for HTML."""
    return "text/html" in request.header("Accept")


def posted(request: HTTPRequest, name: str) -> str:
    """Return a field of a submitted form, as one line."""
    return " ".join(parse_qs(request.body).get(name, [""])[0].split())[:MAX_FIELD]


def listing(items: list[str], if_empty: str) -> str:
    """Return a numbered list of the newest items, newest first."""
    rows = [f"<li><b>#{number}</b> {escape(item)}</li>" for number, item in list(enumerate(items, 1))[-MAX_ROWS:]]
    return f"<ul>{''.join(reversed(rows))}</ul>" if rows else f'<p class="empty">{if_empty}</p>'


def error_box(text: str) -> str:
    """Return an error message as HTML."""
    return f'<p class="error">{escape(text)}</p>'


def page(name: str, version: str, colour: str, sections: dict[str, str], status: int = 200, css: str = "") -> Answer:
    """Return a page with a header in a colour of the theme, and HTML sections by their headings."""
    parts = "".join(f"<section><h2>{title}</h2>{html}</section>\n" for title, html in sections.items())
    body = (
        f'<!DOCTYPE html>\n<html lang="en"><head><meta charset="utf-8"><title>{name} {escape(version)}</title>\n'
        f"<style>html{{--brand:var(--k8s-{colour}-line,LinkText)}}{_CSS}{css}</style></head>\n"
        f"<body><header><h1>{name}</h1><p>Version {escape(version)}</p></header>\n"
        f"<main>\n{parts}</main></body></html>\n"
    )
    return Answer(status, body, (("Content-Type", "text/html; charset=utf-8"),))


def see_page() -> Answer:
    """Return the redirect that follows a form. It is relative, because an Ingress may have rewritten the path."""
    return Answer(303, "", (("Location", "?"),))
