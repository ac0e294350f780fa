"""Public checks of the exercise "Update a page without a restart"."""

from k8slab.course import check, observe

#: The kubelet can need 90 seconds to update a volume, which leaves this many of the two minutes.
AFTER_KUBELET = 30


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


def mounts_menu(pod):
    sources = (
        one for volume in pod.spec.volumes or () for one in (volume.projected and volume.projected.sources) or (volume,)
    )
    return any(one.configMap and one.configMap.name == "menu" for one in sources)


def expect_updates(case, lab, *meals):
    """Change the menu several times, each time as soon as the page shows the last change.

    That is the worst moment for a loop that copies the file, because it has just run.
    """
    pods = replicas(case, lab)
    before = {pod.metadata.uid: observe.restarts(pod) for pod in pods}
    for meal in meals:
        change_menu(lab, meal)
        # A change of a Pod makes the kubelet update its volumes at once, which leaves only the learner's own delay.
        for pod in filter(mounts_menu, pods):
            lab.patch(f"pod/{pod.metadata.name}", {"metadata": {"annotations": {"menu": meal}}})
        delay = page_delay(case, lab, meal, before)
        case.expect(delay <= 120, "two minutes after the ConfigMap changed, the page does not show the new text")
        case.expect(
            delay <= AFTER_KUBELET + 1 or not any(map(mounts_menu, pods)),
            f"the page changed {delay} seconds after the volume. The kubelet can need 90 seconds to update the volume, "
            "so a change can take more than two minutes",
            hint="Mount the ConfigMap where nginx reads it, or copy the file at least every 30 seconds.",
        )
    lab.run("2m")
    expect_no_restart(case, lab, before)


def page_delay(case, lab, meal, before):
    """Return the seconds until all replicas serve a meal, or a number above 120 if that takes longer."""
    for delay in range(1, 122):
        lab.run("1s")
        # Requests cost time, so they get rarer after the first limit.
        if delay <= AFTER_KUBELET + 1 or delay % 5 == 0:
            expect_no_restart(case, lab, before)
            if len(observe.deployed(lab, "page")) == len(before) and served(case, lab) == {meal}:
                break
    return delay


def expect_no_restart(case, lab, before):
    after = {pod.metadata.uid: observe.restarts(pod) for pod in observe.deployed(lab, "page", ready=False)}
    case.expect(after == before, "a Pod was replaced, or a container was restarted")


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
    expect_updates(case, case.begin(started, 1), "Cake", "Tea")
