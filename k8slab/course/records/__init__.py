"""The learner's records in `.k8slab/`: progress, results and the history of practice."""

from k8slab.base.moved import forward

__getattr__ = forward(__name__)
