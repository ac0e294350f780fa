"""Change an image's user and environment, push it under a new tag, and roll it out."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.kube.api.core_v1 import Pod
from k8slab.notebook.lab import Lab

TITLE = "Release a changed image"
DOMAINS = {"ckad": "design"}
LESSONS = ("images",)
ADAPTIVE_ONLY = True
TASK = """
The Deployment `{app}` in the namespace `{ns}` runs `registry.example.com/{app}:1`, which was built from `/root/{app}`.

- Change the image, so that it runs with the user ID {user} and has the environment variable `TEAM={app2}`. It must
  still serve its page on port {port}.
- Push it as `registry.example.com/{app}:2`. The tag `1` in the registry must keep the old image.
- Update the Deployment to the new image.
"""
SOLUTION = """
echo 'ENV TEAM={app2}' >> /root/{app}/Dockerfile
echo 'USER {user}' >> /root/{app}/Dockerfile
docker build -t registry.example.com/{app}:2 /root/{app}
docker push registry.example.com/{app}:2
kubectl -n {ns} set image deployment {app} main=registry.example.com/{app}:2
"""
EXPLANATION = """
`ENV` and `USER` go into the image's configuration, whereas an `ARG` exists only during the build. Put `USER` after the
`RUN` step, which needs root. The registry is a part of the image's name, and nodes can pull the image only after the
push.
"""
DOCKERFILE = """
FROM busybox:1.37
WORKDIR /www
RUN echo {token} > index.html
CMD ["httpd", "-f", "-p", "{port}"]
"""
OLD, NEW = "registry.example.com/{app}:1", "registry.example.com/{app}:2"


def own(random: Random) -> Own:
    return values(random, user=random.randrange(1100, 2000, 100))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.write("/root/{app}/Dockerfile", DOCKERFILE)
    setup.sh(f"docker build -t {OLD} /root/{{app}} && docker push {OLD}")
    setup.deployment(replicas=own["replicas"], image=OLD)
    return setup.done("10s")


def pulled(state: State, name: str, image: str) -> Pod:
    """Require that a new Pod can pull an image from the registry and serves the page, and return the Pod."""
    state.kubectl(f"run {name} --image={image} --image-pull-policy=Always")
    state.lab.run("10s")
    pod: Pod = state.get("Pod", name)
    state.expect(serves(state, pod), f"a new Pod that pulls `{image}` does not serve the page")
    return pod


def serves(state: State, pod: Pod) -> bool:
    return pod.status is not None and state.curl(f"{pod.status.podIP}:{{port}}") == state.own["token"]


def expect_changes(state: State, pod: Pod) -> None:
    state.equal("id -u", state.exec(pod, "id -u"), "{user}")
    state.equal("TEAM", state.exec(pod, "printenv TEAM") or None, "{app2}")


@check("The pushed image has the user and the variable", points=2, answers=("journal",))
def pushed(case: Case) -> None:
    state = State(case)
    expect_changes(state, pulled(state, "image-check", NEW))


@check("The registry has both versions", points=1, answers=("journal",))
def both_versions(case: Case) -> None:
    state = State(case)
    pulled(state, "image-check", NEW)
    old = pulled(state, "old-image-check", OLD)
    is_old = state.exec(old, "id -u") == "0" and not state.exec(old, "printenv TEAM")
    state.expect(is_old, "the tag `1` no longer has the old image")


@check("The Deployment runs the new image", points=1, answers=("journal",))
def rolled_out(case: Case) -> None:
    state = State(case)
    state.image(state.template().containers[0], NEW)
    for pod in state.available(replicas=case.own["replicas"]):
        state.expect(serves(state, pod), "the Pods of `{app}` do not serve the page")
        expect_changes(state, pod)
