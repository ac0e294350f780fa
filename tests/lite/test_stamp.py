"""By which addresses a browser knows what is new."""

import json
import os

from lite import stamp

SETTINGS = {"federated_extensions": [{"name": "k8slab", "load": "style.js"}, {"name": "other", "load": "a1b2.js"}]}


def versions(site, python, lesson):
    """Write a site; returns the versions in its page and in its settings."""
    for name, text in {
        "static/python.bin": python,
        "files/lesson.ipynb": lesson,
        "lab/index.html": "worker.js?v=@version@",
        "jupyter-lite.json": json.dumps({"jupyter-config-data": SETTINGS}),
    }.items():
        (site / name).parent.mkdir(parents=True, exist_ok=True)
        (site / name).write_text(text)
        os.utime(site / name, (0, 0))
    stamp.write(site)
    assert all(path.stat().st_mtime > 0 for path in site.rglob("*"))
    ours, other = json.loads((site / "jupyter-lite.json").read_text())["jupyter-config-data"]["federated_extensions"]
    assert other["load"] == "a1b2.js"
    return (site / "lab/index.html").read_text().partition("?v=")[2], ours["load"].partition("?v=")[2]


def test_addresses_change_with_the_program_and_not_with_lessons(tmp_path):
    page, settings = versions(tmp_path, "1", "1")
    assert page == settings != stamp.MARK
    assert versions(tmp_path, "1", "2") == (page, page)
    assert page not in versions(tmp_path, "2", "2")
