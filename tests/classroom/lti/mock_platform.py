"""A platform's services on loopback, with the answers of Moodle, Canvas or Open edX, and a hub that uses them.

The rules follow each platform's source, as docs/reference/lti.md and docs/development/lti-protocol.md list them.
"""

import html
import json
import re
import threading
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import cache
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlsplit

import jwt
from msgspec.structs import replace

from k8slab.classroom.gradebook import lti_state
from k8slab.classroom.grader.record.database import open_gradebook
from k8slab.classroom.hub.catalogue import Catalogue
from k8slab.classroom.hub.connected_site import ConnectedSite
from k8slab.classroom.lti import records
from k8slab.classroom.lti.logins import login_for
from k8slab.classroom.lti.registration import new_registration, write_registration
from k8slab.classroom.lti.roles import Role
from k8slab.classroom.lti.sender import Sender
from tests.classroom.gradebook.classes import NAME, Instructor, result, write_course
from tests.classroom.hub.real_hub import COURSE

MOODLE, CANVAS, OPEN_EDX = "Moodle", "Canvas", "Open edX"
ISSUER, START = "https://lms.example", datetime(2026, 3, 12, tzinfo=UTC).timestamp()
TEST_USER = "http://purl.imsglobal.org/vocab/lti/system/person#TestUser"
ROLE = "http://purl.imsglobal.org/vocab/lis/v2/membership#"
AGS = "https://purl.imsglobal.org/spec/lti-ags/scope/"
SCOPES = tuple(AGS + name for name in ("lineitem", "result.readonly", "score"))
EXTENSION = "https://canvas.instructure.com/lti/submission"
#: What a fault can do in place of an answer: close the connection before or after the request has had its effect,
#: or answer only when the test ends.
DROP, LOSE_ANSWER, HANG = "drop", "lose the answer", "hang"
_PATHS = {
    MOODLE: "/mod/lti/services.php/2/lineitems/{}/lineitem?type_id=1",
    CANVAS: "/api/lti/courses/2/line_items/{}",
    OPEN_EDX: "/api/lti_consumer/v1/lti/2/lti-ags/{}",
}
keys = cache(new_registration)


def member(sub, name=None, role="Learner", **more):
    return {"user_id": sub, "name": name or sub.title(), "roles": [ROLE + role], "status": "Active"} | more


def login(sub):
    return login_for(ISSUER, sub)


@dataclass
class Cell:
    score: float | None
    maximum: float
    comment: str = ""
    time: float = 0
    is_overridden: bool = False


@dataclass
class Fault:
    """What happens to the next ``times`` requests of a kind whose URL or body has ``about``."""

    kind: str
    answer: object
    times: float
    about: str


