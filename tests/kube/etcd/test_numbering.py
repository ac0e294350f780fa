"""What clients call the revisions of an etcd that was restored from a backup."""

from __future__ import annotations

from k8slab.kube.etcd.numbering import Numbering


def restored(bump=0):
    """500 revisions, restored to a backup of revision 300; revisions 501 and 502 put back what 120 and 300 wrote."""
    numbering = Numbering()
    numbering.restore(502, 300, {501: 120, 502: 300}, 490, bump)
    return numbering


def test_numbers_go_on_from_the_backup():
    numbering = restored()
    assert [numbering.of(each) for each in (1, 300, 500, 502, 503, 600)] == [1, 300, 500, 300, 301, 398]
    assert [numbering.of_object(each) for each in (200, 501, 502, 503)] == [200, 120, 300, 301]
    assert [numbering.meant(each) for each in (1, 299, 300, 301, 400)] == [1, 299, 502, 503, 602]


def test_who_has_seen_more_waits_until_etcd_gets_as_far():
    numbering = restored()
    assert numbering.resumption(480) == 502 + 190  # a bookmark told that 490 had been reached
    assert numbering.resumption(497) == 502 + 197
    assert numbering.resumption(503) == 0


def test_a_bumped_revision_is_ahead_of_everybody():
    numbering = restored(bump=1000)
    assert numbering.of(502) == 1300
    assert numbering.resumption(500) == 0
    # What was seen before the restore, and what was left out, is older than all that is there.
    assert numbering.meant(450) == numbering.meant(1299) == 300
    assert numbering.meant(1301) == 503


def test_a_second_backup_may_be_from_before_the_first():
    numbering = restored()
    numbering.restore(700, 200, {}, 498)
    assert [numbering.of(each) for each in (500, 600, 700, 701)] == [500, 398, 200, 201]
    assert [numbering.meant(each) for each in (150, 201, 301)] == [150, 701, 801]
    assert numbering.of(numbering.meant(350)) == 350
    again = Numbering(**numbering.dump())
    assert again.dump() == numbering.dump()
    assert again.until(650).meant(301) == 503
