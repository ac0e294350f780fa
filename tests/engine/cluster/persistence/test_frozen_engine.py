"""The program of an earlier release, running in this process."""

import sys
from concurrent.futures import ThreadPoolExecutor

from k8slab import Lab
from k8slab.engine.cluster.persistence.frozen import engine


def test_other_clusters_stand_still_while_modules_are_exchanged():
    lab = Lab(workers=1)
    copy = lab.fork()
    ours = sys.modules["k8slab"]
    with ThreadPoolExecutor(1) as elsewhere:

        def may_enter(gate):
            entered = gate.lock.acquire(blocking=False)
            if entered:
                gate.lock.release()
            return entered

        def tried():
            return [elsewhere.submit(may_enter, each.cluster.gate).result() for each in (lab, copy)]

        assert tried() == [True, True]
        with engine("13e72d4").running():
            assert sys.modules.get("k8slab") is not ours
            assert tried() == [False, False]
        assert tried() == [True, True]
    assert sys.modules["k8slab"] is ours
