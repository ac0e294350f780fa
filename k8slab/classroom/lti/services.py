"""The client for a platform's services: the class list, the columns, the results and the scores.

pylti1p3next gets the tokens and builds the requests. This module adds time limits, checks each destination and each
answer, and turns every failure into a `ServiceError`.
"""

from __future__ import annotations

import io
import math
import time
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from typing import Any, TypeVar
from urllib.parse import urljoin, urlsplit

import msgspec
import requests
from msgspec import Struct
from pylti1p3.assignments_grades import AssignmentsGradesService
from pylti1p3.exception import LtiException, LtiServiceException
from pylti1p3.grade import Grade
from pylti1p3.lineitem import LineItem
from pylti1p3.service_connector import ServiceConnector

from k8slab.classroom.gradebook.lti_state import Column, Entry, Mark
from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.lti.registration import Registration
from k8slab.errors import K8sLabError

_AGS = "https://purl.imsglobal.org/spec/lti-ags/scope"
SCORE, RESULTS = f"{_AGS}/score", f"{_AGS}/result.readonly"
LINE_ITEMS = f"{_AGS}/lineitem.readonly", f"{_AGS}/lineitem"
MEMBERSHIPS = "https://purl.imsglobal.org/spec/lti-nrps/scope/contextmembership.readonly"
CANVAS_SUBMISSION = "https://canvas.instructure.com/lti/submission"
_MEMBERS_TYPE = "application/vnd.ims.lti-nrps.v2.membershipcontainer+json"

TIMEOUT_SECONDS, MAX_BYTES, MAX_PAGES = 30.0, 2**25, 1000
#: The number of tries after an answer that may or may not be final. They span about an hour.
SOME_TRIES = 9
_MAX_RETRY_AFTER, _TOKEN_MARGIN = 24 * 3600, 60
T = TypeVar("T")


class ServiceError(K8sLabError):
    """A request has failed. It is worth ``tries`` tries in all. In an outage, other requests would fail too."""

    def __init__(
        self, message: str, *, tries: float = math.inf, is_outage: bool = False, status: int = 0, retry_after: float = 0
    ) -> None:
        super().__init__(message)
        self.tries, self.is_outage, self.status, self.retry_after = tries, is_outage, status, retry_after

    @property
    def is_final(self) -> bool:
        """Whether the same request would get the same answer."""
        return self.tries == 1


class ListedMember(Struct):
    """A member in the platform's class list."""

    user_id: str | int
    roles: list[str]
    status: str | None = None
    name: str | None = None
    given_name: str | None = None
    family_name: str | None = None
    email: str | None = None

    @property
    def is_active(self) -> bool:
        """Whether the enrolment is neither inactive nor deleted."""
        return (self.status or "Active").casefold() == "active"


class _MembersPage(Struct):
    members: list[ListedMember]


class ListedColumn(Struct, rename="camel"):
    """A line item. A link that k8slab has created has the assignment's name as its ``resource_id`` and its ``tag``."""

    id: str
    label: str | None = None
    score_maximum: float | None = None
    resource_id: str | None = None
    tag: str | None = None

    @property
    def column(self) -> Column:
        """The line item as the gradebook stores it."""
        return Column(self.id, one_line(self.label), self.score_maximum)


class _Result(Struct, rename="camel"):
    user_id: str | int
    result_score: float | None = None
    result_maximum: float | None = None
    comment: str | None = None


def one_line(text: str | None, limit: int = 200) -> str:
    """Return a platform's text as one line without control characters."""
    return " ".join(clean(text or "").split())[:limit]


def origin(url: str) -> tuple[str, str, int] | None:
    """Return the scheme, host and port to which `requests` would connect, or None if it is no HTTP URL."""
    with suppress(ValueError):
        parts = urlsplit(requests.Request("GET", url).prepare().url or "")
        if parts.scheme in ("http", "https") and parts.hostname and "@" not in parts.netloc:
            return parts.scheme, parts.hostname, parts.port or (443 if parts.scheme == "https" else 80)
    return None


