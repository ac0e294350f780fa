"""The offline copy of the site, in Chromium and Firefox. Each browser downloads it once, so one test has all steps."""

from __future__ import annotations

import json
from collections import Counter
from hashlib import sha256

import pytest

from lite import offline
from tests.browser.firefox import FIREFOX
from tests.browser.webdriver import wait_for
from tests.lite.conftest import SITE
from tests.lite.offline import MARKERS, WORKER, ChromiumTabs, FirefoxTabs, Host

EXERCISE = "exercises/self-healing/exercise.ipynb"
NOTEBOOK = "window.jupyterapp?.shell?.currentWidget"
IDLE = f"{NOTEBOOK}?.sessionContext?.session?.kernel?.status === 'idle'"
CONTENTS = "window.jupyterapp?.serviceManager.contents"
STATUS, ACTION = "#offline-status", "#offline-action"


@pytest.fixture
def host(address, tmp_path):
    found = Host(SITE, tmp_path / "server")
    yield found
    found.stop()


@pytest.fixture(params=["chromium", "firefox"])
def browser(request, tmp_path_factory):
    if request.param == "chromium":
        found = ChromiumTabs(request.getfixturevalue("chromium"))
    elif FIREFOX:
        found = FirefoxTabs(tmp_path_factory.mktemp("profile"))
    else:
        pytest.skip("Firefox is not installed: apt-get install firefox-esr")
    yield found
    found.close()


def markers(browser, host):
    """Return the releases of the two markers, as the page gets them."""
    urls = json.dumps([host.url + name for name in MARKERS])
    return browser.evaluate(f"Promise.all({urls}.map(async url => (await fetch(url)).text())).then(String)")


def current_release(browser, host):
    return browser.evaluate(f"caches.match('{host.url}current').then(found => found?.json())")


def run(browser, code):
    """Run code in the notebook's kernel, and return its output."""
    return browser.evaluate(f"""(async () => {{
        const future = {NOTEBOOK}.sessionContext.session.kernel.requestExecute({{code: {json.dumps(code)}}});
        const parts = [];
        future.onIOPub = ({{content}}) => parts.push(content.text ?? content.evalue ?? content.data?.["text/plain"]);
        await future.done;
        return parts.join("");
    }})()""")


def download_on_a_bad_network(browser, host):
    # The first page's cluster would only slow the download down.
    host.before = lambda path: path == "static/embed/worker.js"
    browser.open(host.url)
    browser.wait_for_text(STATUS, "It takes")
    browser.wait_for_text("#demo-status", "not running")
    assert host.requests == []
    assert "k8slab-offline" not in browser.evaluate("caches.keys().then(String)")

    host.before = lambda _path: len(host.requests) > 100
    browser.click(ACTION, "Download for offline use")
    browser.wait_for_text(STATUS, "The download stopped. The connection to the server failed.")
    assert not current_release(browser, host)

    def deploy_at_the_end(path):
        if path == MARKERS[0]:
            host.before = lambda _path: False
            host.deploy(2)

    host.before = deploy_at_the_end
    browser.click(ACTION, "Try again")
    browser.wait_for_text(STATUS, "The course is available offline")
    assert {path for path, count in Counter(host.requests).items() if count > 1} == {offline.MANIFEST, *MARKERS}


def update_beside_an_open_page(browser, host):
    browser.open(f"{host.url}tree/index.html")
    browser.wait_for(f"!!{CONTENTS}")
    browser.evaluate(f"{CONTENTS}.save('mine.txt', {{type: 'file', format: 'text', content: 'my work'}}).then(() => 1)")
    assert markers(browser, host) == "2,2"

    host.deploy(3)
    host.write(MARKERS[0], "damaged")
    host.requests.clear()
    browser.switch(1)
    browser.open(f"{host.url}index.html")
    browser.wait_for_text(STATUS, f"The update stopped. The file {MARKERS[0]} is not the expected version.")
    browser.switch(2)
    browser.open(f"{host.url}docs/")
    assert markers(browser, host) == "2,2"

    browser.switch(1)
    host.write(MARKERS[0], "3")
    browser.click(ACTION, "Try again")
    browser.wait_for_text(STATUS, "A new release is available offline")
    assert set(host.requests) == {offline.MANIFEST, *MARKERS}
    browser.open(f"{host.url}docs/")
    assert markers(browser, host) == "3,3"

    # JupyterLite's pages update the copy too. They also delete old files, but not those of an open page.
    host.deploy(4)
    browser.open(f"{host.url}tree/index.html")
    release = json.loads((host.site / offline.MANIFEST).read_text())["release"]
    wait_for(lambda: current_release(browser, host) == release, "the update")
    browser.open(f"{host.url}docs/")

    browser.switch(0)
    browser.stop_service_worker()
    assert markers(browser, host) == "2,2"
    worker = f"new Worker('{host.url}{WORKER}')"
    assert browser.evaluate(f"new Promise(resolve => {{ {worker}.onmessage = ({{data}}) => resolve(data) }})") == "2"
    assert browser.evaluate(f"fetch('{host.url}files/{EXERCISE}').then(one => one.headers.has('K8slab-Outdated'))")


