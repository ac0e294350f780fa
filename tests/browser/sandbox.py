"""The sandbox as a learner uses it, in JupyterLab or in the site."""

import re

from playwright.sync_api import expect

from tests.browser.jupyter import PATIENCE


class SandboxPage:
    def __init__(self, page):
        self.page, self.root = page, page.locator(".k8slab-sandbox")
        page.set_viewport_size({"width": 1366, "height": 768})
        page.on("dialog", lambda dialog: dialog.accept())

    def press(self, *names):
        for name in names:
            self.root.get_by_role("button", name=name, exact=True).last.click()

    def sees(self, text):
        pattern = re.compile(r"\s*".join(map(re.escape, text.split())))
        expect(self.root).to_contain_text(pattern, timeout=PATIENCE, use_inner_text=True)

    def run(self, command, output):
        self.sees("root@")
        self.root.locator(".xterm").click()
        self.page.keyboard.type(f"{command}\n")
        self.sees(output)

    def wait_until_saved(self):
        """Wait until the page would no longer warn of unsaved work."""
        self.page.wait_for_function("dispatchEvent(new Event('beforeunload', {cancelable: true}))")

    def download(self, button, path):
        with self.page.expect_download() as download:
            self.press(button)
        download.value.save_as(path)

    def upload(self, path):
        with self.page.expect_file_chooser() as chooser:
            self.press("Open file…")
        chooser.value.set_files(path)
