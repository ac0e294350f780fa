"""The live view of etcd's members, with buttons that inject faults and advance time message by message."""

from __future__ import annotations

import time
from typing import Any

import traitlets

from k8slab.base.i18n import translate_engine
from k8slab.base.sim.clock import SECOND
from k8slab.explain.views.theme import theme_css
from k8slab.widgets.frontend_bundles import bundle, styles
from k8slab.widgets.panel import FLEXIBLE
from k8slab.widgets.player import player_of
from k8slab.widgets.static_fallback import Kept, KeptWidget
from k8slab.widgets.traits import checked_traits

#: The minimum number of seconds between redraws while the lab plays.
PAUSE = 0.1


class KeptMembers(Kept):
    """The static picture of the etcd members that is saved in the notebook."""

    def bundle(self) -> dict[str, str]:
        """Return the static image of the etcd members as a MIME bundle."""
        found: dict[str, str] = self._view.ring.picture()
        return found


class MembersView(KeptWidget):
    """The live view of a lab's etcd members.

    Front-end requests arrive as changes of the trait ``intent``, and the lab's player runs them. Without a front end,
    the static picture is shown.

    Args:
        lab: the lab.
        ring: the lab's etcd members (`views.member_ring.MemberRing`).
        traits: initial values of traits, such as ``layout``.
    """

    _esm = bundle("members")
    _css = theme_css(".k8slab-members") + styles("members.css")

    picture = traitlets.Unicode("").tag(sync=True)
    said = traitlets.Unicode("").tag(sync=True)
    intent = traitlets.Dict().tag(sync=True)

    def __init__(self, lab: Any, ring: Any, **traits: Any) -> None:
        super().__init__(**{"layout": FLEXIBLE, **checked_traits(type(self), traits)})
        self.ring = ring
        self._player = player_of(lab)
        self._kept = KeptMembers(self)
        self._drawn: Any = None
        self._when = 0.0
        self.observe(self._on_intent, "intent")

    def _on_intent(self, change: Any) -> None:
        act = change["new"].get("act")
        if isinstance(act, str):
            self._player.ask(self, self._act, act)

    # -- on the player's thread -----------------------------------------------------------------------------------

    def _act(self, act: str) -> None:
        """Perform the clicked action."""
        self.said = ""
        if act == "hello":
            self._player.attach(self)
        elif act == "bye":
            return self._player.detach(self)
        elif act == "step":
            self.ring.step()
        elif act.startswith("run "):
            self.ring.run(int(act[4:]) * SECOND)
        else:
            self.ring.act(act)
        self._draw()

    def _draw(self) -> None:
        self.picture = self.ring.picture(live=True)["text/html"]
        self._drawn, self._when = self.ring.state, time.monotonic()
        self._kept.outdate()

    def refresh(self) -> None:
        """Redraw the etcd members if their state has changed. The lab's update loop calls this."""
        if self._drawn == self.ring.state:
            self._kept.renew()
        elif time.monotonic() - self._when >= PAUSE:
            self._draw()

    def report(self, error: BaseException) -> None:
        """Show an error from the lab's update loop in the etcd members view."""
        self.said = translate_engine(str(error)) or type(error).__name__
