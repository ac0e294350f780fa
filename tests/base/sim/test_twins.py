"""Copies by `sim.deep_copy` are those of `copy.deepcopy`."""

import re
from copy import deepcopy
from random import Random

import pytest

from k8slab.base.sim.clock import Clock
from k8slab.base.sim.deep_copy import Mould, twin
from k8slab.kube.client.recorder import Recorder


class Bell:
    def __init__(self, clock):
        self.clock, self.rung, self.chance = clock, [], Random(5)
        self.sound, self.loud = lambda: "ding", re.compile("d.ng")
        clock.call_after(3, self.ring)

    def ring(self):
        self.rung.append((self.clock.now, self.chance.random()))
        self.clock.call_after(3, self.ring)


class Stubborn:
    def __deepcopy__(self, memo):
        made = Stubborn()
        made.made_by = "itself"
        return made


def test_copies_live_on_as_the_original_does():
    bell = Bell(Clock())
    bell.clock.run_for(4)
    mould = Mould(bell)
    copies = [deepcopy(bell), twin(bell), mould.cast(), mould.cast()]
    assert [copy.clock.now for copy in copies] == [4] * 4
    for each in (bell, *copies):
        each.clock.run_for(6)
    assert len(bell.rung) == 3
    assert [copy.rung for copy in copies] == [bell.rung] * 4
    assert len({id(each.rung) for each in (bell, *copies)}) == 5
    assert all(copy.sound is bell.sound and copy.loud is bell.loud for copy in copies)


def test_what_copies_itself_does_so():
    one = {"first": Stubborn(), "list": [1]}
    copied = twin(one)
    assert copied["first"].made_by == "itself"
    assert copied["list"] == [1]
    assert copied["list"] is not one["list"]


def test_what_cannot_be_copied_is_refused():
    with pytest.raises(TypeError, match="cannot pickle 'generator' object"):
        twin({"endless": (each for each in ())})


def test_copies_of_ordinary_objects_have_all_attributes_as_their_own():
    recorder = Recorder(None, Clock(), None, "kubelet")
    recorder.itself = recorder
    copied = twin(recorder)
    assert list(vars(copied)) == list(vars(recorder))
    assert (copied.component, copied.itself, copied._names.clock) == ("kubelet", copied, copied.clock)
    assert copied.clock is not recorder.clock
