"""The replay of a scenario, as text."""

from k8slab import Lab
from k8slab.notebook.lab.scenario import find, lab_for
from k8slab.notebook.lab.scenario.replay import slides_page


def scenario_page(scenario, title="", *, trust=False, **options):
    """Return the HTML page that presents a bundled scenario or a scenario file."""
    found = find(scenario, trust)
    return slides_page(lab_for(found, Lab), found, title, **options)
