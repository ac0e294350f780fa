"""`tail -f` exits with 1 if its file is missing, which ends a container's script."""

from k8slab import Lab


def after_five_minutes(script):
    lab = Lab(workers=1)
    lab.kubectl(["run", "app", "--image=alpine", "--restart=Never", "--", "sh", "-c", script], echo=False)
    lab.run("5m")
    return lab.get("pod/app").status.phase, lab.kubectl("logs app", echo=False).stdout


def test_a_script_that_reaches_tail_late_fails():
    phase, log = after_five_minutes("sleep 120; tail -f /missing")
    assert phase == "Failed" and "k8slab" not in log


def test_a_container_that_the_lab_keeps_running_says_so():
    phase, log = after_five_minutes("nc -z 127.0.0.1 80; tail -f /missing")
    assert phase == "Running" and log.splitlines()[-1].startswith("k8slab: the lab keeps this container running")
