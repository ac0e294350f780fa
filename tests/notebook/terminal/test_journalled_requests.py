"""What a node's shell sends to an application is in the journal, so a loaded lab has the same data."""

import pytest

from k8slab import Lab
from k8slab.base.sim.journal import Journal
from k8slab.course.checks.prepared import prepare, since
from k8slab.engine.cluster.entry_effects import is_node_request

#: This server logs each request's method and path, and remembers them.
SERVER = """
from http.server import BaseHTTPRequestHandler, HTTPServer
seen = []
class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        seen.append(self.path)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(" ".join(seen).encode())
    def do_POST(self):
        seen.append(self.rfile.read(int(self.headers["Content-Length"])).decode())
        self.send_response(204)
        self.end_headers()
HTTPServer(("", 80), Handler).serve_forever()
"""


def loaded(lab, path):
    lab.save(path / "saved.k8slab")
    return Lab.load(path / "saved.k8slab")


@pytest.mark.parametrize(
    "script",
    [
        "curl -s -d order {address}; curl -s {address}/visit",
        "kubectl port-forward app 81:80 & sleep 1; curl -s -d order localhost:81; curl -s localhost:81/visit",
    ],
    ids=["direct", "port-forward"],
)
def test_a_loaded_lab_has_the_data_that_curl_sent(script, tmp_path):
    lab = Lab(workers=1)
    lab.kubectl(["run", "app", "--image=python:3.12", "--", "python", "-c", SERVER], echo=False)
    lab.run("1m")
    address = lab.get("pod/app").status.podIP
    lab.node("worker-1").run(script.format(address=address))
    assert loaded(lab, tmp_path).node("worker-1").run(f"curl -s {address}/again").stdout == "order /visit /again"


def test_a_submission_of_an_earlier_release_matches_a_scenario_that_sends_requests():
    scenario = """
from k8slab import Lab
def scenario(seed):
    lab = Lab(workers=1, seed=seed)
    lab.node("worker-1").run("sleep 1; curl -s localhost:10248/healthz; sleep 1")
    return lab
"""
    lab, stored = prepare(scenario, 1), Journal()
    lab.kubectl("create namespace shop", echo=False)
    for entry in Journal.loads(lab.cluster.dump_journal()):
        if not is_node_request(entry):
            stored.append(*entry)
    assert len(stored) < len(lab.cluster.journal)
    assert [entry.name for entry in since(scenario, stored) if entry.kind == "request"] == ["shop"]


def test_a_request_to_the_api_server_is_replayed_once(tmp_path):
    lab = Lab(workers=0)
    lab.kubectl("create rolebinding all --clusterrole=cluster-admin --serviceaccount=default:default", echo=False)
    lab.run("5s")
    script = """
        curl -sk -H "Authorization: Bearer $(kubectl create token default)" -H 'Content-Type: application/json' \\
          -d '{"metadata": {"generateName": "sent-"}}' https://localhost:6443/api/v1/namespaces/default/configmaps
    """
    lab.node("control-plane-1").run(script)
    names = [one.kubectl("get configmaps -o name", echo=False).stdout for one in (lab, loaded(lab, tmp_path))]
    assert names[0].count("sent-") == 1 and names[1] == names[0]
