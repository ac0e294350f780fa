"""Probes for the facts of the lesson on orchestration."""


def both_replicas_show_an_order(lab):
    browser = lab.browser("svc/storefront")
    browser.submit({"item": "Marmalade"})
    pods = set()
    for _ in range(10):
        browser.reload()
        assert "Marmalade" in browser.text
        pods.add(browser.pod)
    assert len(pods) == 2
