"""Decode a Secret, and replace a literal password with a new Secret."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Handle credentials"
DOMAINS = {"cka": "workloads", "ckad": "configuration"}
LESSONS = ("configuration-and-storage", "pod-security")
TASK = """
Work in the namespace `{ns}`.

- The Deployment `{app}` has a password in plain text. Move it to the new Secret `{app}-db`, under the key `password`.
  The container must get the same variable from there.
- Write the decoded value of `api-key` in the Secret `partner` to `/root/api-key.txt`.
- Mount the Secret `partner` in that container at `/etc/partner`.
"""
SOLUTION = """
kubectl -n {ns} set env deployment/{app} --list
kubectl -n {ns} create secret generic {app}-db --from-literal=password={token}
kubectl -n {ns} get secret partner -o jsonpath='{.data.api-key}' | base64 -d > /root/api-key.txt
cat > patch.yaml <<'EOF'
spec:
  template:
    spec:
      containers:
      - name: main
        env:
        - name: DB_PASSWORD
          value: null
          valueFrom:
            secretKeyRef: {name: {app}-db, key: password}
        volumeMounts:
        - {name: partner, mountPath: /etc/partner}
      volumes:
      - name: partner
        secret: {secretName: partner}
EOF
kubectl -n {ns} patch deployment {app} --patch-file patch.yaml
"""
EXPLANATION = """
`secretKeyRef` sets one variable from one key, and a variable cannot have both `value` and `valueFrom`. A Secret's
`data` is base64-encoded, not encrypted. In a volume, each key becomes a file with the decoded value.
"""


def own(random: Random) -> Own:
    return values(random, key=f"pk-{random.getrandbits(40):010x}")


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.kubectl("create secret generic partner --from-literal=api-key={key} --from-literal=account={app2}")
    setup.deployment(container="env: [{name: DB_USER, value: {app}}, {name: DB_PASSWORD, value: {token}}]")
    return setup.done()


@check("The password comes from the new Secret", points=2, answers=("journal",))
def password(case: Case) -> None:
    state = State(case)
    state.expect("password" in (state.get("Secret", "{app}-db").data or {}), "the Secret has no key `password`")
    state.variable(state.available()[0], "DB_PASSWORD", "{token}", "{app}-db")
    state.expect(case.own["token"] not in repr(state.template()), "the Deployment still has the password in plain text")


@check("The API key is decoded", points=1, answers=("journal",))
def decoded(case: Case) -> None:
    state = State(case)
    state.answer("/root/api-key.txt", "{key}")


@check("The Secret is mounted", points=1, answers=("journal",))
def mounted(case: Case) -> None:
    state = State(case)
    pod = state.available()[0]
    state.mounts(pod, "/etc/partner", "partner")
    found = state.exec(pod, "cat /etc/partner/api-key")
    state.expect(found == case.own["key"], "the container cannot read the key in `/etc/partner/api-key`")
