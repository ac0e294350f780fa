"""Export of a lab or a scenario as a replay, which is one HTML page that needs no Python, or as a still picture."""

from k8slab.notebook.export.files import export_lab, export_scenario
from k8slab.notebook.export.options import ExportError
from k8slab.notebook.export.replay import replay_page
from k8slab.notebook.export.slides import scenario_page

__all__ = ["ExportError", "export_lab", "export_scenario", "replay_page", "scenario_page"]
