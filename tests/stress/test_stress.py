"""lab.stress: its report, its checks, and what it leaves unchanged."""

import itertools
import time

import pytest

from k8slab import K8sLabError, Lab
from k8slab.engine.cluster.extensions import disturbances
from k8slab.notebook.lab.stress import plan
from k8slab.widgets.diagram_modes import stopped
from tests.stress.controllers import FirstChild, Mirrors, Scheduler, lab_with

SECRET = {"apiVersion": "v1", "kind": "Secret", "metadata": {"generateName": "site-", "namespace": "default"}}
done = set()


def site(lab):
    lab.kubectl("create configmap site")
    lab.run("3s")


def lab_of(reconcile):
    lab = Lab(workers=1, network="builtin")
    lab.controller(reconcile, watch="configmaps", name="mine")
    return lab


@pytest.fixture
def only(monkeypatch):
    return lambda *kinds: monkeypatch.setattr(plan, "KINDS", kinds)


def test_a_failure_has_a_sentence_and_a_lab_that_replays(only, tmp_path):
    only("crash", "lag")
    lab = lab_with(FirstChild)
    before = lab.history.digest()
    report, again = lab.stress(site), lab.stress(site)
    assert not report and list(report.failures) == ["crash"]
    assert report.summary == (
        "After a crash between creating Secret site-a and creating Secret site-b, Secret site-b is missing."
    )
    assert again._repr_mimebundle_() == report._repr_mimebundle_() and lab.history.digest() == before
    assert "report.lab.view()" in repr(report) and ">Result<" in report._repr_mimebundle_()["text/html"]
    failed = report.lab
    assert [one.metadata.name for one in failed.list("secrets", "default")] == ["site-a"]
    assert (stopped(failed.cluster, 500_000), stopped(failed.cluster, 2_000_000)) == ({"controller/mine"}, set())
    failed.save(tmp_path / "failed.k8slab")
    loaded = Lab.load(tmp_path / "failed.k8slab", controllers={"mine": FirstChild})
    assert loaded.history.digest() == failed.fork(at=failed.now).history.digest() == failed.history.digest()


def test_a_restart_loses_global_variables_and_the_notebook_keeps_its_own(only):
    def reconcile(client, request):
        if request.name == "site" and "site" not in done:
            done.add("site")
            client.create(SECRET)

    only("crash")
    report = lab_of(reconcile).stress(site)
    assert report.summary.endswith("there are 2 Secrets instead of 1.") and done == set()


def test_the_table_of_writes_has_no_empty_result_column():
    html = lab_with(FirstChild).stress(site, lambda lab: False)._repr_mimebundle_()["text/html"]
    assert ">Write<" in html and ">Result<" not in html


@pytest.mark.parametrize(
    ("check", "problem"),
    [
        (lambda lab: len(lab.list("secrets", "default")) == 2, "the check returns False"),
        (lambda lab: len(lab.list("secrets", "default")) == 2 or "a <b>Secret</b> is lost", "a <b>Secret</b> is lost"),
        (lambda lab: lab.get("secret/site-b"), 'secrets "site-b" not found'),
        (lambda lab: lab.list("secrets", "default")[1], "the check fails with IndexError"),
    ],
)
def test_a_check_replaces_the_comparison(only, check, problem):
    only("timeout")
    report = lab_with(FirstChild).stress(site, check)
    assert report.summary.startswith(f"When creating Secret site-a succeeds but reports a timeout, {problem}")
    assert "<b>Secret" not in report._repr_mimebundle_()["text/html"]


def spins(request):
    while request:
        try:
            sum(range(3))
        except BaseException:
            continue


def polls(client):
    while not client.find("secrets", "never", "default"):
        pass


def sleeps(request):
    while request:
        time.sleep(0)


@pytest.mark.parametrize("reconcile", [spins, polls, sleeps])
def test_an_endless_loop_is_reported_with_its_line(reconcile, monkeypatch):
    monkeypatch.setattr(disturbances, "MAX_LINES", 50_000)
    line = reconcile.__code__.co_firstlineno + 1
    assert (
        f"there is an endless loop ({reconcile.__name__}, line {line}: while " in lab_of(reconcile).stress(site).summary
    )


