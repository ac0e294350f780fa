"""The authenticator that `k8slab.kernel.hub.configure` selects for a hub that is registered with a learning system."""

from __future__ import annotations

import re
from asyncio import to_thread
from functools import cached_property
from pathlib import Path
from typing import Any

from jupyterhub.utils import url_path_join
from ltiauthenticator.lti13.auth import LTI13Authenticator
from traitlets import Unicode, default

from k8slab.base.hub_client.protocol import INSTRUCTORS
from k8slab.classroom.hub import lti_pages, spawning
from k8slab.classroom.hub.authenticator import has_no_allow_setting
from k8slab.classroom.hub.roster import TEST_STUDENTS
from k8slab.classroom.lti import urls
from k8slab.classroom.lti.accounts import ensure_account
from k8slab.classroom.lti.logins import is_lti_login
from k8slab.classroom.lti.records import Person, display_name
from k8slab.classroom.lti.roles import Role
from k8slab.course.exercises.learner_values import NAME_VARIABLE


class LtiAccounts(LTI13Authenticator):
    """An authenticator that admits the members of one course, and gives each a Unix account."""

    course = Unicode(config=True, help="The folder with the learners' version of the course.")
    copy_name = Unicode(config=True, help="The name of a learner's copy of the course, in their home folder.")

    @default("allow_all")
    def _has_no_allow_setting(self) -> bool:
        return has_no_allow_setting(self)

    @default("manage_groups")
    def _sets_instructors_group(self) -> bool:
        return True

    @default("auto_login")
    def _has_no_login_form(self) -> bool:
        return True

    @cached_property
    def launches(self) -> lti_pages.Launches:
        """The state that the handlers share."""
        return lti_pages.Launches(Path(self.course), self.copy_name)

    def login_url(self, base_url: str) -> str:
        """Return the page for a visitor who is not logged in, which sends them to their course."""
        return str(url_path_join(base_url, urls.LAUNCH))

    def get_handlers(self, app: object) -> list[tuple[str, type]]:
        """Return the handlers of launches."""
        return [(f"/{re.escape(path)}", handler) for path, handler in lti_pages.ROUTES]

    async def authenticate(self, handler: object, data: dict[str, Any] | None = None) -> dict[str, Any] | None:
        """Admit the person of a verified launch."""
        # The hub also passes the fields of its login form and of token requests, which can never hold a Person.
        person = data.get("person") if isinstance(data, dict) else None
        if not isinstance(person, Person):
            return None
        groups = {INSTRUCTORS: person.role == Role.INSTRUCTOR, TEST_STUDENTS: person.is_test_student}
        return {
            "name": person.login,
            "groups": [name for name, is_member in groups.items() if is_member],
            "user_info": {"display_name": person.name or person.email or person.login},
        }

    async def pre_spawn_start(self, user: Any, spawner: Any) -> None:
        """Give a person's server their name, and create their account if the spawner needs one."""
        if not is_lti_login(user.name):
            return
        spawner.environment = {**spawner.environment, NAME_VARIABLE: display_name(self.launches.data, user.name)}
        if spawning.uses_accounts(spawner):
            with spawning.showing_errors():
                await to_thread(ensure_account, user.name)
                await to_thread(spawning.require_private_home, user.name)
