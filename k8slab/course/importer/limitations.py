"""What will not work in an imported lesson, from its commands' text and from a trial run."""

from __future__ import annotations

import re
from collections.abc import Iterator

from k8slab.course.importer.material import Material, Step
from k8slab.course.importer.scripts import READING_TIME
from k8slab.lab import Lab

_START = r"(?:^|[;&|(]|\b(?:sudo|if|then|do) )[ !]{0,20}"
_PUBLIC_URL = r"https?://[\w.-]+\.(com|io|org|net|sh|dev)\b"
_REASONS = {
    rf"{_START}(docker|podman|buildah|nerdctl|skopeo) |image build|oci://": (
        "image builds, Docker and OCI registries are not simulated"
    ),
    rf"{_START}(curl|wget|git|helm|kubectl|k) (?!.*\b(exec|run) ).{{0,200}}{_PUBLIC_URL}": (
        "imported commands download nothing: type this in the terminal of a Lab(downloads=True), or add the file"
    ),
    rf"{_START}(vim?|nano|(kubectl|k) edit) |^ssh \S+$": "this is interactive, so learners must use the terminal",
}
_REFUSAL = re.compile(
    r"k8slab:.*not (?:simulated|installed|available).*|\S+: command not found|the path .* does not exist"
)


def limitations(material: Material) -> list[str]:
    """Return each limitation with its place. Raises K8sLabError if the nodes' names are invalid."""
    first, *workers = material.nodes
    lab = Lab(workers=[{"name": name} for name in workers], control_planes=[first])
    found = list(material.warnings)
    for step in material.steps:
        found += [f"{step.source}: {problem}" for problem in (*_in_text(step), *_in_trial(step, lab, first))]
    return list(dict.fromkeys(found))


def _in_text(step: Step) -> Iterator[str]:
    """Search the scripts, the commands and the solutions in the text. Each reason is reported once."""
    scripts = step.scripts
    texts = (scripts.background, scripts.foreground, scripts.verify, *(block.text for block in step.blocks))
    lines = [line.strip()[:500] for text in texts for line in text.split("\n")]
    for pattern, reason in _REASONS.items():
        if hits := [line for line in lines if re.search(pattern, line) and not line.startswith(("#", "echo "))]:
            yield f"`{hits[0][:80]}`{f' and {len(hits) - 1} more' if hits[1:] else ''}: {reason}"


def _in_trial(step: Step, lab: Lab, node: str) -> Iterator[str]:
    if step.scripts.has_set_up:
        yield from step.scripts.set_up(lab)
    if step.scripts.verify and not step.scripts.failure(lab.fork()):
        yield "the verify script passes although the learner has solved nothing yet"
    for block in step.blocks:
        if block.is_command:
            lab.run(READING_TIME)
            yield from _REFUSAL.findall(lab.node(node).run(block.text).stderr)[:1]