def test_an_exception_is_reported_with_its_innermost_line_and_nothing_is_printed(capsys):
    def size(found):
        return len(found.data)

    def reconcile(client, request):
        print("reconciling")
        size(client.get("configmaps", request.name, request.namespace))

    report = lab_of(reconcile).stress(site)
    assert "TypeError: object of type 'NoneType' has no len() (size, line" in report.summary
    assert "  reconcile, line" in repr(report) and capsys.readouterr() == ("", "")


def test_slow_writes_and_lasting_errors_never_come_to_rest():
    def stamps(client, request, now):
        if request.name == "site":
            client.patch("configmaps", "site", {"data": {"minute": str(now.minute)}}, "default")
            return "5m"

    def fails(client, request):
        client.get("secrets", "never", "default")

    assert "mine never comes to rest: after" in lab_of(stamps).stress(site).summary
    assert 'keeps failing with NotFound: secrets "never" not found' in lab_of(fails).stress(site).summary


def test_code_that_depends_on_something_outside_the_lab_is_recognized():
    numbers = itertools.count()

    def reconcile(client, request):
        if request.name == "site" and not client.list("secrets", "default"):
            client.create(SECRET | {"stringData": {"number": str(next(numbers))}})

    assert "a second run has another result" in lab_of(reconcile).stress(site).summary


def test_a_scenario_that_does_not_wait_for_late_events_is_skipped(only):
    def scenario(lab):
        site(lab)
        lab.get("secret/site-a")

    only("lag")
    report = lab_with(Mirrors).stress(scenario)
    assert (report.passed, report.runs, report.skipped) == (True, 3, 1) and "lab.run_until" in repr(report)


def test_a_scheduler_that_the_scenario_adds_is_disturbed(only):
    class OnePerNode:
        def __init__(self):
            self.free = ["worker-1", "worker-2"]

        def schedule(self, pod, nodes):
            return self.free.pop(0)

    def scenario(lab):
        lab.scheduler(OnePerNode, name="default-scheduler")
        Scheduler.scenario(lab)

    only("crash")
    report = Lab(workers=2, components=["kubelet", "kube-controller-manager"]).stress(scenario)
    assert report.summary.startswith("After a crash that follows binding Pod a, status.phase of Pod b is")


def test_mistakes_in_the_call_are_explained():
    lab = lab_with(Mirrors)
    for call, message in (
        (lambda: lab.stress("kubectl run web"), "scenario must be a function"),
        (lambda: lab.stress(site, True), "check must be a function"),
        (lambda: lab.stress(site, max_runs=0), "max_runs must be"),
        (lambda: lab.stress(site, components="min"), "name one such as mine, replicaset"),
        (lambda: lab.stress(lambda fork: site(lab)), "changed the original lab"),
        (lambda: Lab(workers=1).stress(site), "runs no controller or scheduler of yours"),
    ):
        with pytest.raises(K8sLabError, match=message):
            call()


@pytest.mark.parametrize(("interval", "passes"), [("10s", True), ("10ms", False)])
def test_a_heartbeat_is_rest_but_a_busy_loop_on_a_lease_is_not(only, monkeypatch, interval, passes):
    def renew(client, request, now):
        if request.name != "site":
            return None
        metadata = {"name": "agent", "namespace": "default"}
        spec = {"renewTime": now.strftime("%Y-%m-%dT%H:%M:%S.%fZ")}
        client.apply({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": metadata, "spec": spec})
        return interval

    only("crash", "lag")
    for module in ("k8slab.engine.cluster.extensions.disturbances", "k8slab.notebook.lab.stress.runner"):
        monkeypatch.setattr(f"{module}.MAX_WRITES", 20)
    report = lab_of(renew).stress(site)
    assert report.passed == passes
    assert ("5 disturbed runs" if passes else "never comes to rest") in report.summary


@pytest.mark.parametrize(("note", "passes"), [("default/site@{version}", True), ("{version} after {calls}", False)])
def test_a_recorded_resource_version_may_differ_but_no_other_number(only, note, passes):
    calls = []

    def record(client, request):
        if request.name == "site":
            calls.append(client.get("configmaps", "site", "default").metadata.resourceVersion)
            annotations = {"source": note.format(version=calls[-1], calls=len(calls))}
            client.apply(SECRET | {"metadata": {"name": "copy", "namespace": "default", "annotations": annotations}})

    def change(lab):
        site(lab)
        lab.kubectl("label configmap site team=shop")

    only("conflict")
    assert lab_of(record).stress(change).passed == passes