def delete_old_releases(browser, host):
    browser.close_tabs()
    browser.open(f"{host.url}docs/index.html")
    # The pins of closed pages expire after an hour.
    browser.evaluate(f"""caches.open('k8slab-offline-records {host.url}').then(async cache => {{
        for (const key of await cache.keys()) if (key.url.includes('/pins/'))
            await cache.put(key, Response.json({{...await (await cache.match(key)).json(), time: 0}}));
    }})""")

    def keeps_one_marker():
        browser.open(f"{host.url}docs/")
        browser.evaluate(f"import('{host.url}static/offline/update.js').then(() => 1)")
        count = browser.evaluate(f"""navigator.locks.request('k8slab-offline {host.url}', async lock =>
            (await (await caches.open(lock.name)).keys('{host.url}{MARKERS[0]}', {{ignoreSearch: true}})).length)""")
        return count == 1

    wait_for(keeps_one_marker, "old files to be deleted")


def run_a_lesson(browser, host):
    browser.open(host.url)
    browser.wait_for_text("#demo[data-python=ready]")
    browser.click(".lesson a", "Your first cluster")
    browser.wait_for(IDLE)
    browser.evaluate("void jupyterapp.commands.execute('notebook:run-all-cells')")
    browser.wait_for_text("#k8slab-dock .k8slab-view", "Rebooted")
    # The challenge creates three replicas and advances only a fork, so they do not start in the lab.
    browser.wait_for_text("#k8slab-dock .k8slab-view", "3 ContainerCreating")


def check_an_exercise(browser, host):
    browser.open(f"{host.url}notebooks/index.html?path={EXERCISE}")
    browser.wait_for(IDLE)
    assert "✗" in run(
        browser, "from k8slab.course import Exercise; Exercise('self-healing').check(manifest='kind: Pod')"
    )


def open_an_incident(browser, host):
    browser.open(f"{host.url}tree/index.html?practice=incident&seed=7&level=1")
    browser.wait_for_text(".k8slab-practice", "of requests succeed")


def start_an_exam(browser, host):
    browser.open(f"{host.url}tree/index.html?practice=ckad&seed=7")
    browser.click(".k8slab-practice button", "Start the exam")
    browser.wait_for_text(".k8slab-practice button", "Flag")


def learn_without_the_server(browser, host):
    host.stop()
    # Without its note of its own version, JupyterLite unregisters the service worker.
    browser.evaluate("localStorage.clear()")
    for activity in (run_a_lesson, start_an_exam, check_an_exercise, open_an_incident):
        activity(browser, host)
    assert markers(browser, host) == "4,4"
    assert browser.evaluate(f"{CONTENTS}.get('mine.txt', {{content: true}}).then(file => file.content)") == "my work"
    browser.open(f"{host.url}docs/index.html")
    browser.wait_for_text("h1", "k8slab")


def remove_the_copy(browser, host):
    browser.open(host.url)
    browser.wait_for_text(STATUS, "The course is available offline")
    browser.click("#offline-remove", "Remove download")
    browser.wait_for_text(ACTION, "Download for offline use")
    assert not current_release(browser, host)
    assert not browser.evaluate(f"caches.has('k8slab-offline {host.url}')")
    assert browser.evaluate("indexedDB.databases().then(all => all.some(one => one.name.startsWith('JupyterLite')))")


@pytest.mark.parametrize("browser", ["chromium"], indirect=True)
def test_the_first_page_runs_its_cluster_offline(browser, host):
    download_on_a_bad_network(browser, host)
    host.stop()
    browser.open(host.url)
    browser.wait_for_text("#demo[data-python=ready]")


@pytest.mark.thorough
def test_the_course_is_downloaded_updated_and_used_offline(browser, host):
    download_on_a_bad_network(browser, host)
    update_beside_an_open_page(browser, host)
    delete_old_releases(browser, host)
    learn_without_the_server(browser, host)
    remove_the_copy(browser, host)


def test_the_manifest_describes_the_finished_site(address):
    files = json.loads((SITE / offline.MANIFEST).read_text())["files"]
    built = {path.relative_to(SITE).as_posix(): path for path in SITE.rglob("*") if path.is_file()}
    assert {name for name in built if "/." not in f"/{name}"} ^ set(files) == {offline.MANIFEST, offline.WORKER}
    assert [
        name for name, file in files.items() if sha256(built[name].read_bytes()).hexdigest() != file["sha256"]
    ] == []
    assert offline.SIZE_MARK not in built["index.html"].read_text("utf-8")
