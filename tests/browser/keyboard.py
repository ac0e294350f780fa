"""A learner who has only a keyboard, and hears what the page's live regions announce."""

import json
import re

from tests.browser.webdriver import wait_for

TASK, TERMINAL, BOARD = "Control+Shift+1", "Control+Shift+2", "Control+Shift+3"

#: Collects the text that is added to a displayed live region. As for a screen reader, a new region's text is silent.
#: A region with a role is spoken whole, so its own children count as structure too.
_LISTEN = """(() => {
  window.heard = [...document.querySelectorAll("#k8slab-announcements p")].map(line => line.textContent.trim());
  window.structured = [];
  new MutationObserver(changes => {
    for (const { target, addedNodes, type } of changes) {
      const parent = type === "characterData" ? target.parentElement : target;
      const region = parent?.closest("[aria-live], [role=status], [role=alert], [role=log]");
      if (!region?.checkVisibility() || region.ariaLive === "off") continue;
      const texts = (type === "characterData" ? [target] : [...addedNodes]).map(node => node.innerText ?? node.data);
      if (texts.join("").trim()) heard.push(texts.join(" ").replace(/\\s+/g, " ").trim());
      const spoken = region.role || target !== region ? [region.role ? region : parent] : [...addedNodes];
      const isOurs = region.closest("body :is([class*=k8slab], [id^=k8slab])");
      if (isOurs && (addedNodes.length > 1 || spoken.some(node => node.firstElementChild)))
        structured.push(region.outerHTML.slice(0, 300));
    }
  }).observe(document.body, { childList: true, characterData: true, subtree: true });
})()"""
_NAME = "({ ariaLabel, labels, innerText }) => (ariaLabel || labels?.[0]?.innerText || innerText || '').trim()"
_DESCRIPTION = """one => one.getAttribute("aria-describedby")?.split(" ").map(id => document.getElementById(id)
  ?.textContent).join(" ") ?? one.getAttribute("aria-description") ?? one.title"""
_SCREEN = ".k8slab-terminal-pane:not([hidden]) .xterm-rows"


class KeyboardLearner:
    """Drives a Playwright page or a `Firefox`. It uses only what both have: `evaluate` and `keyboard`."""

    def __init__(self, page):
        self.page, self.keyboard = page, page.keyboard
        self._position = 0
        page.evaluate(_LISTEN)

    def read(self, expression):
        """Return the value of a JavaScript expression."""
        return json.loads(self.page.evaluate(f"JSON.stringify(({expression}) ?? null)"))

    @property
    def focused(self):
        """Playwright's locator of the focused element. The journeys use `has_focus`, which works in Firefox too."""
        return self.page.locator(":focus")

    @property
    def heard(self):
        """The announcements so far. Each must be one plain text, because Orca speaks elements in any order."""
        heard, structured = self.read("[heard, structured]")
        assert not structured, f"a live region has structured content; use `announce`: {structured}"
        return heard

    @property
    def name(self):
        """The name of the element that has the focus."""
        return self.read(f"({_NAME})(document.activeElement)")

    @property
    def description(self):
        """The description of the element that has the focus."""
        return self.read(f"({_DESCRIPTION})(document.activeElement)")

    def wait_until(self, expression):
        wait_for(lambda: self.read(f"!!({expression})"), expression)

    def sees(self, selector, pattern=""):
        """Wait for a displayed element whose text matches a regular expression."""
        shown = f"[...document.querySelectorAll({json.dumps(selector)})].filter(one => one.checkVisibility())"
        texts = f"{shown}.map(one => (one.innerText ?? one.textContent).replaceAll('\\xa0', ' '))"
        wait_for(lambda: any(re.search(pattern, text) for text in self.read(texts)), f"{pattern!r} in {selector}")

    def sees_in_terminal(self, pattern=r"[#$]\s*\Z"):
        """Wait until the terminal's screen matches a regular expression, by default that of a prompt."""
        self.sees(_SCREEN, pattern)

    def has_focus(self, selector):
        """Wait until the focused element matches a CSS selector."""
        self.wait_until(f"document.activeElement.matches({json.dumps(selector)})")

    def has_description(self, text):
        """Wait until the description of the focused element contains a text."""
        self.wait_until(f"({_DESCRIPTION})(document.activeElement).includes({json.dumps(text)})")

    def press(self, *keys):
        for key in keys:
            self.keyboard.press(key)

    def insert(self, text):
        """Insert a text at once, because an editor would indent the lines of a typed one."""
        assert self.read(f"document.execCommand('insertText', false, {json.dumps(text)})")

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

    def hears(self, pattern, or_last=False):
        """Wait for an announcement that matches a regular expression, after the one that matched last.

        With `or_last`, that one counts too, because texts that arrive together are announced as one.
        """
        self._position -= or_last

        def find():
            later = enumerate(self.heard[self._position :], self._position + 1)
            return next(((position, text) for position, text in later if re.search(pattern, text)), None)

        try:
            self._position, text = wait_for(find, "an announcement")
        except AssertionError:
            raise AssertionError(f"{pattern!r} was not announced: {self.heard[self._position :]}") from None
        return text
