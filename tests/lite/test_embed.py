"""One line in a page of somebody's own."""

PAGE = """<!doctype html><meta charset=utf-8><style>body {{ background: #111; color: #ddd }}</style>
<p>Before</p><script src="{site}k8slab.js" data-scenario="{scenario}"></script><p>After</p>"""


def open_page(chromium, address, scenario, elsewhere):
    page = chromium.new_page()

    def route(request):
        url = request.request.url
        if url.endswith("/blog.html"):
            request.fulfill(body=PAGE.format(site=address, scenario=scenario), content_type="text/html")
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
    page.locator(".k8slab-view").wait_for(timeout=120_000)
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
    assert [url for url in elsewhere if "favicon" not in url] == []
    page.close()


def test_a_scenario_that_is_none_is_told(chromium, address):
    page = open_page(chromium, address, "nonsense", [])
    alert = page.get_by_role("alert")
    alert.wait_for(timeout=120_000)
    assert "there is no scenario 'nonsense': choose one of autoscaling" in alert.inner_text()
    page.close()
