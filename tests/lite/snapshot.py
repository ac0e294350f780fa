"""The memory snapshot of the site's Python, as a test sees it from a page."""

IS_STORED = """async () => {
    const name = (await caches.keys()).find(name => name.startsWith("k8slab-snapshot:"));
    return !!name && (await (await caches.open(name)).keys()).length > 0;
}"""


def wait_until_stored(page):
    """Wait until Cache Storage has a snapshot."""
    for _ in range(900):
        if page.evaluate(IS_STORED):
            return
        page.wait_for_timeout(200)
    raise AssertionError("no snapshot was stored")


def in_worker(page, code):
    """Return the value of Python code in the worker of a page without JupyterLab."""
    return page.workers[-1].evaluate("async code => (await k8slabPython).runPython(code)", code)


def is_restored(page):
    """Return whether that worker has started from a snapshot."""
    return in_worker(page, "import k8slab_profile.ahead; k8slab_profile.ahead.is_restored")
