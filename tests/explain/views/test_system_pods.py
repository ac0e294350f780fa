"""The option `system`: True draws the system Pods by name, False hides them, and by default each node counts them."""

import sys

import pytest

from k8slab import Lab

CHOICES = [({"system": True}, True, False), ({}, False, True), ({"system": False}, False, False)]


@pytest.fixture(scope="module")
def lab():
    made = Lab(workers=1)
    made.kubectl("create deployment web --image=nginx:1.29", echo=False)
    made.run("20s")
    return made


def shown(picture):
    """Return whether a picture names a system Pod, and whether it counts some."""
    picture = picture.partition("<table")[0]  # The table for screen readers lists all Pods.
    assert ">web" in picture
    return ">coredns" in picture, " system Pods<" in picture


@pytest.mark.parametrize(("options", "names", "counts"), CHOICES)
def test_an_exported_picture_and_a_view_follow_the_option(lab, tmp_path, options, names, counts):
    picture = lab.export(tmp_path / "board.svg", **options).read_text(encoding="utf-8")
    view = lab.view(**options)
    assert shown(picture) == shown(view.svg) == shown(view.html) == (names, counts)
    assert view.system is options.get("system", True)
    view.close()


@pytest.mark.parametrize(("options", "names", "counts"), CHOICES)
def test_a_view_without_widgets_follows_the_option(lab, monkeypatch, options, names, counts):
    monkeypatch.setitem(sys.modules, "k8slab.widgets", sys.modules["k8slab.errors"])
    assert shown(lab.view(**options).svg) == (names, counts)


def test_a_comparison_draws_them_on_request(lab):
    comparison = lab.compare(lab.fork(), system=True)
    assert shown(comparison.html) == (True, False)
    comparison.close()


def test_setting_the_trait_draws_them_but_the_checkbox_only_filters(lab):
    view = lab.view(system=False)
    view.set_state({"system": True})
    assert shown(view.svg) == (False, True)
    view.system = True
    assert shown(view.svg) == (True, False)
    view.close()
