"""The demo's report: one self-contained HTML file without scripts or external resources."""

from __future__ import annotations

from html import escape

from k8slab.explain.views.theme import report_css
from k8slab.notebook.demo.story import Chapter, Story
from k8slab.notebook.lab import Display

_STYLE = report_css("""
body { font: 16px/1.55 system-ui, sans-serif; color: var(--k8s-ink); background: var(--paper);
       max-width: 68rem; margin: 2.5rem auto; padding: 0 1.25rem; }
h1 { font-size: 1.7rem; margin-bottom: .2rem; } h2 { font-size: 1.25rem; margin-top: 2.4rem; }
pre { background: var(--card); border: 1px solid var(--k8s-line); border-radius: 6px; padding: .8rem 1rem;
      font: 12px/1.5 ui-monospace, "DejaVu Sans Mono", monospace; }
pre span { display: block; min-height: 1.5em; white-space: pre-wrap; overflow-wrap: anywhere;
           padding-left: 4ch; text-indent: -4ch; }
figure { margin: 1.2rem 0; overflow-x: auto; }
footer { margin-top: 3rem; font-size: .85rem; opacity: .75; }
""")


def report(story: Story, title: str) -> str:
    """Render the demo's output as an HTML page."""
    parts = [_chapter(chapter) for chapter in story.chapters]
    lab = story.lab
    foot = f"Simulated by k8slab with seed {lab.cluster.seed}; history {lab.history.digest()[:16]}."
    return page(title, f"{''.join(parts)}<footer>{escape(foot)}</footer>")


def page(title: str, body: str) -> str:
    """Return an HTML page with a heading above some HTML."""
    return (
        f'<!doctype html>\n<html lang="en"><head><meta charset="utf-8"><title>{escape(title)}</title>'
        f'<meta name="viewport" content="width=device-width, initial-scale=1"><style>{_STYLE}</style></head>\n'
        f"<body><h1>{escape(title)}</h1>\n{body}</body></html>\n"
    )


def _chapter(chapter: Chapter) -> str:
    return f"<h2>{escape(chapter.title)}</h2>\n" + "".join(map(_part, chapter.parts))


def _part(part: str | Display) -> str:
    if isinstance(part, str):
        # Each line gets its own element, so that a long line wraps with an indent.
        lines = (f"<span>{escape(line)}</span>" for line in part.strip("\n").splitlines())
        return f"<pre>{''.join(lines)}</pre>\n"
    return f"<figure>{part.html}</figure>\n"
