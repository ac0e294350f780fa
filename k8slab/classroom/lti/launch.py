"""The check of a launch: the signed message with which a platform sends a person to the hub.

jupyterhub-ltiauthenticator verifies the signature and the required claims. This module adds the checks that tie a
launch to one login request, deployment and course, and words each refusal.
"""

from __future__ import annotations

import re
import shlex
from datetime import UTC, datetime
from typing import Annotated, Any

import jwt
import msgspec
from ltiauthenticator.lti13.constants import LTI13_GENERAL_OPTIONAL_CLAIMS
from ltiauthenticator.lti13.error import InvalidAudienceError, TokenError, ValidationError
from ltiauthenticator.lti13.validator import LTI13LaunchValidator
from msgspec import Struct, field

from k8slab.classroom.lti.logins import login_for
from k8slab.classroom.lti.records import Person
from k8slab.classroom.lti.registration import Registration
from k8slab.classroom.lti.roles import Role, course_role, is_test_student
from k8slab.errors import K8sLabError

#: The seconds by which the clocks of the hub and the platform may differ.
CLOCK_SKEW = 30
OPEN_AGAIN = "Go back to your course, and open the link again."
TELL_ADMINISTRATOR = "Tell your instructor or the hub's administrator."
_CLAIM = "https://purl.imsglobal.org/spec/lti/claim"
_Id = Annotated[str, msgspec.Meta(min_length=1, max_length=1024)]


class LaunchRefused(K8sLabError):
    """A launch that the hub does not accept. ``advice`` is for the visitor, and ``fix`` for the administrator."""

    def __init__(self, reason: str, advice: str = TELL_ADMINISTRATOR, fix: str = "", status: int = 403) -> None:
        super().__init__(reason)
        self.advice, self.fix, self.status = advice, fix, status


class Titled(Struct):
    """The course or the link of a launch."""

    id: _Id | int
    title: str | None = None


class GradeService(Struct):
    """The URLs and scopes of the Assignment and Grade Services."""

    lineitem: str | None = None
    lineitems: str | None = None
    scope: tuple[str, ...] = ()


class MemberService(Struct):
    """The URL of the Names and Role Provisioning Services."""

    context_memberships_url: str | None = None


class DeepLinkSettings(Struct):
    """Where the platform expects an instructor's choice, and which kinds of content it accepts."""

    deep_link_return_url: Annotated[str, msgspec.Meta(pattern="^https?://")]
    accept_types: tuple[str, ...] = ()
    data: Any = None


class Launch(Struct, kw_only=True):
    """The claims of a verified launch that the hub uses. Platforms send null for claims that they do not share."""

    iss: str
    sub: str | None = None
    name: str | None = None
    given_name: str | None = None
    family_name: str | None = None
    email: str | None = None
    message_type: str = field(name=f"{_CLAIM}/message_type")
    deployment: _Id | int = field(name=f"{_CLAIM}/deployment_id")
    target: str = field(name=f"{_CLAIM}/target_link_uri")
    roles: tuple[str, ...] = field(name=f"{_CLAIM}/roles")
    context: Titled | None = field(default=None, name=f"{_CLAIM}/context")
    link: Titled | None = field(default=None, name=f"{_CLAIM}/resource_link")
    grades: GradeService | None = field(default=None, name="https://purl.imsglobal.org/spec/lti-ags/claim/endpoint")
    members: MemberService | None = field(
        default=None, name="https://purl.imsglobal.org/spec/lti-nrps/claim/namesroleservice"
    )
    deep_link: DeepLinkSettings | None = field(
        default=None, name="https://purl.imsglobal.org/spec/lti-dl/claim/deep_linking_settings"
    )

    @property
    def is_deep_link(self) -> bool:
        """Whether an instructor is to choose what a link opens."""
        return self.message_type == "LtiDeepLinkingRequest"

    @property
    def course(self) -> str:
        """The ID of the course, or "" for a launch from outside any course."""
        return str(self.context.id) if self.context else ""

    @property
    def role(self) -> Role:
        """The person's role in the course."""
        return course_role(self.roles)

    def person(self) -> Person:
        """Return the record of the person who launches now."""
        sub, name = self.sub or "", self.name or f"{self.given_name or ''} {self.family_name or ''}"
        login, now = login_for(self.iss, sub), datetime.now(UTC)
        name, email = _one_line(name), _one_line(self.email or "")
        return Person(self.iss, self.course, now, login, sub, self.role, name, email, is_test_student(self.roles))


def _one_line(text: str) -> str:
    """Return a text without control characters, which neither a page nor an environment variable can hold."""
    return " ".join(re.sub(r"[\x00-\x1f\x7f-\x9f]", " ", text).split())


