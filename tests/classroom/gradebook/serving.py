"""`k8slab gradebook` as a process."""

import os
import re
import subprocess
import sys
from contextlib import contextmanager


@contextmanager
def served(folder, *options):
    """Yield the URL of the term's page."""
    command = [sys.executable, "-m", "k8slab", "gradebook", str(folder), "--no-browser", *options]
    environment = os.environ | {"LOGNAME": "teacher"}
    with subprocess.Popen(command, cwd=folder.parent, env=environment, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield next(found[0] for line in process.stdout if (found := re.search(r"http://\S+/", line)))
        finally:
            process.kill()
