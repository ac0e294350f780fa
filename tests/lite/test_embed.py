"""One line in a page of somebody's own."""

import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import pytest

from k8slab import Lab
from tests.lite import snapshot
from tests.lite.conftest import SITE

PAGE = """<!doctype html><meta charset=utf-8><style>body {{ background: #111; color: #ddd }}</style>
<p>Before</p><script src="{site}k8slab.js" data-scenario="{scenario}"></script><p>After</p>"""
#: A random number, and the ID of the first scenario's widget.
RANDOM_VALUES = "import random; f'{random.random()} {_PLAYING[0].model_id}'"
LATER_PAGE = """<!doctype html><meta charset=utf-8><body>
<script src="{site}k8slab.js" data-scenario="self-healing" data-language="zh"></script>"""


def open_page(chromium, address, scenario, elsewhere):
    page = chromium.new_page()

    def route(request):
        url = request.request.url
        if url.endswith("/blog.html"):
            request.fulfill(body=PAGE.format(site=address, scenario=scenario), content_type="text/html")
        elif url.endswith("/later.html"):
            request.fulfill(body=LATER_PAGE.format(site=address), content_type="text/html")
        elif url.startswith((address, "blob:", "data:")):
            request.continue_()
        else:
            elsewhere.append(url)
            request.abort()

    page.context.route("**/*", route)
    page.goto(address + "blog.html")
    return page


def test_a_scenario_is_played_in_a_page(chromium, address, shot):
    elsewhere = []
    page = open_page(chromium, address, "self-healing", elsewhere)
    page.locator(".say").wait_for(timeout=120_000)
    for place in ("1 / 6", "2 / 6"):
        page.get_by_role("button", name="Next").click()
        page.get_by_text(place, exact=True).wait_for(timeout=60_000)
    page.wait_for_function("document.querySelector('.k8slab-mirror').innerText.includes('web-')", timeout=20_000)
    assert page.get_by_role("button", name="Notes").count() == 0
    assert page.locator(".k8slab-scroll").evaluate("e => e.scrollHeight <= e.clientHeight")
    assert page.locator(".k8slab-view").get_attribute("data-theme") == "dark"
    shot(page.locator(".k8slab-embed"), "embedded")
    page.get_by_role("button", name="What if?").click()
    page.keyboard.type("kubectl run extra --image=nginx:1.29\nwait 3s\nkubectl get pod extra\n")
    page.locator(".what-if .table").wait_for(timeout=60_000)
    page.wait_for_function("document.querySelector('.k8slab-mirror').innerText.includes('extra')", timeout=20_000)
    shot(page.locator(".k8slab-embed"), "embedded-what-if")
    page.keyboard.press("Escape")
    page.wait_for_function("!document.querySelector('.k8slab-mirror').innerText.includes('extra')", timeout=20_000)
    visit_again(page, address)
    assert [url for url in elsewhere if "favicon" not in url] == []
    page.close()


def visit_again(page, address):
    """Check that a later visit restores the snapshot, which has nothing of the first visit, not even its language."""
    assert not snapshot.is_restored(page)
    first_values = snapshot.in_worker(page, RANDOM_VALUES).split()
    snapshot.wait_until_stored(page)
    page.goto(address + "later.html")
    page.get_by_text("自愈").first.wait_for(timeout=120_000)
    assert snapshot.is_restored(page)
    assert snapshot.in_worker(page, "len(_PLAYING)") == 1
    assert set(first_values).isdisjoint(snapshot.in_worker(page, RANDOM_VALUES).split())
    assert snapshot.in_worker(page, "import IPython; IPython.get_ipython() is None")
    page.get_by_role("button", name="下一张").click()
    page.wait_for_function("document.querySelector('.k8slab-mirror').innerText.includes('web-')", timeout=60_000)


@pytest.fixture
def blog(address, tmp_path):
    """The address of `tmp_path`, on a host that sends no header for other origins. It has the site too."""
    (tmp_path / "site").symlink_to(SITE)
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path)) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


@pytest.mark.thorough
def test_an_authors_own_files_are_shown_or_explained(chromium, blog, tmp_path, shot):
    (tmp_path / "talk").mkdir()
    Lab(workers=1).save(tmp_path / "mine.k8slab")
    files = {
        "talk/mine.yaml": "title: My <b>story</b>\nlab: {workers: 2}\nsteps:\n- apply: ../a b.yaml\n",
        "a b.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: mine}\n",
        "talk/incomplete.yaml": "title: Incomplete\nsteps:\n- apply: absent.yaml\n",
        "large.yaml": "#" * 1_000_001,
        "damaged.yaml": "title: a\nsteps: [\n",
        "page.yaml": "<!DOCTYPE html><title>Not found</title>",
        "cut.k8slab": (tmp_path / "mine.k8slab").read_text("utf-8")[:-200],
    }
    expected = {
        'data-scenario="talk/mine.yaml"': "My <b>story</b>",
        'data-lab="mine.k8slab"': "2 of 2 nodes Ready",
        'data-scenario="nonsense"': "there is no scenario 'nonsense': choose one of autoscaling",
        'data-scenario="talk/incomplete.yaml"': "talk/absent.yaml could not be loaded (HTTP 404). Check its name",
        'data-scenario="large.yaml"': "larger than 1 MB",
        'data-scenario="damaged.yaml"': "could not start: damaged.yaml: ",
        'data-scenario="page.yaml"': "is a web page",
        'data-scenario="cut.k8slab"': "cut.k8slab: The file is damaged or incomplete. Use another copy",
        f'data-scenario="{blog.replace("127.0.0.1", "localhost")}talk/mine.yaml"': "Access-Control-Allow-Origin",
    }
    files["index.html"] = "".join(f'<body><script src="site/k8slab.js" {one}></script>' for one in expected)
    for name, text in files.items():
        (tmp_path / name).write_text(text, "utf-8")
    page = chromium.new_page()
    page.set_default_timeout(120_000)
    page.goto(blog)
    for embed, text in zip(page.locator(".k8slab-embed").all(), expected.values(), strict=True):
        embed.scroll_into_view_if_needed()
        embed.get_by_text(text).first.wait_for(state="attached")
    assert "IPython" not in page.locator("body").inner_text()
    page.get_by_role("button", name="Next").click()
    page.get_by_text("configmap/mine created").wait_for()
    page.get_by_text("3 of 3 nodes Ready").first.wait_for()
    shot(page.locator("body"), "embedded-own")
    page.close()
