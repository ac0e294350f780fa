"""The scenario of what a user did in a lab, for ``lab.export("demo.yaml")``.

`actions` lists the commands and the journal's other inputs, each with the ways to write it (`equivalents` has those of
the inputs). `rehearsal` plays them in a new lab, and keeps the way that has the original's effects. `steps` groups the
result and adds captions, `masked_steps` replaces its secrets, and `document` formats it as YAML.
"""

from k8slab.notebook.lab.scenario.from_lab.build import scenario_text

__all__ = ["scenario_text"]
