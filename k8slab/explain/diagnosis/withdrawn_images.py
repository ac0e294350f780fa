"""Notes about images that their registry no longer has. The lab still runs them, so that old tutorials work."""

from __future__ import annotations

from collections.abc import Iterator

from k8slab.base.i18n import _
from k8slab.explain.analysis.findings import Finding
from k8slab.explain.analysis.graph import POD_SPECS, key_of
from k8slab.explain.analysis.observer import Observer
from k8slab.explain.analysis.template import Template, containers
from k8slab.programs.containers.images.reference import InvalidReference, parse_reference

#: Bitnami still publishes the versions of these projects (https://github.com/bitnami/containers/issues/83267).
_STILL_PUBLISHED = ("sealed-secrets", "minideb")


def withdrawn_images(view: Observer) -> list[Finding]:
    """Return a note for each withdrawn image of the examined workloads, whether or not they have Pods now."""
    graph = view.graph
    examined = (graph.objects[key] for key in view.examined if key.kind in POD_SPECS and key in graph.objects)
    workloads = {key_of(one): one for one in map(graph.workload, examined)}
    return [note for one in workloads.values() for note in _notes(Template(view, one))]


def _notes(template: Template) -> Iterator[Finding]:
    pulled = {one.image: path for path, one in containers(template.spec) if one.imagePullPolicy != "Never"}
    for image, path in pulled.items():
        if archived := _archived_name(image or ""):
            cause = _(
                "a real cluster cannot pull the image `{image}` of `{name}`, because Bitnami removed its version tags "
                "from Docker Hub in 2025"
            )
            cause = cause.format(image=image, name=key_of(template.owner))
            detail = _("Use a maintained image, or try the archived `{image}`, which gets no updates.")
            yield template.problem(f"{path}.image", cause, "images", detail.format(image=archived)).note()


def _archived_name(image: str) -> str:
    """Return the name of a withdrawn image in Bitnami's archive, or "". A digest may outlive its tag."""
    try:
        reference = parse_reference(image)
    except InvalidReference:
        return ""
    publisher, _slash, name = reference.path.partition("/")
    if reference.domain not in ("docker.io", "registry-1.docker.io") or publisher != "bitnami":
        return ""
    if reference.digest or reference.tag == "latest" or name.startswith(_STILL_PUBLISHED):
        return ""
    return f"bitnamilegacy/{name}:{reference.tag}"
