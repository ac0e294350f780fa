"""The live clock: only while somebody looks, one thread, and no failure ends it."""

from __future__ import annotations

import asyncio
import gc
import threading
import time
from types import SimpleNamespace
from weakref import ref

import pytest

import k8slab
from k8slab.base.sim.clock import SECOND
from k8slab.widgets import player as player_module
from k8slab.widgets.player import AWAKE, FRAME, MAX_SLEEP, MAX_SPEED, MAX_STEP, Player, player_of
from tests.widgets.sample import Lab


class Listener:
    def __init__(self):
        self.frames, self.errors, self.seen = 0, [], threading.Event()

    def refresh(self):
        self.frames += 1
        self.seen.set()

    def report(self, error):
        self.errors.append(error)
        self.seen.set()


@pytest.fixture
def lab():
    return Lab()


def idle(player):
    """A player whose frames the test calls itself."""
    player._start = lambda: None
    return player


def wait_until(condition, seconds=60.0):
    end = time.monotonic() + seconds
    while not condition() and time.monotonic() < end:
        time.sleep(0.005)
    return condition()


def test_code_can_play_a_lab_that_nobody_looks_at(lab):
    player = player_of(lab)
    assert not player.running
    player.play(100)
    assert wait_until(lambda: lab.cluster.clock.now > SECOND)
    assert player_of(lab) is player
    player.pause()
    assert wait_until(lambda: not player.running)
    reached = lab.cluster.clock.now
    time.sleep(0.05)
    assert lab.cluster.clock.now == reached


def test_a_lab_that_nobody_has_any_more_is_not_played_on():
    lab = Lab()
    player_of(lab).play(1)
    gone = ref(lab)
    del lab

    def collected():
        gc.collect()
        return gone() is None

    assert wait_until(collected)


def test_time_passes_at_its_speed(lab):
    player = idle(Player(lab))
    player.play(10)
    begin = player._last
    player.attach(Listener())
    for step in range(1, 11):
        player.frame(begin + step * 0.1)
    assert lab.cluster.clock.now == pytest.approx(10 * SECOND, abs=2)
    player.pause()
    player.frame(begin + 9)
    assert lab.cluster.clock.now == pytest.approx(10 * SECOND, abs=2)


def test_slow_speeds_lose_no_microseconds(lab):
    player = idle(Player(lab))
    player.play(0.1)
    begin = player._last
    for step in range(1, 3001):
        player.frame(begin + step / 3000)
    assert lab.cluster.clock.now == pytest.approx(SECOND / 10, abs=2)


def test_a_long_pause_is_not_caught_up_with(lab):
    player = idle(Player(lab))
    player.play(1)
    player.frame(player._last + 3600)
    assert lab.cluster.clock.now <= MAX_STEP * SECOND


@pytest.mark.parametrize("speed", [0, -1, float("nan")])
def test_impossible_speeds_are_refused(lab, speed):
    with pytest.raises(ValueError, match="positive"):
        Player(lab).play(speed)


def test_speed_has_a_limit(lab):
    Player(lab).play(1e9)
    assert lab.speed == MAX_SPEED


def test_jobs_run_in_order_on_one_thread_and_the_thread_ends(lab):
    player, listener, done = Player(lab), Listener(), []
    for number in range(50):
        player.ask(listener, lambda n: done.append((n, threading.current_thread().name)), number)
    assert wait_until(lambda: len(done) == 50)
    assert done == [(number, "k8slab-player") for number in range(50)]
    assert wait_until(lambda: not player.running)


def test_a_failing_job_is_reported_and_the_rest_goes_on(lab):
    player, listener, done = Player(lab), Listener(), []
    player.ask(listener, lambda: 1 / 0)
    player.ask(listener, done.append, 1)
    assert wait_until(lambda: done == [1])
    assert isinstance(listener.errors[0], ZeroDivisionError)


def test_a_cluster_that_breaks_stops_the_clock_and_says_so(lab):
    player, listener = idle(Player(lab)), Listener()
    player.attach(listener)
    lab.cluster.advance = lambda delay: 1 / 0
    player.play(1)
    player.frame(player._last + 0.1)
    assert not lab.playing
    assert isinstance(listener.errors[0], ZeroDivisionError)


def test_a_listener_that_cannot_even_be_told_is_let_go(lab):
    class Broken(Listener):
        def refresh(self):
            raise RuntimeError

        def report(self, error):
            raise RuntimeError

    player, good = idle(Player(lab)), Listener()
    player.attach(Broken())
    player.attach(good)
    player.frame(1.0)
    player.frame(2.0)
    assert good.frames == 2
    assert player._listeners == [good]


def test_live_thread_tells_listeners_and_ends_with_the_last(lab):
    player, listener = Player(lab), Listener()
    player.attach(listener)
    assert listener.seen.wait(60)
    player.play(100)
    assert wait_until(lambda: lab.cluster.clock.now > SECOND)
    player.detach(listener)
    assert wait_until(lambda: not player.running)
    reached = lab.cluster.clock.now
    time.sleep(0.1)
    assert lab.cluster.clock.now == reached


