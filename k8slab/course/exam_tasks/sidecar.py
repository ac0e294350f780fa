"""Add a sidecar container that streams a log file."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import BUSYBOX, Own, Setup, script, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Make a log file visible"
DOMAINS = {"cka": "workloads", "ckad": "design"}
LESSONS = ("pods",)
TASK = """
The Deployment `{app}` in the namespace `{ns}` writes its log to `/var/log/app/{app}.log`, where `kubectl logs` cannot
see it. Add a container named `{sidecar}` with the image `busybox:1.37`.

- `kubectl logs` for that container must follow the file.
- It must be a native sidecar: it starts before the container `main`, and stops after it.
"""
SOLUTION = """
cat > patch.yaml <<'EOF'
spec:
  template:
    spec:
      initContainers:
      - name: {sidecar}
        image: busybox:1.37
        restartPolicy: Always
        command: [tail, -F, /var/log/app/{app}.log]
        volumeMounts:
        - {name: logs, mountPath: /var/log/app}
      containers:
      - name: main
        volumeMounts:
        - {name: logs, mountPath: /var/log/app}
      volumes:
      - name: logs
        emptyDir: {}
EOF
kubectl -n {ns} patch deployment {app} --patch-file patch.yaml
"""
EXPLANATION = """
Containers share files only through a volume, so both mount the same `emptyDir`. A native sidecar is an init container
with `restartPolicy: Always`. It starts before the file exists, so use `tail -F`, which waits for the file.
"""
WRITER = "mkdir -p /var/log/app; while true; do echo request {token} >> /var/log/app/{app}.log; sleep 10; done"


def own(random: Random) -> Own:
    return values(random, sidecar=random.choice(("log-reader", "streamer", "shipper")))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment(image=BUSYBOX, container=script(WRITER))
    return setup.done("10s")


@check("The new container's log follows the file", points=3, answers=("journal",))
def streams(case: Case) -> None:
    state = State(case)
    state.image(state.container(state.template(), "{sidecar}"), BUSYBOX)
    pod = state.available()[0].metadata.name
    if "no files" in state.kubectl(f"logs {pod} -c {{sidecar}}").stdout:
        # `tail -f` exits without its file, and finds it after a restart.
        state.sh("crictl stop $(crictl ps -q --name {sidecar})", "worker-1")
        state.lab.run("30s")
    state.kubectl(f"exec {pod} -c main -- sh -c 'echo k8slab-check >> /var/log/app/{{app}}.log'")
    follows = state.eventually(lambda: "k8slab-check" in state.kubectl(f"logs {pod} -c {{sidecar}}").stdout)
    state.expect(follows, "the log of `{sidecar}` does not show the file's new lines")


@check("It is a native sidecar", points=1, answers=("journal",))
def native(case: Case) -> None:
    state = State(case)
    container = state.container(state.template(), "{sidecar}")
    state.expect(container in (state.template().initContainers or ()), "`{sidecar}` is not under `initContainers`")
    state.equal("restartPolicy", container.restartPolicy, "Always")
