"""Manifests with the same objects are judged once, however they are written; no others are taken for them."""

import json
import random

import pytest
import yaml

from k8slab.classroom.grader.checks import server
from k8slab.classroom.grader.checks.verdict_cache import said
from k8slab.notebook.lab.naming import stream
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.manifests import documents
from tests.classroom.grader.submitting import GOOD, grade, lost, notebook

BLOCKS = "---\n# three of them\n" + yaml.safe_dump(yaml.safe_load(GOOD), sort_keys=False, indent=4)


@pytest.fixture
def judged(template, monkeypatch):
    """Grades a manifest; returns the result, and the checks that had to run for it."""
    asked, ask = [], server.Bench._judged

    def noting(self, folder, question, *rest):
        asked.extend(question.checks or ["all"])
        return ask(self, folder, question, *rest)

    monkeypatch.setattr(server.Bench, "_judged", noting)
    monkeypatch.setattr(template.bench, "_known", {})
    # With the disk cache, an earlier grading makes the reference solution run here, which changes the order of checks.
    monkeypatch.setattr(template, "shelf", None)

    def one(settings, manifest):
        asked.clear()
        return grade(template, settings, notebook(f"manifest = {manifest!r}")), list(asked)

    return one


def test_another_way_to_write_the_same_objects_is_not_judged_again(judged, settings):
    first, _ = judged(settings, GOOD)
    second, asked = judged(settings, BLOCKS)
    assert (first.score, second.score, asked) == (6, 6, [])
    # The other checks ran in a process that had applied the manifest, so they run once more, this time before it.
    _, asked = judged(settings, BLOCKS.replace("replicas: 3", "replicas: 1"))
    assert asked[:3] == ["measured", "replaced_quickly", "scaled_to_five"]
    third, asked = judged(settings, BLOCKS.replace("replicas: 3", "replicas: 2"))
    assert (third.score, asked) == (0, ["three_copies_run", "any_pod_comes_back", "survives_a_dead_worker"])


def test_a_check_that_reads_the_text_too_sees_each_one(judged, rubric):
    settings = rubric("case.applied(); case.expect('#' in case.answer('manifest'), 'no comment')")
    assert lost(judged(settings, BLOCKS)[0]) == {}
    assert lost(judged(settings, GOOD)[0]) == {"right": "no comment"}


@pytest.mark.parametrize(
    "text",
    [
        GOOD + "--- and more\n",
        GOOD + "\tx: [",
        "a: &x b\nc: *x\n",
        '{"kind":\n"Pod"}',
        "web.yaml",
        "\n# nothing\n# yet\n",
    ],
)
def test_what_is_not_plain_yaml_counts_as_it_is_written(text):
    assert said(text) == ""


def test_what_is_said_is_what_kubectl_reads():
    pieces = [
        "---",
        "--- ",
        "--- # c",
        "---x",
        "...",
        "",
        "  ",
        "# c",
        "a: 1",
        "a: 01",
        "b: yes",
        "c: |",
        "c: |+",
        "  t",
    ]
    pieces += [
        "- x",
        "{a: 1}",
        '{"a": 1.0}',
        "d: 'q'\r",
        "---\r",
        "\ufeffe: 1",
        "null",
        "f: [1,",
        " 2]",
        "\x85---",
        "\f",
    ]
    chance, read = random.Random(16), 0
    for _ in range(4000):
        text = "\n".join(chance.choices(pieces, k=chance.randint(2, 5)))
        if said(text):
            read += 1
            try:
                assert said(text) == json.dumps(list(documents(stream(text), "STDIN"))), repr(text)
            except CommandError:
                pytest.fail(f"kubectl refuses {text!r}")
    assert read > 400
