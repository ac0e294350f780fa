"""Analyses of Argo Rollouts judge a new version by Jobs."""

import json
import re

import pytest

from k8slab import Lab
from k8slab.notebook.demo.operators import OPERATORS
from tests.programs.plugins.addons.test_operators import ROLLOUT, YELLOW, phase, versions

TEMPLATE = """
apiVersion: argoproj.io/v1alpha1
kind: AnalysisTemplate
metadata: {name: check}
spec:
  args: [{name: code}, {name: word, value: judged}]
  metrics:
  - name: answers
    count: 2
    interval: 10s
    provider:
      job:
        spec:
          backoffLimit: 0
          template:
            spec:
              restartPolicy: Never
              containers: [{name: c, image: busybox, command: [sh, -c, "echo {{args.word}}; exit {{ args.code }}"]}]
---
apiVersion: argoproj.io/v1alpha1
kind: AnalysisTemplate
metadata: {name: rate}
spec: {metrics: [{name: rate, provider: {prometheus: {query: up}}}]}
---
apiVersion: argoproj.io/v1alpha1
kind: AnalysisTemplate
metadata: {name: both}
spec: {templates: [{templateName: rate}, {templateName: check}, {templateName: both}]}
"""


@pytest.fixture(scope="module")
def argo():
    lab = Lab(workers=1)
    for manifest in (OPERATORS[0].definitions, OPERATORS[0].manifest, TEMPLATE):
        lab.apply(manifest, echo=False)
        lab.run("30s")
    return lab


def step(analysis):
    return {"canary": {"steps": [{"setWeight": 20}, {"analysis": analysis}]}}


def beside(analysis):
    return {"canary": {"analysis": analysis, "steps": [{"setWeight": 20}, {"pause": {"duration": 60}}]}}


def before(analysis):
    return {"blueGreen": {"activeService": "web", "prePromotionAnalysis": analysis}}


def after(analysis):
    return {"blueGreen": {"activeService": "web", "postPromotionAnalysis": analysis}}


def stepless(analysis):
    return {"canary": {"analysis": analysis}}


def experiment(analysis):
    return {"canary": {"steps": [{"setWeight": 20}, {"experiment": {"duration": "10s", "templates": []}}]}}


def colour(lab):
    asked = "run curl --image=curlimages/curl --rm -i --restart=Never -- -s web/color"
    return re.search("blue|yellow", lab.kubectl(asked, echo=False).stdout)[0]


def advice(lab):
    """Return the commands that the Event names to continue and to abort the update."""
    (text,) = [event.message for event in lab.list("events") if "The update is paused" in event.message]
    command, promote, abort = re.search(r"kubectl (patch .* -p) ('.*?').*('.*?')", text).groups()
    return f"{command} {promote}", f"{command} {abort}"


def updated(argo, strategy, template="check", code="0"):
    lab = argo.fork()
    analysis = {"templates": [{"templateName": template}], "args": [{"name": "code", "value": code}]}
    lab.apply(ROLLOUT % ("web", "web", "web", json.dumps(strategy(analysis)), "web", "web"), echo=False)
    lab.run("60s")
    lab.kubectl(YELLOW % "web", echo=False)
    lab.run("200s")
    return lab


@pytest.mark.parametrize("strategy", [step, beside, before, after])
def test_a_version_whose_jobs_succeed_goes_on(argo, strategy):
    lab = updated(argo, strategy)
    assert (versions(lab, "web"), phase(lab, "web")) == ({"yellow": 5}, "Healthy")
    assert [run.status["phase"] for run in lab.list("analysisruns")] == ["Successful"]
    logs = [lab.kubectl(f"logs job/{job.metadata.name}", echo=False).stdout for job in lab.list("jobs")]
    assert logs == ["judged\n"] * 2


@pytest.mark.parametrize("strategy", [step, beside, before, after])
def test_a_version_whose_job_fails_gets_no_requests(argo, strategy):
    lab = updated(argo, strategy, code="1")
    status = lab.get("rollout/web").status
    assert (status["phase"], len(lab.list("jobs"))) == ("Degraded", 1)
    assert status["message"].endswith('Metric "answers" assessed Failed due to failed (1) > failureLimit (0)')
    assert colour(lab) == "blue"
    assert versions(lab, "web") == ({"blue": 5, "yellow": 5} if strategy in (before, after) else {"blue": 5})


@pytest.mark.parametrize("strategy", [step, beside, stepless, before, after, experiment])
def test_what_is_not_measured_pauses_the_update_until_a_person_decides(argo, strategy):
    lab = updated(argo, strategy, template="rate")
    status = lab.get("rollout/web").status
    reason = "InconclusiveExperiment" if strategy is experiment else "InconclusiveAnalysisRun"
    assert (status["phase"], status["message"], versions(lab, "web")["blue"] >= 4) == ("Paused", reason, True)
    assert [run.status["phase"] for run in lab.list("analysisruns")] == ["Inconclusive"] * (strategy is not experiment)
    promote, abort = advice(lab)
    aborted = lab.fork()
    aborted.kubectl(abort, echo=False)
    aborted.run("60s")
    assert (phase(aborted, "web"), colour(aborted)) == ("Degraded", "blue")
    lab.kubectl(promote, echo=False)
    lab.run("200s")
    assert (versions(lab, "web"), phase(lab, "web")) == ({"yellow": 5}, "Healthy")


def test_an_analysis_after_the_promotion_sees_the_new_version(argo):
    assert colour(updated(argo, after, template="rate")) == "yellow"


@pytest.mark.parametrize("strategy", [step, beside, stepless])
@pytest.mark.parametrize(("code", "expected"), [("0", "Paused"), ("1", "Degraded")])
def test_a_job_beside_an_unmeasured_metric_can_abort_the_update_but_not_pass_it(argo, strategy, code, expected):
    assert phase(updated(argo, strategy, template="both", code=code), "web") == expected


def test_a_template_that_is_missing_stops_the_update(argo):
    assert "AnalysisTemplate 'other' not found" in updated(argo, step, "other").get("rollout/web").status["message"]
