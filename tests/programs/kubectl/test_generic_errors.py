"""Responses that are not a Status, such as a Pod's error page. The lines are those of the real kubectl v1.34."""

import pytest

from k8slab.errors import ApiError

FROM = "Error from server"


@pytest.mark.parametrize(
    ("code", "line"),
    [
        (400, f"{FROM} (BadRequest): the server rejected our request for an unknown reason"),
        (401, "error: You must be logged in to the server "
              "(the server has asked for the client to provide credentials)"),
        (403, f"{FROM} (Forbidden): page"),
        (405, f"{FROM} (MethodNotAllowed): the server does not allow this method on the requested resource"),
        (409, f"{FROM} (Conflict): the server reported a conflict"),
        (418, f"{FROM}: the server responded with the status code 418 but did not return more information"),
        (422, "The request is invalid: : page"),
        (502, f'{FROM} (InternalError): an error on the server ("page") has prevented the request from succeeding'),
    ],
)  # fmt: skip
def test_the_reason_follows_the_status_code(code, line):
    assert ApiError.from_answer(code, "page\n").line() == line
