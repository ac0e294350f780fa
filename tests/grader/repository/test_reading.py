"""From a learner's files to the manifest that is graded, or to the reason why there is none."""

import json
import os
from pathlib import Path

import msgspec
import pytest

from k8slab.api import documents
from k8slab.grader import intake
from k8slab.grader.checks.rubric import Rubric
from k8slab.grader.repository import rendering
from k8slab.grader.repository.conversion import convert
from k8slab.grader.repository.report import Report
from tests.grader.repository.samples import CHART, JOB, KUSTOMIZED, OTHER, POD, below, write, zipped

RUBRIC = Rubric("one-time-task", "", ["manifest"], False, 1, Path())
NOTEBOOK = json.dumps({"metadata": {"k8slab": {"exercise": "one-time-task"}}, "cells": []})
GIT = {".git/HEAD": "", "k8s/job.yaml": JOB}


def collect(tmp_path, files, place="in", **options):
    (tmp_path / "unpacked").mkdir(exist_ok=True)
    return intake.collect([write(tmp_path, files) / place], tmp_path / "unpacked", **options)


@pytest.fixture
def read(tmp_path, monkeypatch):
    """Return a function that gives the submission, the answer and the report of some files."""

    def run(files, **settings):
        (one,) = intake.submissions(collect(tmp_path, below("in/ada", files)))
        one = convert(one, RUBRIC._replace(**settings), tmp_path)
        if one.missing:
            return one, "", Report(refusal=one.missing)
        monkeypatch.chdir(one.path.parent)
        answer, report = rendering.read_answer()
        return one, answer, msgspec.convert(report, Report)

    return run


@pytest.mark.parametrize(
    ("files", "place", "learners"),
    [
        ({"in/ada/k8s/job.yaml": JOB, "in/bo.zip": zipped(GIT), "in/cy.yaml": JOB}, "in", ["ada", "bo", "cy"]),
        (below("in/hw-1-ada", GIT) | below("in/hw-1-bo-b", GIT) | {"in/README.md": ""}, "in", ["ada", "bo-b"]),
        ({f"in/hw1-{one}-main.zip": zipped(below("x", GIT)) for one in ("ada", "bo")}, "in", ["ada", "bo"]),
        ({"in/team-a/job.yaml": JOB, "in/team-b/job.yaml": JOB}, "in", ["team-a", "team-b"]),
        (below("ada", GIT | OTHER), "ada", ["ada"]),
        ({"ada/job.yaml": JOB, "ada/x.yaml": POD}, "ada", ["ada"]),
        ({"ada-main.zip": zipped({"ada-main/answers/a.yaml": JOB})}, "ada-main.zip", ["ada"]),
        ({"ada.yaml": JOB}, "ada.yaml", ["ada"]),
        ({"in/Ada_12_assignsubmission_file/repo-main.zip": zipped(GIT)}, "in", ["Ada_12"]),
        ({"in/ada_1_91_job.yaml": JOB, "in/ada_1_92_pod.yaml": POD, "in/bo_2_93_a.yml": JOB}, "in", ["ada_1", "bo_2"]),
        ({"in/hw1_ada_attempt_2026-01-30-15-00-00_job.yaml": JOB}, "in", ["ada"]),
        ({"in/HW/Byron, Ada(ada)/Submission attachment(s)/job.yaml": JOB}, "in", ["ada"]),
        ({"in/ada/2_submissions/job.yaml": JOB}, "in", ["ada"]),
        ({"in/Byron_Ada_ada_23/k8s/job.yaml": JOB}, "in", ["Byron_Ada_ada_23"]),
        ({"in/submission_409/k8s/job.yaml": JOB}, "in", ["submission_409"]),
        ({"in/submitted/ada/hw1/job.yaml": JOB}, "in", ["ada"]),
        ({"in/ada/k8s/job.yaml": JOB, "in/ada/train.ipynb": '{"cells": []}'}, "in", ["ada"]),
    ],
)
def test_each_learner_has_one_hand_in(tmp_path, files, place, learners):
    assert [(one.id, one.has_yaml) for one in collect(tmp_path, files, place)] == [(name, True) for name in learners]


