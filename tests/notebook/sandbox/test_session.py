"""The sandbox's presets, faults and file."""

import base64
import json
import random
import re

import pytest

from k8slab import Lab
from k8slab.engine.cluster.persistence.formats import OLDEST_REPLAYED, SIMULATION
from k8slab.notebook.sandbox import faults, limits, presets, saved_file
from k8slab.notebook.sandbox.limits import SandboxError
from tests.browser.webdriver import wait_for

PYTHON = re.compile(r"\blab\.[a-z]|\.lab\b|Lab[.(]|%%|Python|\bcell\b")


def with_header(text, **changes):
    header, _, body = text.partition("\n")
    return json.dumps(json.loads(header) | changes) + "\n" + body


@pytest.mark.thorough(keep_every=4)
@pytest.mark.parametrize("cluster", presets.CLUSTERS)
@pytest.mark.parametrize("application", list(filter(None, presets.APPLICATIONS)))
def test_each_application_opens_in_the_browser_on_each_cluster(sandbox, cluster, application):
    sandbox.create(cluster, application)
    assert {pod.status.phase for pod in sandbox.lab.list("pods", "default")} == {"Running"}
    assert sandbox._widget("browser").status == 200
    assert sandbox.open_link(sandbox.share()["link"])["notice"] == ""


@pytest.mark.parametrize(
    ("name", "command", "symptom"),
    [
        ("delete-pod", "get events", "Killing"),
        ("bad-image", "get pods", "ImagePull"),
        ("bad-selector", "get endpoints web", "<none>"),
        ("fail_node", "get node worker-1", "NotReady"),
    ],
)
def test_a_fault_has_its_symptom(name, command, symptom):
    lab = presets.new_lab("standard", "web")
    assert symptom not in lab.kubectl(command, echo=False).stdout
    faults.inject(lab, name, next(entry for entry in faults.menu(lab) if entry["name"] == name)["targets"][0])
    lab.run("1m")
    assert symptom in lab.kubectl(command, echo=False).stdout


def test_the_menu_recovers_a_cluster_without_an_api_server():
    lab = presets.new_lab()
    faults.inject(lab, "fail_node", "control-plane-1")
    faults.inject(lab, faults.menu(lab)[-1]["name"], "")
    lab.run("2m")
    assert lab.kubectl("get nodes", echo=False).exit_code == 0


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize("case", ["replay", "another simulation", "slow replay", "the same history"])
def test_the_file_keeps_all_work(sandbox, monkeypatch, tmp_path, case):
    lab, before = sandbox.lab, sandbox.status([])["version"]
    lab.kubectl("config set-context mine --namespace=x; echo hello > note", echo=False)
    assert sandbox.status([])["version"] != before
    sandbox._widget("board").branches["earlier"] = lab.fork(at=1)
    text = sandbox.dump("kind: Pod")
    if case == "slow replay":
        monkeypatch.setattr(saved_file, "REPLAY_SECONDS", -1)
    simulation = {"another simulation": 9, "the same history": OLDEST_REPLAYED}.get(case, SIMULATION)
    opened = sandbox.restore(with_header(text, simulation=simulation))
    assert (opened["draft"], bool(opened["notice"])) == ("kind: Pod", case == "another simulation")
    assert sandbox.lab.list("pods", "default") == lab.list("pods", "default")
    assert sandbox.lab.kubectl("get pods > /dev/null && cat note", echo=False).stdout == "hello\n"
    assert "mine" in sandbox.lab.kubectl("config get-contexts", echo=False).stdout
    assert sandbox._widget("board").branches["earlier"].now == 1
    assert sandbox.lab.downloads
    (tmp_path / "file").write_text(sandbox.dump())
    assert Lab.load(tmp_path / "file").get("deployment/web")


