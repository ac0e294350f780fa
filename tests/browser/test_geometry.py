"""The measuring helpers find planted faults, and accept their correct counterparts."""

from __future__ import annotations

import pytest

from tests.browser import geometry

LONG = "worker-1 has a taint that the Pod does not tolerate"
LINE = "width:90px;white-space:nowrap;overflow:hidden"
SCROLLED = f'<div style="width:90px;height:30px;overflow:auto">{LONG}</div>'


def svg(content, width=600):
    return f'<svg width="{width}" height="60">{content}<text x="10" y="20">{LONG}</text></svg>'


@pytest.fixture(scope="module")
def show(chromium):
    page = chromium.new_page(viewport={"width": 720, "height": 400})

    def main(html):
        page.set_content(f"<!doctype html><main>{html}</main>")
        return page.locator("main")

    yield main
    page.close()


@pytest.mark.parametrize(
    ("html", "fault"),
    [
        (f'<p style="{LINE}">{LONG}</p>', "is cut off"),
        (f'<p style="{LINE};text-overflow:ellipsis">{LONG}</p>', "is cut off"),
        (f'<p style="height:0;overflow:auto">{LONG}</p>', "is cut off"),
        ("<p>worker-1 has a taint that web-67…</p>", "is shortened"),
        (svg("", width=100), "is cut off"),
        (svg('<rect width="240" height="40" fill="#eee"/>'), "overruns its box"),
        (svg('<text x="50" y="24">web</text>'), "overlaps"),
        ('<p style="margin-bottom:-30px">first</p><p>second</p>', "overlaps"),
        (f'<p style="width:900px">{LONG}</p>', "the page is"),
        (f'<pre style="width:90px;overflow:auto">{LONG}</pre>', "px in 90 px"),
    ],
)
def test_a_planted_fault_is_found(show, html, fault):
    assert fault in "\n".join(geometry.faults(show(html)))


def test_wrapped_scrolled_and_hidden_text_is_accepted(show):
    hidden = f'<p hidden>{LONG}</p><p style="{LINE};clip-path:inset(50%)">{LONG}</p>'
    boxed = svg('<rect width="590" height="40" fill="#eee"/>')
    assert geometry.faults(show(f'<p style="width:90px;line-height:1">{LONG}</p>{SCROLLED}{hidden}{boxed}')) == []


def test_text_that_needs_scrolling_can_be_refused(show):
    assert "is cut off" in geometry.clipped_text(show(SCROLLED), scrolling=False)[0]
    assert "outside the window" in geometry.clipped_text(show('<p style="margin-top:500px">x</p>'), scrolling=False)[0]


def test_scaled_down_text_is_found(show):
    assert geometry.small_text(show(svg("").replace("<svg", '<svg viewBox="0 0 1200 120"')))
    assert geometry.small_text(show(svg(""))) == []


def test_low_contrast_is_found(show):
    assert "color-contrast" in geometry.accessibility(show(f'<p style="color:#ccc">{LONG}</p>'))[0]
    assert geometry.accessibility(show(f"<p>{LONG}</p>")) == []
