"""Sphinx configuration for the manual; `make docs` builds it into dist/docs."""

import sys
from pathlib import Path

from k8slab import __version__

sys.path.insert(0, str(Path(__file__).parent.parent / "tools"))

project = "k8slab"
release = __version__
extensions = ["myst_parser", "sphinx_manual", "sphinx_replays"]
#: The pictures of the gallery that become replays.
gallery_replays = ["board", "owners", "map", "present"]
myst_heading_anchors = 3

# These pages are for contributors, who read them in the repository, and link to its files.
exclude_patterns = ["development"]
templates_path = ["_templates"]
html_theme = "furo"
html_title = f"k8slab {release}"
html_static_path = ["_static"]
html_css_files = ["manual.css"]
html_copy_source = False
html_show_copyright = False
html_domain_indices = False
