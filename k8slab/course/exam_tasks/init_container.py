"""Add an init container that writes a page to a shared volume."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import BUSYBOX, Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Prepare before starting"
DOMAINS = {"ckad": "design"}
LESSONS = ("pods", "storage")
TASK = """
The Deployment `{app}` in the namespace `{ns}` serves the empty volume `content`.

- Add an init container named `{init}`, with the image `busybox:1.37`. It writes the text `{app} {token}` to the file
  `index.html` in that volume, so that nginx serves it.
- Make the container `main` mount the volume read-only.
"""
SOLUTION = """
cat > patch.yaml <<'EOF'
spec:
  template:
    spec:
      initContainers:
      - name: {init}
        image: busybox:1.37
        command: [sh, -c, "echo {app} {token} > /content/index.html"]
        volumeMounts:
        - {name: content, mountPath: /content}
      containers:
      - name: main
        volumeMounts:
        - {name: content, mountPath: /usr/share/nginx/html, readOnly: true}
EOF
kubectl -n {ns} patch deployment {app} --patch-file patch.yaml
"""
EXPLANATION = """
An init container runs to completion before the other containers start. The redirection `>` needs a shell, hence
`sh -c`. Each container has its own mount of a volume, with its own path and `readOnly` setting.
"""
HTML = "/usr/share/nginx/html"


def own(random: Random) -> Own:
    return values(random, init=random.choice(("prepare", "render", "setup")))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    mount = f"volumeMounts: [{{name: content, mountPath: {HTML}}}]"
    setup.deployment(container=mount, pod="volumes: [{name: content, emptyDir: {}}]")
    return setup.done()


@check("The init container writes the page", points=3, answers=("journal",))
def page(case: Case) -> None:
    state = State(case)
    container = state.container(state.template(), "{init}")
    state.expect(container in (state.template().initContainers or ()), "`{init}` is not under `initContainers`")
    state.image(container, BUSYBOX)
    state.recreate_pods()
    page = state.curl(f"http://{state.available()[0].status.podIP}/")
    state.expect(state.contains(page, "{app} {token}"), "nginx does not serve the text `{app} {token}`")


@check("The web server's mount is read-only", points=1, answers=("journal",))
def read_only(case: Case) -> None:
    state = State(case)
    spec = state.template()
    state.equal("readOnly", state.mounted(spec, state.container(spec), HTML)[1].readOnly, True)
