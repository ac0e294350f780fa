"""JupyterHub for a class on one Linux machine: each account gets JupyterLab and its own copy of the course.

Run as a program, this module starts one learner's server: ``python -m k8slab.kernel.hub [COURSE] [OPTIONS]``.
The option ``--k8slab-service=URL`` connects it to the service of `k8slab.hub`.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Sequence
from importlib import import_module
from pathlib import Path
from typing import Any

from k8slab import storage
from k8slab.course.publishing.folder import START, prepare
from k8slab.course.publishing.handout import release_course
from k8slab.course.structure.content import content
from k8slab.hub import configuration
from k8slab.hub_client.protocol import URL_VARIABLE
from k8slab.kernel.launch import jupyter_environment

#: The learner's copy of the course, in their home folder.
COPY = "k8slab-course"
CONFIG_FILE, COURSE = "jupyterhub_config.py", "course"
_SERVICE_OPTION = "--k8slab-service="
_CONFIG = f'''"""JupyterHub settings, written by `k8slab hub`. Add your own below; running it again keeps this file."""

from pathlib import Path

from k8slab.kernel.hub import configure

c = get_config()  # noqa: F821
configure(c, Path(__file__).with_name("{COURSE}"))

# Every account of this machine can log in, unless you name the users or groups that are allowed.
# c.Authenticator.allowed_users = {{"LOGIN", "OTHER-LOGIN"}}

# Without a certificate, passwords travel unencrypted.
# c.JupyterHub.ssl_key = "key.pem"
# c.JupyterHub.ssl_cert = "certificate.pem"
'''


def configure(config: Any, course: Path | None = None, service_port: int = 0, *, grader_account: str = "") -> None:
    """Set JupyterHub's options. ``course`` is a released course that all accounts can read (default: bundled).

    The service is added if ``k8slab hub`` has created its folder next to the course. It listens on ``service_port``.
    If the hub runs as root, grading runs as ``grader_account`` (default: k8slab-grader).
    """
    config.JupyterHub.setdefault("authenticator_class", "k8slab.hub.authenticator.LocalAccounts")
    # -P keeps a folder named k8slab in the learner's home from replacing the package.
    config.Spawner.cmd = [sys.executable, "-P", "-m", "k8slab.kernel.hub", *([str(course.resolve())] if course else [])]
    if course and (course.parent / configuration.DATA).is_dir():
        url = configuration.add_service(config, course.absolute(), service_port, grader_account)
        config.Spawner.cmd.append(_SERVICE_OPTION + url)
    config.Spawner.default_url = f"/lab/tree/{COPY}/{START}"
    # Idle kernels can stop, because running a notebook's cells again restores its lab.
    config.Spawner.args = [
        "--MappingKernelManager.cull_idle_timeout=3600",
        "--ServerApp.shutdown_no_activity_timeout=7200",
    ]


def write_hub(
    folder: Path,
    source: Path | None = None,
    instructors: Sequence[str] = (),
    *,
    with_checks: bool = False,
    warn: Callable[[str], object] = print,
) -> Path:
    """Write the learners' version of a course and a configuration file to a folder; return that file.

    An existing configuration file is kept, and ``instructors`` are added to the earlier ones. ``with_checks`` gives
    the service the hidden checks, so that it can grade. Raises K8sLabError.
    """
    from k8slab.hub import hidden_checks  # A learner's server must start without importing the grader.

    for login in instructors:
        configuration.require_login(login)
    with hidden_checks.replacing(folder / configuration.DATA, source, with_checks, warn):
        release_course(source, folder / COURSE)
        configuration.prepare_service(folder, instructors)
    # Each learner's server reads the course with the learner's own permissions.
    for path in (folder, folder / COURSE, *(folder / COURSE).rglob("*")):
        path.chmod(path.stat().st_mode | (0o055 if path.is_dir() else 0o044))
    if not (folder / CONFIG_FILE).exists():
        storage.write(folder / CONFIG_FILE, _CONFIG)
    return folder / CONFIG_FILE


def main() -> None:
    """Create or update the learner's copy of the course, and start their server."""
    has_course = len(sys.argv) > 1 and not sys.argv[1].startswith("-")
    prepare(Path(COPY), Path(sys.argv.pop(1)) if has_course else content())
    os.environ.update(jupyter_environment())
    if len(sys.argv) > 1 and sys.argv[1].startswith(_SERVICE_OPTION):
        os.environ[URL_VARIABLE] = sys.argv.pop(1).removeprefix(_SERVICE_OPTION)
        os.environ["JUPYTER_CONFIG_PATH"] += f"{os.pathsep}{configuration.SERVER_SETTINGS}"
    import_module("jupyterhub.singleuser").main()


if __name__ == "__main__":
    main()
