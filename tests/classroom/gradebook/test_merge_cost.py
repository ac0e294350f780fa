"""**Merge all** and its undo do the same work for each pair of rows, however many pairs there are."""

import re
import sqlite3
import sys
from collections import Counter
from contextlib import contextmanager

import pytest

from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Key, open_gradebook
from tests.classroom.gradebook.classes import NAME, Instructor, result, write_course


def class_with_pairs(folder, count):
    """Return an instructor whose learners all have two rows, with every kind of entry that a merge looks up."""
    write_course(folder)
    you = Instructor.at(folder)
    assert you.assign() == ""
    you.store(*(result(f"old{number}", 5) for number in range(count)))
    with open_gradebook(you.site.folder) as book, book.change("teacher", "Prepared"):
        for number in range(count):
            old, new = f"old{number}", f"new{number}"
            name = "".join(chr(ord("a") + int(digit)) for digit in f"{number:04}")
            for learner in (old, new):
                book.put(values.LEARNER, Key(learner=learner), f"Ann{name} Lee{name}")
            book.put(values.MARK, Key(NAME, old), values.ManualPoints(7))
            book.put(values.WITHDRAWN, Key(learner=old), True)
            book.put(values.WITHDRAWN, Key(learner=new), number % 2 == 0 or None)
            book.put(values.OTHER_PERSON, Key("", old, f"old{(number + 1) % count}"), True)
            book.put(values.ALIAS, Key(item=f"first{number}"), old)
    return you


def offered(you):
    return re.findall(r'name="pair" value="(\w+)"', you.get("", name=""))


@contextmanager
def counting():
    """Count the lines that Python runs, which include each turn of a loop, and the steps of SQLite's engine."""
    work, connect, before = Counter(), sqlite3.connect, sys.gettrace()

    def line(frame, event, argument):
        if frame.f_code is step.__code__:
            return None
        work["lines"] += 1
        return line

    def step():
        work["steps"] += 1

    def counted_connection(*arguments, **options):
        connection = connect(*arguments, **options)
        connection.set_progress_handler(step, 1)
        return connection

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(sqlite3, "connect", counted_connection)
        sys.settrace(line)
        try:
            yield work
        finally:
            sys.settrace(before)


def work_of(folder, count):
    """Return the work of the merge and of its undo, by request and unit."""
    you = class_with_pairs(folder, count)
    pairs, marks = offered(you), you.marks()
    assert len(pairs) == count
    with counting() as merge:
        assert you.do("", "settle-duplicates", name="", all="", pair=pairs) == ""
    assert offered(you) == []
    with counting() as undo:
        assert you.undo() == ""
    assert (offered(you), you.marks()) == (pairs, marks)
    return {(name, unit): work[unit] for name, work in (("merge", merge), ("undo", undo)) for unit in work}


def test_merge_all_and_its_undo_are_linear(tmp_path):
    # The first request also imports modules and compiles templates.
    _, small, medium, large = (work_of(tmp_path / str(count), count) for count in (4, 10, 30, 50))
    # Differences leave out the fixed cost of a request, which would hide a quadratic term at these sizes.
    growth = {key: (large[key] - medium[key]) / (medium[key] - small[key]) for key in large}
    assert len(growth) == 4 and growth == pytest.approx(dict.fromkeys(growth, 1), abs=0.005)


def test_lookups_by_item_and_value_follow_writes_and_rollbacks(tmp_path):
    first, second = Key(item="first"), Key(item="second")
    with open_gradebook(tmp_path) as book:
        with book.change("teacher", "Renamed"):
            book.put(values.ALIAS, first, "ada")
            assert book.keys_with_value(values.ALIAS, "ada") == [first]
            book.put(values.ALIAS, second, "ada")
            book.put(values.ALIAS, first, "bob")
            assert [book.keys_with_value(values.ALIAS, one) for one in ("ada", "bob")] == [[second], [first]]
        with book.dry_run():
            assert book.keys_with_item(values.ALIAS, "first") == [first]
            book.put(values.ALIAS, first, None)
            assert book.keys_with_item(values.ALIAS, "first") == []
        with book.change("teacher", "Nothing"):
            assert book.keys_with_item(values.ALIAS, "first") == [first]
