"""`python -m tests.installation.download [--all]`: fetch the pinned wheels that these tests install offline."""

import subprocess
import sys
import tomllib
from pathlib import Path

ROOT = Path(__file__).parents[2]
WHEELS = ROOT / "dist/wheels"
NOTEBOOK = "notebook==7.6.5"


def download(is_everything):
    settings = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    extras = settings["project"]["optional-dependencies"]
    names = sorted(extras.keys() - {"dev"}) if is_everything else ["widgets", "grading"]
    wanted = [line for name in names for line in extras[name] if not line.startswith("k8slab")]
    wanted += settings["project"]["dependencies"]
    if is_everything:
        wanted += [*settings["build-system"]["requires"], NOTEBOOK]
    options = [
        "--quiet",
        "--disable-pip-version-check",
        "--constraint",
        ROOT / "constraints.txt",
        "--wheel-dir",
        WHEELS,
    ]
    return subprocess.run([sys.executable, "-m", "pip", "wheel", *options, *wanted], check=False).returncode


if __name__ == "__main__":
    sys.exit(download("--all" in sys.argv))
