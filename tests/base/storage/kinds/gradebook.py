"""Gradebooks."""

from concurrent.futures import ThreadPoolExecutor

from k8slab.errors import K8sLabError
from tests.base.storage.kinds.base import StoredWork
from tests.classroom.gradebook.classes import NAME, Instructor, result, write_course

COMMENT = "See me." * 3000


class Gradebook(StoredWork):
    """The faults meet a marker who saves two fields at once."""

    listed_as = "gradebooks"

    def create(self, folder):
        write_course(folder)
        self.you = Instructor.at(folder)
        self.you.assign()
        self.you.store(result("a", 0), result("b", 10))
        self.you.publish()

    def save(self, folder):
        if refusal := self.you.mark("a", 1, COMMENT, form=self.you.form("a") | {f"points:{NAME}/right": "2"}):
            raise K8sLabError(refusal)

    def open(self, folder):
        return self.you.marks(), COMMENT in self.you.get("preview", learner="a"), self.you.latest()

    def second_writer(self, folder):
        """Of four markers who save one field at once, one succeeds, and the others get their text back."""
        self.create(folder)
        markers, form = [Instructor.at(folder, f"marker-{number}") for number in range(4)], self.you.form("a")
        with ThreadPoolExecutor(4) as pool:
            refusals = list(pool.map(lambda one: one.mark("a", 1, f"From {one.author}", form=form), markers))
        assert refusals.count("") == 1
        for one, refusal in zip(markers, refusals, strict=True):
            assert f"From {one.author}" in (one.response.body if refusal else one.get("preview", learner="a"))

    def largest_size(self, folder):
        """A class has no limit, so this publishes 200 more learners, and a comment of a million characters."""
        self.create(folder)
        self.you.store(*(result(f"learner-{number}", 10) for number in range(200)))
        self.you.mark("a", 10, COMMENT * 50)
        self.you.publish()
        again = Instructor.at(folder)
        assert list(again.marks().values()) == ["10 published"] * 202
        assert COMMENT * 50 in again.get("preview", learner="a")