def test_a_notebook_for_the_exercise_is_graded_instead_of_the_files_beside_it(tmp_path):
    (one,) = collect(tmp_path, {"in/ada/work.ipynb": NOTEBOOK, "in/ada/k8s/job.yaml": JOB})
    assert one.notebook.name == "work.ipynb"


@pytest.mark.parametrize(
    ("first", "takes_files", "attempt"), [("a.ipynb", True, 2), ("a.ipynb", False, 1), ("a.yaml", False, 2)]
)
def test_the_newest_attempt_that_can_be_graded_counts(tmp_path, first, takes_files, attempt):
    names = (
        f"in/hw_ada_attempt_2026-01-0{day}-15-00-00_{name}" for day, name in enumerate((first, "b.yaml", "c.pdf"), 1)
    )
    (one,) = collect(tmp_path, dict.fromkeys(names, NOTEBOOK), files_replace=lambda _: takes_files)
    assert (one.attempt, len(one.left_out)) == (attempt, 2)


@pytest.mark.parametrize(
    ("files", "place"),
    [
        ({"a/b/c/job.yml": "# first\n\n" + JOB}, "`a/b/c/job.yml`, line 3: Job `report`"),
        ({"K8S/JOB.YAML": JOB.replace("\n", "\r\n").encode("utf-16")}, "`K8S/JOB.YAML`, line 1: Job `report`"),
        ({"job.yaml": f"# Prüfung\n{JOB}".encode("cp1252")}, "`job.yaml`, line 2: Job `report`"),
        ({"job.json": json.dumps(documents.load(JOB), indent=1)}, "`job.json`, line 1: Job `report`"),
        ({"k8s/a/job.yaml": JOB, "k8s/b/job.yaml": JOB}, "`k8s/a/job.yaml`, line 1: Job `report`"),
        (KUSTOMIZED, "`deploy/base/job.yaml`, line 2: Job `prod-report`"),
        ({k.upper(): v for k, v in KUSTOMIZED.items()}, "`DEPLOY/BASE/JOB.YAML`, line 2: Job `prod-report`"),
        ({"kustomization-1.yaml": "resources: [job.yaml]", "job-1.yaml": JOB}, "`job.yaml`, line 1: Job `report`"),
        (CHART, "`helm/report/templates/job.yaml`, line 2: Job `report`"),
        ({k.upper(): v for k, v in CHART.items()}, "`HELM/REPORT/TEMPLATES/JOB.YAML`, line 2: Job `report`"),
    ],
)
def test_the_job_is_found_among_other_yaml(read, files, place):
    _, answer, report = read(files | OTHER)
    (job,) = [one for one in documents.load_all(answer) if one["kind"] != "Secret"]
    assert job["spec"] == documents.load(JOB)["spec"]
    assert [(str(one), one.errors) for one in report.places if one.kind == "Job"] == [(place, [])]