def test_a_damaged_or_newer_file_is_refused(sandbox):
    text = sandbox.dump()
    for changed in ("", "[]", text[:50], text[:-500], text.replace("hello", "hullo"), with_header(text, sandbox=3)):
        with pytest.raises(SandboxError, match="damaged"):
            sandbox.restore(changed)
    for changed in (with_header(text, format=99), with_header(text, sandbox={"format": 2})):
        with pytest.raises(SandboxError, match="newer release"):
            sandbox.restore(changed)


@pytest.mark.parametrize(
    ("module", "limit"), [(limits, "MAX_WORKERS"), (limits, "MAX_PODS"), (saved_file, "MAX_STATE")]
)
def test_limits_apply_to_an_upload_but_not_to_the_own_file(sandbox, monkeypatch, module, limit):
    text = sandbox.dump()
    monkeypatch.setattr(module, limit, 2)
    with pytest.raises(SandboxError, match="more than"):
        sandbox.open_upload(base64.b64encode(text.encode()).decode())
    sandbox.restore(text)


def upload(lab, data, *names):
    for name in names:
        lab.faults.write_file("control-plane-1", f"/root/{name}", data.decode(errors="surrogateescape"))


def test_forks_share_their_binary_content(sandbox):
    data, sizes = random.Random(1).randbytes(200_000), []
    for content in (b"a", data):
        sandbox.create()
        upload(sandbox.lab, content, "tool.zip")
        sandbox._widget("board").branches.update({"one": sandbox.lab.fork(), "two": sandbox.lab.fork()})
        sizes.append(len(text := sandbox.dump()))
    assert sizes[1] - sizes[0] <= 1.5 * len(data)
    sandbox.open_upload(base64.b64encode(text.encode()).decode())
    assert (
        "200000" in sandbox._widget("board").branches["two"].node("control-plane-1").run("wc -c /root/tool.zip").stdout
    )


@pytest.mark.parametrize(("limit", "size"), [("MAX_STATE", 2_000_000), ("MAX_COPIES", 8_000_000)])
def test_content_that_expands_counts_towards_the_limits(sandbox, monkeypatch, limit, size):
    monkeypatch.setattr(saved_file, limit, size)
    sandbox.open_upload(base64.b64encode(sandbox.dump().encode()).decode())
    upload(sandbox.lab, bytes(2_000_000), "a", "b")
    with pytest.raises(SandboxError, match="more than"):
        sandbox.open_upload(base64.b64encode(sandbox.dump().encode()).decode())


def test_a_digest_cannot_add_unchecked_content(sandbox):
    upload(sandbox.lab, bytes(1000), "a")
    text = sandbox.dump()
    text += text.splitlines(keepends=True)[-1].replace('"digest":"', '"digest":"a b ')
    with pytest.raises(SandboxError, match="damaged"):
        sandbox.open_upload(base64.b64encode(text.encode()).decode())


def test_share_says_if_the_recipient_would_be_refused(sandbox, monkeypatch):
    shared = sandbox.share()
    monkeypatch.setattr("k8slab.notebook.sandbox.session.MAX_FILE", len(shared["file"]) - 1)
    assert (shared["isTooLarge"], sandbox.share()["isTooLarge"]) == (False, True)


def type_lines(lab, *lines):
    shell, output = lab._shell_session(None), ""
    for line in lines:
        shell.send_line(line)
        for _ in range(3):
            output += shell.poll().output
            lab.run(1)
    return output


def test_data_that_curl_sent_is_in_the_file_and_in_the_link(sandbox):
    sandbox.create("standard", "shop")
    body = """-H 'Content-Type: application/json' -d '{"metadata":{"generateName":"made-"}}'"""
    type_lines(
        sandbox.lab,
        "curl -d item=Tea worker-1:30080/orders",
        "kubectl port-forward svc/shop 8080:80 &",
        "curl -d item=Cake localhost:8080/orders",
        "kubectl create clusterrolebinding all --clusterrole=admin --serviceaccount=default:default",
        'header="Authorization: Bearer $(kubectl create token default)"',
        f'curl -k -H "$header" {body} https://localhost:6443/api/v1/namespaces/default/secrets',
        "kubectl proxy &",
        f"curl {body} localhost:8001/api/v1/namespaces/default/secrets",
    )
    text, shared = sandbox.dump(), sandbox.share(mask=False)
    assert sandbox.share()["secrets"] == ["a token"]
    for reopen, stored in ((sandbox.restore, text), (sandbox.open_link, shared["link"])):
        assert reopen(stored)["notice"] == ""
        assert type_lines(sandbox.lab, "curl -s worker-1:30080/orders") == "Tea\nCake\n"


