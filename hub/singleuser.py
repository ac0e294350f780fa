"""Starts one learner's JupyterLab, once their copy of the course is there and up to date."""

import os
from pathlib import Path

from jupyterhub.singleuser import main

from k8slab.course.folder import prepare
from k8slab.kernel.launch import jupyter_environment

if __name__ == "__main__":
    prepare(Path("k8slab-course"))
    os.environ.update(jupyter_environment())
    main()
