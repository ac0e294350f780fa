"""The search for garbage is as often as before when time stands still again, whoever had changed it."""

import gc

import pytest

from k8slab.base.sim.gc_tuning import seldom


@pytest.mark.parametrize(("before", "within"), [((700, 10, 10), 50_000), ((0, 10, 10), 0), ((90_000, 5, 5), 90_000)])
def test_searches_less_often_only_within(before, within):
    kept = gc.get_threshold()
    try:
        gc.set_threshold(*before)
        before = gc.get_threshold()  # since Python 3.14 the last number is always 0
        with pytest.raises(KeyError), seldom():
            assert gc.get_threshold() == (within, *before[1:])
            with seldom():
                raise KeyError
        assert gc.get_threshold() == before
    finally:
        gc.set_threshold(*kept)