def test_work_continues_in_a_fork_but_not_in_the_run_of_an_experiment(sandbox):
    lab, board = sandbox.lab, sandbox._widget("board")
    sandbox._widget("chaos")._labels = ["drain"]
    sandbox.status([])
    for name, is_followed in (("drain", False), ("from 1s", True)):
        fork = lab.fork()
        board.show_branch(name, fork)
        wait_for(lambda fork=fork: board.lab is fork, name)
        sandbox.status([])
        assert sandbox._widget("terminal").lab is sandbox._widget("chaos").lab is (fork if is_followed else lab)
        sandbox.inject("fail_node", "worker-1")
        sandbox.status([])
        wait_for(lambda: board.lab is sandbox.lab, "the board to return")
    sandbox.restore(sandbox.dump())
    assert sandbox._widget("board").branch == {"names": ["original", "from 1s"], "at": 1}


def test_a_fork_takes_the_browser_with_its_address_and_the_terminal(sandbox):
    lab, board, browser = sandbox.lab, sandbox._widget("board"), sandbox._widget("browser")
    url, time = browser.url, lab.clock.now
    lab.run(1)
    lab.kubectl("delete deployment web", echo=False)
    lab.run(5)
    assert browser.reload().status != 200
    board.intent = {"verb": "fork", "args": {"past": time}}
    wait_for(lambda: board.notice, "the fork")
    assert sandbox.status([])["branch"] == list(board.branches)[1]
    assert sandbox._widget("terminal").lab is browser.lab is board.lab is not lab
    assert (browser.url, browser.status, browser.auto_reload) == (url, 200, True)
    assert not PYTHON.search(board.notice["text"])


@pytest.mark.parametrize(
    "line",
    [
        *("minikube stop", "minikube node add", "minikube mount a", "kind delete cluster", "ip route add 1.0.0.0/8"),
        *("helm plugin list", "kubectl exec -t deploy/web -- sh", "curl https://example.com/a.yaml", "lab.run(1)"),
    ],
)
def test_the_terminal_names_no_python(sandbox, line):
    sandbox.lab.downloads = False
    output = type_lines(sandbox.lab, line).replace(line, "")
    assert output.strip() and not PYTHON.search(output)


def test_the_inspector_names_no_python(sandbox):
    inspection, pod = sandbox._widget("board")._inspection, sandbox.lab.list("pods", "default")[0].metadata.name
    asked = {"target": f"pod/default/{pod}", "t": sandbox.lab.clock.now}
    with sandbox.lab.lock:
        shown = [inspection.answer(asked | {"what": "why", "past": past}) for past in (False, True)]
        shown.append(inspection.card("component/kube-scheduler", None))
    assert shown[0]["html"] and shown[1]["html"] and shown[2]["card"]["actions"]
    assert not PYTHON.search(str(shown))


@pytest.mark.parametrize("url", ["http://[", "svc/gone"])
def test_a_bad_address_in_the_browser_does_not_block_the_restore(sandbox, url):
    sandbox.restore(with_header(sandbox.dump(), sandbox={"url": url}))
    assert sandbox.lab.get("deployment/web")


def test_a_scenario_takes_the_dialogs_title_and_refuses_its_time_range(sandbox):
    sandbox.inject("fail_node", "worker-1")
    sandbox.lab.pause()
    file = json.loads(json.dumps(sandbox.export("scenario", True, " Mine ", "", "")))
    assert "title: Mine\n" in file["text"] and "fail_node worker-1" in file["text"]
    assert "no option 'end'" in sandbox.export("scenario", True, "", "", "5s")["error"]
