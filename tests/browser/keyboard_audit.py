"""List what a user with only a keyboard or a screen reader could not use. Each function takes a Playwright locator."""

from __future__ import annotations

from typing import Any

from tests.browser.geometry import AXE

#: Presses of Tab that one element may take, as a frame or a date field does for its parts.
_PRESSES_PER_CONTROL = 40

_BEGIN = """root => {
  const kinds = "a[href], button, input, select, textarea, summary, iframe, [contenteditable=true], [tabindex]";
  // Arrow keys reach the other choices of a group, and the elements that a script has taken out of the order.
  const isStop = one => one.checkVisibility({ visibilityProperty: true }) && !one.closest("[inert]")
    && !one.matches(":disabled, [tabindex='-1'], [type=radio]");
  const scope = document.querySelector("dialog:modal") ?? root;
  window.unvisited = new Set([...scope.querySelectorAll(kinds)].filter(isStop));
  const end = scope.appendChild(Object.assign(document.createElement("span"), { tabIndex: 0 }));
  end.style.position = "fixed";
  end.focus();
  window.tabWalk = { scope, end };
  return unvisited.size;
}"""
_HAS_LEFT = """() => {
  const { scope, end } = tabWalk, now = document.activeElement;
  unvisited.delete(now);
  return now === end || now === document.body || !scope.contains(now);
}"""
_END = """() => {
  tabWalk.end.remove();
  return [...unvisited].filter(one => one.isConnected && one.checkVisibility()).map(one => one.outerHTML.slice(0, 120));
}"""
#: Colours and sizes have their own tests. Label in Name is a rule that axe-core runs only on request.
_AXE = """async root => {
  const values = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"], off = { enabled: false };
  const rules = { "label-content-name-mismatch": { enabled: true }, "color-contrast": off, "target-size": off };
  const { violations } = await axe.run(root, { runOnly: { type: "tag", values }, rules, iframes: false });
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 200)}`));
}"""


def unreachable(root: Any) -> list[str]:
    """List the controls that Shift+Tab does not reach. It goes backwards, because a terminal takes Tab itself."""
    page, problems = root.page, []
    for _ in range(_PRESSES_PER_CONTROL * (root.evaluate(_BEGIN) + 1)):
        page.keyboard.press("Shift+Tab")
        if page.evaluate(_HAS_LEFT):
            break
    else:
        problems.append("the focus is trapped at " + page.evaluate("document.activeElement.outerHTML.slice(0, 120)"))
    return problems + [f"not reached: {html}" for html in page.evaluate(_END)]


def violations(root: Any) -> list[str]:
    """List axe-core's findings of any impact for WCAG 2.2 A and AA. For `html`, they include the title and language."""
    if not root.evaluate("() => 'axe' in window"):
        root.page.evaluate(AXE.read_text(encoding="utf-8") + "; 0")
    return root.evaluate(_AXE)


def problems(root: Any) -> list[str]:
    return violations(root) + unreachable(root)
