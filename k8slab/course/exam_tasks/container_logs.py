"""Extract lines from the logs of a Pod with two containers and of a restarted container."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import BUSYBOX, Own, Setup, script, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Collect evidence from logs"
DOMAINS = {"cka": "troubleshooting", "ckad": "observability"}
LESSONS = ("debugging",)
TASK = """
The developers need two things from the namespace `{ns}`.

- Write all lines that contain `ERROR` from the log of the container `audit` in the Pod `{app}` to `/root/errors.log`,
  and no other lines.
- The container of the Pod `{app2}` crashed once and was restarted. Write the log of the crashed instance to
  `/root/crash.log`.
"""
SOLUTION = """
kubectl -n {ns} logs {app} -c audit | grep ERROR > /root/errors.log
kubectl -n {ns} logs {app2} --previous > /root/crash.log
"""
EXPLANATION = """
Without `-c`, `kubectl logs` shows a Pod's first container. It also shows only the current instance of that container;
`--previous` shows the one before the last restart.
"""
MANIFEST = """
apiVersion: v1
kind: Pod
metadata: {name: {app}}
spec:
  containers:
  - {name: main, image: "busybox:1.37", command: [sh, -c, "echo ERROR cache is cold; sleep 86400"]}
  - name: audit
    image: busybox:1.37
    command:
    - sh
    - -c
    - for n in $(seq 30); do [ $((n % {step})) = 0 ] && l=ERROR || l=INFO; echo $l request $n; done; sleep 86400
"""
CRASH = "[ -f /run/app/lock ] && echo started && sleep 86400; touch /run/app/lock; echo FATAL code {token}; exit 1"


def own(random: Random) -> Own:
    return values(random, step=random.randint(6, 9))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.apply(MANIFEST)
    mount = "volumeMounts: [{name: run, mountPath: /run/app}]"
    setup.pod("{app2}", BUSYBOX, f"{script(CRASH)}, {mount}", "volumes: [{name: run, emptyDir: {}}]")
    return setup.done("30s")


@check("The error lines", points=2, answers=("journal",))
def errors(case: Case) -> None:
    state = State(case)
    lines = state.file("/root/errors.log").splitlines()
    wanted = [f"ERROR request {number}" for number in range(case.own["step"], 31, case.own["step"])]
    for line in wanted:
        state.expect(any(one.endswith(line) for one in lines), f"`/root/errors.log` lacks the line `{line}`")
    state.expect(len(lines) == len(wanted), f"`/root/errors.log` has {len(lines)} lines, not {len(wanted)}")


@check("The log of the crashed container", points=2, answers=("journal",))
def crash(case: Case) -> None:
    state = State(case)
    found = any(line.endswith(state.fill("FATAL code {token}")) for line in state.file("/root/crash.log").splitlines())
    state.expect(found, "`/root/crash.log` lacks the line `FATAL code {token}`")
