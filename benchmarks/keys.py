"""The time from a key in a terminal to the frame that shows its effect, measured in the browser."""

from __future__ import annotations

from typing import Any, NamedTuple

#: Times the next key: from its keydown event until the frame that shows `pattern` has been painted.
_TIME_NEXT_KEY = """(rows, pattern) => {
  const kernel = window.jupyterapp.shell.currentWidget.sessionContext.session.kernel;
  window.timed = new Promise(resolve => addEventListener("keydown", ({timeStamp}) => {
    let replies = 0;
    const count = (_, {direction, msg}) => {
      replies += direction === "recv" && msg.content.data?.content?.k === "update";
    };
    kernel.anyMessage.connect(count);
    const observer = new MutationObserver(() => {
      if (!new RegExp(pattern).test(rows.textContent)) return;
      observer.disconnect();
      kernel.anyMessage.disconnect(count);
      // xterm.js changes its rows in an animation frame, and a task that is queued there runs after the paint.
      setTimeout(() => resolve([performance.now() - timeStamp, replies]));
    });
    observer.observe(rows, {childList: true, subtree: true});
  }, {capture: true, once: true}));
}"""


class KeyTime(NamedTuple):
    """The time that a key took, and the number of updates that the kernel sent meanwhile."""

    milliseconds: float
    replies: int


def time_key(terminal: Any, key: str, pattern: str) -> KeyTime:
    """Press a key in a `tests.browser.terminal.Terminal`, and wait until its rows match a pattern."""
    terminal.rows.evaluate(_TIME_NEXT_KEY, pattern)
    terminal.press(key)
    return KeyTime(*terminal.page.evaluate("window.timed"))
