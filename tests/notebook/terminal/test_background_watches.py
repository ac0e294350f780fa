"""Watches in the background of a terminal go on printing until somebody ends them."""

import pytest

from k8slab import Lab


@pytest.fixture
def lab():
    lab = Lab(workers=1)
    lab.kubectl("run web --image=nginx", echo=False)
    lab.run("30s")
    return lab


def said(lab, script):
    return lab.node("worker-1").sh(script, echo=False).stdout


def colours(text):
    return [line.split()[-1] for line in text.splitlines() if not line.startswith("pod/")]


def paint(colour):
    return f"kubectl label --overwrite pod web c={colour}"


@pytest.mark.parametrize("form", ["-L c", "-o custom-columns=C:.metadata.labels.c"])
def test_rows_come_until_the_watch_is_killed(lab, form):
    script = f"{paint('red')}; kubectl -n default get pods -w {form} & {paint('blue')}; kill $!; {paint('pink')}"
    assert colours(said(lab, script)) == ["C", "red", "blue"]


def test_a_file_grows_from_one_script_to_the_next(lab):
    said(lab, f"{paint('red')}; kubectl get pods -w -L c > seen &")
    lab.kubectl(paint("blue"), echo=False)
    assert colours(said(lab, f"kill %1; {paint('pink')}; cat seen")) == ["C", "red", "blue"]


def test_a_time_limit_ends_it(lab):
    script = f"timeout 5 kubectl get pods -w --watch-only -L c & {paint('red')}; sleep 9; {paint('blue')}"
    assert colours(said(lab, script)) == ["C", "red"]


def test_logs_and_events_are_followed_too(lab):
    assert "GET /new" in said(lab, "kubectl logs -f web & kubectl exec web -- curl -so /dev/null localhost/new")
    text = said(lab, "kubectl events -w & kubectl delete pod web")
    assert (text.count("LAST SEEN"), text.count("Stopping container web")) == (1, 1)


def test_in_a_container_it_says_that_it_shows_the_present_alone(lab):
    lab.kubectl("create clusterrolebinding see --clusterrole=view --serviceaccount=default:default", echo=False)
    lab.kubectl("run see --image=bitnami/kubectl -- get pods -w", echo=False)
    lab.run("1m")
    log = lab.kubectl("logs see", echo=False).stdout
    assert "no later changes" in log
    assert "\nweb " in log


def test_a_pod_that_is_deleted_in_the_background_can_be_seen_going(lab):
    said(lab, "kubectl run slow --image=busybox -- sleep 999; sleep 20")
    script = "kubectl delete pod slow >/dev/null & sleep 5; kubectl get pod slow; wait; kubectl get pods -o name"
    assert said(lab, script).split()[-4::3] == ["Terminating", "pod/web"]


@pytest.mark.parametrize(("grace", "flag", "seconds"), [(30, "", 30), (70, "", 70), (70, "--grace-period=5", 5)])
def test_a_deletion_in_the_background_lasts_as_long_as_its_pod(lab, grace, flag, seconds):
    overrides = f'{{"spec":{{"terminationGracePeriodSeconds":{grace}}}}}'
    said(lab, f"kubectl run slow --image=busybox --overrides='{overrides}' -- sleep 999; sleep 20")
    before = lab.now
    assert said(lab, f"kubectl delete pod slow {flag} >/dev/null & wait $!; kubectl get pods -o name") == "pod/web\n"
    assert seconds <= lab.now - before < seconds + 4


def test_a_deletion_that_a_finalizer_holds_up_leaves_the_foreground_alone(lab):
    held = """kubectl create cm held; kubectl patch cm held -p '{"metadata":{"finalizers":["example.com/keep"]}}'"""
    before = lab.now
    assert "Running" in said(lab, f"{held}; kubectl delete cm held & sleep 60; jobs")
    assert lab.now - before < 62


def test_a_command_says_what_it_has_done_before_a_watch_shows_it(lab):
    text = said(lab, "kubectl get pods -w --watch-only & kubectl delete pod web; kubectl run new --image=nginx")
    assert text.index('pod "web" deleted') < text.index("Terminating") < text.index("pod/new") < text.index("Pending")
