"""The hub's default authenticator, which `k8slab.kernel.hub.configure` selects."""

from __future__ import annotations

import ipaddress
from asyncio import to_thread
from typing import Any
from urllib.parse import urlsplit

from jupyterhub.auth import Authenticator, PAMAuthenticator
from jupyterhub.handlers.login import LoginHandler
from jupyterhub.utils import get_browser_protocol, maybe_future
from tornado import web
from traitlets import Bool, default

from k8slab.classroom.hub import spawning

_NO_HTTPS = (
    "This hub takes no password over HTTP, because others on the network could read it. Its administrator must set "
    "c.JupyterHub.ssl_key and ssl_cert, or let the proxy that has the certificate send X-Forwarded-Proto."
)


class EncryptedLoginHandler(LoginHandler):
    """The login page, which shows its form only if the password would not cross a network unencrypted."""

    async def prepare(self) -> None:
        """Refuse a browser that uses HTTP, unless it is on the hub's machine or at the end of an SSH tunnel."""
        await super().prepare()
        if get_browser_protocol(self.request) != "https" and not _is_loopback(self.request.host):
            raise web.HTTPError(403, _NO_HTTPS)


def _is_loopback(host: str) -> bool:
    try:
        name = urlsplit(f"//{host}").hostname or ""
        return name.rpartition(".")[2] == "localhost" or ipaddress.ip_address(name).is_loopback
    except ValueError:
        return False


class LocalAccounts(PAMAuthenticator):
    """An authenticator that admits every account of the machine, unless the administrator says who is allowed.

    The decision waits until the hub starts, because the administrator's settings follow the call to `configure`.
    """

    require_https = Bool(True, config=True, help="Refuse logins over HTTP from other computers.")

    @default("allow_all")
    def _has_no_allow_setting(self) -> bool:
        return has_no_allow_setting(self)

    def get_handlers(self, app: object) -> list[tuple[str, type]]:
        """Return the handler of the login page."""
        return [("/login", EncryptedLoginHandler if self.require_https else LoginHandler)]

    def add_system_user(self, user: Any) -> None:
        """Create an account with a private home folder. The hub calls this if ``create_system_users`` is set."""
        super().add_system_user(user)
        if home := spawning.home_of(user.name):
            home.chmod(0o700)

    async def pre_spawn_start(self, user: Any, spawner: Any) -> None:
        """Refuse to start a server in a home folder that other accounts can read."""
        if spawning.uses_accounts(spawner):
            with spawning.showing_errors():
                await to_thread(spawning.require_private_home, user.name)
        await maybe_future(super().pre_spawn_start(user, spawner))


def has_no_allow_setting(authenticator: Authenticator) -> bool:
    """Return whether the administrator has left open who may log in."""
    names = [name for section in authenticator.section_names() for name in authenticator.config.get(section, {})]
    # JupyterHub still accepts `whitelist` and `group_whitelist`, the former names of its allow lists.
    return not any(name.startswith("allow") or name.endswith("whitelist") for name in names)
