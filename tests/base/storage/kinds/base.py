"""The base class of a row, which takes work that is stored on disk through kills and full disks."""

import os
import shutil
from itertools import count

from tests.base.storage import faults
from tests.base.storage.faults import KILLED, REFUSED, SAVED


class StoredWork:
    """A kind of stored work. A row uses the product's own entry points, never `k8slab.base.storage`.

    It defines `create`, `save` and `open`, and the faults `second_writer` and `largest_size`. Each gets a folder.
    """

    #: The words with which `docs/reference/compatibility.md` lists this kind.
    listed_as = ""

    def create(self, folder):
        """Store the earlier work in an empty folder."""

    def save(self, folder):
        """Store the later work. Raise K8sLabError or OSError if the user is told that this has failed."""
        raise NotImplementedError

    def open(self, folder):
        """Return the work that a user finds, as a value that can be compared."""
        raise NotImplementedError

    def is_intact(self, found, earlier, later):
        """Return whether an interrupted save has lost nothing."""
        return found in (earlier, later)

    def second_writer(self, folder):
        """Assert that the work of two writers survives."""
        raise NotImplementedError

    def largest_size(self, folder):
        """Assert that the largest work that can be saved opens again."""
        raise NotImplementedError

    def kill(self, folder):
        """Kill a save at each of its file operations, and at several sizes of its files."""
        trial = self._trials(folder)
        for number in count():
            if trial(f"a kill at operation {number}", faults.killed_at_operation, number, folder) != KILLED:
                break
        assert number, "the save has no file operation"
        for size in (4096 * 4**power for power in count()):
            if trial(f"a kill at {size} bytes", faults.killed_at_size, size) != KILLED:
                break

    def full_disk(self, folder):
        """Save with more and more free space, until the work fits."""
        trial, blocks = self._trials(folder), 0
        while trial(f"{blocks} free blocks", faults.with_free_space, 4096 * blocks, folder) == REFUSED:
            blocks += 1 if blocks < 6 else blocks
        assert blocks, "the save needs no space"

    def _trials(self, folder):
        """Return a function that runs a save with a fault on the earlier work, and checks what is left."""
        self.create(folder)
        original = shutil.copytree(folder, folder.parent.with_name("original"))
        earlier = self.open(folder)

        def reset():
            shutil.rmtree(folder)
            shutil.copytree(original, folder)

        reset()
        self.save(folder)
        later = self.open(folder)
        assert earlier != later
        checked = set()

        def trial(name, fault, *arguments):
            reset()
            outcome = fault(*arguments, lambda: self.save(folder))
            if (state := (outcome, _state_of(folder))) in checked:
                return outcome
            checked.add(state)
            # The user comes back some seconds later, when the killed process's lock has expired.
            for lock in folder.rglob("*.lock"):
                os.utime(lock, (0, 0))
            found = self.open(folder)
            assert found == later if outcome == SAVED else self.is_intact(found, earlier, later), f"lost after {name}"
            if outcome != SAVED:
                self.save(folder)
                assert self.open(folder) == later, f"the next save does not work after {name}"
            return outcome

        return trial


def _state_of(folder):
    """Return a folder's content, in which all unfinished writes in one place count as the same."""
    return frozenset(
        (name, None if is_unfinished or path.is_dir() else hash(path.read_bytes()))
        for path in folder.rglob("*")
        for name, is_unfinished, _rest in [str(path).partition(".~k8slab-")]
    )
