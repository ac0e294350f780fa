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

    def export(self, path, legend, secret=""):
        """Export a replay after one mistake, and check that it has its title and ends with this text in its legend."""
        self.press("Export…")
        self.root.get_by_label("Title (optional)").fill("My <outage>")
        self.root.get_by_label("End at").fill("99h")
        self.press("Download replay")
        self.sees("this lab has no time")
        self.root.get_by_label("End at").fill("")
        if secret:  # The first click only lists what looks secret.
            self.press("Download replay")
            self.sees(secret)
        self.download("Download replay", path)
        self.press("Close")
        replay = self.page.context.browser.new_page()
        replay.goto(path.as_uri())
        # The slider is disabled until the first frame, and `press` does not wait for that.
        replay.locator(".k8slab-bar:enabled").press("End")
        expect(replay.locator(".k8slab-legend")).to_contain_text(re.compile(legend.replace(" ", r"\s*")))
        assert replay.title() == "My <outage>"
        replay.close()

    def add_folder(self, folder):
        """Create a course folder, add it, and run its script."""
        (folder / "manifests").mkdir(parents=True)
        (folder / "manifests/map.yaml").write_text("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: added}\n")
        (folder / "deploy.sh").write_bytes(b"#!/bin/sh\r\nkubectl apply -f manifests\r\n")
        with self.page.expect_file_chooser() as chooser:
            self.press("Add files…", "Choose a folder…")
        chooser.value.set_files(folder)
        self.sees("deploy.sh, manifests/")
        self.run("./deploy.sh", "configmap/added created")

    def upload(self, path):
        with self.page.expect_file_chooser() as chooser:
            self.press("Open file…")
        chooser.value.set_files(path)
