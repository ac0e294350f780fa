"""Saved labs, and the sandbox in JupyterLab's folder."""

import base64
import random
from contextlib import closing

from k8slab import Lab
from k8slab.notebook.sandbox.folder import FILE, FolderSandbox
from k8slab.notebook.terminal.downloads.rules import MAX_BYTES
from tests.base.storage import faults
from tests.base.storage.kinds.base import StoredWork

NODE = "control-plane-1"


def add_work(lab, name):
    lab.faults.write_file(NODE, f"/root/{name}.work", name)
    return lab


def work_in(lab):
    return {path[6:-5] for path in lab.cluster.kubelets[NODE].files.changed() if path.endswith(".work")}


def add_largest_download(lab):
    text = random.Random(1).randbytes(MAX_BYTES).decode(errors="surrogateescape")
    lab.faults.write_file(NODE, "/root/tool.zip", text)
    return text


def has_download(lab, text):
    return lab.cluster.kubelets[NODE].files["/root/tool.zip"] == text


class SavedLab(StoredWork):
    listed_as = "saved labs"

    def create(self, folder):
        add_work(Lab(workers=0), "earlier").save(folder / FILE)

    def save(self, folder, name="later"):
        add_work(Lab.load(folder / FILE), name).save(folder / FILE)

    def open(self, folder):
        return work_in(Lab.load(folder / FILE))

    def second_writer(self, folder):
        self.create(folder)
        assert faults.interleaved(folder, lambda: self.save(folder), lambda: self.save(folder, "other")) == faults.SAVED
        kept = [work_in(Lab.load(folder / name)) for name in (FILE, "sandbox.conflict.k8slab")]
        assert sorted(map(sorted, kept)) == [["earlier", "later"], ["earlier", "other"]]

    def largest_size(self, folder):
        text = add_largest_download(lab := Lab(workers=0))
        lab.save(folder / FILE)
        assert (folder / FILE).stat().st_size <= 1.5 * MAX_BYTES
        assert has_download(Lab.load(folder / FILE), text)


class Sandbox(SavedLab):
    listed_as = "the sandbox"

    def save(self, folder, name="later"):
        with closing(FolderSandbox(folder)) as sandbox:
            sandbox.restore_file(FILE)
            add_work(sandbox.lab, name)
            sandbox.save_file(FILE, "")

    def open(self, folder):
        with closing(FolderSandbox(folder)) as sandbox:
            assert sandbox.restore_file(FILE)["notice"] == ""
            return work_in(sandbox.lab)

    def largest_size(self, folder):
        """The sandbox opens in its folder, and as a file that someone has sent."""
        self.create(folder)
        with closing(FolderSandbox(folder)) as sandbox:
            sandbox.restore_file(FILE)
            text = add_largest_download(sandbox.lab)
            sandbox.save_file(FILE, "")
            sandbox.restore_file(FILE)
            assert has_download(sandbox.lab, text)
            sandbox.open_upload(base64.b64encode((folder / FILE).read_bytes()).decode())
            assert has_download(sandbox.lab, text)
