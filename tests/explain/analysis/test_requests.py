"""Test requests get the answer of the server as it is now."""

from k8slab.explain.analysis.behaviour.requests import ask
from tests.explain.chaos.applications import deployed, server

SCRIPT = """
import os
from http.server import BaseHTTPRequestHandler, HTTPServer
state = {"status": int(os.environ["STATUS"])}
class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/break":
            state["status"] = 500
        self.send_response(state["status"])
        self.end_headers()
HTTPServer(("", 80), Handler).serve_forever()
"""


def test_a_repeated_request_sees_other_variables_and_changed_state():
    for status in (200, 201):
        env = [{"name": "STATUS", "value": str(status)}]
        container = {"image": "python:3.13", "command": ["python", "-c", SCRIPT], "env": env}
        lab = deployed(server(kind="Pod", container=container))
        pod = lab.get("pod/web")
        assert [ask(lab.cluster, pod, 80).answer.status for _ in range(2)] == [status, status]
    lab.node("worker-1").sh(f"curl -s http://{pod.status.podIP}/break", echo=False)
    lab.run("1s")
    assert ask(lab.cluster, pod, 80).answer.status == 500
