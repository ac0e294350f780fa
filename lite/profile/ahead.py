"""What most notebooks begin with: their kernel does it while JupyterLab still loads, or their learner reads."""

from __future__ import annotations

from collections.abc import Iterator


def steps() -> Iterator[None]:
    """Do it step by step, so that a kernel which is asked for something can answer in between."""
    import k8slab.course
    import k8slab.widgets.view  # noqa: F401

    yield
    for workers in (3, 2):
        _lay_in(workers)
        yield


def _lay_in(workers: int) -> None:
    """Make a cluster; a notebook that wants one of just this kind is given it."""
    from k8slab import Lab
    from k8slab.cluster.cache import booted

    booted.asked()
    cluster = Lab(workers=workers).cluster
    for order in booted.asked():
        booted.lay_in(order, cluster)
