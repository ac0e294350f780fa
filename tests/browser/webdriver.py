"""The waits, clicks and keys that the drivers of Firefox and WebKit share."""

from __future__ import annotations

import json
import time

#: Seconds to wait for a condition. Only a failing test waits this long.
PATIENCE = 180
#: WebDriver's codes of keys without a character.
KEYS = {
    "\n": "\ue006",
    "Enter": "\ue006",
    "Backspace": "\ue003",
    "Tab": "\ue004",
    "Shift": "\ue008",
    "Control": "\ue009",
    "Escape": "\ue00c",
    "Space": " ",
    "End": "\ue010",
    "ArrowUp": "\ue013",
    "ArrowDown": "\ue015",
}


def wait_for(condition, what):
    """Return the first true result of a function."""
    deadline = time.monotonic() + PATIENCE
    while not (result := condition()):
        assert time.monotonic() < deadline, f"timed out waiting for {what}"
        time.sleep(0.2)
    return result


class Browser:
    """A browser that WebDriver controls. A subclass provides `evaluate`, `_click_element` and `_perform`."""

    def wait_for(self, expression):
        return wait_for(lambda: self.evaluate(expression), expression)

    def _visible(self, selector, text):
        return f"""[...document.querySelectorAll({json.dumps(selector)})].findLast(one =>
            one.checkVisibility() && !one.disabled && new RegExp({json.dumps(text)}).test(one.innerText))"""

    def wait_for_text(self, selector, text=""):
        """Wait for a visible, enabled element whose text matches a regular expression."""
        self.wait_for(f"!!{self._visible(selector, text)}")

    def click(self, selector, text=""):
        """Click the last such element with the mouse."""
        self.wait_for_text(selector, text)
        self.evaluate(f"{self._visible(selector, text)}.scrollIntoView({{block: 'nearest'}})")
        self._click_element(self._visible(selector, text))

    def click_at(self, x, y, button=0):
        """Click a point of the window. Button 1 is the middle one."""
        presses = [{"type": way, "button": button} for way in ("pointerDown", "pointerUp")]
        self._perform("pointer", [{"type": "pointerMove", "x": round(x), "y": round(y)}, *presses])

    @property
    def keyboard(self):
        """The object with `press` and `type`, under the name that it has in a Playwright page."""
        return self

    def press(self, chord):
        """Press a key with its modifiers, such as ``Shift+Tab``."""
        keys = [KEYS.get(key, key) for key in chord.split("+")]
        down = [{"type": "keyDown", "value": key} for key in keys]
        self._perform("key", [*down, *({"type": "keyUp", "value": key} for key in reversed(keys))])

    def type(self, text):
        self._perform(
            "key", [{"type": way, "value": KEYS.get(key, key)} for key in text for way in ("keyDown", "keyUp")]
        )
