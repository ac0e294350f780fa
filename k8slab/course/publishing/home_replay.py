"""The replay of a node failure with which the home page opens, `.k8slab/replay.json`. It needs no kernel."""

from __future__ import annotations

import json
from functools import cache

from k8slab.base.i18n import _
from k8slab.notebook.export import replay_page
from k8slab.notebook.lab import Lab

#: Seconds of lab time in one second of the replay.
SPEED = 30


@cache
def home_replay(_language: str) -> str:
    """Return the file's text in the current language, which must be the argument."""
    lab = Lab()
    lab.kubectl("create deployment web --image=nginx:1.29 --replicas=6", echo=False)
    lab.run("30s")
    first = lab.now
    # The healthy cluster stays for a moment, so that the learner sees the failure happen.
    lab.run("1m")
    lab.fail_node("worker-1")
    lab.run("6m10s")
    page = replay_page(lab, first, title=_("A node fails"), system=False, speed=SPEED, paused=False, commands="none")
    # A server that hides the folder serves only its JSON files (`kernel/records_api.py`).
    return json.dumps({"html": page})
