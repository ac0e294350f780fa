"""Measurements for zoom, forced colours, text spacing, target size and the visibility of the focus."""

from __future__ import annotations

import io
from typing import Any

from PIL import Image, ImageChops

from tests.browser import geometry

#: A laptop of 1366x768 pixels at 200% zoom, and the width for which WCAG 1.4.10 requires reflow.
ZOOMED, NARROW = {"width": 683, "height": 384}, {"width": 320, "height": 640}
#: The spacing of WCAG 1.4.12. It leaves out terminals and SVG pictures, whose text has fixed places.
_SPACING = """() => { const sheet = new CSSStyleSheet();
  sheet.replaceSync(`:not(.xterm, .xterm *, svg, svg *) { line-height: 1.5 !important; letter-spacing: .12em !important;
    word-spacing: .16em !important } p { margin-bottom: 2em !important }
    .xterm, svg { letter-spacing: 0; word-spacing: 0; line-height: normal }`);
  document.adoptedStyleSheets = [sheet]; }"""
_TARGETS = """async root => (await axe.run(root, { runOnly: ["target-size"] })).violations
  .flatMap(each => each.nodes.map(node => node.html.slice(0, 110)))"""
#: Describes the focused element of a root, and tells whether any of nine points of it is on top.
_FOCUSED = """root => { const one = document.activeElement;
  if (!root.contains(one) || one === document.body || window.seenFocus.has(one)) return null;
  window.seenFocus.add(one);
  const boxes = [...one.getClientRects()], shares = [0.1, 0.5, 0.9];
  const inView = (start, size, most) => share => {
    const [from, to] = [Math.max(start, 0), Math.min(start + size, most)];
    return from + share * (to - from); };
  const isOnTop = boxes.some(({ x, y, width, height }) => shares.map(inView(x, width, innerWidth)).some(left =>
    shares.map(inView(y, height, innerHeight)).some(top => one.contains(document.elementFromPoint(left, top)))));
  // The board and the terminal draw the focus of their hidden elements themselves.
  const isProxy = one.matches(".k8slab-mirror, .k8slab-mirror *, .xterm textarea");
  return [one.outerHTML.slice(0, 110), isOnTop || isProxy, one.matches("iframe, .xterm textarea")]; }"""

_RATIO = """const mixed = layers => { const g = new OffscreenCanvas(1, 1).getContext("2d");
    for (const [fill, alpha] of layers) { g.fillStyle = fill; g.globalAlpha = alpha; g.fillRect(0, 0, 1, 1); }
    return [...g.getImageData(0, 0, 1, 1).data]; };
  const linear = part => part <= 10 ? part / 255 / 12.92 : ((part / 255 + 0.055) / 1.055) ** 2.4;
  const light = ([r, g, b]) => 0.2126 * linear(r) + 0.7152 * linear(g) + 0.0722 * linear(b) + 0.05;
  const ratio = (one, other) => Math.max(light(one) / light(other), light(other) / light(one));"""
#: Records in `contrasts` the WCAG contrast of each text on a canvas to the pixel that it is drawn on.
CANVAS_CONTRAST = f"""() => {{ {_RATIO}
  const api = CanvasRenderingContext2D.prototype, {{ fillText }} = api;
  window.contrasts = {{}};
  api.fillText = function (text, ...place) {{
    const {{ x, y }} = this.getTransform().transformPoint({{ x: place[0] + 3, y: place[1] - 4 }});
    const paper = [...this.getImageData(x, y, 1, 1).data];
    if (paper[3]) contrasts[`board: ${{text}}`] = ratio(mixed([[this.fillStyle, 1]]), paper);
    fillText.call(this, text, ...place);
  }}; }}"""
#: Returns the WCAG contrast of each text in a scene to the rectangles behind it.
SCENE_CONTRAST = f"""scene => {{ {_RATIO}
  const paint = one => [getComputedStyle(one).fill, Number(one.parentElement.getAttribute("opacity") ?? 1)];
  const found = {{}}, rectangles = [];
  for (const one of scene.querySelectorAll("rect:not([fill=none]), text")) {{
    if (one.tagName === "rect") {{ rectangles.push(one); continue; }}
    const {{ x, y, width, height }} = one.getBBox(), middle = new DOMPoint(x + width / 2, y + height / 2);
    const behind = rectangles.filter(each => each.isPointInFill(middle)).map(paint);
    const paper = [[getComputedStyle(scene).backgroundColor, 1], ...behind];
    found[`${{one.textContent}}: ${{one.getAttribute("fill")}}`] = ratio(mixed([...paper, paint(one)]), mixed(paper));
  }}
  return found; }}"""


def settle(page: Any) -> None:
    """Wait for the layouts that follow a change of size."""
    page.wait_for_timeout(400)


def grey(element: Any) -> Image.Image:
    """Return a screenshot without hues."""
    return Image.open(io.BytesIO(element.screenshot(caret="initial"))).convert("L")


def difference(one: Image.Image, other: Image.Image) -> int:
    """Count the pixels whose brightness clearly differs."""
    return sum(ImageChops.difference(one, other).histogram()[48:])


def small_targets(root: Any) -> list[str]:
    """List the targets that axe-core's rule for WCAG 2.5.8 rejects."""
    if not root.evaluate("() => 'axe' in window"):
        root.page.evaluate(geometry.AXE.read_text(encoding="utf-8") + "; 0")
    return root.evaluate(_TARGETS)


def lost_by_spacing(root: Any) -> list[str]:
    """List the text that is cut off or covered only with the spacing of WCAG 1.4.12."""

    def lost() -> set[str]:
        return {*geometry.clipped_text(root, ellipsis=True), *geometry.overlapping_text(root)}

    before = lost()
    root.evaluate(_SPACING)
    settle(root.page)
    after = lost()
    root.evaluate("() => { document.adoptedStyleSheets = []; }")
    settle(root.page)
    return sorted(after - before)


def hidden_focus(root: Any, most: int = 25) -> list[str]:
    """Press Tab through the first controls, and list those that are covered or that look the same without the focus."""
    page, found = root.page, []
    root.evaluate("() => { window.seenFocus = new Set(); }")
    root.locator("a[href]:visible, button:enabled:visible, summary:visible").first.focus()
    for _ in range(most):
        page.keyboard.press("Tab")
        page.wait_for_timeout(60)
        if not (focused := root.evaluate(_FOCUSED)):
            break
        name, is_on_top, keeps_tab = focused
        if keeps_tab:
            break
        element, with_focus = page.evaluate_handle("document.activeElement"), grey(page)
        element.evaluate("one => one.blur()")
        page.wait_for_timeout(60)
        if not is_on_top:
            found.append(f"covered: {name}")
        elif difference(with_focus, grey(page)) < 12:
            found.append(f"unmarked: {name}")
        element.evaluate("one => one.focus({ preventScroll: true })")
    return found


def audit(root: Any, scrolls: str = "", look: Any = lambda _name: None) -> list[str]:
    """List a screen's faults at 200% zoom and at 320 pixels. What matches ``scrolls`` may scroll sideways."""
    page, found = root.page, []
    for name, size in (("narrow", NARROW), ("zoomed", ZOOMED)):
        page.set_viewport_size(size)
        settle(page)
        look(name)
        faults = geometry.horizontal_overflow(root, scrolls) + geometry.clipped_text(root, ellipsis=True)
        found += [f"reflow, {name}: {each}" for each in faults]
    found += [f"target size: {each}" for each in small_targets(root)]
    found += [f"text spacing: {each}" for each in lost_by_spacing(root)]
    return found + [f"focus {each}" for each in hidden_focus(root)]
