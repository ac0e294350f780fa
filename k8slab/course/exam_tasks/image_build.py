"""Build an image with a build argument, save it to an archive, and run it."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Build and export an image"
DOMAINS = {"ckad": "design"}
LESSONS = ("images",)
ADAPTIVE_ONLY = True
TASK = """
`/root/{app}` has a Dockerfile and its build context. Do not change these files.

- Build the image `{app}:{version}`, with the build argument `RELEASE` set to `{token}`.
- Save the image, with its name, to the archive `/root/{app}.tar`.
- Run the image in a Pod `{app}` in the namespace `{ns}`. `kind load docker-image` loads an image onto the nodes.
"""
SOLUTION = """
docker build --build-arg RELEASE={token} -t {app}:{version} /root/{app}
docker save -o /root/{app}.tar {app}:{version}
kind load docker-image {app}:{version}
kubectl -n {ns} run {app} --image={app}:{version}
"""
EXPLANATION = """
`--build-arg` sets an `ARG` of the Dockerfile, and `-t` names the image. `docker save` keeps that name only if you
give it the name instead of the image's ID. Nodes cannot see Docker's images, so the Pod starts only after you load the
image.
"""
DOCKERFILE = """
FROM busybox:1.37
ARG RELEASE=dev
WORKDIR /www
COPY index.html .
RUN echo "release $RELEASE" >> index.html
CMD ["httpd", "-f", "-p", "{port}"]
"""
IMAGE = "{app}:{version}"


def own(random: Random) -> Own:
    return values(random, version=f"{random.randint(1, 4)}.{random.randint(0, 9)}")


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.write("/root/{app}/Dockerfile", DOCKERFILE)
    setup.write("/root/{app}/index.html", "{app}")
    return setup.done("1s")


def expect_release(state: State, name: str) -> None:
    """Require that a Pod serves the page of the wanted build."""
    page = state.curl(f"{state.ready(name).status.podIP}:{{port}}")
    is_right = page.split() == state.fill("{app} release {token}").split()
    state.expect(is_right, "a container of `{app}:{version}` does not serve the page with `release {token}`")


def expect_image(state: State) -> None:
    """Require that Docker has the wanted build, by running it in a new Pod."""
    state.expect(not state.sh(f"kind load docker-image {IMAGE}").exit_code, "there is no image `{app}:{version}`")
    state.kubectl(f"run image-check --image={IMAGE} --image-pull-policy=Never")
    expect_release(state, "image-check")


@check("The image is built with the argument", points=2, answers=("journal",))
def built(case: Case) -> None:
    state = State(case)
    expect_image(state)
    state.files_unchanged("/root/{app}/*")


@check("The archive holds the image", points=1, answers=("journal",))
def saved(case: Case) -> None:
    state = State(case)
    state.sh(f"docker rmi -f {IMAGE}")
    state.sh("docker load -i /root/{app}.tar")
    is_loaded = not state.sh(f"docker inspect {IMAGE}").exit_code
    state.expect(is_loaded, "`docker load -i /root/{app}.tar` does not give the image `{app}:{version}`")
    expect_image(state)


@check("The Pod runs the image", points=1, answers=("journal",))
def runs(case: Case) -> None:
    state = State(case)
    state.image(state.get("Pod").spec.containers[0], IMAGE)
    expect_release(state, "{app}")
