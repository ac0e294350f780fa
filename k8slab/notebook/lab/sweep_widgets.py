"""The results of `lab.sweep` and `lab.chaos` as widgets, which go directly into a container such as ``HBox``."""

from __future__ import annotations

from k8slab.notebook.lab.chaos_report import ChaosReport
from k8slab.notebook.lab.sweep import Sweep
from k8slab.widgets.embeddable import ResultBox


class SweepBox(Sweep, ResultBox):
    """A `Sweep` that is also a widget."""

    __init__ = ResultBox.__init__


class ChaosReportBox(ChaosReport, ResultBox):
    """A `ChaosReport` that is also a widget."""

    __init__ = ResultBox.__init__
