"""`k8slab serve` with the suite's images. As a program, this module takes that command's options."""

from __future__ import annotations

import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.loopback import require_loopback
from tests.upstream import images


@contextmanager
def served(folder: Path) -> Iterator[Path]:
    """Serve a new cluster, with its log in a new folder, and yield the path of its kubeconfig."""
    folder.mkdir()
    kubeconfig, log = folder / "kubeconfig", folder / "server.log"
    # With strict images, no test can pass because a placeholder answers in place of an unknown image.
    command = [sys.executable, "-m", __name__, "--port=0", "--images=strict", f"--kubeconfig={kubeconfig}"]
    with log.open("wb") as file, subprocess.Popen(command, stdout=file, stderr=file) as server:
        try:
            while not kubeconfig.exists():
                if server.poll() is not None:
                    sys.exit(f"The server did not start: see {log}.")
                time.sleep(0.2)
            yield kubeconfig
        finally:
            server.terminate()


if __name__ == "__main__":
    require_loopback()
    images.install()

    from k8slab.cli import main

    sys.exit(main(["serve", *sys.argv[1:]]))