class _Session(requests.Session):
    """A session that follows no redirect, and requests only the token URL and the origin of ``service_url``."""

    def __init__(self, token_url: str, timeout: float) -> None:
        super().__init__()
        self._token_url, self._timeout = requests.Request("POST", token_url).prepare().url or "", timeout
        self.headers["User-Agent"] = "k8slab"
        # Without an authentication of its own, a session would put a password from `.netrc` in place of the token.
        self.auth = lambda request: request
        self.begin("")

    def begin(self, service_url: str) -> None:
        """Start a job, which may request several pages below the origin of a URL from a signed launch."""
        self._origin, self._pages = origin(service_url), set[str]()

    def is_for_token(self, request: requests.PreparedRequest) -> bool:
        """Return whether a request asks for an access token."""
        return request.url == self._token_url and "Authorization" not in request.headers

    def send(self, request: requests.PreparedRequest, **options: Any) -> requests.Response:
        """Send a request within the limits. Raises ServiceError, or an exception of `requests`."""
        if not self.is_for_token(request):
            self._admit(request.url or "")
        options |= {"allow_redirects": False, "stream": True, "timeout": self._timeout}
        deadline, body = time.monotonic() + 2 * self._timeout, io.BytesIO()
        with super().send(request, **options) as streamed:
            if 300 <= streamed.status_code < 400:
                raise ServiceError(
                    "the learning system has answered with a redirect, which k8slab does not follow with a token: ask "
                    "its administrator to check its address and the hub's registration",
                    tries=SOME_TRIES,
                )
            for chunk in streamed.iter_content(1024):
                body.write(chunk)
                if time.monotonic() > deadline:
                    raise requests.Timeout
                if body.tell() > MAX_BYTES:
                    raise ServiceError("the learning system's answer is too large", tries=SOME_TRIES)
        return self._for_library(streamed, body.getvalue())

    def _admit(self, url: str) -> None:
        found = origin(url)
        is_downgrade = self._token_url.startswith("https:") and not url.startswith("https:")
        if found is None or found != self._origin or is_downgrade:
            raise ServiceError(
                f"the learning system has named the address {one_line(url.partition('?')[0], 80)}, which is not its "
                "own or not encrypted, so k8slab sends no token there: tell its administrator",
                tries=SOME_TRIES,
            )
        if url in self._pages or len(self._pages) >= MAX_PAGES:
            raise ServiceError("the pages of the learning system's list do not end", tries=SOME_TRIES)
        self._pages.add(url)

    def _for_library(self, streamed: requests.Response, body: bytes) -> requests.Response:
        response = requests.Response()
        response.status_code, response.reason, response.url = streamed.status_code, streamed.reason, streamed.url
        response.request, response.headers = streamed.request, streamed.headers.copy()
        # A platform that has accepted a score may answer with any text, which the library would parse as JSON.
        is_score = streamed.request.method == "POST" and not self.is_for_token(streamed.request)
        response.raw = io.BytesIO(b"" if is_score and streamed.ok else body)
        # The library finds the next page only in one spelling of this header, and would lose the other pages.
        for relation, link in streamed.links.items():
            if "next" in relation.lower().split():
                response.headers["Link"] = f'<{urljoin(streamed.url, link["url"])}>; rel="next"'
        return response


class _Connector(ServiceConnector):
    """The library's connector, with its tokens in memory."""

    def __init__(self, registration: Registration, session: _Session, clock: Callable[[], float]) -> None:
        super().__init__(registration.for_library(), session)
        self.tokens: dict[str, tuple[str, float]] = {}
        self._clock = clock

    def _get_cached_access_token(self, scope_key: str) -> str | None:
        token, expires = self.tokens.get(scope_key, ("", 0))
        return token if self._clock() < expires else None

    def _cache_access_token(self, scope_key: str, access_token: str, expires_in: float) -> None:
        self.tokens[scope_key] = access_token, self._clock() + float(expires_in or 3600) - _TOKEN_MARGIN


