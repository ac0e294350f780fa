"""Use ConfigMaps as variables and as a file."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Move settings out of a Deployment"
DOMAINS = {"cka": "workloads", "ckad": "configuration"}
LESSONS = ("configuration-and-storage", "pod-security")
TASK = """
Configure the Deployment `{app}` in the namespace `{ns}`.

- Create the ConfigMap `{app}-env` with `LOG_LEVEL={level}` and `WORKERS={workers}`. The container gets both as
  environment variables from it.
- Create the ConfigMap `{app}-page` from the file `/root/page.html`, with the key `index.html`. Mount it at
  `/usr/share/nginx/html`, so that nginx serves the page.
"""
SOLUTION = """
kubectl -n {ns} create configmap {app}-env --from-literal=LOG_LEVEL={level} --from-literal=WORKERS={workers}
kubectl -n {ns} set env deployment/{app} --from=configmap/{app}-env
kubectl -n {ns} create configmap {app}-page --from-file=index.html=/root/page.html
cat > patch.yaml <<'EOF'
spec:
  template:
    spec:
      containers:
      - name: main
        volumeMounts:
        - {name: page, mountPath: /usr/share/nginx/html}
      volumes:
      - name: page
        configMap: {name: {app}-page}
EOF
kubectl -n {ns} patch deployment {app} --patch-file patch.yaml
"""
EXPLANATION = """
`envFrom` or `valueFrom` turns a ConfigMap's keys into variables, and a volume turns them into files.
`--from-file=KEY=PATH` sets the key, which would otherwise be the file's name.
"""


def own(random: Random) -> Own:
    return values(random, level=random.choice(("debug", "warning", "error")), workers=random.randint(2, 16))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment()
    setup.write("/root/page.html", "<h1>{app} {token}</h1>")
    return setup.done()


@check("The variables come from the ConfigMap", points=2, answers=("journal",))
def variables(case: Case) -> None:
    state = State(case)
    state.get("ConfigMap", "{app}-env")
    pod = state.available()[0]
    state.variable(pod, "LOG_LEVEL", "{level}", "{app}-env")
    state.variable(pod, "WORKERS", "{workers}", "{app}-env")


@check("nginx serves the page from the ConfigMap", points=2, answers=("journal",))
def page(case: Case) -> None:
    state = State(case)
    pod = state.available()[0]
    state.mounts(pod, "/usr/share/nginx/html", "{app}-page")
    keys = state.get("ConfigMap", "{app}-page").data or {}
    state.expect("index.html" in keys, "the ConfigMap `{app}-page` has no key `index.html`")
    state.expect(case.own["token"] in state.curl(f"http://{pod.status.podIP}/"), "nginx does not serve the page at `/`")
