"""The texts of the download: the commands for kind and minikube, and what differs from the lab."""

from __future__ import annotations

from typing import NamedTuple

from k8slab.base.i18n import _, ngettext
from k8slab.course.download.lesson_work import CHALLENGE, PUBLIC_IMAGE, LessonWork

FOLDER = "my-manifests"


class Step(NamedTuple):
    """An instruction, and the commands that it introduces."""

    text: str
    commands: tuple[str, ...] = ()


class Page(NamedTuple):
    """A Service that serves a web page."""

    namespace: str
    name: str
    port: int


def steps(namespace: str, page: Page | None) -> list[Step]:
    """Return the instructions. `namespace` is the one whose Pods the learner watches."""
    found = [
        Step(
            _(
                "Install Docker, kubectl, and kind or minikube: see Install Tools on kubernetes.io. "
                "Run one of these commands in your computer's terminal, not in the lab's."
            ),
            ("kind create cluster", "minikube start"),
        ),
        Step(
            _("Check that kubectl uses the new cluster. This must print `kind-kind` or `minikube`."),
            ("kubectl config current-context",),
        ),
        Step(
            _("Unpack the zip, and go to the folder that contains `{folder}`. Apply it, and look at the Pods.").format(
                folder=FOLDER
            ),
            (f"kubectl apply -f {FOLDER}", f"kubectl get pods -n {namespace}"),
        ),
    ]
    if page is not None:
        text = _("When the Pods are running, run this and open `http://localhost:8080/`. Ctrl+C ends it.")
        found.append(Step(text, (f"kubectl port-forward -n {page.namespace} service/{page.name} 8080:{page.port}",)))
    text = _("Delete your objects. To delete the whole cluster, run `kind delete cluster` or `minikube delete`.")
    return [*found, Step(text, (f"kubectl delete -f {FOLDER}",))]


def differences(works: list[LessonWork]) -> list[str]:
    """Return what will look different on a real cluster. A point about a kind of object needs such an object."""
    objects = [one for work in works for one in work.objects.values()]
    found = [
        _("Time passes by itself. There is no `lab.run` and no rewind: add `--watch` to `kubectl get pods`."),
        _("Images are really downloaded, so Pods can show `ContainerCreating` for minutes at first."),
        _(
            "By default, the cluster has one node, so all replicas run on it. If their requests do not fit, some stay "
            "`Pending`. `minikube start --nodes 3` creates a cluster with more nodes."
        ),
        _("Each lesson has a namespace of its own, so that equal names do not collide. Add `-n NAMESPACE` or `-A`."),
    ]
    if images := sorted({image for one in objects for image in one.replaced}):
        text = _(
            "These images exist only in the lab: {images}. The manifests have `{public}` in their place, which shows "
            "its welcome page instead of the shop, and does not use the database."
        )
        found.append(text.format(images=", ".join(f"`{one}`" for one in images), public=PUBLIC_IMAGE))
    found.append(
        _(
            "Your browser may not reach a NodePort, because the node is a container or a virtual machine. "
            "`kubectl port-forward` works anyway. "
            "A LoadBalancer Service stays `<pending>` without `minikube tunnel` or `cloud-provider-kind`."
        )
    )
    if any(one.manifest["kind"] == "HorizontalPodAutoscaler" for one in objects):
        found.append(
            _(
                "A HorizontalPodAutoscaler shows `<unknown>` until you install Metrics Server, "
                "for example with `minikube addons enable metrics-server`."
            )
        )
    return found


def _counted(names: list[str]) -> str:
    """Return a list of tasks as text, such as "2 tasks and the challenge". A lesson does not show its tasks' names."""
    count = len(set(names) - {CHALLENGE})
    tasks = ngettext("{count} task", "{count} tasks", count).format(count=count)
    if CHALLENGE not in names:
        return tasks
    return _("{tasks} and the challenge").format(tasks=tasks) if count else _("the challenge")


def omissions(work: LessonWork) -> list[str]:
    """Return a sentence for each reason why the download lacks something of a lesson."""
    found = []
    if work.is_unreadable:
        found.append(_("Its notebook is missing or damaged, so nothing from it is included."))
    if work.unsolved:
        found.append(_("Not solved yet, so not included: {tasks}.").format(tasks=_counted(work.unsolved)))
    if work.not_repeated:
        text = _("Solved, but the saved notebook has no command or manifest for it: {tasks}.")
        found.append(text.format(tasks=_counted(work.not_repeated)))
    if work.left_out:
        names = ", ".join(f"`{key.resource}/{key.name}`" for key in work.left_out)
        found.append(_("Left out, because they belong to the lab's cluster: {objects}.").format(objects=names))
    return found
