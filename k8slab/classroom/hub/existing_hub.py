"""The configuration that adds the service to a hub with its own authenticator, spawner and roles.

`k8slab.kernel.course_extension` is its counterpart in learners' servers.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from jupyterhub.app import JupyterHub
from jupyterhub.roles import get_default_roles
from traitlets.config import Config
from traitlets.config.loader import LazyConfigValue

from k8slab.base.hub_client.protocol import ACCESS_SCOPE
from k8slab.classroom.hub import configuration
from k8slab.classroom.hub.service_settings import ServiceSettings

_Role = dict[str, Any]


def add_service(config: Config, course: Path, settings: ServiceSettings) -> None:
    """Add the service, and add its access scope to what the class's users and their servers already have."""
    configuration.register_service(config, course, settings)
    hub = config.JupyterHub
    if settings.group:
        hub.load_roles.append({"name": "k8slab-learners", "scopes": [ACCESS_SCOPE], "groups": [settings.group]})
    elif hasattr(JupyterHub, "extra_user_scopes"):
        # JupyterHub 6 ignores the administrator's extra scopes if anyone defines the role `user`.
        _change(hub, "extra_user_scopes", lambda scopes: {*scopes, ACCESS_SCOPE})
        _change(hub, "load_roles", partial(_extend_defined_role, "user"))
    else:
        _change(hub, "load_roles", partial(_extend_default_role, "user"))
    # A server's token gets only those of the requested scopes that its owner has.
    _change(hub, "load_roles", partial(_extend_default_role, "server"))
    spawners = [name for name, value in config.items() if isinstance(value, Config) and "server_token_scopes" in value]
    for name in {"Spawner", *spawners}:
        _change(config[name], "server_token_scopes", _extend_token_scopes)


class _LazyChange(LazyConfigValue):
    """A change to an option, which traitlets applies when it knows the option's earlier value.

    The Littlest JupyterHub gives each configuration file an empty ``c``, so a file cannot read the hub's roles.
    """

    def __init__(self, earlier: LazyConfigValue, change: Callable[[Any], Any]) -> None:
        super().__init__()
        self._earlier, self._change = earlier, change

    def merge_into(self, other: Any) -> Any:
        if isinstance(other, LazyConfigValue):
            return _LazyChange(other, self.get_value)
        return self.get_value(other)

    def get_value(self, initial: Any) -> Any:
        return super().get_value(self._change(self._earlier.get_value(initial)))


def _change(section: Config, option: str, change: Callable[[Any], Any]) -> None:
    value = section[option]
    section[option] = _LazyChange(value, change) if isinstance(value, LazyConfigValue) else change(value)


def _extend_defined_role(name: str, roles: list[_Role]) -> list[_Role]:
    """Add the access scope to a role, if the administrator has listed that role's scopes."""
    return [
        role | {"scopes": [*role["scopes"], ACCESS_SCOPE]} if role["name"] == name and "scopes" in role else role
        for role in roles
    ]


def _extend_default_role(name: str, roles: list[_Role]) -> list[_Role]:
    """Add the access scope to one of JupyterHub's own roles, which the administrator may have redefined."""
    default = next(role for role in get_default_roles() if role["name"] == name)
    if all(role["name"] != name for role in roles):
        roles = [*roles, default]
    return _extend_defined_role(name, [default | role if role["name"] == name else role for role in roles])


def _extend_token_scopes(scopes: Any) -> Any:
    """Add the access scope to ``server_token_scopes``: a list or a function. An empty list means the role `server`."""
    if not callable(scopes):
        return [*scopes, ACCESS_SCOPE] if scopes else []

    async def extended(spawner: object) -> Any:
        found = scopes(spawner)
        return _extend_token_scopes(await found if inspect.isawaitable(found) else found)

    return extended
