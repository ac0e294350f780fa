"""The files that `k8slab exercise propose` writes, and the author's edits that they replace."""

import pytest
import yaml

from k8slab.classroom.grader.proposal import files
from k8slab.classroom.grader.proposal.model import Proposal
from k8slab.classroom.grader.proposal.trial import Outcomes
from k8slab.errors import K8sLabError
from tests.base.storage.kinds.base import StoredWork

EDIT = "mine: 1\n"


def places(folder):
    """Return the exercise and the rubrics. The exercise sorts after them, so its folder would be written first."""
    return folder / "week-1/web", folder / "grading"


def propose(folder, title, replace=False, count=1):
    checks = [{"get": "deployment web"}]
    chosen = {f"web-{number}": Proposal(title=title, checks=checks) for number in range(count)}
    files.write(*places(folder), chosen, Outcomes(None, [], [], 0), replace)


def edit(path):
    path.write_text(path.read_text(encoding="utf-8") + EDIT, encoding="utf-8")


class ProposedChecks(StoredWork):
    listed_as = "proposed checks with your edits"

    def create(self, folder):
        propose(folder, "Earlier")
        for path in files.paths_of(*places(folder)):
            edit(path)

    def save(self, folder):
        propose(folder, "Later", replace=True)

    def open(self, folder):
        """Return the three files, and the different texts among the copies of replaced files."""
        paths = files.paths_of(*places(folder))
        copies = (paths[1].parent / files.REPLACED).glob("*.bak")
        return [path.read_text(encoding="utf-8") for path in paths], {one.read_text(encoding="utf-8") for one in copies}

    def is_intact(self, found, earlier, later):
        """Each file still has the author's edits, or is whole and new while a copy has them."""
        texts, copies = found
        versions = zip(texts, earlier[0], later[0], strict=True)
        return all(text == edited or (text == new and edited in copies) for text, edited, new in versions)

    def second_writer(self, folder):
        """The author edits the files while the next proposals are being tested."""
        propose(folder, "Earlier")
        requirements, _right, wrong = files.paths_of(*places(folder))
        edit(wrong)
        propose(folder, "Later")
        edit(requirements)
        with pytest.raises(K8sLabError, match="your own edits"):
            propose(folder, "Last")
        (checks, _right, samples), _copies = self.open(folder)
        assert "Later" in checks and checks.endswith(EDIT) and samples.endswith(EDIT)

    def largest_size(self, folder):
        """The proposals have no limit of their own, so far more than a solution gives must come back."""
        propose(folder, "Many", count=300)
        assert len(yaml.safe_load(self.open(folder)[0][0])) == 300
