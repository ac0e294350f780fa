"""Checkpoints keep no cluster in memory that a restore has replaced."""

import gc
import weakref

from k8slab import Lab
from k8slab.course.lessons.checkpoints.checkpoint import Checkpoint


def test_a_variable_does_not_keep_the_replaced_cluster():
    lab = Lab(workers=0)
    variables = {"lab": lab, "cluster": lab.cluster}
    checkpoint, replaced = Checkpoint(variables, list(variables)), weakref.ref(lab.cluster)
    checkpoint.restore(variables)
    gc.collect()
    assert replaced() is None and variables["cluster"] is lab.cluster
