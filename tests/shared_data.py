"""The folder with other people's published manifests, which are not part of the repository."""

import os
from pathlib import Path

SETTING = "K8SLAB_SHARED"
#: Without the setting this folder does not exist, and the tests that need it are skipped.
SHARED = Path(os.environ.get(SETTING) or Path(__file__).parent / f"{SETTING}-is-not-set").resolve()
MISSING = f"needs published manifests: set {SETTING} (see docs/development/testing.md)"