class Services:
    """A platform's services, for one thread. ``scopes`` are those that launches have granted for grades.

    Every URL that a method gets must come from a signed launch, or have the origin of one. All raise ServiceError.
    """

    def __init__(
        self, registration: Registration, clock: Callable[[], float], timeout: float = TIMEOUT_SECONDS
    ) -> None:
        self.registration, self._clock = registration, clock
        self.scopes: tuple[str, ...] = ()
        self._session = _Session(registration.token_url, timeout)
        self._connector = _Connector(registration, self._session, clock)

    def close(self) -> None:
        """Close the connections."""
        self._session.close()

    def members(self, url: str) -> list[ListedMember]:
        """Return all pages of the class list."""

        def read() -> list[ListedMember]:
            pages = self._connector.get_paginated_data([MEMBERSHIPS], url, accept=_MEMBERS_TYPE)
            return [one for page in pages for one in msgspec.convert(page["body"], _MembersPage).members]

        return self._call(url, read)

    @property
    def can_list_columns(self) -> bool:
        """Whether the platform lets the hub read line items."""
        return any(one in self.scopes for one in LINE_ITEMS)

    def columns(self, url: str) -> list[ListedColumn]:
        """Return the hub's line items, without any that are on another host than the list."""
        found = self._call(url, lambda: msgspec.convert(list(self._grades(url).get_lineitems()), list[ListedColumn]))
        return [one for one in found if origin(one.id) == origin(url)]

    def column(self, url: str) -> ListedColumn:
        """Return one line item."""
        found = self._call(
            url, lambda: msgspec.json.decode(self._grades().get_lineitem(url).get_value(), type=ListedColumn)
        )
        return msgspec.structs.replace(found, id=url)

    def entries(self, column: Column) -> dict[str, Entry]:
        """Return what a column has, by ``sub``."""
        if RESULTS not in self.scopes:
            raise ServiceError("the learning system does not let the hub read grades", tries=1)
        # There is no `user_id`, because some versions of Canvas then find nothing for an LTI ID. There is no `limit`,
        # because Moodle then writes links to its pages that no client can parse.
        item = LineItem().set_id(column.url)
        results = self._call(
            column.url, lambda: msgspec.convert(list(self._grades().get_grades(item)), list[_Result], strict=False)
        )
        found = {}
        for one in results:
            comment = clean(one.comment or "").strip()
            # Moodle lists only the cells that have something, and hides a comment that has no grade.
            if one.result_score is not None or comment or column.is_moodle:
                maximum = 1.0 if one.result_maximum is None else one.result_maximum
                found[str(one.user_id)] = Entry(one.result_score, maximum, comment)
        return found

    def send(self, column: Column, sub: str, mark: Mark, timestamp: int, *, is_new_work: bool, is_empty: bool) -> None:
        """Send a score. ``is_new_work``: the platform lacks this hand-in. ``is_empty``: the cell has no grade."""
        if SCORE not in self.scopes:
            raise ServiceError("the hub may not send grades: turn on the grade service in the tool's settings", tries=1)
        grade = Grade().set_user_id(sub).set_score_given(mark.score).set_score_maximum(mark.maximum)
        grade.set_comment(mark.comment).set_activity_progress("Completed").set_grading_progress("FullyGraded")
        grade.set_timestamp(_iso(datetime.fromtimestamp(timestamp, UTC)))
        if mark.submitted:
            grade.set_submitted_at(_iso(mark.submitted))
        # With `prioritize_non_tool_grade`, Canvas keeps any grade, even ours, so a correction must not have it.
        canvas = {"new_submission": is_new_work, "prioritize_non_tool_grade": is_empty}
        grade.set_extra_claims({CANVAS_SUBMISSION: canvas})
        self._call(column.url, lambda: self._grades().put_grade(grade, LineItem().set_id(column.url)))

    def _grades(self, line_items_url: str = "") -> AssignmentsGradesService:
        readable = [one for one in LINE_ITEMS if one in self.scopes][:1]
        scopes: Any = [*readable, *(one for one in (SCORE, RESULTS) if one in self.scopes)]
        return AssignmentsGradesService(self._connector, {"scope": scopes, "lineitems": line_items_url})

    def _call(self, url: str, job: Callable[[], T]) -> T:
        """Run a job, and once more with a new token if the platform no longer knows a stored one."""
        had_tokens = bool(self._connector.tokens)
        try:
            return self._attempt(url, job)
        except ServiceError as error:
            if error.status != 401 or not had_tokens:
                raise
        self._connector.tokens.clear()
        return self._attempt(url, job)

    def _attempt(self, url: str, job: Callable[[], T]) -> T:
        self._session.begin(url)
        try:
            return job()
        except LtiServiceException as error:
            raise self._refusal(error.response) from None
        except requests.Timeout:
            raise ServiceError("the learning system has not answered in time", is_outage=True) from None
        except requests.exceptions.SSLError:
            message = "the hub cannot verify the learning system's TLS certificate: tell the hub's administrator"
            raise ServiceError(message, is_outage=True) from None
        except (LtiException, ValueError, KeyError, TypeError, AttributeError):
            # The library uses the platform's JSON without checking it.
            raise ServiceError(_NOT_LTI) from None
        except OSError:
            raise ServiceError("the learning system cannot be reached", is_outage=True) from None

    def _refusal(self, response: requests.Response) -> ServiceError:
        status, text = response.status_code, response.text
        if response.ok:
            return ServiceError(_NOT_LTI)
        # Canvas throttles with 403.
        is_throttled = status == 429 or (status == 403 and "rate limit exceeded" in text.lower())
        answer = f"{status} {_explanation(response)}".strip()
        if is_throttled or status in (408, 502, 503, 504):
            message = "has asked for fewer requests" if is_throttled else f"is unavailable ({answer})"
            wait = _seconds(response.headers.get("Retry-After", ""), self._clock())
            return ServiceError(f"the learning system {message}", is_outage=True, status=status, retry_after=wait)
        if self._session.is_for_token(response.request) and status < 500:
            message = (
                f"the learning system has refused the hub a token ({answer}): check the tool's key and services there"
            )
            return ServiceError(message, tries=SOME_TRIES)
        message = f"the learning system has answered {answer}"
        if response.request.method != "POST" or self._session.is_for_token(response.request):
            return ServiceError(message, tries=math.inf if status >= 500 else 1, status=status)
        # A locked grade in Moodle gives 500 forever. A timestamp is too old only until the hub's clock has caught up.
        may_pass = status >= 500 or status == 409 or (status == 400 and "timestamp" in text.lower())
        return ServiceError(message, tries=SOME_TRIES if may_pass else 1, status=status)


_NOT_LTI = "the learning system's answer is not valid LTI"


def _iso(moment: datetime) -> str:
    return moment.astimezone(UTC).isoformat(timespec="milliseconds")


def _explanation(response: requests.Response) -> str:
    """Return the texts in an answer's JSON, or else its reason phrase."""
    with suppress(ValueError, RecursionError):
        return one_line(", ".join(_texts(response.json()))) or one_line(response.reason)
    return one_line(response.reason)


def _texts(value: object) -> list[str]:
    if isinstance(value, dict):
        # Canvas has the error's text under `message`, and Moodle has it under `reason`, beside the request.
        value = value.get("message") or value.get("reason") or list(value.values())
    if isinstance(value, list):
        return [text for one in value for text in _texts(one)]
    return [value] if isinstance(value, str) else []


def _seconds(retry_after: str, now: float) -> float:
    """Return the wait in a Retry-After header, which has seconds or a date, or 0."""
    wait = 0.0
    with suppress(ValueError, OverflowError):
        is_number = retry_after.strip().replace(".", "", 1).isdecimal()
        wait = float(retry_after) if is_number else parsedate_to_datetime(retry_after).timestamp() - now
    return min(max(wait, 0), _MAX_RETRY_AFTER)
