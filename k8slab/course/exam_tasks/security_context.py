"""Set the user, the capabilities and a read-only root file system."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import BUSYBOX, Own, Setup, script, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "Harden a container"
DOMAINS = {"ckad": "configuration"}
LESSONS = ("pod-security",)
TASK = """
Harden the Deployment `{app}` in the namespace `{ns}`. It must stay available.

- Its process must run with the user ID {user} and the group ID {group}.
- It must not be able to escalate its privileges, and must have `NET_BIND_SERVICE` as its only capability.
- Its root file system must be read-only. The application must still be able to write to `/tmp`.
"""
SOLUTION = """
cat > patch.yaml <<'EOF'
spec:
  template:
    spec:
      containers:
      - name: main
        securityContext:
          runAsUser: {user}
          runAsGroup: {group}
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
            add: [NET_BIND_SERVICE]
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - name: tmp
        emptyDir: {}
EOF
kubectl -n {ns} patch deployment {app} --patch-file patch.yaml
"""
EXPLANATION = """
The user and group can be set for the Pod or the container, but the other settings exist only in a container's
`securityContext`. Drop `ALL` capabilities and add back what is needed. Volumes stay writable on a read-only root file
system, so mount an `emptyDir` at `/tmp`.
"""


def own(random: Random) -> Own:
    return values(random, user=random.randrange(1100, 2000, 100), group=random.randrange(2100, 3000, 100))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment(image=BUSYBOX, container=script("touch /tmp/started && sleep 86400"))
    return setup.done("10s")


@check("The process has the user and the group", points=1, answers=("journal",))
def user(case: Case) -> None:
    state = State(case)
    pod = state.available()[0]
    state.equal("id -u", state.exec(pod, "id -u"), "{user}")
    state.equal("id -g", state.exec(pod, "id -g"), "{group}")


@check("Its privileges are limited", points=2, answers=("journal",))
def privileges(case: Case) -> None:
    state = State(case)
    context = state.available()[0].spec.containers[0].securityContext
    state.equal("allowPrivilegeEscalation", field(context, "allowPrivilegeEscalation"), False)
    dropped = [one.upper() for one in field(context, "capabilities.drop") or ()]
    state.expect("ALL" in dropped, "the container does not drop `ALL` capabilities")
    state.equal("capabilities.add", [one.upper() for one in context.capabilities.add or ()], "[NET_BIND_SERVICE]")


@check("The root file system is read-only, except for /tmp", points=2, answers=("journal",))
def read_only(case: Case) -> None:
    state = State(case)
    pod = state.available()[0]
    state.equal("readOnlyRootFilesystem", field(pod.spec.containers[0], "securityContext.readOnlyRootFilesystem"), True)
    state.expect(state.exec(pod, "sh -c 'touch /tmp/test && echo yes'"), "the container cannot write to `/tmp`")
