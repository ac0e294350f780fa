"""Charts of a lab's history: plain data, drawn as HTML or, if plotly is installed, as a plotly figure."""

from k8slab.explain.views.charts.model import Chart, Line
from k8slab.explain.views.charts.series import CHARTS, charts_of

__all__ = ["CHARTS", "Chart", "Line", "charts_of"]
