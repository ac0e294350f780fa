"""A learner who has only a keyboard, and hears what the page's live regions announce."""

import re

from tests.browser.terminal import PATIENCE

TASK, TERMINAL, BOARD = "Control+Shift+1", "Control+Shift+2", "Control+Shift+3"

#: Collects the text that is added to a displayed live region. As for a screen reader, a new region's text is silent.
_LISTEN = """() => {
  window.heard = [];
  new MutationObserver(changes => {
    for (const { target, addedNodes, type } of changes) {
      const parent = type === "characterData" ? target.parentElement : target;
      const region = parent?.closest("[aria-live], [role=status], [role=alert], [role=log]");
      if (!region?.checkVisibility() || region.ariaLive === "off") continue;
      const texts = (type === "characterData" ? [target] : [...addedNodes]).map(node => node.innerText ?? node.data);
      if (texts.join("").trim()) heard.push(texts.join(" ").replace(/\\s+/g, " ").trim());
    }
  }).observe(document.body, { childList: true, characterData: true, subtree: true });
}"""
_NAME = "({ ariaLabel, labels, innerText }) => (ariaLabel || labels?.[0]?.innerText || innerText || '').trim()"


class KeyboardLearner:
    def __init__(self, page):
        self.page, self.keyboard = page, page.keyboard
        self.focused = page.locator(":focus")
        self._position = 0
        page.evaluate(_LISTEN)

    @property
    def heard(self):
        return self.page.evaluate("heard")

    @property
    def name(self):
        """The name of the element that has the focus."""
        return self.page.evaluate(f"({_NAME})(document.activeElement)")

    def press(self, *keys):
        for key in keys:
            self.keyboard.press(key)

    def tab_to(self, pattern, key="Tab", limit=12):
        """Press Tab until the focused element's name matches a regular expression."""
        stops = [self.name]
        while not re.fullmatch(pattern, stops[-1]):
            assert len(stops) <= limit, f"{key} does not reach {pattern!r}: {[stop[:40] for stop in stops]}"
            self.press(key)
            stops.append(self.name)

    def activate(self, pattern, key="Tab", limit=12):
        self.tab_to(pattern, key, limit)
        self.press("Enter")

    def hears(self, pattern):
        """Wait for an announcement that matches a regular expression, after the one that matched last."""
        for _ in range(PATIENCE // 100):
            for position, text in enumerate(self.heard[self._position :], self._position + 1):
                if re.search(pattern, text):
                    self._position = position
                    return text
            self.page.wait_for_timeout(100)
        raise AssertionError(f"{pattern!r} was not announced: {self.heard[self._position :]}")
