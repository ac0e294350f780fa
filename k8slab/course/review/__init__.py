"""The daily review and the placement test, which repeat the predictions and short tasks of lessons."""

from k8slab.base.moved import forward

__getattr__ = forward(__name__)
