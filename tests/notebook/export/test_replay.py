"""The replay of a lab: its range, size, limits, and what it must not hold."""

import base64
import json
import re

import pytest

from k8slab import K8sLabError, Lab
from k8slab.notebook.export import drawings, recording, replay_page
from tests.notebook.export.unpacking import all_text, recording_of

SECOND = 1_000_000
MISSING_SECRET = {
    "spec": {
        "template": {"spec": {"containers": [{"name": "nginx", "envFrom": [{"secretRef": {"name": "db-login"}}]}]}}
    }
}


@pytest.fixture(scope="module")
def outage():
    lab = Lab(workers=3, seed=7)
    lab.kubectl("create deployment hello --image=nginx:1.29 --replicas=3", echo=False)
    lab.run(40 - lab.now)
    lab.fail_node("worker-2")
    lab.run("430s")
    return lab


def labels(page):
    return [mark[3] for part in recording_of(page)["parts"] for mark in part["marks"]]


def test_a_node_failure_is_one_small_file_and_changes_no_history(outage, tmp_path):
    before = outage.history.digest(), len(outage.cluster.journal)
    path = outage.export(tmp_path / "outage.html")
    assert list(tmp_path.iterdir()) == [path]
    assert path.stat().st_size < 500_000
    assert labels(path.read_text()) == ["create hello", "power off worker-2", "worker-2 NotReady", "Pod evicted"]
    assert (outage.history.digest(), len(outage.cluster.journal)) == before
    assert replay_page(outage.fork()) == path.read_text()


def test_idle_time_adds_nothing():
    lab = Lab(workers=2)
    lab.run("2h")
    short, long = (len(json.dumps(recording_of(replay_page(lab, start="70m", end=end)))) for end in ("71m", "2h"))
    assert long - short < 20


def test_a_range_holds_nothing_from_after_its_end(outage):
    page = replay_page(outage, start="30s", end=120)
    assert [part["time"] for part in recording_of(page)["parts"]] == [30 * SECOND, 120 * SECOND]
    assert labels(page) == ["power off worker-2", "worker-2 NotReady"]
    earlier = {pod.metadata.name for pod in outage.at(120).list("pods")}
    (replacement,) = {pod.metadata.name for pod in outage.list("pods", "default")} - earlier
    assert replacement in all_text(replay_page(outage))
    assert replacement not in all_text(page)


def test_the_causes_of_each_pod_are_those_of_why(outage):
    recorded = recording_of(replay_page(outage, start="5m"))
    for pod in outage.list("pods", "default"):
        found = recorded["own"][f"pod/default/{pod.metadata.name}"]
        for revision in found:
            found += [cause for cause in recorded["writes"][str(revision)][-1] if cause not in found]
        assert set(found) == set(outage.why(f"pod/{pod.metadata.name}").graph)


def test_a_namespace_leaves_out_the_details_of_the_others(outage):
    cards = recording_of(replay_page(outage, namespace="kube-system"))["cards"]
    assert {"node/worker-1", "deployment/kube-system/coredns"} <= set(cards)
    assert not [target for target in cards if "/default/" in target]


def test_no_value_of_a_secret_is_in_the_file():
    values = {"used": "probe-prints-this", "gone": "deleted-long-ago", "other": "type-is-not-opaque"}
    lab = Lab(workers=1)
    for name, value in values.items():
        lab.kubectl(f"create secret generic {name} --from-literal=KEY={value} --type=example.com/{name}", echo=False)
    # The Event's message is cut in the middle of the value on the board (300 characters) and on a mark (120).
    scripts = [f"echo {'x' * length}$KEY {values['gone']} {values['other']}; exit 1" for length in (10, 88, 268)]
    containers = [
        {
            "name": f"c{number}",
            "image": "nginx:1.29" if not number else "busybox:1.36",
            "command": ["sleep", "1h"],
            "envFrom": [{"secretRef": {"name": "used"}}],
            "livenessProbe": {"exec": {"command": ["sh", "-c", script]}},
        }
        for number, script in enumerate(scripts)
    ]
    metadata = {"name": "web", "labels": {"copy": values["other"]}}
    lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": containers}})
    lab.kubectl("delete secret gone", echo=False)
    lab.run("25s")
    events = lab.kubectl("events", echo=False).text
    assert all(value in events for value in values.values())
    for mode in ("board", "owners", "map"):
        text = all_text(replay_page(lab, mode=mode))
        assert "Liveness probe failed: [REDACTED]" in text and "copy=[REDACTED]" in text
        for value in values.values():
            assert value[:8] not in text
            assert base64.b64encode(value.encode()).decode() not in text


def test_a_name_that_contains_a_secrets_value_stays_readable():
    lab = Lab(workers=1)
    lab.kubectl("create secret generic db --from-literal=USER=nginx", echo=False)
    lab.kubectl("create deployment nginx --image=nginx:1.29", echo=False)
    lab.run("10s")
    text = all_text(replay_page(lab))
    assert f"Created pod: {lab.list('pods', 'default')[0].metadata.name}" in text
    assert '["Container nginx", "nginx:1.29"]' in text


