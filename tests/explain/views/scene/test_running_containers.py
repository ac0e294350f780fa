"""The scene reconstructs what runs from records, so it is compared with the kubelets' own containers."""

import pytest

from k8slab.base.sim.activity import subject_of
from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.explain.views.scene.machines import Runtime
from k8slab.explain.views.scene.moments import Moment
from k8slab.explain.views.scene.past import Past, Privacy
from tests.explain.walkthrough.rules.sequences import Sequence
from tests.tiers import thorough_except


def reconstructed_and_real(lab):
    """Return the number of running containers of each assigned Pod of the lab's namespace, in both ways."""
    cluster = lab.cluster
    past, now = Past(cluster, Privacy()), cluster.store.revision
    moment, runtime = Moment(0, None, [], cluster.clock.now, now, now), Runtime(past, [])
    power, reconstructed, real = runtime.power(moment), {}, {}
    for pod in (one for one in past.all("Pod", lab.namespace, now) if one.spec.nodeName):
        is_off, booted = power.get(pod.spec.nodeName, (False, 0))
        containers = [] if is_off else runtime.containers(pod, moment, booted, is_stored=True)
        reconstructed[subject_of(pod)] = sum(one.is_running for one in containers)
        workers = cluster.kubelets[pod.spec.nodeName].workers.values()
        own = (one for worker in workers if worker.pod.metadata.uid == pod.metadata.uid for one in worker.containers)
        real[subject_of(pod)] = sum(one.state == RUNNING for one in own)
    return reconstructed, real


@pytest.mark.parametrize("seed", thorough_except((0, 1, 80), range(100)))
def test_the_containers_that_are_drawn_as_running_do_run(seed):
    sequence = Sequence(seed)
    for _ in sequence.play():
        with sequence.lab.lock:
            reconstructed, real = reconstructed_and_real(sequence.lab)
        assert reconstructed == real, "\n".join(sequence.steps)
