"""Share links. They are never written to disk, so each fault is replaced by the nearest one that a link can meet."""

import random

import pytest

from k8slab import Lab
from k8slab.notebook.sandbox.limits import SandboxError
from k8slab.notebook.sandbox.share_link import MAX_LENGTH, create_link, open_link
from tests.base.storage.kinds.data_directories import add_config_map


def lab_with(text):
    lab = Lab(workers=1)
    add_config_map(lab, "work", text)
    return lab


def text_in(link):
    return open_link(link)[0].get("configmap/work").data["text"]


class ShareLink:
    listed_as = "share links"

    def kill(self, folder):
        """An interrupted copy leaves the beginning of a link, which must not open as a smaller cluster."""
        link = create_link(lab_with("mine"))
        for length in range(len(link)):
            with pytest.raises(SandboxError, match="cut off"):
                open_link(link[:length])

    def full_disk(self, folder):
        """The space that runs out is the link's length. A cluster that does not fit gets no link, not half of one."""
        assert create_link(lab_with(random.Random(1).randbytes(MAX_LENGTH).hex())) == ""

    def second_writer(self, folder):
        """A recipient who changes the cluster gets a link of their own, and the sender's stays as it was."""
        link = create_link(lab_with("mine"))
        theirs = open_link(link)[0]
        theirs.kubectl(["patch", "configmap", "work", "-p", '{"data": {"text": "theirs"}}'], echo=False)
        assert [text_in(link), text_in(create_link(theirs))] == ["mine", "theirs"]

    def largest_size(self, folder):
        noise, fits, too_long = random.Random(1).randbytes(MAX_LENGTH).hex(), 0, 2 * MAX_LENGTH
        while too_long - fits > 64:
            middle = (fits + too_long) // 2
            fits, too_long = (middle, too_long) if create_link(lab_with(noise[:middle])) else (fits, middle)
        link = create_link(lab_with(noise[:fits]))
        assert MAX_LENGTH - 100 < len(link) <= MAX_LENGTH
        assert text_in(link) == noise[:fits]
