"""The kernel's side of the terminal widget, driven by the messages that its front end sends."""

from __future__ import annotations

import time

import pytest

from k8slab import Lab
from k8slab.errors import K8sLabError
from k8slab.widgets.player import TERMINAL_TIMEOUT, player_of
from k8slab.widgets.shell import MAX_TABS
from k8slab.widgets.shell_tab import MAX_SCROLLBACK


class Page:
    """A front end. It calls the player's frames itself, so no thread runs."""

    def __init__(self, lab, node=None):
        player_of(lab)._start = lambda: None
        self.view, self.received = lab.shell(node), []
        self.view.send = self.received.append
        self.send("hello")

    def send(self, kind, tab=1, **content):
        self.view._on_message(self.view, {"k": kind, "view": "page", "tab": tab, **content}, [])
        self.frame()

    def frame(self, seconds=0.0):
        player = player_of(self.view.lab)
        player._last = time.monotonic()
        player.frame(player._last + seconds)

    def last(self, kind):
        return next(message for message in reversed(self.received) if message["k"] == kind)

    def enter(self, line, tab=1):
        self.send("line", tab, text=line)
        return self.last("update")


@pytest.fixture
def lab():
    return Lab(workers=1)


def test_an_unknown_node_is_refused_at_once(lab):
    with pytest.raises(K8sLabError, match="worker-9"):
        lab.shell("worker-9")


def test_showing_a_terminal_changes_nothing(lab):
    journal = lab.cluster.dump_journal()
    page = Page(lab)
    page.send("resize", columns=100, rows=30)
    page.send("open")
    page.frame(1)
    assert (lab.playing, lab.cluster.dump_journal()) == (False, journal)


def test_a_repeated_request_is_answered_again_and_runs_once(lab):
    page = Page(lab)
    for request in (1, 1, 2, 1):
        page.send("line", text="echo x >> /tmp/runs", request=request)
        assert page.last("update")["request"] == request
    assert page.enter("cat /tmp/runs")["output"] == "x\nx\n"


def test_a_repeated_file_request_gets_the_same_reply_and_runs_once(lab):
    page = Page(lab)
    page.enter("vim /tmp/a")
    for _ in range(2):
        page.send("write", name="/tmp/b", text="b\n", request=1)  # a second write would fail, because the file exists
        assert (page.last("saved")["request"], page.last("saved")["error"]) == (1, "")
    for request, text in ((2, "old\n"), (3, "new\n"), (2, "old\n")):
        page.send("save", text=text, request=request)
    page.send("finish", request=4)
    assert page.enter("cat /tmp/a /tmp/b")["output"] == "new\nb\n"


def test_the_clock_stops_when_nobody_types(lab):
    page = Page(lab)
    page.enter("true")
    page.frame(0.2)
    assert lab.playing
    page.frame(TERMINAL_TIMEOUT + 60)
    assert not lab.playing
    page.send("use")
    assert lab.playing


def test_a_clock_that_the_user_started_is_left_alone(lab):
    page = Page(lab)
    lab.play(10)
    page.enter("true")
    player_of(lab).release()
    assert (lab.playing, lab.speed) == (True, 10)
    lab.pause()
    page.enter("true")
    assert not lab.playing


def test_another_lab_gets_a_new_shell_and_the_old_one_stops(lab):
    page = Page(lab, "worker-1")
    page.enter("cd /etc")
    other = Lab(workers=0)
    player_of(other)._start = lambda: None
    page.view.lab = other
    state = page.last("state")
    assert [tab["prompt"] for tab in state["tabs"]] == ["root@control-plane-1:~# "]
    assert state["history"] == ["cd /etc"]
    assert not lab.playing
    assert not other.playing


def test_exit_closes_a_tab_but_the_last_one_offers_a_login(lab):
    page = Page(lab)
    page.send("open")
    assert page.enter("exit", tab=2)["mode"] == "closed"
    assert page.enter("exit")["prompt"] == "Logged out. Log in to node [control-plane-1]: "
    assert "worker-9" in page.enter("worker-9")["output"]
    assert page.enter("worker-1")["title"] == "worker-1"


def test_a_tab_on_a_failed_node_stays_open_until_it_is_closed(lab):
    lab.fail_node("worker-1")
    page = Page(lab, "worker-1")
    page.send("open")
    assert "No route to host" in page.last("update")["output"]
    assert page.enter("", tab=2)["prompt"].startswith("Logged out")
    page.send("close", tab=2)
    assert page.last("update")["mode"] == "closed"


def test_tabs_and_scrollback_are_bounded(lab):
    page = Page(lab)
    for _ in range(MAX_TABS):
        page.send("open")
    assert f"at most {MAX_TABS} tabs" in page.last("error")["text"]
    for _ in range(6):
        page.enter("seq 10000 14000")
    page.send("hello")
    scrollback = page.last("state")["tabs"][0]["output"]
    assert MAX_SCROLLBACK - 10 < len(scrollback) <= MAX_SCROLLBACK
    assert scrollback.endswith("14000\n")


def test_the_static_form_is_plain_text_without_a_pagers_screen(lab):
    page = Page(lab)
    page.enter("seq 500 600 | less")
    page.send("keys", text="q")
    page.enter(r"printf '\033[31m<b>red\033[0m\n'")
    bundle, _ = page.view._repr_mimebundle_()
    assert bundle["text/plain"].endswith("\n<b>red\nroot@control-plane-1:~#")
    assert "501" not in bundle["text/plain"]
    assert "&lt;b&gt;red" in bundle["text/html"]
    assert "<b>" not in bundle["text/html"]