@pytest.mark.parametrize(
    ("files", "told"),
    [
        (
            {"v1/job.yaml": JOB, "v2/pod.yaml": POD},
            "2 candidates to grade (the manifests in `v1/`; the manifests in `v2/`)",
        ),
        (CHART | KUSTOMIZED, "(the chart in `helm/report/`; the kustomization in `deploy/prod/`)"),
        (
            KUSTOMIZED | {"deploy/dev/Kustomization": "resources: [../base]"},
            "`deploy/dev/`; the kustomization in `deploy/prod/`",
        ),
        (
            {"k8s/a.yaml": JOB, "k8s/b.yaml": JOB + "  parallelism: 2"},
            "`k8s/a.yaml`, line 1, and differently in `k8s/b.yaml`",
        ),
        ({"pod.yaml": POD, "job.yaml": f"{POD}---\n" + JOB.replace("  name:", "\tname:", 1)}, "`job.yaml`, line 9: "),
        (
            KUSTOMIZED | {"deploy/base/job.yaml": JOB.replace("  name:", "\tname:", 1)},
            "`deploy/base/job.yaml`, line 4: ",
        ),
        (KUSTOMIZED | {"deploy/prod/kustomization.yaml": "a: b\n\tc: d"}, "`deploy/prod/kustomization.yaml`, line 2: "),
        (CHART | {"helm/report/values.yaml": "a: b\n\tc: d"}, "`helm/report/values.yaml`, line 2: "),
        (CHART | {"helm/report/templates/job.yaml": "\n{{ .Values.a.b }}"}, "report/templates/job.yaml:2:"),
        ({"kustomization.yaml": "resources: [https://example.com/a.yaml]"}, "remote resources are not simulated"),
        ({"compose.yaml": OTHER["compose.yaml"]}, "no object with `apiVersion` and `kind` is in `compose.yaml`"),
        ({"main.tf": ""}, "there is no manifest, kustomization or chart, only `main.tf`"),
        ({"job.yaml": JOB + "#" * 1_000_000}, "1,000 kB in all, and the largest is `job.yaml`"),
        ({"job.yaml": JOB, "k8slab.toml": "paht = 'a'"}, "fix 'paht'"),
    ],
)
def test_a_refusal_names_its_cause(read, files, told):
    _, answer, report = read(files)
    assert told in report.refusal and not answer


@pytest.mark.parametrize(
    ("settings", "path", "graded"),
    [
        ("", "V2", ["x/v2/a.yaml", "x/v2/b/job.yaml"]),
        ("path = 'v1'", "", ["x/v1/job.yaml"]),
        ("path = 'v1'", "v2/a.yaml", ["x/v2/a.yaml"]),
    ],
)
def test_the_exercise_or_else_the_learner_names_the_path(read, settings, path, graded):
    files = {"v1/job.yaml": JOB, "v2/a.yaml": POD, "v2/b/job.yaml": JOB} | (
        {"k8slab.toml": settings} if settings else {}
    )
    assert list(read(below("x", files), path=path)[0].graded_files) == graded


def test_a_missing_path_and_an_exercise_without_a_manifest_are_named(read):
    assert "the path to grade is `k8s`, but there is no such" in read({"job.yaml": JOB}, path="k8s")[2].refusal
    assert "cannot be graded from files" in read({"job.yaml": JOB}, journal=True)[2].refusal


def test_the_project_gets_a_flat_folder_with_safe_names(read):
    answer = read({"K8S/web/CON.YML": POD, "K8S/a:b.yaml": JOB}, answers=["project_files"])[1]
    assert answer == {"_con.yaml": POD, "a_b.yaml": JOB}


def test_a_manifest_that_the_kustomization_omits_is_reported(read):
    one, _, _ = read(KUSTOMIZED | {"deploy/base/pod.yaml": POD})
    assert one.notes == ("`deploy/base/pod.yaml`: not graded, because the kustomization does not include it.",)


def test_an_api_error_has_the_line_in_the_file(read):
    report = read({"a.yaml": f"{POD}---\n" + JOB.replace("image:", "imag:")})[2]
    (place,) = report.located({"status": "failed", "title": "", "output": "the cluster rejected your manifest"})[
        "places"
    ]
    assert place.startswith("`a.yaml`, line 16, column 9: unknown field")


@pytest.mark.skipif(os.name == "nt", reason="needs symbolic links")
def test_links_and_paths_do_not_leave_the_repository(read, tmp_path):
    secret = write(tmp_path, {"outside/job.yaml": JOB}) / "outside"
    (tmp_path / "in/ada").mkdir(parents=True)
    (tmp_path / "in/ada/job.yaml").symlink_to(secret / "job.yaml")
    (tmp_path / "in/ada/k8s").symlink_to(secret)
    assert "`job.yaml` was not read: it is a link" in read({"README.md": ""})[2].refusal
    for path in ("job.yaml", "k8s/job.yaml", "../../outside/job.yaml", str(secret / "job.yaml")):
        assert "cannot be built" in read({"kustomization.yaml": f"resources: ['{path}']"})[2].refusal
