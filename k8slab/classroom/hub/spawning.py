"""The check that both authenticators make before a server starts, so that the hub's page can say why it does not."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from jupyterhub.spawner import LocalProcessSpawner, SimpleLocalProcessSpawner
from tornado import web

from k8slab.classroom.hub.permissions import require_private
from k8slab.errors import K8sLabError


def uses_accounts(spawner: object) -> bool:
    """Return whether a spawner runs each server in the Unix account that has its user's name."""
    return isinstance(spawner, LocalProcessSpawner) and not isinstance(spawner, SimpleLocalProcessSpawner)


def home_of(login: str) -> Path | None:
    """Return the home folder of an account, or None if either is missing."""
    try:
        home = Path(f"~{login}").expanduser()
    except RuntimeError:
        return None
    return home if home.is_dir() else None


def require_private_home(login: str) -> None:
    """Raise K8sLabError if other accounts could read an account's home folder. Raises OSError."""
    if home := home_of(login):
        require_private(home)


@contextmanager
def showing_errors() -> Iterator[None]:
    """Turn an error into one that the hub shows to the person whose server is starting."""
    try:
        yield
    except (K8sLabError, OSError) as error:
        message = f"Your server cannot start. Give this message to the hub's administrator: {error}."
        failure: Any = web.HTTPError(500, "%s", message)
        failure.jupyterhub_message = message  # The hub shows this if the start fails after its first second.
        raise failure from None
