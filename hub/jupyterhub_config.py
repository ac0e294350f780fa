"""JupyterHub with the bundled course: `jupyterhub -f hub/jupyterhub_config.py`.

`k8slab hub` writes such a file for any course, and does not need the repository.
"""

from k8slab.kernel.hub import configure

c = get_config()  # noqa: F821
configure(c)