def test_the_help_policy_removes_the_diagnosis_and_the_marks_of_inputs():
    lab = Lab(workers=1)
    lab.kubectl("""run big --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'""", echo=False)
    lab.run("20s")
    lab.faults.crash("kube-controller-manager")
    advice = ["which no available node has", "crash kube-controller-manager"]
    assert all(text in all_text(replay_page(lab)) for text in advice)
    asked = []
    for policy in (lab._help.counted(asked.append), lab._help.switched(False)):
        lab._help = policy
        text = all_text(replay_page(lab))
        assert "FailedScheduling" in text
        assert not [one for one in advice if one in text]
    assert not asked


def test_the_limit_names_an_end_that_fits(outage):
    with pytest.raises(K8sLabError, match="at most 110 objects and changes") as error:
        replay_page(outage, start="30s", limit=110)
    end = re.search(r'end="(\S+)"', str(error.value))[1]
    assert "power off worker-2" in labels(replay_page(outage, start="30s", end=end, limit=110))
    with pytest.raises(K8sLabError, match="choose a namespace"):
        replay_page(outage, limit=10)
    assert recording.MAX_CHANGES == 50_000


def test_another_mode_has_one_drawing_for_each_change_up_to_a_limit(outage, monkeypatch):
    found = recording_of(replay_page(outage, mode="owners", start="30s"))["drawings"]
    pods = [sum(len(card["boxes"]) for card in one["diagram"]["cards"]) - 2 for _, one in found]
    assert (found[0][0], pods[0], pods[-1]) == (30 * SECOND, 3, 4)
    monkeypatch.setattr(drawings, "MAX_DRAWINGS", 3)
    with pytest.raises(K8sLabError, match="choose a later start or an earlier end"):
        replay_page(outage, mode="owners")


def test_a_compacted_lab_starts_where_its_history_does():
    lab = Lab(history="10m")
    lab.run("1h")
    assert recording_of(replay_page(lab))["parts"][0]["time"] >= 30 * 60 * SECOND
    with pytest.raises(K8sLabError, match="choose a time from"):
        replay_page(lab, start=0)


@pytest.mark.parametrize(
    ("name", "options", "message"),
    [
        ("a.pdf", {}, r"must end in \.html"),
        ("missing/a.html", {}, "cannot be written"),
        ("a.html", {"end": "1h"}, "choose a time from 0s to 7m50s"),
        ("a.html", {"start": 20, "end": 10}, "must not be later"),
        ("a.html", {"start": "soon"}, "soon"),
        ("a.html", {"end": 10, "time": 20}, "outside the export"),
        ("a.html", {"colour": "red"}, "no option 'colour'"),
        ("a.html", {"theme": "blue"}, "theme must be"),
        ("a.html", {"speed": 0}, "speed must be"),
        ("a.html", {"commands": "some"}, "commands must be public, all or none"),
        ("a.html", {"selected": "pod/nobody"}, 'no object "pod/nobody"'),
        ("a.html", {"namespace": "nowhere"}, 'no namespace "nowhere"'),
        ("a.svg", {"speed": 2}, "a picture or a video has no speed"),
    ],
)
def test_a_mistake_is_explained_and_writes_nothing(outage, tmp_path, name, options, message):
    with pytest.raises(K8sLabError, match=message):
        outage.export(tmp_path / name, **options)
    assert not list(tmp_path.iterdir())


def test_a_picture_shows_the_board_at_a_time_without_css_variables(outage, tmp_path):
    from xml.etree import ElementTree

    def text(**options):
        svg = outage.export(tmp_path / "board.svg", **options).read_text(encoding="utf-8")
        assert "var(" not in svg
        return " ".join(ElementTree.fromstring(svg).itertext())

    assert "3 of 4 nodes Ready" in text()
    assert "4 of 4 nodes Ready" in text(time="30s")
    assert text(end="30s") == text(time="30s")
    assert "Deployment" in text(mode="map")


def test_each_failing_pod_of_a_workload_has_its_cause():
    lab = Lab(workers=1)
    lab.kubectl("create deployment shop --image=nginx --replicas=2", echo=False)
    lab.kubectl("patch deployment shop -p " + repr(json.dumps(MISSING_SECRET)), echo=False)
    lab.run("1m")
    problems = recording_of(replay_page(lab))["parts"][-1]["problems"]
    failing = [pod.metadata.name for pod in lab.list("pods", "default") if pod.status.phase == "Pending"]
    assert failing
    assert all("db-login" in problems[f"pod/default/{name}"][0] for name in failing)


def test_a_picture_does_not_deny_the_pods_that_it_hides(outage, tmp_path):
    system = len(outage.list("pods", "kube-system", fields="spec.nodeName=control-plane-1"))
    assert f">{system} system Pods<" in outage.export(tmp_path / "all.svg").read_text(encoding="utf-8")
    text = outage.export(tmp_path / "board.svg", system=False).read_text(encoding="utf-8")
    assert "No Pods" not in text
