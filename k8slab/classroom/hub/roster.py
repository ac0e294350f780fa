"""The hub's list of users, divided into learners and instructors."""

from __future__ import annotations

import asyncio
import time
from typing import NamedTuple

import msgspec
from tornado.httpclient import AsyncHTTPClient, HTTPClientError
from tornado.log import app_log

from k8slab.base.hub_client.protocol import INSTRUCTORS

#: The hub's group for the accounts with which a learning system lets an instructor see the course as a learner.
TEST_STUDENTS = "k8slab-test-students"


class _User(msgspec.Struct):
    name: str
    roles: list[str] = []
    groups: list[str] = []


class _Pagination(msgspec.Struct):
    total: int


class _Page(msgspec.Struct):
    items: list[_User]
    pagination: _Pagination = msgspec.field(name="_pagination")


class Members(NamedTuple):
    """The logins of a class. They decide what is listed and counted, but never what is permitted."""

    learners: frozenset[str] = frozenset()
    instructors: frozenset[str] = frozenset()
    is_current: bool = False
    test_students: frozenset[str] = frozenset()


class Roster:
    """A cache of the hub's users. ``api_url`` and ``token`` are those that the hub has given to the service.

    With a ``group``, only its members are learners.
    """

    def __init__(self, api_url: str, token: str, group: str = "") -> None:
        self._group = group
        self._url = f"{api_url}/users"
        self._headers = {"Authorization": f"token {token}", "Accept": "application/jupyterhub-pagination+json"}
        self._members, self._fetched = Members(), float("-inf")
        self._lock = asyncio.Lock()

    async def members(self, max_age: float = 30) -> Members:
        """Return a list that is at most ``max_age`` seconds old, or the last known one if the hub does not answer."""
        async with self._lock:
            if time.monotonic() - self._fetched >= max_age:
                try:
                    self._members = await self._fetch()
                except (HTTPClientError, OSError, ValueError) as error:
                    app_log.warning("cannot list the hub's users: %s", error)
                    self._members = self._members._replace(is_current=False)
                self._fetched = time.monotonic()
        return self._members

    async def _fetch(self) -> Members:
        users: list[_User] = []
        while True:
            response = await AsyncHTTPClient().fetch(f"{self._url}?offset={len(users)}", headers=self._headers)
            page = msgspec.json.decode(response.body, type=_Page)
            users += page.items
            if not page.items or len(users) >= page.pagination.total:
                break
        instructors = frozenset(one.name for one in users if INSTRUCTORS in (*one.roles, *one.groups))
        in_class = frozenset(one.name for one in users if not self._group or self._group in one.groups)
        test_students = frozenset(one.name for one in users if TEST_STUDENTS in one.groups)
        return Members(in_class - instructors - test_students, instructors, True, test_students)
