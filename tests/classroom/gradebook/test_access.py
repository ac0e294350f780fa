"""Who may use `k8slab gradebook`, and in whose name."""

import html
import http.client
import re
from urllib.parse import urlencode, urlsplit

import pytest

from k8slab.classroom.grader.record.database import open_gradebook
from tests.classroom.gradebook.classes import NAME, Instructor, result, write_course
from tests.classroom.gradebook.serving import served


class Client:
    """A client of the test's own server, which sends exactly the given headers."""

    def __init__(self, url, you):
        self.url, self.you = urlsplit(url), you

    def request(self, method, page, body=None, headers=None):
        connection = http.client.HTTPConnection(self.url.hostname, self.url.port, timeout=100)
        sent = {name: value.format(port=self.url.port) for name, value in (headers or {}).items()}
        try:
            connection.request(method, page if page.startswith("/") else self.url.path + page, body, sent)
            response = connection.getresponse()
            self.text, self.cookie = response.read().decode(), response.getheader("Set-Cookie")
            self.location = response.getheader("Location")
        finally:
            connection.close()
        return response.status

    def post(self, page, headers=None, **form):
        return self.request("POST", page, urlencode(form), headers)

    def add_learner(self, headers):
        latest = self.you.latest()
        status = self.post("?action=add-learner", headers, id=f"learner-{latest}")
        return status, self.you.latest() - latest

    def named(self, name):
        assert self.post("history?action=set-name", marker=name) == 303
        return {"Cookie": self.cookie.partition(";")[0]}

    def author(self):
        with open_gradebook(self.you.site.folder) as book:
            return book.history(1)[0].author


@pytest.fixture(scope="module")
def client(tmp_path_factory):
    write_course(folder := tmp_path_factory.mktemp("access"))
    you = Instructor.at(folder)
    assert you.assign() == ""
    you.store(result("a", 0))
    with served(you.site.folder) as url:
        # The first page records the course, as a change of its own.
        made = Client(url, you)
        assert made.request("GET", "") == 200
        yield made


@pytest.mark.parametrize(
    "headers",
    [
        {},
        {"Origin": "http://127.0.0.1:{port}", "Sec-Fetch-Site": "same-origin"},
        {"Host": "localhost:{port}", "Origin": "http://localhost:{port}"},
        {"Host": "[::1]:9", "Origin": "http://[::1]:9", "Sec-Fetch-Site": "none"},
        {"Host": "LocalHost", "Origin": "http://localhost"},
    ],
)
def test_own_forms_scripts_and_tunnels_work_as_the_login(client, headers):
    assert client.add_learner(headers) == (303, 1)
    assert client.author() == "teacher"


@pytest.mark.parametrize(
    "headers",
    [
        {"Origin": "http://other.example"},
        {"Origin": "null"},
        {"Origin": "http://127.0.0.1:9"},
        {"Origin": "https://127.0.0.1:{port}"},
        {"Sec-Fetch-Site": "cross-site"},
        {"Origin": "http://127.0.0.1:{port}", "Sec-Fetch-Site": "same-site"},
        {"Host": "other.example:{port}", "Origin": "http://other.example:{port}", "Sec-Fetch-Site": "same-origin"},
    ],
)
def test_a_foreign_form_or_upload_is_refused(client, headers):
    latest = client.you.latest()
    assert client.add_learner(headers) == (403, 0)
    assert "Open the address that" in client.text and "learner-" not in client.text
    assert client.request("POST", f"assignment?name={NAME}&action=upload&file=a.yaml", b"#" * 2**24, headers) == 403
    assert (client.post("?action=set-name", headers, marker="Other"), client.cookie) == (403, None)
    assert client.you.latest() == latest


@pytest.mark.parametrize("host", ["other.example", "127.0.0.1.example:{port}", "localhost.example"])
def test_another_host_reads_nothing(client, host):
    for method, page in (("HEAD", ""), ("GET", "export"), ("GET", "progress"), ("GET", "/")):
        assert client.request(method, page, headers={"Host": host}) == 403
    assert "another host" in client.text


def test_a_link_from_elsewhere_opens_a_page(client):
    assert client.request("GET", "", headers={"Sec-Fetch-Site": "cross-site"}) == 200


def test_a_form_with_an_old_token_gets_its_text_back_and_nothing_else(client):
    comment, latest = "<b>Long</b> " * 1000, client.you.latest()
    form = {f"comment:{NAME}/right": comment}
    assert client.post(f"/old/marking?name={NAME}&learner=a&action=mark", **form) == 403
    assert html.escape(comment) in client.text and "no valid token" in client.text
    assert client.url.path not in client.text and "<nav" not in client.text
    assert client.you.latest() == latest


@pytest.mark.parametrize(
    ("given", "author"),
    [
        ("助教 1; é=%41", "助教 1; é=%41"),
        ("<b>\r\n`x`\u202e\0", "<b> 'x'"),
        ("x" * 9000, "x" * 60),
        (" \u200d", "teacher"),
    ],
    ids=["non-ASCII", "markup", "long", "blank"],
)
def test_history_shows_the_given_name(client, given, author):
    assert client.add_learner(client.named(given)) == (303, 1)
    assert client.request("GET", "history") == 200
    assert html.unescape(re.search(r'"number"><bdi>([^<]*)</bdi>', client.text)[1]) == author


def test_conflicts_publishing_and_undo_have_the_name(client):
    first, second, form = client.named("Marker 1"), client.named("Marker 2"), client.you.form("a")
    assert client.url.path.strip("/") not in client.cookie
    assert client.post("marking?action=mark", first, **form | {f"points:{NAME}/right": 1}) == 303
    assert client.post("marking?action=mark", second, **form | {f"points:{NAME}/right": 2}) == 400
    assert "Marker 1 has changed this" in client.text
    assert client.post("publish?action=publish", second, name=NAME, plan=client.you.plan()) == 303
    assert client.author() == "Marker 2"
    assert client.post("history?action=undo", first, change=client.you.latest()) == 303
    assert client.author() == "Marker 1"


def test_a_visit_without_a_login_to_replace_has_no_control(client):
    assert "set-name" not in client.you.get("history").partition("<script")[0]


def test_a_damaged_value_does_not_cost_the_comment(client):
    form = client.you.form("a") | {f"comment:{NAME}/right": "Keep this"}
    rename = "UPDATE entries SET value = replace(value, ?, ?)"
    with open_gradebook(client.you.site.folder) as book:
        book._sql.execute(rename, ["{", "<{"])
        try:
            assert client.post("marking?action=mark", **form) == 500
        finally:
            book._sql.execute(rename, ["<{", "{"])
    assert ">Keep this</textarea>" in client.text
