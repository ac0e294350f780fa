"""The submissions that the hub's service stores."""

from concurrent.futures import ThreadPoolExecutor

from k8slab.grader import intake
from k8slab.hub.protocol import MAX_NOTEBOOK_BYTES
from k8slab.hub.submissions import Submissions
from tests.storage.kinds.base import StoredWork


def notebook(padding):
    return b'{"cells": []}' + b" " * padding


class HandedIn(StoredWork):
    listed_as = "submissions on a hub"

    def create(self, folder):
        Submissions(folder).add("ann", "quota", notebook(0))

    def save(self, folder):
        Submissions(folder).add("ann", "quota", notebook(10_000))

    def open(self, folder):
        """Return every attempt that `k8slab grade` finds in the exercise's folder."""
        found = intake.collect([folder / "quota"], folder, every_attempt=True)
        return [(one.id, one.attempt, one.notebook.path.read_bytes()) for one in found]

    def second_writer(self, folder):
        """One learner hands in from several tabs at once."""
        store, sent = Submissions(folder), [notebook(number) for number in range(8)]
        with ThreadPoolExecutor(8) as pool:
            receipts = list(pool.map(lambda one: store.add("ann", "quota", one), sent))
        assert self.open(folder) == sorted(("ann", one.version, data) for one, data in zip(receipts, sent, strict=True))

    def largest_size(self, folder):
        Submissions(folder).add("ann", "quota", largest := notebook(MAX_NOTEBOOK_BYTES - len(notebook(0))))
        assert self.open(folder) == [("ann", 1, largest)]
