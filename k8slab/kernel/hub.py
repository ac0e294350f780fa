"""JupyterHub for a class on one Linux machine: each account gets JupyterLab and its own copy of the course.

Run as a program, this module starts one learner's server: ``python -m k8slab.kernel.hub [COURSE] [OPTIONS]``.
The option ``--k8slab-service=URL`` connects it to the service of `k8slab.classroom.hub`.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Sequence
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from k8slab.base import storage
from k8slab.base.hub_client.protocol import COPY, URL_VARIABLE
from k8slab.base.installer import install_command
from k8slab.classroom.hub import configuration
from k8slab.classroom.hub.permissions import require_private_server
from k8slab.classroom.hub.service_settings import ServiceSettings, checked_url, loopback_url
from k8slab.course.publishing.folder import START, prepare
from k8slab.course.publishing.handout import release_course
from k8slab.course_files.bundled import content
from k8slab.errors import K8sLabError
from k8slab.kernel.launch import jupyter_environment

__all__ = ["configure", "join"]

CONFIG_FILE, COURSE = "jupyterhub_config.py", "course"
_SERVICE_OPTION = "--k8slab-service="
_CONFIG = f'''"""JupyterHub settings, written by `k8slab hub`. Add your own below; running it again keeps this file."""

from pathlib import Path

from k8slab.kernel.hub import configure

c = get_config()  # noqa: F821
configure(c, Path(__file__).with_name("{COURSE}"))

# Every account of this machine can log in, unless you name the users or groups that are allowed.
# c.Authenticator.allowed_users = {{"LOGIN", "OTHER-LOGIN"}}

# Without a certificate, nobody can log in from another computer, because passwords would travel unencrypted.
# c.JupyterHub.ssl_key = "key.pem"
# c.JupyterHub.ssl_cert = "certificate.pem"
'''


def configure(
    config: Any,
    course: Path | None = None,
    service_port: int = 0,
    *,
    service_url: str = "",
    bind_url: str = "",
    grader_account: str = "",
) -> None:
    """Set the options of a JupyterHub that only this class uses. The file that ``k8slab hub`` writes calls it.

    The service is added if ``k8slab hub`` has created its folder next to the course. After ``k8slab hub --lti`` has
    registered a learning system, everyone logs in from there. The other arguments are those of `join`.

    Args:
        config: the ``c`` of a JupyterHub configuration file.
        course: a released course that all accounts can read; by default the bundled one.
        service_port: the port on which the service listens, unless ``service_url`` is given.
    """
    if course and configuration.uses_lti(course.parent):
        _select_lti(config, course.absolute())
    config.JupyterHub.setdefault("authenticator_class", "k8slab.classroom.hub.authenticator.LocalAccounts")
    # -P keeps a folder named k8slab in the learner's home from replacing the package.
    config.Spawner.cmd = [sys.executable, "-P", "-m", "k8slab.kernel.hub", *([str(course.resolve())] if course else [])]
    if course and (course.parent / configuration.DATA).is_dir():
        url = checked_url(service_url or loopback_url(service_port), "service_url")
        configuration.add_service(config, course.absolute(), settings=ServiceSettings(url, bind_url, grader_account))
        config.Spawner.cmd.append(_SERVICE_OPTION + url)
    config.Spawner.default_url = f"/lab/tree/{COPY}/{START}"
    # Idle kernels can stop, because running a notebook's cells again restores its lab.
    config.Spawner.args = [
        "--MappingKernelManager.cull_idle_timeout=3600",
        "--ServerApp.shutdown_no_activity_timeout=7200",
    ]


def _select_lti(config: Any, course: Path) -> None:
    if not find_spec("ltiauthenticator") or not find_spec("pylti1p3"):
        raise K8sLabError(f"this hub uses LTI, whose packages are not installed: {install_command('k8slab[lti]')}")
    config.JupyterHub.setdefault("authenticator_class", "k8slab.classroom.hub.lti_authenticator.LtiAccounts")
    config.LtiAccounts.course, config.LtiAccounts.copy_name = str(course), COPY


def join(
    config: Any,
    folder: str | Path,
    *,
    group: str = "",
    service_url: str = "",
    bind_url: str = "",
    grader_account: str = "",
) -> None:
    """Add k8slab's service to an existing JupyterHub. Call this after the rest of the hub's configuration.

    Args:
        config: the ``c`` of a JupyterHub configuration file.
        folder: the folder that ``k8slab hub --existing-hub`` has written.
        group: the hub's group that has the class's learners; by default, all users are learners.
        service_url: the URL at which the hub and its proxy reach the service; by default on 127.0.0.1.
        bind_url: the URL on which the service listens; by default ``service_url``.
        grader_account: the system account that grades if the hub runs as root; by default k8slab-grader.

    Raises K8sLabError if the folder or a URL is wrong.
    """
    from k8slab.classroom.hub import (
        existing_hub,  # A learner's server must start without importing the hub's application.
    )

    folder = Path(folder).absolute()
    if not (folder / COURSE).is_dir() or not (folder / configuration.DATA).is_dir():
        raise K8sLabError(f"{folder} has no class: create it with `k8slab hub {folder} --existing-hub`")
    url = checked_url(service_url or loopback_url(), "service_url")
    existing_hub.add_service(config, folder / COURSE, ServiceSettings(url, bind_url, grader_account, group))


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
    write_class(folder, source, instructors, with_checks, warn)
    if not (folder / CONFIG_FILE).exists():
        storage.write(folder / CONFIG_FILE, _CONFIG)
    return folder / CONFIG_FILE


def write_class(
    folder: Path, source: Path | None, instructors: Sequence[str], with_checks: bool, warn: Callable[[str], object]
) -> None:
    """Write the files of `write_hub` except the configuration file, which an existing hub does not need."""
    # A learner's server must start without importing the grader.
    from k8slab.classroom.grader.intake.assignment_rules import read_access
    from k8slab.classroom.hub import exam_files, hidden_checks

    for login in instructors:
        configuration.require_login(login)
    with hidden_checks.replacing(folder / configuration.DATA, source, with_checks, warn) as private:
        exams = private / exam_files.FOLDER
        with exam_files.public_course(source, list(read_access(private)), exams) as public:
            release_course(public, folder / COURSE)
        configuration.prepare_service(folder, instructors)
    # Each learner's server reads the course with the learner's own permissions.
    for path in (folder, folder / COURSE, *(folder / COURSE).rglob("*")):
        path.chmod(path.stat().st_mode | (0o055 if path.is_dir() else 0o044))


def main() -> None:
    """Create or update the learner's copy of the course, and start their server."""
    try:
        require_private_server(Path.cwd())
    except K8sLabError as error:
        sys.exit(f"error: k8slab starts no server, because {error}")
    has_course = len(sys.argv) > 1 and not sys.argv[1].startswith("-")
    prepare(Path(COPY), Path(sys.argv.pop(1)) if has_course else content())
    os.environ.update(jupyter_environment())
    if len(sys.argv) > 1 and sys.argv[1].startswith(_SERVICE_OPTION):
        os.environ[URL_VARIABLE] = sys.argv.pop(1).removeprefix(_SERVICE_OPTION)
        os.environ["JUPYTER_CONFIG_PATH"] += f"{os.pathsep}{configuration.SERVER_SETTINGS}"
    import_module("jupyterhub.singleuser").main()


if __name__ == "__main__":
    main()
