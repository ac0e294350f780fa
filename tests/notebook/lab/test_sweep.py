"""lab.sweep: its runs, results, errors, picture and widget."""

import itertools
import re

import pytest

from k8slab import Lab
from k8slab.notebook.lab import CommandError
from k8slab.notebook.lab.scenario import read, rehearse
from k8slab.widgets import progress

UPDATE = """
    # JSON keeps its braces.
    kubectl patch deployment web -p '{"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": {unavailable}}}}}'
    traffic svc/web rps=10
    kubectl set image deployment/web nginx=nginx:1.29
    wait 20s
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2, network="builtin")
    lab.kubectl("create deployment web --image=nginx:1.28 --replicas=3", echo=False)
    lab.kubectl("expose deployment web --port=80", echo=False)
    lab.run("30s")
    return lab


def pods(lab):
    return [(pod.metadata.name, pod.metadata.uid, pod.spec.nodeName) for pod in lab.list("pods", "default")]


def test_a_script_runs_on_forks_and_a_run_can_be_replayed(lab, capsys):
    journal = lab.cluster.dump_journal()
    result = lab.sweep(UPDATE, unavailable=[0, 1, 3])
    # A rolling update keeps `replicas - maxUnavailable` Pods available.
    assert [(row["unavailable"], row["min_ready"], row["ready"]) for row in result.rows] == [
        (0, 3, 3),
        (1, 2, 3),
        (3, 0, 3),
    ]
    assert result.rows[2]["lost"] > result.rows[0]["lost"]
    assert result.lab(2).loads[0].lost == result.rows[2]["lost"]
    assert lab.cluster.dump_journal() == journal
    assert capsys.readouterr().out == "" and "image updated" in result.outputs[0]
    assert result.text.split("\n")[0].split() == ["unavailable", "lost", "min_ready", "ready"]
    assert result.html.count('<svg style="width:') == 3 and "Requests per second, 0 to 10" in result.html


def test_losses_before_the_sweep_and_other_workloads_do_not_count(lab):
    lab = lab.fork()
    lab.kubectl("create service clusterip empty --tcp=80", echo=False)
    lab.traffic("svc/empty", rps=10)
    lab.run("5s")
    script = "kubectl create deployment bad --image=busybox --replicas={n} -- false\nwait 2s"
    assert lab.sweep(script, n=[1], measure="lost").rows == [{"n": 1, "lost": 21}]  # A command takes 0.1 seconds.
    measure = ["ready", "restarts", "pending"]
    script += "\nwait 30s"
    assert lab.sweep(script, n=[2], measure=measure).rows[0]["restarts"] >= 2
    only = lab.sweep(script, n=[2], measure=measure, workload="deploy/web")
    assert only.rows == [{"n": 2, "ready": 3, "restarts": 0, "pending": 0}]


def test_two_parameters_give_a_heat_map_and_a_failure_stays_in_its_row(lab):
    result = lab.sweep(lambda lab, a, b: {"<ratio>": a / b, "now": lab.now}, a=[1, 4], b=[0, 2], at="10s")
    assert result.rows == [
        {"a": 1, "b": 0, "error": "ZeroDivisionError: division by zero"},
        {"a": 1, "b": 2, "<ratio>": 0.5, "now": 10.0},
        {"a": 4, "b": 0, "error": "ZeroDivisionError: division by zero"},
        {"a": 4, "b": 2, "<ratio>": 2.0, "now": 10.0},
    ]
    assert "<ratio>" not in result.html and "2 failed" in result.html
    assert re.findall(r'blue\) (\d+)%[^>]*data-run="(\d)"', result.html)[:2] == [("8", "1"), ("70", "3")]


@pytest.mark.parametrize(
    ("line", "error"),
    [
        ("kubectl scale deployment {x} --replicas=1", "not found"),
        ("wait {x}", "nothing"),
        ("fail_node {x}", "nothing"),
        ("fail_node worker-1 {x}", "invalid arguments"),
        ("traffic svc/web {x}", "name=value"),
        ("{x} worker-1", "neither a kubectl command"),
    ],
)
def test_a_failing_line_fails_its_run(lab, line, error):
    assert error in lab.sweep(line, x=["nothing"]).rows[0]["error"]


def test_seeds_differ_repeat_and_replay(lab):
    def grow(lab):
        lab.kubectl("scale deployment web --replicas=4")
        lab.run("5s")
        return {"pods": pods(lab)}

    result = lab.sweep(grow, seeds=[1, 2, 1])
    first, second, third = (row["pods"] for row in result.rows)
    assert first == third != second and set(pods(lab)) == set(first) & set(second)
    assert pods(result.lab(1)) == second
    run = result.lab(0)
    run.kubectl("scale deployment web --replicas=3", echo=False)
    run.run("5s")
    again = run.sweep(grow, seeds=1).rows[0]["pods"]
    assert not {uid for _name, uid, _node in set(again) - set(pods(run))} & {uid for _name, uid, _node in first}


def test_the_picture_shows_the_mean_and_range_of_seeds(lab):
    counter = itertools.count(1)
    assert "2 (1–3)" in lab.sweep(lambda lab, x: next(counter), x=["a"], seeds=3).html


@pytest.mark.parametrize(
    ("experiment", "arguments", "message"),
    [
        ("wait {x}s", {"x": range(10**12)}, "more than 1,000 runs"),
        ("wait {x}s", {"x": range(501), "seeds": 2}, "more than 1,000 runs"),
        ("wait {x}", {"x": "10s"}, "x must be a list"),
        ("wait {x}s", {"x": []}, "x must be a list"),
        ("wait {x}s", {"x": [1], "seeds": ["a"]}, "whole number"),
        ("wait {y}s", {"x": [1]}, r"add y=\[...\]"),
        ("wait 1s", {"x": [1]}, "does not use the parameter x"),
        ("sleep {x}", {"x": [1]}, "neither a kubectl command"),
        ("wait {x}s", {"x": [1], "measure": "speed"}, "cannot measure 'speed'"),
        ("wait {seed}s", {"seed": [1]}, "seeds="),
        ("wait 1s", {}, "needs a parameter"),
        (lambda lab: 1, {"x": [1]}, r"takes \(lab, x\)"),
        (None, {"x": [1]}, "must be a script, or a function"),
    ],
)
def test_invalid_sweeps_are_refused(lab, experiment, arguments, message):
    with pytest.raises(CommandError, match=message):
        lab.sweep(experiment, **arguments)


def test_an_experiment_on_the_original_lab_is_stopped(lab):
    original = lab.fork()
    with pytest.raises(CommandError, match="changed the original lab"):
        original.sweep(lambda fork, x: original.run(x), x=[1, 2])


def test_a_parameter_cannot_name_a_real_file(lab, tmp_path):
    (tmp_path / "private").write_text("text")
    result = lab.sweep("kubectl create configmap c --from-file={path}", path=[tmp_path / "private"])
    assert "error" in result.rows[0]


def test_the_progress_bar_counts_runs(lab, monkeypatch, capsys):
    monkeypatch.setattr(progress, "PATIENCE", 0)
    monkeypatch.setattr(progress, "_bar", progress._TerminalBar)
    lab.sweep(lambda lab, x: x, x=[1, 2])
    assert "1 of 2 runs" in capsys.readouterr().err


def test_a_click_opens_the_run_on_a_board(lab):
    widget = lab.sweep("kubectl scale deployment web --replicas={n}", n=[1, 5]).widget()
    widget.chart._handle_custom_msg({"open": 1}, [])
    try:
        assert widget.board.lab.get("deployment/web").spec.replicas == 5 and "n=5" in widget.chart.status
        widget.chart._handle_custom_msg({"open": 2}, [])
        assert "no run 2" in widget.chart.status
    finally:
        widget.board.close()


def test_a_scenario_starts_a_load(lab):
    lab = lab.fork()
    pages = rehearse(lab, read("{title: Load, steps: [{do: [traffic svc/web rps=10, wait 3s]}]}"))
    assert [line.command for line in pages[1].lines] == ['lab.traffic("svc/web", rps=10)', 'lab.run("3s")']
    assert lab.loads[0].requests == 30


@pytest.mark.parametrize("has_earlier_answers", [False, True])
def test_a_run_without_answers_has_no_percentile(lab, has_earlier_answers):
    lab = lab.fork()
    if has_earlier_answers:
        lab.traffic("svc/web", rps=5)
        lab.run("2s")
    lab.kubectl("scale deployment web --replicas=0", echo=False)
    lab.run("40s")
    script = "traffic svc/web rps=5\n" * (not has_earlier_answers) + "kubectl scale deploy web --replicas={n}\nwait 9s"
    result = lab.sweep(script, n=[0, 1], measure=["p99_ms"])
    assert result.rows[0]["p99_ms"] is None and result.rows[1]["p99_ms"] > 0
    assert str(result).splitlines()[1].split() == ["0", "-"]