class Loop:
    """A playing lab's update loop on a simulated real time, in which a frame takes no time."""

    def __init__(self, lab, monkeypatch, speed=1.0):
        self.now, self.lab, self.player = 1000.0, lab, idle(player_of(lab))
        monkeypatch.setattr(player_module, "time", SimpleNamespace(monotonic=lambda: self.now))
        for module in ("view.monotonic", "shell_tab.time"):
            monkeypatch.setattr(f"k8slab.widgets.{module}", self)
        self.listener = Listener()
        self.player.attach(self.listener)
        self.player.play(speed)
        self.run(2 * AWAKE)

    def monotonic(self):
        return self.now

    __call__ = monotonic

    def turn(self):
        self.player._wake.clear()
        return self.player.turn()

    def run(self, seconds):
        """Run frames for some time, and stop at the start of a sleep. Return the sleeps between the frames."""
        end, sleeps = self.now + seconds, [self.turn()]
        while self.now < end:
            self.now += sleeps[-1] + 1e-6
            sleeps.append(self.turn())
        return sleeps


@pytest.mark.parametrize("speed", [0.1, 1, 60])
def test_a_quiet_lab_sleeps_and_still_meets_its_timers(lab, monkeypatch, speed):
    loop, fired = Loop(lab, monkeypatch, speed), []
    began, clock = loop.now, lab.cluster.clock
    clock.call_after(round(1.1 * speed * SECOND), lambda: fired.append(loop.now - began))
    assert len(loop.run(2)) <= 2 / MAX_SLEEP + 2
    assert fired == [pytest.approx(1.1, abs=0.001)]
    assert clock.now == pytest.approx((loop.now - 1000) * speed * SECOND, abs=2)


def test_a_busy_lab_gets_every_frame_and_no_more(lab, monkeypatch):
    loop = Loop(lab, monkeypatch)
    for number in range(2000):
        lab.cluster.clock.call_after(number * 1000, int)
    assert set(loop.run(1)) == {FRAME}


def test_a_late_frame_after_a_sleep_loses_no_time(lab, monkeypatch):
    loop = Loop(lab, monkeypatch)
    loop.now += loop.turn() + 0.2
    loop.turn()
    assert lab.cluster.clock.now == pytest.approx((loop.now - 1000) * SECOND, abs=2)


def test_a_new_speed_does_not_apply_to_the_sleep_before_it(lab, monkeypatch):
    loop = Loop(lab, monkeypatch)
    loop.now += 0.2
    lab.speed = 3600
    loop.turn()
    assert lab.cluster.clock.now == pytest.approx((loop.now - 1000) * SECOND, abs=2)


def test_a_request_after_a_sleep_is_at_most_a_frame_in_the_past(lab, monkeypatch):
    loop, seen = Loop(lab, monkeypatch), []
    loop.now += 0.2
    loop.player.ask(loop.listener, lambda: seen.append(lab.cluster.clock.now / SECOND))
    assert loop.turn() == FRAME
    assert seen == [pytest.approx(loop.now - 1000 - FRAME, abs=1e-5)]


@pytest.mark.parametrize("event", [threading.Event, asyncio.Event])
def test_the_first_input_of_a_cell_ends_the_sleep(monkeypatch, event):
    lab = k8slab.Lab(workers=1)
    player_of(lab)._wake = wake = event()
    loop = Loop(lab, monkeypatch)
    assert MAX_SLEEP in loop.run(2) and not wake.is_set()
    lab.kubectl("create configmap first", echo=False)
    assert wake.is_set() and loop.turn() == FRAME
    lab.kubectl("create configmap second", echo=False)
    assert not wake.is_set()


def test_a_view_gets_the_time_five_times_a_second_in_few_frames(monkeypatch):
    lab, sent = k8slab.Lab(workers=1), []
    loop, view = Loop(lab, monkeypatch), lab.view()
    view.send = lambda content, buffers=None: sent.append(content["k"])
    view._on_message(view, {"k": "hello"}, [])
    loop.run(1)
    sent.clear()
    assert len(loop.run(10)) < 80
    assert 45 <= sent.count("d") <= 52
    view.close()


@pytest.mark.parametrize(
    "lines",
    [
        ["sleep 0.9; echo done"],
        ["(sleep 0.9; echo done) &"],
        ["read -t 0.9; echo done"],
        ["timeout 0.9 cat; echo done"],
        ["ssh worker-1", "sleep 0.9; echo done"],
    ],
)
def test_a_terminal_gets_every_frame_only_while_a_command_waits(monkeypatch, lines):
    lab, done = k8slab.Lab(workers=1), []
    loop, shell = Loop(lab, monkeypatch), lab.shell()
    shell.send = lambda content: "done" in content.get("output", "") and done.append(loop.now)
    shell._on_message(shell, {"k": "hello", "view": "page"}, [])
    for line in lines:
        assert MAX_SLEEP in loop.run(2)
        shell._on_message(shell, {"k": "line", "view": "page", "tab": 1, "text": line}, [])
    began = loop.now
    assert loop.run(2).count(MAX_SLEEP) >= 2
    assert done[0] - began == pytest.approx(0.9, abs=1.5 * FRAME)
    shell.close()


def test_sleeping_changes_no_history(monkeypatch):
    played, plain = k8slab.Lab(workers=1), k8slab.Lab(workers=1)
    for each in (played, plain):
        each.kubectl("create deployment web --image=nginx --replicas=2", echo=False)
    Loop(played, monkeypatch, speed=5).run(10)
    plain.cluster.advance(played.clock.now - plain.clock.now)
    assert played.cluster.history.digest() == plain.cluster.history.digest()
    assert played.cluster.dump_journal() == plain.cluster.dump_journal()
