"""Assign a ServiceAccount, keep its token out of the Pods, and request a token."""

import base64
import json
from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "An identity without a token"
DOMAINS = {"ckad": "configuration"}
LESSONS = ("authentication",)
TASK = """
Work in the namespace `{ns}`.

- Create the ServiceAccount `{app}`, and run the Deployment `{app}` as it.
- The application does not use the API, so no token may be mounted in its Pods.
- An external tool does use it. Write a token for the ServiceAccount, valid for {hours} hours, to `/root/token`.
"""
SOLUTION = """
kubectl -n {ns} create serviceaccount {app}
kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":
  {"serviceAccountName":"{app}","automountServiceAccountToken":false}}}}'
kubectl -n {ns} create token {app} --duration={hours}h > /root/token
"""
EXPLANATION = """
`automountServiceAccountToken: false` works in the Pod template or on the ServiceAccount, and only for new Pods.
`kubectl create token` requests a token that expires, and stores it in no Secret.
"""


def own(random: Random) -> Own:
    return values(random, hours=random.randint(3, 8))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment()
    return setup.done()


@check("The Pods run as the ServiceAccount", points=1, answers=("journal",))
def account(case: Case) -> None:
    state = State(case)
    state.equal("serviceAccountName", state.available()[0].spec.serviceAccountName, "{app}")


@check("They have no token", points=1, answers=("journal",))
def not_mounted(case: Case) -> None:
    state = State(case)
    files = state.exec(state.available()[0], "ls /var/run/secrets/kubernetes.io/serviceaccount")
    state.expect("token" not in files, "a token is mounted in the Pod")


@check("The token is valid for the ServiceAccount", points=2, answers=("journal",))
def token(case: Case) -> None:
    state = State(case)
    token = state.file("/root/token")
    review = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview", "spec": {"token": token}}
    user = state.kubectl("create -f - -o jsonpath={.status.user.username}", json.dumps(review)).stdout
    state.expect(user == state.fill("system:serviceaccount:{ns}:{app}"), "the file has no valid token for `{app}`")
    claims = json.loads(base64.urlsafe_b64decode(token.split(".")[1] + "=="))
    lifetime = claims.get("exp", 0) - claims.get("iat", 0)
    state.expect(lifetime == 3600 * case.own["hours"], "the token is not valid for exactly {hours} hours")
