"""The notice on a site that is served over plain HTTP."""

from tests.lite.learner import Learner
from tests.lite.test_preview import DELAY_JUPYTER

PAGES = {
    "": "en",
    "index.zh.html": "zh",
    "lab/": "en",
    "tree/": "en",
    "notebooks/index.html?path=zh/lessons/04-pods.ipynb": "zh",
}


def test_each_entry_page_asks_for_https_except_on_localhost(chromium, address):
    learner, plain = Learner(chromium, address), address.replace("127.0.0.1", "course.test")
    page, notice = learner.page, learner.page.locator("#k8slab-https")
    page.add_init_script(DELAY_JUPYTER)
    for path, language in PAGES.items():
        page.goto(plain + path)
        assert "HTTPS" in notice.inner_text() and notice.get_attribute("lang") == language
        assert notice.get_by_role("link").get_attribute("href") == plain.replace("http:", "https:") + path
    notice.get_by_role("button").click()
    assert notice.count() == 0
    page.goto(f"{address}tree/")
    assert notice.count() == 0
    learner.close()