class Platform:
    """``cells`` is the gradebook of column 1, ``scores`` has what has arrived, and ``log`` each request's kind."""

    def __init__(self, family=MOODLE):
        self.family, self.now = family, START
        self.members, self.page_size, self.next_link = [], 2, '<{}>; rel="next"'
        self.columns = {1: {"label": "Week 1", "scoreMaximum": 100, "resourceId": NAME, "tag": NAME}}
        self.gradebooks = {1: {}}
        #: Whether Canvas shows column 1 as Complete/Incomplete, and the present IDs of accounts that it has merged.
        self.is_pass_fail, self.merged = False, {}
        self.cells, self.scores, self.log, self.faults, self.tokens = self.gradebooks[1], [], [], [], {}
        self.ended = threading.Event()
        self._server = ThreadingHTTPServer(("127.0.0.1", 0), type("Handler", (_Handler,), {"platform": self}))
        self.url = f"http://127.0.0.1:{self._server.server_port}"
        threading.Thread(target=self._server.serve_forever, args=[0.01], daemon=True).start()

    def close(self):
        self.ended.set()
        self._server.shutdown()
        self._server.server_close()

    def column_url(self, number=1):
        return self.url + _PATHS[self.family].format(number)

    def fail(self, kind, answer, times=1, about=""):
        """``answer`` is a status, a tuple of status, body and headers, a constant, or a function to call first."""
        self.faults.append(Fault(kind, answer, times, about))

    def enter(self, sub, score, comment=""):
        """Enter a grade as a teacher does."""
        self.cells[sub] = Cell(score, 100, comment, self.now, self.family == MOODLE)

    def grades(self):
        """Return the percentage of each learner who has a grade."""
        shares = {sub: one.score / one.maximum for sub, one in self.cells.items() if one.score is not None}
        return {sub: round(100 * (share > 0 if self.is_pass_fail else share), 3) for sub, share in shares.items()}

    def answer(self, kind, url, body, token):
        if kind == "token":
            form = {name: values[0] for name, values in parse_qs(body).items()}
            jwt.decode(form["client_assertion"], keys().public_key, ["RS256"], audience=f"{self.url}/token")
            self.tokens[token := f"token-{len(self.log)}"] = form["scope"]
            return 200, {"access_token": token, "expires_in": 3600}, {}
        scope = {"members": "contextmembership", "results": "result.readonly", "scores": "/score"}.get(kind, "lineitem")
        if scope not in self.tokens.get(token, ""):
            return 401, "", {}
        if kind == "members":
            page, headers = self._page(self.members, url)
            return 200, {"members": page}, headers
        listed = [{"id": self.column_url(number), **one} for number, one in self.columns.items()]
        if kind == "columns":
            return 200, *self._page(listed, url)
        number = int(re.search(r"/(\d+)(/lineitem)?(/results|/scores)?$", url.path)[1])
        if number not in self.columns or (self.family == MOODLE and "type_id=1" not in url.query):
            return 404, "", {}
        if kind == "column":
            return 200, {"id": self.column_url(number), **self.columns[number]}, {}
        cells = self.gradebooks.setdefault(number, {})
        if kind == "results":
            return 200, *self._page([self._result(*one) for one in cells.items()], url)
        return self.take(json.loads(body), number)

    def _page(self, rows, url):
        start = int(parse_qs(url.query).get("from", [0])[0])
        link = self.next_link.format(f"{self.url}{url.path}?type_id=1&from={start + self.page_size}")
        return rows[start : start + self.page_size], {"Link": link} if rows[start + self.page_size :] else {}

    def _result(self, sub, cell):
        if self.family == MOODLE and cell.score is None:
            return {"userId": sub}
        return {
            "userId": self.merged.get(sub, sub),
            "resultScore": cell.score,
            "resultMaximum": cell.maximum,
            "comment": cell.comment or None,
        }

    def take(self, score, number=1):
        """Enter a score, or refuse it."""
        self.scores.append(score)
        cells, sub, time = (
            self.gradebooks[number],
            score["userId"],
            datetime.fromisoformat(score["timestamp"]).timestamp(),
        )
        before, is_listed = cells.get(sub), any(one["user_id"] == sub for one in self.members)
        cell = Cell(score["scoreGiven"], score["scoreMaximum"], score["comment"], time)
        if self.family == MOODLE:
            if not is_listed:
                return 400, "", {}
            if before and int(before.time) >= int(time):
                return 409, "", {}
            maximum = self.columns[number]["scoreMaximum"]
            cell.score, cell.maximum = round(min(cell.score / cell.maximum, 1) * maximum, 5), maximum
            cell = before if before and before.is_overridden else cell
        elif self.family == CANVAS:
            if not is_listed:
                return 422, {"errors": {"type": "unprocessable_entity", "message": "Not a student here"}}, {}
            if before and before.time > time:
                return 400, {"errors": {"type": "bad_request", "message": "The timestamp is too old"}}, {}
            if score[EXTENSION]["prioritize_non_tool_grade"] and before and before.score is not None:
                cell = before
        elif before and before.time >= time:
            return 400, {"timestamp": ["Not later than the last one"]}, {}
        cells[sub] = cell
        return {MOODLE: (200, "", {}), CANVAS: (200, {"resultUrl": ""}, {}), OPEN_EDX: (201, score, {})}[self.family]


class _Handler(BaseHTTPRequestHandler):
    platform: Platform

    def do_GET(self):
        platform, url = self.platform, urlsplit(self.path)
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        last = url.path.rpartition("/")[2]
        platform.log.append(kind := last if last in ("token", "members", "columns", "results", "scores") else "column")
        fault = next(
            (one for one in platform.faults if one.times and one.kind in (kind, "") and one.about in self.path + body),
            None,
        )
        answer = fault and fault.answer
        if fault:
            fault.times -= 1
        if callable(answer):
            answer = answer()
        if answer == HANG:
            platform.ended.wait()
        if answer in (None, LOSE_ANSWER):
            real = platform.answer(kind, url, body, self.headers.get("Authorization", "").removeprefix("Bearer "))
            answer = answer or real
        if answer not in (DROP, LOSE_ANSWER, HANG):
            self._write(*((answer, "", {}) if isinstance(answer, int) else answer))

    do_POST = do_GET

    def _write(self, status, body, headers):
        data = (body if isinstance(body, str) else json.dumps(body)).encode()
        self.send_response(status)
        for name, value in {"Content-Length": len(data), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, *_):
        pass


