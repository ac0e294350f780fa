"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

IMAGE = "menu:1.0"
PAGES = {"index.html": "tea-and-cake", "prices.html": "3-euros-each"}
KEY = "private-key-7f3a9c51"


def sh(lab, script):
    return lab.node("control-plane-1").run(f"cd /root; {script}")


def built(case):
    """Return the learner's lab, with the image loaded and a namespace for test Pods."""
    lab = case.replay()
    hint = "Build it with `docker build -t menu:1.0 menu`."
    case.expect(sh(lab, f"docker inspect {IMAGE}").exit_code == 0, "there is no image menu:1.0", hint)
    sh(lab, f"kind load docker-image {IMAGE}; kubectl create namespace trial")
    return lab


def started(case, lab, name, image=IMAGE, **settings):
    """Start a Pod of an image with further settings for its container, and return the Pod."""
    spec = {"containers": [{"name": "menu", "image": image, "imagePullPolicy": "Never", **settings}]}
    metadata = {"name": name, "namespace": "trial"}
    lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}, echo=False)
    lab.run("10s")
    pod = observe.find(lab, "pods", name, "trial")
    case.expect(observe.is_ready(pod) and not observe.restarts(pod), "a test Pod of the image does not keep running")
    return pod


def expect_pages(case, lab, pod, port, pages):
    for name, text in pages.items():
        page = sh(lab, f"curl -s -m 2 {pod.status.podIP}:{port}/{name}").stdout
        case.expect(page.strip() == text, f"the Pod {pod.metadata.name} does not serve {name} on port {port}")


def expect_rebuild(case, pages):
    """Expect the image to serve its pages, and a new build to serve these other pages."""
    lab = case.begin(built)
    expect_pages(case, lab, started(case, lab, "plain"), 8080, PAGES)
    for name, text in pages.items():
        sh(lab, f"mkdir -p menu/pages/{name.rpartition('/')[0]}; echo '{text}' > menu/pages/{name}")
    result = sh(lab, "docker build -t rebuilt:1 menu && kind load docker-image rebuilt:1")
    case.expect(result.exit_code == 0, "~/menu/Dockerfile does not build", "Run `docker build menu` to see the error.")
    base = lab.layers("rebuilt:1").graph["rebuilt:1"]["base"]
    case.expect(observe.is_image(base, "busybox:1.37"), "the base image is not busybox:1.37")
    expect_pages(case, lab, started(case, lab, "rebuilt", "rebuilt:1"), 8080, pages)


def expect_port(case, port):
    lab = case.begin(built)
    expect_pages(case, lab, started(case, lab, "with-args", args=[str(port)]), port, PAGES)


def layer_files(lab, image):
    """List the path and the text of each file in each layer of an image."""
    return [one for layer in lab.layers(image).graph[image]["layers"] for one in layer.items()]


@check(
    "A container serves all pages on port 8080, also after a build with other pages",
    points=2,
    answers=("journal",),
    hint="Copy `serve.sh` and the whole directory `pages`, and start the script with the argument 8080.",
)
def serves(case):
    pages = {"index.html": "tomato-soup", "hours.html": "9-to-5", "soups.txt": "leek", "drinks/hot/tea.html": "green"}
    expect_rebuild(case, pages)


@check(
    "A Pod can choose another port with `args`",
    points=2,
    answers=("journal",),
    hint="`args` replaces `CMD`. Put the command in `ENTRYPOINT` and only the port in `CMD`, both as lists.",
)
def port(case):
    expect_port(case, 9090)


@check("The image starts with `runAsNonRoot`", answers=("journal",), hint="Give `USER` a number other than 0.")
def non_root(case):
    lab = case.begin(built)
    expect_pages(case, lab, started(case, lab, "non-root", securityContext={"runAsNonRoot": True}), 8080, PAGES)


@check(
    "The private key is in no layer of the image",
    points=2,
    answers=("journal",),
    hint="A file that a later step deletes is still in its layer. Copy only what you need, or use `.dockerignore`.",
)
def no_key(case):
    lab = case.begin(built)
    case.expect(KEY in sh(lab, "cat menu/deploy.key").stdout, "~/menu/deploy.key was moved or changed")
    files = layer_files(lab, IMAGE)
    for path, text in files:
        case.expect(KEY not in (text or ""), f"a layer has the key in {path}")
    has_pages = any(PAGES["index.html"] in (text or "") for _, text in files)
    case.expect(has_pages, "the image does not have the application's pages")
    # A Dockerfile that does not build loses the points of another check.
    if sh(lab, "docker build -t rebuilt:1 menu").exit_code == 0:
        for path, text in layer_files(lab, "rebuilt:1"):
            case.expect(KEY not in (text or ""), f"after a new build, a layer has the key in {path}")


@check(
    "The Deployment `menu` has two ready replicas of the image",
    answers=("journal",),
    hint="Load the image after each build. Pods that are already running keep the old image until you delete them.",
)
def deployed(case):
    lab = case.replay()
    case.expect(observe.find(lab, "deployments", "menu"), "there is no Deployment menu")
    observe.eventually(lab, lambda: observe.rolled_out(lab, "menu"))
    pods = observe.deployed(lab, "menu")
    case.expect(len(pods) == 2, f"expected 2 ready replicas, found {len(pods)}")
    identity = sh(lab, "docker inspect -f '{{.Id}}' " + IMAGE).stdout.strip()
    for pod in pods:
        image = pod.spec.containers[0].image
        case.expect(identity and image.rpartition("/")[2] == IMAGE, "the replicas do not run menu:1.0")
        is_current = identity in pod.status.containerStatuses[0].imageID
        case.expect(is_current, "a replica runs an earlier build of menu:1.0")
        expect_pages(case, lab, pod, 8080, PAGES)
