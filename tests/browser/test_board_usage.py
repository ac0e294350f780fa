"""The board's requests, usage, overloaded Pods and load generators, in the present and after rewinding."""

from __future__ import annotations

from k8slab.base.sim.clock import SECOND
from k8slab.widgets.usage import usage_between
from k8slab.widgets.view import ClusterView
from tests.browser.live import LivePage
from tests.widgets.test_usage import run_to, shop


def test_the_board_shows_the_usage_and_overload_of_its_time(chromium, monkeypatch):
    # A view delays a message that has only time and usage, and this test runs one frame after each change.
    monkeypatch.setattr("k8slab.widgets.view.TICK", 0)
    live, lab = LivePage(chromium, reduced_motion="reduce"), shop()
    live.resize(1366, 768)
    live.show(board=ClusterView(lab))
    legend = live.view.locator(".k8slab-legend").get_by_text("overloaded: requests queue or are dropped")

    def receive(message):
        live.page.evaluate("message => deliver({}, [['board', message, []]])", message)

    def assert_shown(cpu, is_overloaded):
        live.view.get_by_role("rowheader").filter(has_text=f"CPU requests 0.2 of 8, {cpu}").wait_for(state="attached")
        drawing = live.drawing()
        assert drawing.faults() == []
        assert ("Overloaded" in drawing.words(), legend.is_visible()) == (is_overloaded, is_overloaded)
        return drawing.words()

    # The node's own processes need 45m, and the Pod is limited to 200m.
    load = lab.traffic("svc/shop", rps=20)
    run_to(lab, 50)
    live.sync()
    assert "0.2 requested, 0.25 used / 8" in assert_shown("CPU usage 0.25", True)
    live.screenshot("overloaded")
    load.stop()
    lab.kubectl("run other --image=nginx", echo=False)
    run_to(lab, 55)
    live.sync()
    assert_shown("CPU usage 0.05", False)
    receive({"k": "seek", "t": 45 * SECOND})
    assert_shown("CPU usage 0.25", True)
    receive({"k": "usage", "from": 0, "nodes": {}, "overloaded": {}})
    assert "0.2 requested / 8" in assert_shown("memory requests", False)
    receive(usage_between(lab.cluster, 0, lab.clock.now))
    assert_shown("CPU usage 0.25", True)
    live.page.close()
    assert live.errors == []


def test_a_load_generator_has_a_legend_while_it_exists_and_each_click_reaches_on_click(chromium):
    live, lab, clicks = LivePage(chromium, reduced_motion="reduce"), shop(), []
    view = ClusterView(lab)
    view.on_click(lambda click: clicks.append(click.target))
    live.show(board=view)
    legend = live.view.get_by_text("load generator")
    lab.kubectl("run load --image=busybox -- sh -c 'while sleep 0.1; do wget -qO- shop; done'", echo=False)
    lab.run("1s")
    live.sync()
    legend.wait_for()
    lab.kubectl("delete pod load --force", echo=False)
    live.sync()
    legend.wait_for(state="hidden")

    for mode, part in (("traffic", "[data-name='service/default/shop']"), ("map", "[data-target^='service/']")):
        view.mode = mode
        for _ in range(2):
            live.sync()
            live.view.locator(part).click()
    live.sync()
    assert clicks == ["service/default/shop"] * 4
    live.page.close()
    assert live.errors == []
