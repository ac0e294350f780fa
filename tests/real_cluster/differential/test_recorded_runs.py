"""The lab agrees with recorded runs of a real control plane, and the comparison notices when it does not."""

import copy
from pathlib import Path

import msgspec
import pytest
from msgspec.structs import replace

from tests.real_cluster import accepted
from tests.real_cluster.differential import report
from tests.real_cluster.differential.__main__ import main, stored_runs
from tests.real_cluster.differential.comparison import Severity, compare, confirmed, worst
from tests.real_cluster.differential.lab_side import booted_lab, play_in_lab
from tests.real_cluster.differential.recording import file_of, load, save
from tests.sequences.draft import KINDS
from tests.sequences.generator import EXCLUSIVE_TOPICS, TOPICS, generate_commands

RECORDED = Path(__file__).with_name("recorded")
SEEDS = sorted({int(file.name.partition("-")[0]) for file in RECORDED.iterdir()})
#: A short sequence with a Pod and a Service, and one whose end has Pods and Events.
SHORT, WITH_PODS = 56, 115
#: What the recorded answers must show. Many sequences fail early or delete their objects, and so show little.
OUTCOMES = (
    "BackoffLimitExceeded",
    "FailedIndexes",
    '"reason":"PodFailurePolicy"',
    "cronjob-scheduled-timestamp",
    "Deleted job",
    "attempting to grant RBAC permissions",
    "cannot change roleRef",
    "pv.kubernetes.io/provisioned-by",
    "volume.kubernetes.io/selected-node",
    "ExternalExpanding",
    '"clusterIP":"None"',
    *(f'"type":"{name}"' for name in ("NodePort", "LoadBalancer", "ExternalName")),
)


def recorded(seed):
    return load(file_of(RECORDED, seed, 1))


def test_the_generator_still_makes_the_recorded_commands():
    assert [seed for seed in SEEDS if not stored_runs(RECORDED, seed)] == [], "record these seeds again"


def test_the_recordings_cover_every_kind_and_topic():
    covered = {subject for seed in SEEDS for subject in generate_commands(seed).subjects}
    assert covered == {*KINDS, *(topic.__name__ for topic in (*TOPICS, *EXCLUSIVE_TOPICS.values()))}
    text = "".join(file.read_text(encoding="utf-8") for file in RECORDED.iterdir())
    assert [outcome for outcome in OUTCOMES if outcome not in text] == []


@pytest.mark.parametrize("seed", SEEDS)
def test_the_lab_agrees_with_a_recorded_run(seed):
    real = recorded(seed)
    differences = compare(real, play_in_lab(real.steps))
    assert not differences, report.describe(seed, generate_commands(seed), differences)


@pytest.mark.parametrize(
    ("controller", "seed"),
    [
        ("cronjob-controller", 126),
        pytest.param("job-controller", 75, marks=pytest.mark.thorough),
        pytest.param("csi-provisioner", 155, marks=pytest.mark.thorough),
        pytest.param("endpointslice-controller", 62, marks=pytest.mark.thorough),
    ],
)
def test_a_lab_without_a_controller_differs_in_effect(controller, seed):
    broken, real = booted_lab().fork(), recorded(seed)
    broken.faults.pause(controller)
    assert worst(compare(real, play_in_lab(real.steps, broken))) is Severity.EFFECT


def first(recording, kind):
    return next(obj for obj in recording.objects if obj["kind"] == kind)


def change_answer(recording, **fields):
    recording.answers[0] = replace(recording.answers[0], **fields)


@pytest.mark.parametrize(
    ("plant", "severity"),
    [
        (lambda run: change_answer(run, exit_code=7), Severity.EFFECT),
        (lambda run: run.objects.remove(first(run, "Pod")), Severity.EFFECT),
        (lambda run: first(run, "Pod")["spec"].update(restartPolicy="Never"), Severity.EFFECT),
        (lambda run: first(run, "Pod")["metadata"].update(finalizers=["example.com/a"]), Severity.EFFECT),
        (lambda run: first(run, "Pod")["status"].update(phase="Unknown"), Severity.STATUS),
        (lambda run: first(run, "Event").update(reason="Other"), Severity.STATUS),
        (lambda run: change_answer(run, output=run.answers[0].output.upper()), Severity.WORDING),
    ],
    ids=["exit code", "missing object", "spec", "finalizer", "status", "Event", "output"],
)
def test_a_planted_difference_has_its_severity(plant, severity):
    real = recorded(WITH_PODS)
    changed = copy.deepcopy(real)
    plant(changed)
    assert worst(compare(real, changed)) is severity


def test_only_what_differs_from_every_run_counts():
    real = recorded(SHORT)
    changed = copy.deepcopy(real)
    change_answer(changed, exit_code=7)
    assert confirmed([changed, changed], real)
    assert not confirmed([changed, real], real)
    assert not confirmed([real, changed], real)


def test_the_command_fails_for_a_difference_and_for_an_outdated_recording(tmp_path, capsys):
    changed = recorded(SHORT)
    change_answer(changed, exit_code=7)
    save(changed, file_of(tmp_path, SHORT, 1))
    save(changed, file_of(tmp_path, SHORT + 1, 1))
    assert main(["compare", str(SHORT), str(SHORT + 1), str(tmp_path)]) == 1
    assert f"1 differ in effect: {SHORT}\n" in capsys.readouterr().out
    assert main(["compare", str(SHORT + 1), str(SHORT + 2), str(tmp_path)]) == 1
    assert f"No recording of today's commands for the seeds {SHORT + 1}\n" in capsys.readouterr().out


def test_only_a_difference_in_status_passes_as_a_race(tmp_path):
    changed = recorded(SHORT)
    first(changed, "Namespace")["status"]["phase"] = "Other"
    save(changed, file_of(tmp_path, SHORT, 1))
    arguments = ["compare", str(SHORT), str(SHORT + 1), str(tmp_path), "--races"]
    assert (main([*arguments, "0"]), main([*arguments, "1"])) == (1, 0)
    change_answer(changed, output="other")
    save(changed, file_of(tmp_path, SHORT, 1))
    assert main([*arguments, "1"]) == 1


def test_an_accepted_part_does_not_excuse_the_rest_of_its_line():
    real, lab = '-{"Name":"a"}', '+{"Name":"a","SchedulingGroup":null}'
    assert accepted.explain("", [real, lab], "sequences")[1] == []
    assert len(accepted.explain("", [real, lab.replace('"a"', '"b"')], "sequences")[1]) == 2


def test_a_difference_between_versions_needs_a_source():
    with pytest.raises(msgspec.ValidationError, match="needs a source"):
        msgspec.convert({"reason": "It is newer.", "lines": "x"}, accepted.Accepted)
