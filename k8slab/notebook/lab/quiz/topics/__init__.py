"""The experiments of a quiz. A topic is a function that draws experiments about one object of a certain kind."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from random import Random

from k8slab.explain.analysis.graph import Key
from k8slab.notebook.lab.quiz.experiment import Experiment
from k8slab.notebook.lab.quiz.topics import rollouts, services, startup
from k8slab.notebook.lab.quiz.work import SCALABLE, Work

Topic = Callable[[Work, Key, Random], Iterator[Experiment]]
#: At most this many of the user's objects are drawn for one question.
_MAX_OBJECTS = 8

TOPICS: tuple[tuple[tuple[str, ...], Topic], ...] = (
    (("Deployment",), rollouts.of_deployment),
    (("StatefulSet",), rollouts.of_stateful_set),
    ((*SCALABLE, "DaemonSet"), startup.of_faults),
    (SCALABLE, startup.of_dependencies),
    (("Service",), services.of_endpoints),
    (("Service",), services.of_connections),
)


def experiments(work: Work, rng: Random) -> Iterator[Experiment]:
    """Yield experiments that show at least one of the user's own objects."""
    own = work.own
    drawn = rng.sample(own, min(len(own), _MAX_OBJECTS))
    for subject in dict.fromkeys(one for key in drawn for one in (key, *work.neighbours(key))):
        for kinds, topic in TOPICS:
            for experiment in topic(work, subject, rng) if subject.kind in kinds else ():
                if any(key in own for key in experiment.shown):
                    yield experiment
