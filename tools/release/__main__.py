"""`python -m tools.release`: the steps of a release, in order. The files go to `dist/release` if all pass."""

from __future__ import annotations

import re
import shutil
import sys
import tempfile
from datetime import date
from pathlib import Path

from packaging.version import Version

from k8slab import __version__
from tools.release.changelog import problem
from tools.release.installation import ROOT, Installation, build, find_python, install_python, run

OUT = ROOT / "dist/release"
#: Release 0.4.0, which gives its version as 0.3.0. The new wheel must install over it.
OLD_RELEASE = "5f0df85d"


def main() -> None:
    """Check, build and try the release."""
    if reason := problem(__version__, (ROOT / "CHANGELOG.md").read_text(encoding="utf-8"), date.today()):
        raise SystemExit(reason)
    if changed := run("git", "status", "--porcelain"):
        raise SystemExit(f"{changed}A release is built from a commit: commit or remove these changes")
    shutil.rmtree(OUT, ignore_errors=True)
    with tempfile.TemporaryDirectory(prefix="k8slab-release-") as folder:
        work, files = Path(folder), Path(folder, "files")
        print("Building the packages, the manual and the site.", flush=True)
        wheels, old = _build_all(work, files), _build_old(work)
        print("Trying each extra alone, and each generated recipe.", flush=True)
        run("make", "installations", f"K8SLAB_WHEEL={wheels[0]}")
        Installation(sys.executable, work / "pages").try_pages_workflow(wheels[0])
        claimed = re.findall(r"Python :: (3\.\d+)", (ROOT / "pyproject.toml").read_text(encoding="utf-8"))
        oldest = find_python(work / "oldest-python", min(claimed, key=Version))
        newest = install_python(work / "newest-python")
        for python in (oldest, newest):
            version = run(python, "--version").strip()
            print(f"Trying a new installation and an upgrade with {version}.", flush=True)
            installation = Installation(python, work / version.replace(" ", "-"))
            installation.try_release(*wheels)
            installation.try_release(*wheels, old)
        print("Running the quick tests with the newest Python.", flush=True)
        run("make", "test", f"PYTHON={newest}", f"VENV={work / 'newest-tests'}")
        shutil.move(files, OUT)
    print(*sorted(path for path in OUT.rglob("*") if path.is_file()), sep="\n")
    print(f"Release {__version__} is ready. Nothing was uploaded. The package index needs only {OUT / 'upload'}.")


def _build_all(work: Path, files: Path) -> tuple[Path, Path]:
    """Build everything into `files`, and return the two wheels. The main one is built from the sdist, as pip would."""
    run("make", "lite")
    for name, folder in (("manual", "docs"), ("site", "lite")):
        shutil.make_archive(str(files / f"k8slab-{__version__}-{name}"), "zip", ROOT / "dist" / folder)
    # The solutions' wheel has a folder of its own, so that uploading a whole folder does not publish it.
    upload, private = files / "upload", files / "instructors-only"
    run("tar", "-xzf", build(ROOT, "sdist", upload), cwd=work)
    return build(work / f"k8slab-{__version__}", "wheel", upload), build(ROOT / "solutions", "wheel", private)


def _build_old(work: Path) -> Path:
    run("git", "archive", "--prefix=old/", "--output", work / "old.tar", OLD_RELEASE)
    run("tar", "-xf", "old.tar", cwd=work)
    return build(work / "old", "wheel", work)


if __name__ == "__main__":
    main()