def text_of(page):
    return " ".join(
        html.unescape(re.sub(r"</?(bdi|b|q|time)\b[^>]*>|(<[^>]+>)", lambda tag: " " if tag[2] else "", page)).split()
    )


class Hub(Instructor):
    """A hub's class page and its sender, which works only in `run`, on the platform's clock.

    ``grading_type`` is the instructor's answer when Publish asks how a column counts. With None, they give none.
    """

    grading_type = "points"

    def __init__(self, folder, platform):
        self.folder, self.platform, self.data = folder, platform, folder / "data"
        (folder / "course.yaml").write_text(COURSE)
        write_course(self.data / "checks")
        urls = dict.fromkeys(("auth_url", "token_url", "keyset_url"), f"{platform.url}/token")
        write_registration(self.data, replace(keys(), issuer=ISSUER, client_id="k8slab", course="2", **urls))
        self.record_course()
        super().__init__(None)
        self.restart()
        assert self.assign() == ""

    def restart(self, timeout=30):
        if self.site:
            self.site.sender.close()
        self.site = ConnectedSite(self.data, Catalogue(self.folder))
        self.site.lti = self.site.sender = Sender(self.data, lambda: self.platform.now, timeout)

    def _record(self, kind, **fields):
        records.write_record(self.data, kind(ISSUER, "2", datetime.fromtimestamp(self.platform.now, UTC), **fields))

    def record_course(self, **fields):
        urls = {"line_items_url": f"{self.platform.url}/columns", "memberships_url": f"{self.platform.url}/members"}
        self._record(records.Course, **{"title": "Clusters 101", "scopes": SCOPES} | urls | fields)

    def record_link(self, number, assignment=NAME):
        self._record(
            records.Link, id=str(number), assignment=assignment, line_item_url=self.platform.column_url(number)
        )

    def launch(self, sub, name, role=Role.LEARNER, **more):
        self.platform.now += 1
        self._record(records.Person, login=login(sub), sub=sub, role=role, name=name, **more)

    def run(self, after=0):
        """Let some seconds pass, run a round, and return the kinds of its requests."""
        self.platform.now += after
        start = len(self.platform.log)
        self.site.sender.run_round()
        if self.grading_type and self.platform.family == CANVAS:
            for name in self._unanswered():
                assert self.say_grading_type(self.grading_type, name=name) == ""
                self.site.sender.run_round()
        return self.platform.log[start:]

    def _unanswered(self):
        with open_gradebook(self.data) as book:
            columns = lti_state.read_status(book).columns
            return [name for name, column in columns.items() if lti_state.grading_type_of(book, column) is None]

    def say_grading_type(self, grading_type, **form):
        return self.do("publish", "lti-grading-type", grading_type=grading_type, **form)

    def give(self, **scores):
        """Grade and publish."""
        self.store(*(result(login(sub), score) for sub, score in scores.items()))
        self.publish()

    def correct(self, sub, points):
        assert self.mark(login(sub), points, check="right") == ""
        self.publish()

    def section(self, page="publish"):
        return re.search(r'(?s)<section id="lti".*?</section>', self.get(page))[0]

    def rows(self):
        """Return the cells of each row of the table of sent marks, by the learner's name."""
        rows = [[*map(text_of, re.findall(r"(?s)<td.*?</td>", row))] for row in self.section().split("<tr>")[2:]]
        return {row[0]: row[1:] for row in rows}

    def states(self):
        return {name: row[1] for name, row in self.rows().items()}

    def decision(self):
        """Return the hidden fields of the table's form."""
        form = {}
        for name, value in re.findall(r'type="hidden" name="([^"]+)" value="([^"]*)"', self.section()):
            form.setdefault(name, []).append(value)
        return form

    def decide(self, form=None, **buttons):
        return self.do(
            "publish", "lti-decide", **(form or self.decision()), **{k: login(v) for k, v in buttons.items()}
        )

    def check_again(self):
        assert self.do("publish", "lti-read") == ""
        return self.run()

    def read_again(self):
        assert self.do("", "lti-read", name="") == ""
        return self.run(1)

    def status(self):
        with open_gradebook(self.data) as book:
            return lti_state.read_status(book)
