"""Public checks of the exercise "Update a page without a restart"."""

from k8slab.course import check, observe


def started(case, workers):
    """Apply the manifest to a lab with a menu that the manifest cannot know."""
    lab = case.lab(workers=workers)
    lab.kubectl("create configmap menu --from-literal=index.html=Closed", echo=False)
    case.apply(lab)
    # The manifest may contain a ConfigMap of its own, so the menu is set afterwards.
    change_menu(lab, f"Rice {case.seed}")
    lab.run("45s")
    return lab


def change_menu(lab, text):
    lab.patch("configmap/menu", {"data": {"index.html": text}})


def replicas(case, lab):
    pods = observe.deployed(lab, "page", ready=False)
    case.expect(pods, "there is no Deployment named page, or it has no Pod")
    case.expect(all(map(observe.is_ready, pods)), "not all replicas of page are ready")
    return pods


def served(case, lab):
    """Return the different pages that the replicas serve."""
    # A sidecar may be a Pod's first container, so the request is sent from the one that runs nginx.
    commands = (
        f"exec {pod.metadata.name} -c {container.name} -- curl -s localhost"
        for pod in replicas(case, lab)
        for container in pod.spec.containers
        if "nginx" in container.image
    )
    return {lab.kubectl(command, echo=False).stdout.strip() for command in commands}


@check(
    "The page comes from the ConfigMap",
    answers=("manifest",),
    hint="Mount the ConfigMap as a volume. Each of its keys becomes a file in the `mountPath` directory.\n"
    "Add an item with `name: menu` and a `configMap` named `menu` to the Pod's `volumes`. Add an item with "
    "`name: menu` and `mountPath: /usr/share/nginx/html` to the container's `volumeMounts`.",
)
def shown(case):
    pages = served(case, case.begin(started, 1))
    case.expect(pages == {f"Rice {case.seed}"}, "nginx does not serve the text of index.html from the ConfigMap")


@check(
    "The page changes without a restart",
    answers=("manifest",),
    hint="The kubelet updates a ConfigMap volume, but not an environment variable or a file that is mounted with "
    "`subPath`.\n"
    "Mount the whole ConfigMap as a directory.",
)
def follows(case):
    lab = case.begin(started, 1)
    before = {pod.metadata.uid: observe.restarts(pod) for pod in replicas(case, lab)}
    for meal in ("Cake", "Tea"):
        change_menu(lab, meal)
        lab.run("2m")
        after = {pod.metadata.uid: observe.restarts(pod) for pod in observe.deployed(lab, "page", ready=False)}
        case.expect(after == before, "a Pod was replaced, or a container was restarted")
        case.expect(
            served(case, lab) == {meal}, "two minutes after the ConfigMap changed, the page does not show the new text"
        )
