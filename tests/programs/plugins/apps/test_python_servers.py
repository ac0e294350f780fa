"""Servers that scripts in Python build: what they keep in mind, and what they do over time."""

import pytest

from k8slab import Lab
from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.python.interpreter import python
from k8slab.programs.plugins.apps.python.server_state import again
from k8slab.programs.plugins.apps.python.stdlib.threading_module import Queue
from k8slab.programs.runtime.exchange import HTTPRequest, Site
from tests.programs.runtime.sandbox import WALL, Sandbox

HEAD = """
import random, threading, time
from http.server import BaseHTTPRequestHandler, HTTPServer
class Handler(BaseHTTPRequestHandler):
    count = 0
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(str(self.said()).encode())
"""
SERVE = "\nHTTPServer(('', 8080), Handler).serve_forever()\n"


def answers(script, *seconds, port=8080):
    """The bodies of requests that are sent some seconds after the start."""
    box = Sandbox({"/app.py": HEAD + script})
    assert box.run(python, "python", "-u", "/app.py")[0] is None
    found = []
    for each in seconds:
        site = Site(box.env, box.files, WALL + each * SECOND, WALL, len(found), memory=box.memory)
        answer = box.served.server.answer(HTTPRequest(port=port), site)
        box.keep(answer.files)
        found.append(answer.body or answer.status)
    return found


@pytest.mark.parametrize(
    ("script", "expected"),
    (
        ("    def said(self):\n        Handler.count += 1\n        return Handler.count" + SERVE, ["1", "2", "3"]),
        (
            "    def said(self):\n        shop.sell('hat')\n        return len(shop.sold)\nclass Shop:\n    def "
            "__init__(self):\n        self.sold, self.lock = [], threading.Lock()\n    def sell(self, what):\n        "
            "with self.lock:\n            self.sold.append({'what': what})\nshop = Shop()" + SERVE,
            ["1", "2", "3"],
        ),
        (
            "    def said(self):\n        return 'sick' if time.time() - begun > 10 else 'well'\nbegun = time.time()"
            + SERVE,
            ["well", "well", "sick"],
        ),
        (
            "    def said(self):\n        return state\nstate = 'starting'\ndef warm_up():\n    global state\n    "
            "time.sleep(10)\n    state = 'ready'\nthreading.Thread(target=warm_up, daemon=True).start()" + SERVE,
            ["starting", "starting", "ready"],
        ),
        (
            "    def said(self):\n        return beats\nbeats = 0\nserver = HTTPServer(('', 8080), Handler)\n"
            "threading.Thread(target=server.serve_forever).start()\nwhile True:\n    beats += 1\n    time.sleep(5)",
            ["1", "2", "6"],
        ),
        ("    def said(self):\n        return 1 / 0" + SERVE, [200] * 3),
    ),
)
def test_servers_live_on_between_requests(script, expected):
    assert answers(script, 1, 6, 30) == expected


def test_a_handler_for_sigterm_ends_a_server_and_a_probe_sees_what_time_does():
    lab = Lab()
    lab.apply("""
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: c
    image: python:3.12-slim
    command: [python, -u, -c]
    args:
    - |
      import signal, sys, time
      from http.server import BaseHTTPRequestHandler, HTTPServer
      begun = time.time()
      class Handler(BaseHTTPRequestHandler):
          def do_GET(self):
              self.send_response(200 if time.time() - begun < 60 else 500)
              self.end_headers()
      def bye(number, frame):
          print("bye")
          sys.exit(0)
      signal.signal(signal.SIGTERM, bye)
      HTTPServer(("", 8080), Handler).serve_forever()
    livenessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 5}
""")
    lab.run("40s")
    assert lab.get("pod", "web").status.containerStatuses[0].restartCount == 0
    lab.run("60s")
    assert lab.get("pod", "web").status.containerStatuses[0].restartCount == 1
    assert lab.kubectl("logs web -p", echo=False).text.endswith("bye\n")


def test_the_file_of_variables_gives_a_script_nothing_beyond_the_whitelist():
    with pytest.raises(KeyError, match="open"):
        again(["bulk", "open", 1, 1], None, {"<weigh>": int})
    queue = object.__new__(Queue)
    again(["object", "Queue", ["ATTRIBUTES", ["set", "session"]]], queue, {})
    assert "session" not in queue.ATTRIBUTES
