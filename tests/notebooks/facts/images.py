"""Probes for the facts of the lesson on containers and images."""

from k8slab.course import observe
from tests.notebooks.probes import kubectl


def sh(lab, script):
    return lab.node("control-plane-1").sh(script, echo=False).text


def build_with(lab, line, image):
    """Add a line to the lesson's Dockerfile, and build and load the image."""
    sh(lab, f"echo '{line}' >> site/Dockerfile; docker build -t {image} site; kind load docker-image {image}")


def a_deleted_file_stays_in_its_layer(lab):
    build_with(lab, "RUN rm about.html", "site:9")
    layers = lab.layers("site:9").graph["site:9"]["layers"]
    assert [one["/site/about.html"] for one in layers if "/site/about.html" in one] == ["We sell tea\n", None]


def a_pushed_image_runs(lab):
    sh(lab, "docker tag site:2 registry.example.com/site:2; docker push registry.example.com/site:2")
    kubectl(lab, "set image deployment site site=registry.example.com/site:2")
    lab.run("1m")
    assert kubectl(lab, "exec deployment/site -- wget -qO- localhost:8080") == "Open until 6\n"


def replicas_differ(lab):
    kubectl(lab, "scale deployment site --replicas=2")
    lab.run("20s")
    pages = [kubectl(lab, f"exec {pod.metadata.name} -- cat index.html") for pod in observe.deployed(lab, "site")]
    assert sorted(pages) == ["Open until 6\n", "Open until 7\n"]


def command_and_args(lab):
    for name, arguments in {"plain": "", "args": "-- you", "command": "--command -- echo Bye"}.items():
        kubectl(lab, f"run {name} --image=greeter:1 --restart=Never {arguments}")
    lab.run("15s")
    logs = [kubectl(lab, f"logs {name}") for name in ("plain", "args", "command")]
    assert logs == ["Hello, world\n", "Hello, you\n", "Bye\n"]


def a_named_user_is_refused(lab):
    build_with(lab, "USER nobody", "site:9")
    kubectl(lab, "set image deployment site site=site:9")
    lab.run("30s")
    assert "non-numeric user (nobody)" in kubectl(lab, "get events")


def an_early_user_fails_the_build(lab):
    assert "Permission denied" in sh(lab, "sed -i 's/^RUN/USER 1000\\nRUN/' site/Dockerfile; docker build site")


def latest_is_pulled(lab):
    sh(lab, "docker tag site:3 site; kind load docker-image site; kubectl run latest --image=site")
    lab.run("20s")
    assert lab.get("pod/latest").status.containerStatuses[0].state.waiting.reason in (
        "ErrImagePull",
        "ImagePullBackOff",
    )
