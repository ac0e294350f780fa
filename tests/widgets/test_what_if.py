"""The presenter's "What if?" prompt. The test runs the player's frames, as a browser's Python does without threads."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from k8slab import Lab
from k8slab.notebook.lab.scenario import Performance, read
from k8slab.widgets import present
from k8slab.widgets.player import player_of

SCENARIO = """
title: Small
steps:
- {view: map, do: kubectl create deployment web --image=nginx:1.29, wait: 10s}
- {do: kubectl scale deployment web --replicas=2, wait: 10s, expect: {kubectl get deployment web: 2/2}}
"""


@pytest.fixture(scope="module")
def fresh():
    return Lab(workers=1)


@pytest.fixture
def shown(fresh, monkeypatch):
    """A presentation on its first slide. Only the prompt's waits take several frames."""
    lab = fresh.fork()
    player_of(lab)._start = lambda: None
    made = present.Presentation(Performance(lab, read(SCENARIO)))
    monkeypatch.setattr(present, "LONGEST", 0)
    send(made, "next")
    return made


def send(shown, kind, **more):
    shown.slides._handle_custom_msg({"k": kind, **more}, [])
    shown._player.frame(0)


def enter(shown, *lines):
    """Type commands, and return the last entry of the log once all waits have ended."""
    for line in lines:
        send(shown, "command", line=line)
    while shown.slides.experiment["waiting"]:
        shown._player.frame(0)
    return shown.slides.experiment["log"][-1]


def state(lab):
    return lab.history.digest(), lab.now, lab.namespace, lab.contexts.data(), dict(lab.background)


def test_commands_change_the_cluster_until_the_presenter_returns(shown):
    lab, page = shown.performance.lab, shown.slides.page
    before = state(lab)
    last = enter(shown, "fail_node worker-1", "wait 1m", "kubectl get node worker-1")
    assert "NotReady" in last["output"] and lab.now == pytest.approx(before[1] + 60)
    enter(shown, "kubectl port-forward svc/kubernetes 8443:443 &", "kubectl config set-context other --namespace=x")
    assert not enter(shown, "kubectl config use-context other")["failed"]
    shown._player.play()
    send(shown, "return")
    assert state(lab) == before and not lab.playing
    assert shown.slides.experiment == {} and shown.slides.page == page


def test_the_next_slide_has_the_same_history_as_without_an_experiment(shown):
    lab = shown.performance.lab
    send(shown, "next")
    expected = state(lab), shown.slides.page
    send(shown, "back")
    enter(shown, "kubectl delete deployment web", "wait 5s")
    send(shown, "next")
    assert (state(lab), shown.slides.page) == expected and shown.slides.experiment == {}


@pytest.mark.parametrize(("turn", "number", "deployments"), [("back", 1, 1), ("reset", 0, 0)])
def test_back_returns_to_the_slide_and_reset_to_the_title(shown, turn, number, deployments):
    enter(shown, "kubectl create deployment other --image=nginx")
    send(shown, turn)
    assert shown.slides.page["number"] == number and shown.slides.experiment == {} and not shown.slides.busy
    assert len(shown.performance.lab.list("deployments", namespace="default")) == deployments


def test_a_long_wait_takes_many_frames_and_can_be_left(shown):
    lab = shown.performance.lab
    before = lab.now
    send(shown, "command", line="wait 1000h")
    send(shown, "command", line="kubectl get pods")
    assert before < lab.now < before + 3600 and shown.slides.experiment["queue"] == ["kubectl get pods"]
    send(shown, "return")
    shown._player.frame(0)
    assert lab.now == before and shown.slides.experiment == {}


def test_the_board_can_replace_the_slides_view(shown):
    send(shown, "what-if")
    assert shown.slides.experiment["otherView"] == "board"
    send(shown, "switch-view")
    assert (shown.board.mode, shown.slides.experiment["otherView"]) == ("board", "slide")
    send(shown, "return")
    assert shown.board.mode == "map"


def test_a_branch_of_the_board_ends_with_the_experiment(shown):
    send(shown, "what-if")
    shown.board.intent = {"verb": "fork", "args": {"past": 5_000_000}}
    shown._player.frame(0)
    branch = shown.board.lab
    assert branch is not shown.performance.lab
    player_of(branch)._start = lambda: None
    send(shown, "return")
    player_of(branch).frame(0)
    assert shown.board.lab is shown.performance.lab


def test_a_mistake_is_explained_and_later_commands_run(shown, tmp_path):
    path = tmp_path / "private.txt"
    path.write_text("private")
    mistakes = {
        "failnode worker-1": "Did you mean fail_node?",
        "lab.run('5s')": "Type a kubectl command, wait 30s",
        "wait soon": "'soon' is not a duration",
        "fail_node worker-9": "there is no node 'worker-9'",
        "kubectl get pod none": 'pods "none" not found',
        f"kubectl create configmap a --from-file={path}": "this prompt cannot use your files",
    }
    assert "Basic Commands" in enter(shown, "wait 1m", *mistakes, "kubectl")["output"]
    for entry, (line, message) in zip(shown.slides.experiment["log"][1:-1], mistakes.items(), strict=True):
        assert entry["command"] == line and entry["failed"] and message in entry["output"]


def test_a_lab_that_cannot_be_restored_runs_no_command(shown):
    lab = shown.performance.lab
    lab._server = SimpleNamespace(running=True)
    send(shown, "what-if")
    assert "being served" in shown.slides.experiment["log"][0]["output"]
    assert enter(shown, "kubectl delete deployment web")["failed"] and lab.list("deployments", namespace="default")
    send(shown, "return")
    assert shown.slides.experiment == {}
