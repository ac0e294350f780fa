"""What programs ask each other is asked and answered at its time, whether or not anybody looks."""

from itertools import pairwise

import pytest

from k8slab import Lab
from k8slab.programs.shell.run import Shell

PODS = """
apiVersion: v1
kind: Pod
metadata: {name: clock}
spec:
  volumes: [{name: html, emptyDir: {}}]
  containers:
  - {name: web, image: nginx, volumeMounts: [{name: html, mountPath: /usr/share/nginx/html}]}
  - name: writer
    image: busybox
    command: [sh, -c, "while true; do date +%s > /html/time.html; sleep 1; done"]
    volumeMounts: [{name: html, mountPath: /html}]
  - name: reader
    image: busybox
    command: [sh, -c, "while true; do wget -qO- http://localhost/time.html; sleep 10; done"]
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 6379}]}
---
apiVersion: v1
kind: Pod
metadata: {name: counter}
spec:
  containers:
  - name: counter
    image: redis
    command: [sh, -c, "n=0; while true; do n=$((n + 1)); echo $n $(redis-cli -h db incr visits); sleep 5; done"]
"""
DATABASE = "run db --image=redis --labels=app=db"
LOGS = ("logs clock -c reader", "logs clock -c web", "logs counter")


def history(looks):
    """What happens while a database is away for 20 seconds."""
    lab = Lab(workers=1)
    lab.kubectl(DATABASE, echo=False)
    assert lab.run_until_ready("1m")
    lab.apply(PODS, echo=False)
    for step in range(6):
        if step == 2:
            lab.kubectl("delete pod db --now", echo=False)
        if step == 4:
            lab.kubectl(DATABASE, echo=False)
        lab.run("10s")
        for command in LOGS if looks else ():
            lab.kubectl(command, echo=False)
    logs = [lab.kubectl(command, echo=False).stdout for command in LOGS]
    return logs, lab.kubectl("exec db -- redis-cli get visits", echo=False).stdout, lab.cluster.store.revision


@pytest.fixture(scope="module")
def unseen():
    return history(looks=False)


def test_looking_changes_nothing(unseen):
    assert history(looks=True) == unseen


def test_each_answer_is_that_of_its_moment(unseen):
    (read, served, _), _, _ = unseen
    times = [int(line) for line in read.split()]
    assert len(times) == 6
    assert all(9 <= after - before <= 11 for before, after in pairwise(times))
    assert served.count("GET /time.html") == 6


def test_a_database_that_was_away_was_away(unseen):
    (_, _, counted), visits, _ = unseen
    found = [line.split() for line in counted.splitlines() if not line.startswith("Could not connect")]
    assert [int(line[0]) for line in found] == list(range(1, len(found) + 1))
    answers = [line[1] if len(line) > 1 else "" for line in found]
    missed = answers.count("")
    assert 3 <= missed <= 5
    first = answers.index("")
    assert answers[:first] == [str(number) for number in range(1, first + 1)]
    assert answers[first + missed :] == [str(number) for number in range(1, len(answers) - first - missed + 1)]
    assert visits.strip() == answers[-1]


def test_more_loops_than_can_be_followed_leave_no_trace():
    lab = Lab(workers=1)
    lab.kubectl("run web --image=nginx --port=80 --expose", echo=False)
    assert lab.run_until_ready("1m")
    loop = "while true; do wget -qO- http://web; sleep 0.01; done"
    lab.kubectl(["run", "load", "--image=busybox", "--command", "--", "sh", "-c", loop], echo=False)
    lab.run("10s")
    before = lab.kubectl("logs web", echo=False).stdout
    assert "Welcome to nginx!" in lab.kubectl("logs load --tail=20", echo=False).stdout
    assert lab.kubectl("logs web", echo=False).stdout == before


def test_a_story_told_anew_from_its_start_is_the_same():
    lab = Lab(workers=1)
    lab.kubectl("run web --image=nginx --port=80 --expose", echo=False)
    script = """
    count() { a[$1]=$(( ${a[$1]:-0} + 1 )); echo "$1 ${a[$1]} $RANDOM" | tee -a /tmp/log; }
    cd /tmp; export X=1
    while sleep 3; do curl -s -o /dev/null -w '%{http_code} ' web && count even || count odd; wc -l < log; done
    """
    pod = ["run", "client", "--image=nicolaka/netshoot", "--command", "--", "bash", "-c", script]
    lab.kubectl(pod, echo=False)
    lab.run("1m")
    told = lab.kubectl("logs client", echo=False).stdout
    assert told.count("200 even") > 10
    worker = next(
        each for each in lab.cluster.kubelets["worker-1"].workers.values() if each.pod.metadata.name == "client"
    )
    worker.containers[0].process.forget()
    assert lab.kubectl("logs client", echo=False).stdout == told


def test_waiting_in_vain_costs_no_run_of_the_script_for_each_question():
    """Nothing happens between its questions: they are asked one after the other, and the name is found in time."""
    logs = []
    for steps in (("4m",), ("3s",) * 80):
        lab = Lab(workers=1)
        loop = "until nslookup db.default.svc.cluster.local; do sleep 1; done"
        lab.kubectl(f"run w --image=busybox --restart=Never -- sh -c '{loop}'", echo=False)
        lab.run("10s")
        fired = lab.cluster.clock.fired
        for step in steps:
            lab.run(step)
        assert len(steps) > 1 or lab.cluster.clock.fired - fired < 250  # 240 turns ask two questions each
        lab.kubectl("create service clusterip db --tcp=80", echo=False)
        lab.run("5s")
        assert "Completed" in lab.kubectl("get pod w", echo=False).stdout
        logs.append(lab.kubectl("logs w --timestamps", echo=False).stdout)
    assert logs[0] == logs[1]
    assert logs[0].count("NXDOMAIN") > 450


def test_a_server_that_writes_does_not_have_its_clients_begin_again(monkeypatch):
    """Each command of a loop is run once or twice, however many came before it."""
    ran = []
    command = Shell.command
    monkeypatch.setattr(Shell, "command", lambda shell, argv: (ran.append(argv), command(shell, argv))[1])
    lab = Lab(workers=1)
    lab.kubectl("run db --image=redis", echo=False)
    lab.run("20s")
    loop = "for i in $(seq 90); do redis-cli rpush q $i; done"
    assert lab.kubectl(f"exec db -- sh -c '{loop}'", echo=False).stdout.split()[-1] == "90"
    assert len(ran) < 4 * 90
