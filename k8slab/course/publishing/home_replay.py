"""The scene of a node failure with which the home page opens, `.k8slab/replay.json`. It needs no kernel."""

from __future__ import annotations

import json
from functools import cache
from typing import Any

from k8slab.base.i18n import _
from k8slab.notebook.export import replay_page
from k8slab.notebook.lab import Lab

#: Each prepared what-if costs time in every new copy of the course, so the page has only that of the first lesson.
_OPTIONS: dict[str, Any] = {"mode": "walkthrough", "system": False, "commands": "none", "what_if": "tolerationSeconds"}


@cache
def home_replay(_language: str) -> str:
    """Return the file's text in the current language, which must be the argument."""
    # Two workers and two replicas are the smallest cluster that shows the story, so the scene fits the page.
    lab = Lab(workers=2)
    lab.kubectl("create deployment web --image=nginx:1.29 --replicas=2", echo=False)
    lab.run("30s")
    first = lab.now
    lab.fail_node("worker-2")
    lab.run("6m10s")
    page = replay_page(lab, first, title=_("A node fails"), **_OPTIONS)
    # A server that hides the folder serves only its JSON files (`kernel/records_api.py`).
    return json.dumps({"html": page})