def verify(registration: Registration, token: str, nonce: str) -> Launch:
    """Return the launch in an ID token, if it answers the login request with this nonce. Raises LaunchRefused.

    This downloads the platform's public keys, so a server calls it in a thread.
    """
    claims = _verified_claims(registration, token)
    if claims["nonce"] != nonce:
        raise LaunchRefused("This launch belongs to another login request, so it may be a replay.", OPEN_AGAIN)
    # The library accepts further audiences, but LTI's security framework allows only those that the tool trusts.
    audiences = claims["aud"] if isinstance(claims["aud"], list) else [claims["aud"]]
    if set(audiences) != {registration.client_id} or claims.get("azp") not in (None, registration.client_id):
        raise other_client()
    try:
        launch = msgspec.convert(claims, Launch)
    except msgspec.ValidationError as error:
        raise _invalid(error) from None
    if str(launch.deployment) != registration.deployment:
        fix = _setting("deployment", "--lti-deployment", str(launch.deployment))
        raise LaunchRefused("This launch comes from another deployment of the tool than the registered one.", fix=fix)
    _require_course(registration, launch)
    if not launch.sub:
        raise LaunchRefused("This launch does not say who you are.", "Log in to your course, and open the link again.")
    return launch


def other_issuer() -> LaunchRefused:
    """Return the refusal for a launch from another platform."""
    fix = "Compare `--lti-issuer` with the platform's ID. They must be equal, including any final slash."
    return LaunchRefused("This launch comes from another learning system than the registered one.", fix=fix)


def other_client() -> LaunchRefused:
    """Return the refusal for a launch of another tool on the same platform."""
    fix = "Compare `--lti-client-id` with the client ID of the tool that this link uses."
    return LaunchRefused("This launch is meant for another tool than this hub.", fix=fix)


def _verified_claims(registration: Registration, token: str) -> dict[str, Any]:
    validator, clients = LTI13LaunchValidator(time_leeway=CLOCK_SKEW), [registration.client_id]
    try:
        claims: dict[str, Any] = validator.verify_and_decode_jwt(
            token, registration.issuer, clients, registration.keyset_url, ["RS256"]
        )
        # The library requires the optional claims in a deep link request, and a label for the course.
        validator.validate_id_token(LTI13_GENERAL_OPTIONAL_CLAIMS | claims | {f"{_CLAIM}/context": None})
        validator.validate_azp_claim(claims, clients)
    except ValidationError as error:
        raise _refusal(error) from None
    except (OSError, ValueError) as error:
        raise _no_keys(error) from None
    except (AttributeError, TypeError) as error:
        raise _invalid(error) from None
    return claims


def _refusal(error: ValidationError) -> LaunchRefused:
    """Word an error of the library, which has PyJWT's more exact error as its context."""
    if isinstance(error, InvalidAudienceError):
        return other_client()
    match error.__context__:
        case jwt.PyJWKClientConnectionError() | jwt.PyJWKSetError():
            return _no_keys(error)
        case jwt.InvalidIssuerError():
            return other_issuer()
        case jwt.ExpiredSignatureError() | jwt.ImmatureSignatureError():
            return _expired()
        case jwt.InvalidSignatureError() | jwt.InvalidAlgorithmError() | jwt.PyJWKClientError():
            fix = "Compare `--lti-keyset-url` with the URL of the platform's public keys."
            return LaunchRefused("This launch is not signed with a key of the registered learning system.", fix=fix)
        case None if isinstance(error, TokenError):
            return _expired()
    return _invalid(error)


def _expired() -> LaunchRefused:
    fix = "If this happens at every launch, check the clocks of the hub and the learning system."
    return LaunchRefused("This launch has expired, or is not valid yet.", OPEN_AGAIN, fix)


def _no_keys(error: Exception) -> LaunchRefused:
    reason = "The hub cannot get the public keys of the learning system, so it cannot verify this launch."
    fix = f"Check that the hub's machine can download `--lti-keyset-url`. The error was: {error}"
    return LaunchRefused(reason, f"Wait a minute. {OPEN_AGAIN}", fix, 502)


def _invalid(error: Exception) -> LaunchRefused:
    return LaunchRefused("This is not a valid launch of LTI 1.3.", fix=f"The error was: {error}", status=400)


def _require_course(registration: Registration, launch: Launch) -> None:
    if not launch.context:
        raise LaunchRefused("This launch does not come from a course.", "Open the hub from a link in your course.")
    if launch.course != registration.course:
        course = f"the course “{launch.context.title}”" if launch.context.title else "a course"
        serves = "another course" if registration.course else "no course yet"
        fix = _setting("course", "--lti-course", launch.course)
        raise LaunchRefused(f"This launch comes from {course}, but the hub is registered for {serves}.", fix=fix)


def _setting(subject: str, option: str, value: str) -> str:
    return f"If this is the right {subject}, run `k8slab hub` again, and add `{option} {shlex.quote(value)}`."
